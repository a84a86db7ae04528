using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Mainstay.Agents.Fencing;
using Mainstay.Operations.Fencing;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Guided;

/// <summary>Asks a fence device from this host.</summary>
internal sealed class DeviceContact(OperationContext context) : IDeviceContact
{
    private const int AgentTimeoutMs = 60_000;

    private static readonly TimeSpan s_handshakeLimit = TimeSpan.FromSeconds(10);

    public FenceResult Run(EnabledFenceDevice device, string action) => FenceDeviceSession.Run(context, device, action, AgentTimeoutMs);

    // The agents report an untrusted certificate as a wrong login.
    public Message? DoubtCertificate(string host, int port) => DoubtAsync(host, port).GetAwaiter().GetResult();

    private static Message? Describe(X509Certificate? certificate, SslPolicyErrors errors)
    {
        if (certificate is null || errors == SslPolicyErrors.None) return null;
        var digest = certificate.GetCertHashString(HashAlgorithmName.SHA256);
        return errors == SslPolicyErrors.RemoteCertificateNameMismatch
            ? Message.Of("fencing-certificate-name", $"it is for another name (SHA-256 {digest:digest})")
            : Message.Of("fencing-certificate-chain", $"it is self-signed, expired or of an unknown authority (SHA-256 {digest:digest})");
    }

    private async Task<Message?> DoubtAsync(string host, int port)
    {
        Message? doubt = null;
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = host,
            CertificateChainPolicy = new() { DisableCertificateDownloads = true, RevocationMode = X509RevocationMode.NoCheck },
            RemoteCertificateValidationCallback = (_, certificate, _, errors) =>
            {
                doubt = Describe(certificate, errors);
                return errors == SslPolicyErrors.None;
            },
        };
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(context.Cancellation);
        limit.CancelAfter(s_handshakeLimit);
        try
        {
            using var socket = await TcpDialer.ConnectAsync(host, port, AddressFamily.Unspecified, limit.Token);
            await using var stream = new SslStream(new NetworkStream(socket));
            await stream.AuthenticateAsClientAsync(options, limit.Token);
        }
        catch (Exception error) when (
            error is SocketException or IOException or AuthenticationException or OperationCanceledException or ArgumentException)
        {
            // The login that follows reports a device that does not answer.
            context.Cancellation.ThrowIfCancellationRequested();
        }

        return doubt;
    }
}

using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Mainstay.Cli.Tests.Notifications;

/// <summary>Takes one HTTP request on loopback, with or without TLS.</summary>
internal sealed class LoopbackReceiver : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    public LoopbackReceiver() => _listener.Start();

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    public X509Certificate2? Certificate { get; init; }

    public static X509Certificate2 NewCertificate(string name)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Parse(name));
        request.CertificateExtensions.Add(names.Build());
        return request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
    }

    /// <summary>Answers the next request. The result is null if the client refuses the certificate.</summary>
    public async Task<Request?> AnswerAsync(int status, string body)
    {
        using var client = await _listener.AcceptTcpClientAsync();
        await using Stream stream = Certificate is null ? client.GetStream() : new SslStream(client.GetStream());
        try
        {
            if (stream is SslStream tls) await tls.AuthenticateAsServerAsync(Certificate!);
            using var reader = new StreamReader(stream, Encoding.Latin1, leaveOpen: true);
            if (await reader.ReadLineAsync() is not { } first) return null;
            var headers = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
            while ((await reader.ReadLineAsync())!.Split(": ", 2) is [var name, var value]) headers.Add(name, value);
            var content = new char[int.Parse(headers.GetValueOrDefault("Content-Length", "0"))];
            if (content.Length > 0) await reader.ReadBlockAsync(content);
            await stream.WriteAsync(Encoding.UTF8.GetBytes($"HTTP/1.1 {status} X\r\nLocation: /next\r\nConnection: close\r\n\r\n{body}"));
            return new Request(first, headers, new UTF8Encoding(false, throwOnInvalidBytes: true).GetString(Encoding.Latin1.GetBytes(content)));
        }
        catch (Exception error) when (error is IOException or System.Security.Authentication.AuthenticationException)
        {
            return null;
        }
    }

    public Task<TcpClient> AcceptAsync() => _listener.AcceptTcpClientAsync();

    public void Dispose() => _listener.Dispose();

    internal sealed record Request(string Line, Dictionary<string, string> Headers, string Body);
}

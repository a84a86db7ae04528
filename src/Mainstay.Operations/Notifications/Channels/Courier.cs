using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Mainstay.Api;
using Mainstay.Cib.Secrets;

namespace Mainstay.Operations.Notifications.Channels;

/// <summary>Hands a message to a destination, within a time limit.</summary>
public static class Courier
{
    private const int SecretLengthMin = 4;
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(20);

    /// <summary>Serves the destinations at once, so that one that hangs does not delay the others.</summary>
    public static DeliveryProblem?[] DeliverAll(
        IReadOnlyList<(Destination Destination, Notification? Message)> deliveries, TimeProvider clock) =>
        Task.WhenAll(deliveries.Select(one => Task.Run(() => DeliverAsync(one.Destination, one.Message, clock)))).GetAwaiter().GetResult();

    /// <summary>Returns why the destination has not taken the message, or null.</summary>
    public static async Task<DeliveryProblem?> DeliverAsync(Destination destination, Notification? message, TimeProvider clock)
    {
        using var limit = new CancellationTokenSource(s_limit, clock);
        var trust = new ServerTrust(destination.Authority);
        var fate = MessageFate.NotTaken;
        try
        {
            return destination.Kind == DestinationKind.Mail
                ? await MailChannel.SendAsync(destination, message!, trust, NoteSending, limit.Token)
                : await WebhookChannel.SendAsync(destination, message, trust, NoteSending, clock.GetUtcNow(), limit.Token);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // The libraries throw many types, and none of them may end the deliveries to the other destinations.
            return new DeliveryProblem(trust.Refusal ?? Describe(error, destination), fate);
        }

        void NoteSending() => fate = MessageFate.Unconfirmed;
    }

    /// <summary>The words of a server or a library, which may repeat a part of the request.</summary>
    internal static Message Quote(string text, Destination destination)
    {
        var url = destination.Url is null ? null : new Uri(destination.Url);
        var parts = $"{url?.UserInfo}/{url?.PathAndQuery}".Split(['/', '?', '&', '=', ':'], StringSplitOptions.RemoveEmptyEntries);
        string[] labels = url is null ? [] : Destination.HiddenPartOf(url).Split('.');
        var secrets = parts.Concat(parts.Select(Uri.UnescapeDataString))
            .Concat(labels)
            .Where(part => part.Length >= SecretLengthMin)
            .Append(destination.Secret)
            .OfType<string>();
        foreach (var secret in secrets.OrderByDescending(secret => secret.Length))
        {
            text = text.Replace(secret, SecretMask.Mask, StringComparison.Ordinal);
        }

        return Message.Verbatim(Notification.OneLine(text).Trim());
    }

    /// <summary>Why an exchange has failed, without a secret.</summary>
    internal static Message Describe(Exception error, Destination destination)
    {
        var server = destination switch
        {
            { Mail: { } mail } => $"{mail.Host}:{mail.Port}",
            { Proxy: { } proxy } => new Uri(proxy).Authority,
            _ => destination.Target(),
        };
        if (error is OperationCanceledException)
        {
            return Message.Of("notify-timed-out", $"{server:server} has not answered within {s_limit.TotalSeconds:seconds} s");
        }

        var cause = error.GetBaseException();
        var reason = Quote(cause.Message.Split('\n')[0], destination);
        return cause is SocketException
            ? Message.Of("notify-unreachable", $"{server:server} cannot be reached: {reason:reason}")
            : Message.Of("notify-broken-off", $"the exchange with {server:server} has failed: {reason:reason}");
    }
}

/// <summary>Checks the certificate of a server, and remembers why it was refused.</summary>
/// <param name="authority">The certificates, as PEM, that are trusted in place of the host's; null for the host's.</param>
internal sealed class ServerTrust(string? authority)
{
    public Message? Refusal { get; private set; }

    public bool Accepts(object sender, X509Certificate? certificate, X509Chain? offered, SslPolicyErrors errors)
    {
        var isTrusted = authority is null
            ? (errors & ~SslPolicyErrors.RemoteCertificateNameMismatch) == SslPolicyErrors.None
            : certificate is X509Certificate2 leaf && LeadsToAuthority(leaf, offered);
        if (!isTrusted)
        {
            Refusal = Message.Of(
                "notify-certificate-untrusted",
                "the server's certificate has expired or is not trusted: for your own authority, add the destination with ca-file=FILE");
        }
        else if (errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch))
        {
            Refusal = Message.Of("notify-certificate-other-name", "the server's certificate is for another name: use the name that it has");
        }

        return Refusal is null;
    }

    private bool LeadsToAuthority(X509Certificate2 leaf, X509Chain? offered)
    {
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.DisableCertificateDownloads = true;
        chain.ChainPolicy.CustomTrustStore.ImportFromPem(authority);
        if (offered is not null) chain.ChainPolicy.ExtraStore.AddRange(offered.ChainPolicy.ExtraStore);
        return chain.Build(leaf);
    }
}

using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace Mainstay.Hosts.Setup;

/// <summary>The result of a check. The problem is null if the server has answered.</summary>
public sealed record UrlVerdict(string? Problem)
{
    /// <summary>Whether the check itself could not run, so that the problem says nothing about the server.</summary>
    public bool IsUnknown { get; init; }
}

/// <summary>The time in which the certificate of a server is valid.</summary>
public sealed record CertificateLife(DateTimeOffset Start, DateTimeOffset End)
{
    private static readonly TimeSpan s_noticeMax = TimeSpan.FromDays(14);

    /// <summary>Whether a renewal is overdue. Tools renew when a third of the time is left, also if a certificate lasts a day.</summary>
    public bool EndsSoon(DateTimeOffset now) => End - now < s_noticeMax && End - now < (End - Start) / 4;
}

/// <summary>
/// Asks a server on this host until it answers. A failure restarts the server, so the check depends on nothing else: it uses
/// neither DNS nor a proxy, follows no redirection, and accepts every certificate.
/// </summary>
/// <param name="Url">A page, or a port with the scheme <c>tcp</c> or <c>tls</c>.</param>
/// <param name="Address">The IP address to connect to if the URL has a host's name; null for loopback.</param>
/// <param name="Seconds">How long the check keeps trying.</param>
public sealed record UrlCheck(string Url, string? Address, int Seconds)
{
    /// <summary>What is wrong with a text that <see cref="Parse"/> does not read.</summary>
    public static Message Invalid => Message.Of(
        "check-url-invalid",
        "a check needs an http:// or https:// URL without a login, tcp://HOST:PORT, tls://HOST:PORT or command:COMMAND");

    /// <summary>Reads a URL that can be checked, or returns null.</summary>
    public static Uri? Parse(string text) => Uri.TryCreate(text, UriKind.Absolute, out var url)
        && url is { Scheme: "http" or "https", UserInfo: "" } or { Scheme: "tcp" or "tls", UserInfo: "", Port: > 0, PathAndQuery: "/" }
            ? url
            : null;

    /// <summary>Runs the check. An answer is a status below 500, a connection for <c>tcp</c>, or a certificate for <c>tls</c>.</summary>
    /// <exception cref="HostException">The URL is not valid.</exception>
    public async Task<UrlVerdict> RunAsync(TimeProvider clock)
    {
        var url = Parse(Url) ?? throw new HostException(Invalid);
        if (url.Scheme is "tcp" or "tls") return await RepeatedQuestion.AskAsync(limit => AskPortAsync(url, limit), Seconds, clock);
        using var handler = new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false };
        handler.ConnectCallback = (_, cancellation) => ConnectAsync(url, cancellation);
        handler.SslOptions = Trusting(_ => { });
        using var client = new HttpClient(handler) { Timeout = Timeout.InfiniteTimeSpan };
        return await RepeatedQuestion.AskAsync(limit => AskPageAsync(client, url, limit), Seconds, clock);
    }

    /// <summary>Reads the certificate that the server shows now. The result is null without TLS, or without an answer.</summary>
    public async Task<CertificateLife?> ReadCertificateAsync(TimeProvider clock)
    {
        if (Parse(Url) is not { Scheme: "https" or "tls" } url) return null;
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(Seconds), clock);
        try
        {
            return await ShakeHandsAsync(url, limit.Token);
        }
        catch (Exception error) when (error is OperationCanceledException || IsRefusal(error))
        {
            return null;
        }
    }

    private static bool IsRefusal(Exception error) => error is SocketException or IOException or AuthenticationException;

    [SuppressMessage("Security", "CA5359", Justification = "An expired certificate must not stop the service.")]
    private static SslClientAuthenticationOptions Trusting(Action<X509Certificate2> note) => new()
    {
        // The chain is not judged, so no other server is asked for a part of it.
        CertificateChainPolicy = new X509ChainPolicy { DisableCertificateDownloads = true, RevocationMode = X509RevocationMode.NoCheck },
        RemoteCertificateValidationCallback = (_, certificate, _, _) =>
        {
            if (certificate is X509Certificate2 shown) note(shown);
            return true;
        },
    };

    private static async Task<UrlVerdict> AskPageAsync(HttpClient client, Uri url, CancellationToken cancellation)
    {
        try
        {
            using var answer = await client.GetAsync(url, HttpCompletionOption.ResponseHeadersRead, cancellation);
            return new(answer.StatusCode < HttpStatusCode.InternalServerError ? null : $"HTTP status {(int)answer.StatusCode}");
        }
        catch (HttpRequestException error)
        {
            return new(error.GetBaseException().Message);
        }
    }

    private async Task<UrlVerdict> AskPortAsync(Uri url, CancellationToken cancellation)
    {
        try
        {
            if (url.Scheme == "tls") await ShakeHandsAsync(url, cancellation);
            else await (await ConnectAsync(url, cancellation)).DisposeAsync();
            return new(Problem: null);
        }
        catch (Exception error) when (IsRefusal(error))
        {
            return new(error.GetBaseException().Message);
        }
    }

    private async Task<CertificateLife?> ShakeHandsAsync(Uri url, CancellationToken cancellation)
    {
        CertificateLife? life = null;
        var options = Trusting(certificate =>
            life = new(new DateTimeOffset(certificate.NotBefore), new DateTimeOffset(certificate.NotAfter)));
        options.TargetHost = url.IdnHost;
        options.AllowTlsResume = false;
        await using var stream = new SslStream(await ConnectAsync(url, cancellation));
        await stream.AuthenticateAsClientAsync(options, cancellation);
        return life;
    }

    private IPAddress[] AddressesOf(Uri url)
    {
        if (IPAddress.TryParse(url.DnsSafeHost, out var named)) return [named];
        var isLoopback = url.IsLoopback || url.Host.Equals("localhost", StringComparison.OrdinalIgnoreCase);
        return !isLoopback && IPAddress.TryParse(Address, out var given) ? [given] : [IPAddress.IPv6Loopback, IPAddress.Loopback];
    }

    private async ValueTask<Stream> ConnectAsync(Uri url, CancellationToken cancellation)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        try
        {
            await socket.ConnectAsync(AddressesOf(url), url.Port, cancellation);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}

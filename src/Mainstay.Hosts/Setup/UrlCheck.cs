using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Net.Sockets;

namespace Mainstay.Hosts.Setup;

/// <summary>The result of a <see cref="UrlCheck"/>. The problem is null if the server has answered.</summary>
public sealed record UrlVerdict(string? Problem);

/// <summary>
/// Asks a web server on this host until it answers. A failure restarts the server, so the check depends on nothing else: it uses
/// neither DNS nor a proxy, follows no redirection, and accepts every certificate.
/// </summary>
/// <param name="Url">The page.</param>
/// <param name="Address">The IP address to connect to if the URL has a host's name; null for loopback.</param>
/// <param name="Seconds">How long the check keeps trying.</param>
public sealed record UrlCheck(string Url, string? Address, int Seconds)
{
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(250);

    /// <summary>Reads a URL that can be checked, or returns null.</summary>
    public static Uri? Parse(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url is { Scheme: "http" or "https", UserInfo: "" } ? url : null;

    /// <summary>Runs the check. Each status below 500 is an answer.</summary>
    /// <exception cref="HostException">The URL is not valid.</exception>
    [SuppressMessage("Security", "CA5359", Justification = "An expired certificate must not stop the service.")]
    public async Task<UrlVerdict> RunAsync(TimeProvider clock)
    {
        var url = Parse(Url) ?? throw new HostException(Message.Of(
            "check-url-invalid", "the URL to check must begin with http:// or https://, and must not contain a login"));
        using var handler = new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false };
        handler.ConnectCallback = (_, cancellation) => ConnectAsync(url, cancellation);
        handler.SslOptions.RemoteCertificateValidationCallback = (_, _, _, _) => true;
        using var client = new HttpClient(handler) { Timeout = Timeout.InfiniteTimeSpan };
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(Seconds), clock);

        // One stuck worker of the server must not decide, and a slow server must get the whole time. So a second client joins later.
        Task<UrlVerdict>[] clients =
        [
            KeepAskingAsync(client, url, TimeSpan.Zero, clock, limit.Token),
            KeepAskingAsync(client, url, TimeSpan.FromSeconds(Seconds) / 4, clock, limit.Token),
        ];
        var first = await Task.WhenAny(clients);
        await limit.CancelAsync();
        await Task.WhenAll(clients);
        return await first;
    }

    private async Task<UrlVerdict> KeepAskingAsync(HttpClient client, Uri url, TimeSpan delay, TimeProvider clock, CancellationToken limit)
    {
        var problem = $"no answer within {Seconds} s";
        try
        {
            await Task.Delay(delay, clock, limit);
            while (await AskAsync(client, url, limit) is { } refusal)
            {
                problem = refusal;
                await Task.Delay(s_pause, clock, limit);
            }

            return new UrlVerdict(Problem: null);
        }
        catch (OperationCanceledException)
        {
            return new UrlVerdict(problem);
        }
    }

    private static async Task<string?> AskAsync(HttpClient client, Uri url, CancellationToken cancellation)
    {
        try
        {
            using var answer = await client.GetAsync(url, HttpCompletionOption.ResponseHeadersRead, cancellation);
            return answer.StatusCode < HttpStatusCode.InternalServerError ? null : $"HTTP status {(int)answer.StatusCode}";
        }
        catch (HttpRequestException error)
        {
            return error.GetBaseException().Message;
        }
    }

    private IPAddress[] AddressesOf(Uri url)
    {
        if (IPAddress.TryParse(url.DnsSafeHost, out var named)) return [named];
        return !url.IsLoopback && IPAddress.TryParse(Address, out var given) ? [given] : [IPAddress.IPv6Loopback, IPAddress.Loopback];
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

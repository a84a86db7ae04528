using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using System.Text.Json.Nodes;
using Mainstay.Api;

namespace Mainstay.Operations.Notifications.Channels;

/// <summary>Sends the request of a webhook or a heartbeat, and reads the answer.</summary>
internal static class WebhookChannel
{
    private const int AnswerLengthMax = 4096;
    private const int WordLengthMax = 40;

    public static async Task<DeliveryProblem?> SendAsync(
        Destination destination, Notification? message, ServerTrust trust, Action noteSending, DateTimeOffset now, CancellationToken limit)
    {
        // A redirection could carry the secret to another host. The proxy of the environment would differ between the
        // administrator's test and the node agent.
        using var handler = new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            UseProxy = destination.Proxy is not null,
            Proxy = destination.Proxy is null ? null : new WebProxy(destination.Proxy),
            ConnectCallback = DialAsync,
            PlaintextStreamFilter = (connection, _) =>
            {
                // The request for a proxy's tunnel does not carry the message.
                if (connection.InitialRequestMessage.Method != HttpMethod.Connect) noteSending();
                return ValueTask.FromResult(connection.PlaintextStream);
            },
        };
        handler.SslOptions.RemoteCertificateValidationCallback = trust.Accepts;
        using var http = new HttpClient(handler) { Timeout = Timeout.InfiniteTimeSpan };
        using var request = WebhookForms.RequestFor(destination, message, now);
        using var answer = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, limit);
        var hasResult = destination.Kind is DestinationKind.Dingtalk or DestinationKind.Wecom;
        if (answer.IsSuccessStatusCode && !hasResult) return null;
        var body = await ReadBeginningAsync(answer.Content, limit);
        return answer.IsSuccessStatusCode ? ProblemIn(body, destination) : Refused(answer.StatusCode, body, destination);
    }

    private static async ValueTask<Stream> DialAsync(SocketsHttpConnectionContext connection, CancellationToken limit)
    {
        var peer = connection.DnsEndPoint;
        var socket = await TcpDialer.ConnectAsync(peer.Host.Trim('[', ']'), peer.Port, AddressFamily.Unspecified, limit);
        return new NetworkStream(socket, ownsSocket: true);
    }

    private static async Task<string> ReadBeginningAsync(HttpContent content, CancellationToken limit)
    {
        using var reader = new StreamReader(await content.ReadAsStreamAsync(limit));
        var buffer = new char[AnswerLengthMax];
        return new string(buffer, 0, await reader.ReadBlockAsync(buffer, limit));
    }

    // Slack names its reason in one word. A whole page would be of no use, and may repeat the URL.
    private static DeliveryProblem Refused(HttpStatusCode status, string body, Destination destination)
    {
        var isWord = body.Length is > 0 and <= WordLengthMax && body.All(letter => char.IsAsciiLetterLower(letter) || letter == '_');
        var detail = isWord ? Courier.Quote(body, destination) : Message.Verbatim(status.ToString());
        var reason = Message.Of(
            "notify-http-refused", $"{destination.Target():server} has answered {(int)status:status} ({detail:reason})");
        var fate = (int)status switch
        {
            400 or 413 or 422 => MessageFate.ContentRefused,
            (>= 400 and < 500) or 502 or 503 => MessageFate.NotTaken,

            // A script often does its work, and then redirects or fails.
            _ => MessageFate.Unconfirmed,
        };
        return new DeliveryProblem(reason, fate);
    }

    // DingTalk and WeCom answer 200 to a wrong token too.
    private static DeliveryProblem? ProblemIn(string body, Destination destination)
    {
        var result = TryParse(body);
        var code = result?["errcode"]?.ToString();
        if (code == "0") return null;
        if (code is null)
        {
            var doubt = Message.Of(
                "notify-answer-strange", $"{destination.Target():server} does not answer like a robot of this kind: check the URL");
            return new DeliveryProblem(doubt, MessageFate.Unconfirmed);
        }

        var reason = Courier.Quote($"{code} {result!["errmsg"]}", destination);
        return new DeliveryProblem(Message.Of("notify-robot-refused", $"{destination.Target():server} has refused it: {reason:reason}"));
    }

    private static JsonObject? TryParse(string body)
    {
        try
        {
            return JsonNode.Parse(body) as JsonObject;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

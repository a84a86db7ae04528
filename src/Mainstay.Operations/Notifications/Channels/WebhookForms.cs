using System.Globalization;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Mainstay.Api;

namespace Mainstay.Operations.Notifications.Channels;

/// <summary>The request that each service documents. Each gets plain text, so a name or an exit reason cannot become markup.</summary>
internal static class WebhookForms
{
    // The limits of the services, in bytes. Slack's leaves room for its escapes.
    private const int SlackBytesMax = 4000;
    private const int TeamsBytesMax = 4000;
    private const int NtfyBytesMax = 4000;
    private const int NtfyTitleBytesMax = 200;
    private const int DingtalkBytesMax = 4000;
    private const int WecomBytesMax = 2048;

    public static HttpRequestMessage RequestFor(Destination destination, Notification? message, DateTimeOffset now)
    {
        var url = new Uri(destination.Url!);
        var address = url.GetComponents(UriComponents.HttpRequestUrl, UriFormat.UriEscaped);
        if (destination is { Kind: DestinationKind.Dingtalk, Secret: { } secret })
        {
            address += (url.Query.Length > 0 ? "&" : "?") + DingtalkSignature(secret, now);
        }

        var request = new HttpRequestMessage(destination.Kind == DestinationKind.Heartbeat ? HttpMethod.Get : HttpMethod.Post, address);
        request.Headers.UserAgent.Add(new ProductInfoHeaderValue("Mainstay", productVersion: null));
        request.Headers.Authorization = AuthorizationOf(destination, url);
        if (destination.Kind == DestinationKind.Heartbeat) return request;
        if (destination.Kind == DestinationKind.Ntfy) FillForNtfy(request, message!);
        else request.Content = new StringContent(BodyOf(destination.Kind, message!).ToJsonString(), Encoding.UTF8, "application/json");
        return request;
    }

    private static AuthenticationHeaderValue? AuthorizationOf(Destination destination, Uri url)
    {
        if (destination is { Kind: not DestinationKind.Dingtalk, Secret: { } token }) return new("Bearer", token);
        if (url.UserInfo.Length == 0) return null;
        return new("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes(Uri.UnescapeDataString(url.UserInfo))));
    }

    private static string DingtalkSignature(string secret, DateTimeOffset now)
    {
        var time = now.ToUnixTimeMilliseconds().ToString(CultureInfo.InvariantCulture);
        var digest = HMACSHA256.HashData(Encoding.UTF8.GetBytes(secret), Encoding.UTF8.GetBytes($"{time}\n{secret}"));
        return $"timestamp={time}&sign={Uri.EscapeDataString(Convert.ToBase64String(digest))}";
    }

    private static JsonObject BodyOf(DestinationKind kind, Notification message) => kind switch
    {
        DestinationKind.Slack => ForSlack(message),
        DestinationKind.Teams => ForTeams(message),
        DestinationKind.Dingtalk => ForRobot(message, DingtalkBytesMax),
        DestinationKind.Wecom => ForRobot(message, WecomBytesMax),
        _ => Plain(message),
    };

    private static JsonObject Plain(Notification message) => Json.Object(
        ("format", 1),
        ("id", message.Id),
        ("cluster", message.Cluster),
        ("node", message.Node),
        ("time", message.Time),
        ("severity", WordOf(message.Severity)),
        ("title", message.Title),
        ("text", message.Body()),
        ("items", Json.Array(message.Items.Select(item => Json.Object(
            ("kind", WordOf(item.Kind)),
            ("subject", item.Subject),
            ("severity", WordOf(item.Severity)),
            ("title", item.Title),
            ("lines", Json.Array(item.Lines.Select(line => JsonValue.Create(line)))))))),
        ("omitted", message.Omitted));

    private static JsonObject ForSlack(Notification message)
    {
        var text = ChatText(message, SlackBytesMax)
            .Replace("&", "&amp;", StringComparison.Ordinal)
            .Replace("<", "&lt;", StringComparison.Ordinal)
            .Replace(">", "&gt;", StringComparison.Ordinal);
        return Json.Object(("text", text), ("mrkdwn", false), ("unfurl_links", false), ("unfurl_media", false));
    }

    // A TextRun, unlike a TextBlock, has no Markdown. It does evaluate {{DATE(...)}}.
    private static JsonObject ForTeams(Notification message)
    {
        var lines = ChatText(message, TeamsBytesMax).Replace("{{", "{ { ", StringComparison.Ordinal).Split('\n');
        var blocks = lines.Where(line => line.Length > 0).Select((line, index) => Json.Object(
            ("type", "RichTextBlock"),
            ("inlines", Json.Array([Json.Object(("type", "TextRun"), ("text", line), ("weight", index == 0 ? "Bolder" : "Default"))]))));
        var card = Json.Object(("type", "AdaptiveCard"), ("version", "1.2"), ("body", Json.Array(blocks)));
        var attachment = Json.Object(("contentType", "application/vnd.microsoft.card.adaptive"), ("contentUrl", null), ("content", card));
        return Json.Object(("type", "message"), ("attachments", Json.Array([attachment])));
    }

    // WeCom reads <@user> in a plain text too, and has no escape for it.
    private static JsonObject ForRobot(Notification message, int bytesMax)
    {
        var text = ChatText(message, bytesMax).Replace('<', '(').Replace('>', ')');
        return Json.Object(("msgtype", "text"), ("text", Json.Object(("content", text))));
    }

    private static void FillForNtfy(HttpRequestMessage request, Notification message)
    {
        var title = Encoding.UTF8.GetBytes(Cut(Defuse(message.Title), NtfyTitleBytesMax));
        request.Headers.Add("Title", $"=?UTF-8?B?{Convert.ToBase64String(title)}?=");
        request.Headers.Add("Priority", message.Severity == HealthSeverity.Critical ? "high" : "default");
        request.Content = new StringContent(WithOrigin(message.Body(), message, NtfyBytesMax), Encoding.UTF8, "text/plain");
    }

    private static string ChatText(Notification message, int bytesMax) =>
        WithOrigin($"{message.Title}\n{message.Body()}", message, bytesMax);

    private static string WithOrigin(string text, Notification message, int bytesMax)
    {
        var origin = "\n" + Defuse(message.Origin);
        return (Cut(Defuse(text).Trim(), bytesMax - Encoding.UTF8.GetByteCount(origin)) + origin).TrimStart();
    }

    // Chat programs make links of URLs and mentions of @names even in plain text. An @ inside a word, as in a unit's name, is harmless.
    private static string Defuse(string text)
    {
        var plain = new StringBuilder(text.Length);
        for (var index = 0; index < text.Length; index++)
        {
            var isMention = text[index] == '@' && (index == 0 || !char.IsAsciiLetterOrDigit(text[index - 1]));
            if (isMention) plain.Append("(at)");
            else plain.Append(text[index]);
        }

        return plain.Replace("://", "[:]//").ToString();
    }

    private static string Cut(string text, int bytesMax)
    {
        const string Ending = " ...";
        if (Encoding.UTF8.GetByteCount(text) <= bytesMax) return text;
        var room = bytesMax - Ending.Length;
        var kept = string.Concat(text.EnumerateRunes().TakeWhile(rune => (room -= rune.Utf8SequenceLength) >= 0));

        // Half a command could do something else than the whole.
        var lastLine = kept.LastIndexOf('\n');
        return (lastLine < 0 ? kept : kept[..(lastLine + 1)]) + Ending;
    }

    private static string WordOf<T>(T member)
        where T : struct, Enum => member.ToString().ToLowerInvariant();
}

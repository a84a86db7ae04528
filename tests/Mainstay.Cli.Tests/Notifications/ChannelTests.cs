using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using System.Web;
using Mainstay.Api;
using Mainstay.Operations.Notifications;
using Mainstay.Operations.Notifications.Channels;
using MimeKit;

namespace Mainstay.Cli.Tests.Notifications;

/// <summary>The receivers check the form that each service documents. The lab script notifications.txt has a real Postfix.</summary>
public sealed class ChannelTests : IDisposable
{
    private const string Reason = "disk \"full\"\r\nBcc: x@example.com <!channel> <@all> @here *b* [x](https://example.com/) {{DATE(1)}} & 磁盘";
    private const string Accepted = """{"errcode":0,"errmsg":"ok"}""";
    private const string Path = "/hooks/PLANTED-path?key=PLANTED-key";

    private static readonly Notification s_message = Make([Reason]);

    private readonly LoopbackReceiver _receiver = new();

    public void Dispose() => _receiver.Dispose();

    [Fact]
    public async Task A_webhook_gets_each_item_as_json_with_its_token()
    {
        var request = await SendAsync(To(DestinationKind.Webhook) with { Secret = "abc" });
        Assert.Equal(($"POST {Path} HTTP/1.1", "Bearer abc"), (request.Line, request.Headers["Authorization"]));
        var body = JsonOf(request);
        Assert.Equal("format id cluster node time severity title text items omitted".Split(' '), body.AsObject().Select(member => member.Key));
        Assert.Equal(("1800000000000.n1", "critical"), ((string)body["id"]!, (string)body["severity"]!));
        var item = Assert.Single(body["items"]!.AsArray())!;
        Assert.Equal(("incident", "resource/web"), ((string)item["kind"]!, (string)item["subject"]!));
        Assert.Equal(Reason.Replace("\r\n", "  "), (string)item["lines"]![0]!);
    }

    [Fact]
    public async Task Slack_gets_escaped_text_without_markup()
    {
        var body = JsonOf(await SendAsync(To(DestinationKind.Slack)));
        var text = (string)body["text"]!;
        Assert.False((bool)body["mrkdwn"]! || (bool)body["unfurl_links"]!);
        Assert.Contains("&lt;!channel&gt; &lt;(at)all&gt; (at)here", text);
        Assert.DoesNotMatch("[<>]|://|&(?!amp;|lt;|gt;)", text);
    }

    [Fact]
    public async Task Teams_gets_an_adaptive_card_of_text_runs()
    {
        var body = JsonOf(await SendAsync(To(DestinationKind.Teams), status: 202));
        var attachment = Assert.Single(body["attachments"]!.AsArray())!;
        Assert.Equal(("message", "application/vnd.microsoft.card.adaptive"), ((string)body["type"]!, (string)attachment["contentType"]!));
        var card = attachment["content"]!;
        Assert.Equal(("AdaptiveCard", "1.2"), ((string)card["type"]!, (string)card["version"]!));
        var runs = card["body"]!.AsArray().Select(block => (Block: (string)block!["type"]!, Run: block["inlines"]![0]!)).ToList();
        Assert.Equal(3, runs.Count);
        Assert.All(runs, one => Assert.Equal(("RichTextBlock", "TextRun"), (one.Block, (string)one.Run["type"]!)));
        Assert.All(runs, one => Assert.DoesNotMatch(@"\{\{|://", (string)one.Run["text"]!));
    }

    [Fact]
    public async Task Ntfy_gets_text_with_an_encoded_title_and_the_login_of_its_url()
    {
        var request = await SendAsync(To(DestinationKind.Ntfy) with { Url = $"http://joe:p%40ss@127.0.0.1:{_receiver.Port}/shop" });
        Assert.Equal(("POST /shop HTTP/1.1", "high"), (request.Line, request.Headers["Priority"]));
        Assert.Equal("joe:p@ss", Encoding.UTF8.GetString(Convert.FromBase64String(request.Headers["Authorization"]["Basic ".Length..])));
        Assert.StartsWith("[shop] web failed: disk \"full\"  Bcc:", MimeKit.Utils.Rfc2047.DecodeText(Encoding.ASCII.GetBytes(request.Headers["Title"])));
        Assert.StartsWith("text/plain", request.Headers["Content-Type"]);
        Assert.DoesNotContain("Bcc", request.Headers.Keys);
        Assert.Contains("磁盘", request.Body);
    }

    [Fact]
    public async Task WeCom_gets_text_at_the_url_with_its_key()
    {
        var request = await SendAsync(To(DestinationKind.Wecom));
        Assert.Equal($"POST {Path} HTTP/1.1", request.Line);
        Assert.Equal(["msgtype", "text"], JsonOf(request).AsObject().Select(member => member.Key));
        Assert.Equal("text", (string)JsonOf(request)["msgtype"]!);
        Assert.StartsWith("[shop] web failed", (string)JsonOf(request)["text"]!["content"]!);
    }

    [Fact]
    public async Task DingTalk_gets_text_with_the_signature_of_its_time()
    {
        var request = await SendAsync(To(DestinationKind.Dingtalk) with { Secret = "SECabc" });
        var query = HttpUtility.ParseQueryString(request.Line.Split(' ')[1].Split('?')[1]);
        var expected = HMACSHA256.HashData("SECabc"u8, Encoding.UTF8.GetBytes(query["timestamp"] + "\nSECabc"));
        Assert.Equal(("PLANTED-key", Convert.ToBase64String(expected), 13), (query["key"], query["sign"], query["timestamp"]!.Length));
        Assert.DoesNotContain("Authorization", request.Headers.Keys);
        Assert.Equal("text", (string)JsonOf(request)["msgtype"]!);
        Assert.StartsWith("[shop] web failed", (string)JsonOf(request)["text"]!["content"]!);
    }

    [Theory]
    [InlineData(DestinationKind.Wecom, 2048)]
    [InlineData(DestinationKind.Ntfy, 4096)]
    public async Task A_long_message_is_cut_to_the_limit_of_its_service_and_keeps_its_time(DestinationKind kind, int bytesMax)
    {
        var request = await SendAsync(To(kind), Make([.. Enumerable.Repeat(Reason, 500)]));
        var text = kind == DestinationKind.Ntfy ? request.Body : (string)JsonOf(request)["text"]!["content"]!;
        Assert.InRange(Encoding.UTF8.GetByteCount(text), bytesMax * 8 / 10, bytesMax);
        Assert.Matches(@"\n \.\.\.\nMainstay on n1, 2027-01-1\d ", text);
        Assert.DoesNotContain("<@", text);
    }

    [Fact]
    public async Task A_heartbeat_is_a_plain_request_through_its_proxy()
    {
        var request = await SendAsync(To(DestinationKind.Heartbeat) with { Url = "http://beat.invalid/a", Proxy = $"http://127.0.0.1:{_receiver.Port}" });
        Assert.Equal(("GET http://beat.invalid/a HTTP/1.1", ""), (request.Line, request.Body));
    }

    [Theory]
    [InlineData(DestinationKind.Slack, 403, "invalid_token", "has answered 403 (invalid_token)")]
    [InlineData(DestinationKind.Webhook, 404, "Cannot POST " + Path, "has answered 404 (NotFound)")]
    [InlineData(DestinationKind.Webhook, 302, "", "has answered 302")]
    [InlineData(DestinationKind.Wecom, 200, """{"errcode":93000,"errmsg":"no PLANTED-key, PLANTED-secret"}""", "93000 no ******, ******")]
    [InlineData(DestinationKind.Dingtalk, 200, "<html>", "does not answer like a robot")]
    public async Task A_refusal_is_a_failure_that_shows_no_secret(DestinationKind kind, int status, string body, string expected)
    {
        var answering = _receiver.AnswerAsync(status, body);
        var problem = await Courier.DeliverAsync(To(kind) with { Secret = "PLANTED-secret" }, s_message, TimeProvider.System);
        await answering;
        Assert.Contains(expected, problem!.Reason.Text);
        Assert.DoesNotContain("PLANTED", NotificationJson.Write(problem.Reason));
    }

    [Theory]
    [InlineData("planted1.m.hooks.invalid", "*.hooks.invalid")]
    [InlineData("PLANTED1.lambda-url.on.invalid.:8443", "*.on.invalid.:8443")]
    [InlineData("chat.invalid", "chat.invalid")]
    [InlineData("n4:8000", "n4:8000")]
    [InlineData("192.0.2.1", "192.0.2.1")]
    [InlineData("[2001:db8::1]:81", "[2001:db8::1]:81")]
    public void Only_the_last_labels_of_a_host_are_shown(string host, string shown)
    {
        var destination = To(DestinationKind.Heartbeat) with { Url = $"https://{host}/" };
        var reason = Courier.Describe(new IOException($"no way to {new Uri(destination.Url).Host}"), destination);
        Assert.Equal((shown, shown), (destination.Target(), reason.ValueOf("server")));
        Assert.DoesNotContain("planted", NotificationJson.Write(reason), StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [InlineData(302, MessageFate.Unconfirmed)]
    [InlineData(400, MessageFate.ContentRefused)]
    [InlineData(429, MessageFate.NotTaken)]
    [InlineData(500, MessageFate.Unconfirmed)]
    [InlineData(502, MessageFate.NotTaken)]
    [InlineData(503, MessageFate.NotTaken)]
    [InlineData(504, MessageFate.Unconfirmed)]
    public async Task The_status_says_whether_the_message_may_have_arrived(int status, MessageFate fate)
    {
        var answering = _receiver.AnswerAsync(status, "");
        Assert.Equal(fate, (await Courier.DeliverAsync(To(DestinationKind.Webhook), s_message, TimeProvider.System))!.Fate);
        await answering;
    }

    [Theory]
    [InlineData("http", MessageFate.Unconfirmed)]
    [InlineData("https", MessageFate.NotTaken)]
    public async Task An_exchange_that_breaks_off_may_have_delivered_unless_it_was_about_a_tunnel(string scheme, MessageFate fate)
    {
        var proxy = $"http://127.0.0.1:{_receiver.Port}";
        var destination = To(DestinationKind.Webhook) with { Url = $"{scheme}://hook.invalid/a", Proxy = proxy };
        var sending = Courier.DeliverAsync(destination, s_message, TimeProvider.System);
        using var client = await _receiver.AcceptAsync();
        client.Client.Send("no answer of HTTP\r\n\r\n"u8);
        Assert.Equal(fate, (await sending)!.Fate);
    }

    [Theory]
    [InlineData("450 full", "250 ok", MessageFate.PartlyDelivered)]
    [InlineData("550 gone", "250 ok", MessageFate.PartlyDelivered)]
    [InlineData("450 full", "450 full", MessageFate.NotTaken)]
    public async Task A_refused_recipient_is_a_failure_and_the_others_get_the_mail(string first, string second, MessageFate fate)
    {
        string[] recipients = ["a@example.com", "b@example.com"];
        var mail = new MailSettings(recipients, "c@example.com", "127.0.0.1", _receiver.Port, MailEncryption.None, null);
        var sending = Courier.DeliverAsync(new("m", DestinationKind.Mail, 0) { Mail = mail }, s_message, TimeProvider.System);
        using var client = await _receiver.AcceptAsync();
        using var reader = new StreamReader(client.GetStream());
        client.Client.Send("220 plain\r\n"u8);
        var hasMail = false;
        while (await reader.ReadLineAsync(TestContext.Current.CancellationToken) is { } line)
        {
            hasMail |= line == ".";
            var answer = line.Split(' ')[0] switch
            {
                "RCPT" => line.Contains("<a@", StringComparison.Ordinal) ? first : second,
                "DATA" => "354 go on",
                "EHLO" or "MAIL" or "RSET" or "QUIT" or "." => "250 ok",
                _ => null,
            };
            if (answer is not null) client.Client.Send(Encoding.ASCII.GetBytes(answer + "\r\n"));
        }

        var problem = (await sending)!;
        Assert.Equal((fate, fate == MessageFate.PartlyDelivered), (problem.Fate, hasMail));
        Assert.Contains(first, problem.Reason.Text);
    }

    [Theory]
    [InlineData("127.0.0.1", "own", null)]
    [InlineData("127.0.0.1", "other", "notify-certificate-untrusted")]
    [InlineData("127.0.0.1", "host", "notify-certificate-untrusted")]
    [InlineData("127.0.0.2", "own", "notify-certificate-other-name")]
    public async Task A_server_needs_a_trusted_certificate_for_its_name(string name, string authority, string? code)
    {
        using var certificate = LoopbackReceiver.NewCertificate(name);
        using var other = LoopbackReceiver.NewCertificate(name);
        using var receiver = new LoopbackReceiver { Certificate = certificate };
        var answering = receiver.AnswerAsync(200, "");
        var destination = To(DestinationKind.Webhook) with
        {
            Url = $"https://127.0.0.1:{receiver.Port}{Path}",
            Authority = authority == "host" ? null : (authority == "own" ? certificate : other).ExportCertificatePem(),
        };
        Assert.Equal(code, (await Courier.DeliverAsync(destination, s_message, TimeProvider.System))?.Reason.Code);
        Assert.Equal(code is null, await answering is not null);
    }

    [Fact]
    public void A_mail_keeps_an_exit_reason_out_of_its_headers()
    {
        using var letter = MailChannel.Compose(new(["a@example.com"], "b@example.com", "h", 25, MailEncryption.None, null), s_message);
        using var bytes = new MemoryStream();
        letter.WriteTo(bytes, TestContext.Current.CancellationToken);
        bytes.Position = 0;
        using var read = MimeMessage.Load(bytes, TestContext.Current.CancellationToken);
        Assert.Equal((s_message.Title, 0, "1800000000000.n1.mainstay@example.com"), (read.Subject, read.Bcc.Count, read.MessageId));
        Assert.Contains("磁盘", read.TextBody);
    }

    [Fact]
    public async Task A_mail_server_without_STARTTLS_gets_no_password()
    {
        var mail = new MailSettings(["a@example.com"], "b@example.com", "127.0.0.1", _receiver.Port, MailEncryption.Starttls, "joe");
        var sending = Courier.DeliverAsync(new("m", DestinationKind.Mail, 0) { Mail = mail, Secret = "pw" }, s_message, TimeProvider.System);
        using var client = await _receiver.AcceptAsync();
        using var reader = new StreamReader(client.GetStream());
        client.Client.Send("220 plain\r\n"u8);
        Assert.StartsWith("EHLO", await reader.ReadLineAsync(TestContext.Current.CancellationToken));
        client.Client.Send("250-plain\r\n250 AUTH PLAIN\r\n"u8);
        Assert.Equal("notify-no-starttls", (await sending)!.Reason.Code);
        Assert.Null(await reader.ReadLineAsync(TestContext.Current.CancellationToken));
    }

    private static Notification Make(string[] lines) => Notification.Of(
        "shop", "n1", 1_800_000_000_000, [new(TopicKind.Incident, "resource/web", HealthSeverity.Critical, "web failed: " + Reason, lines)], text => text);

    private static JsonNode JsonOf(LoopbackReceiver.Request request)
    {
        Assert.StartsWith("application/json", request.Headers["Content-Type"]);
        return JsonNode.Parse(request.Body)!;
    }

    private Destination To(DestinationKind kind) => new("d", kind, 0) { Url = $"http://127.0.0.1:{_receiver.Port}{Path}" };

    private async Task<LoopbackReceiver.Request> SendAsync(Destination destination, Notification? message = null, int status = 200)
    {
        var answering = _receiver.AnswerAsync(status, Accepted);
        Assert.Null(await Courier.DeliverAsync(destination, message ?? s_message, TimeProvider.System));
        return (await answering)!;
    }
}

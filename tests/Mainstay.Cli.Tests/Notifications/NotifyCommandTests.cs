using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Cli.Api;
using Mainstay.Cli.Tests.Api;
using Mainstay.Cli.Tests.Health;
using Mainstay.Hosts;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Rules;
using Mainstay.Operations.Notifications;

namespace Mainstay.Cli.Tests.Notifications;

public sealed class NotifyCommandTests
{
    [Theory]
    [InlineData("server=mail", "mainstay@example.com mail 25 Starttls")]
    [InlineData("server=mail user=joe@example.org password=p", "joe@example.org mail 587 Starttls")]
    [InlineData("server=mail:465 user=joe password=p", "mainstay@example.com mail 465 Tls")]
    [InlineData("server=[fd00::1] tls=tls from=c@example.net", "c@example.net fd00::1 465 Tls")]
    [InlineData("server=[fd00::1]:2525 tls=none", "mainstay@example.com fd00::1 2525 None")]
    public void A_mail_destination_gets_the_usual_sender_port_and_encryption(string settings, string expected)
    {
        var pairs = $"to=ops@example.com {settings}".Split(' ').Select(word => word.Split('=')).ToDictionary(pair => pair[0], pair => pair[1]);
        var mail = new DestinationReader(DestinationKind.Mail, pairs).Read("m", 0).Mail!;
        Assert.Equal(expected, $"{mail.From} {mail.Host} {mail.Port} {mail.Tls}");
    }

    [Theory]
    [InlineData("https://chat.invalid/PLANTED", "the first word must be the kind")]
    [InlineData("slack https://chat.invalid/PLANTED?a=b", "setting 1 is unknown")]
    [InlineData("slack url=chat.invalid/PLANTED", "must be a whole address")]
    [InlineData("slack url=file:///PLANTED", "must be a whole address")]
    [InlineData("slack url=https://chat.invalid/a url=https://chat.invalid/PLANTED", "setting 2 is unknown or repeated")]
    [InlineData("slack url=https://chat.invalid/a token=PLANTED", "setting 2 is unknown")]
    [InlineData("slack url=https://chat.invalid/a proxy=http://joe:PLANTED@proxy.invalid", "without a login")]
    [InlineData("slack url=https://chat.invalid/a ca=PLANTED", "PEM")]
    [InlineData("slack url=https://chat.invalid/a --name ../x", "letters, digits")]
    [InlineData("slack", "needs the setting 'url'")]
    [InlineData("ntfy url=https://chat.invalid", "must end with the topic")]
    [InlineData("webhook url=https://chat.invalid/a token=PLANTED\r\nX:", "must be one line")]
    [InlineData("mail to=ops server=mail.invalid", "not a mail address")]
    [InlineData("mail to=<a@example.com> server=mail.invalid", "not a mail address")]
    [InlineData("mail to=a@example.com server=joe:PLANTED@mail.invalid", "HOST or HOST:PORT")]
    [InlineData("mail to=a@example.com server=mail.invalid:0", "HOST or HOST:PORT")]
    [InlineData("mail to=a@example.com server=mail.invalid password=PLANTED", "needs the setting 'user'")]
    [InlineData("mail to=a@example.com server=mail.invalid user=joe password=PLANTED tls=none", "not sent without encryption")]
    public void A_mistake_is_refused_without_its_secret(string words, string expected)
    {
        using var api = Live();
        Assert.Equal(1, api.Run(["notify", "add", .. words.Split(' ')]));
        Assert.Contains(expected, api.Error);
        Assert.DoesNotContain("PLANTED", api.Error + api.Output);
    }

    [Fact]
    public void Neither_a_preview_nor_the_audit_log_shows_a_secret_even_to_an_administrator()
    {
        using var api = new ApiConsole();
        var step = ChangeStep.Of(
            "notify add", "dingtalk", "url=https://chat.invalid/PLANTED", "secret=PLANTED", "https://chat.invalid/PLANTED?a=b", "PLANTED", "tls=tls");
        var preview = api.Preview(new ChangeRequest { Steps = [step] });
        Assert.Contains("notify add dingtalk 'url=******' 'secret=******'", preview.Pcs);
        Assert.DoesNotContain("PLANTED", ContractJson.Write(preview));
        Assert.DoesNotContain("PLANTED", StepLines.Text(CommandCatalog.Resolve(step), "mainstay", masksSecrets: true));
    }

    [Fact]
    public void A_stored_destination_is_listed_without_its_secret_and_is_not_replaced_by_accident()
    {
        using var api = Live();
        var destination = new Destination("chat", DestinationKind.Slack, 0) { Url = "https://joe:PLANTED@chat.invalid/PLANTED" };
        var secrets = new SecretFiles(SecretFiles.DirectoryFor(api.Variable("MAINSTAY_STATE_DIR")!));
        secrets.Write(NotificationFiles.SecretOwner, "chat", NotificationJson.Write(destination), time: 1);
        secrets.Write(NotificationFiles.SecretOwner, "later", NotificationJson.Write(destination with { Format = 2 }), time: 1);

        Assert.Equal("chat: slack to chat.invalid\n", api.Do("notify", "list"));
        Assert.Equal([new("chat", DestinationKind.Slack, "chat.invalid", 0)], api.Get<IReadOnlyList<DestinationView>>("notifications"));
        Assert.Equal(1, api.Run(["notify", "add", "slack", "url=https://chat.invalid/b", "--name", "chat"]));
        Assert.Contains("--force", api.Error);
        Assert.Equal(1, api.Run(["notify", "remove", "other"]));
        Assert.Contains("no destination 'other'", api.Error);
    }

    [Theory]
    [InlineData("the directory refuses bindpw=other1", "the directory refuses bindpw=******")]
    [InlineData("401 for Authorization: Bearer other1.", "401 for Authorization: Bearer ******")]
    [InlineData("the login with shop failed", "the login with ****** failed")]
    public void A_message_masks_the_words_of_an_agent_as_the_api_does_and_keeps_its_own(string reason, string shown)
    {
        var cib = XDocument.Parse("<cib><primitive id='shop'><nvpair id='p' name='password' value='shop'/></primitive></cib>");
        var quote = Message.Of("event", $"failed: {Message.Verbatim(reason):reason}");
        var incident = new IncidentView(IncidentKinds.ResourceFailed, IncidentStates.Open, "n1", quote, 0, null, [], [], []);
        var finding = new HealthFinding("failed", HealthSeverity.Warning, HealthArea.Cluster, quote) { Command = "mainstay status" };
        var health = new HealthReport(HealthSeverity.Ok, [], [], null);
        foreach (var news in new ClusterNews[] { new([incident], health), new([], health with { Findings = [finding] }) })
        {
            Assert.Equal($"shop: {shown}", LiveNotifierHost.MaskOf(cib, news)($"shop: {reason.TrimEnd('.')}"));
        }
    }

    [Fact]
    public void Health_notes_a_cluster_that_tells_nobody_and_warns_of_a_failed_delivery()
    {
        var cluster = new SampleCluster();
        var mail = new DestinationView("mail", DestinationKind.Mail, "a@example.com", Waiting: 0);
        var beat = new DestinationView("beat", DestinationKind.Heartbeat, "beat.invalid", Waiting: 0);
        var failure = new FailedDelivery("n1", 0, 0, Message.Verbatim("refused"));
        Assert.Equal(["tells-nobody Notice"], Findings());
        Assert.Equal(["tells-nobody Notice"], Findings(beat));
        Assert.Empty(Findings(mail, beat with { Failure = failure }));
        Assert.Equal(["notification-fails Warning"], Findings(mail with { Failure = failure }));
        Assert.Equal(["notification-fails Warning"], Findings(mail, beat with { Failure = failure with { Time = 120_000 } }));
        cluster.Cib.Element("configuration")!.Add(XElement.Parse("<alerts><alert id='a' path='/bin/true'/></alerts>"));
        Assert.Empty(Findings());

        IEnumerable<string> Findings(params DestinationView[] destinations) => NotificationRules
            .Find(new ClusterFacts(CibDocument.FromRoot(new XElement(cluster.Cib)), SampleCluster.Start) { Destinations = destinations })
            .Select(finding => $"{finding.Code} {finding.Severity}");
    }

    private static ApiConsole Live()
    {
        var api = new ApiConsole();
        api.ManagerSocket = api.CibPath + ".sock";
        return api;
    }
}

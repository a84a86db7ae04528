using System.Xml.Linq;
using Mainstay.Api;

namespace Mainstay.Cli.Tests.Api;

/// <summary>The API masks what no node has masked before, and its masks spoil nothing.</summary>
public sealed class AnswerMaskTests : IDisposable
{
    private const string Hooks = """
        alert chat "/bin/true" to "https://a.invalid/T/1" to "https://b.invalid/T/2" to "https://b.invalid/T/3?sig=4"
        """;

    private readonly ApiConsole _api = new();

    public void Dispose() => _api.Dispose();

    [Theory]
    [InlineData("hunter\"2<")]
    [InlineData("hunter")]
    public void A_reason_that_was_recorded_without_a_mask_is_masked_in_answers(string password)
    {
        _api.Do("stonith", "update", "power", "password=" + password);
        RecordFailure($"refused {password} at pg://joe:other1@db/x password=other2");
        _api.Scopes = ApiScopes.Of("viewer");
        Action[] requests =
        [
            () => _api.Get<ClusterView>("state"),
            () => _api.Get<HealthReport>("health"),
            () => _api.Get<ResourceActivity>("activity", ("name", "a")),
            () => _api.Get<WhyView>("whyResource", ("name", "a")),
            () => Output("status"),
            () => XDocument.Parse(Output("status xml")),
            () => _api.Do("metrics"),
        ];

        Assert.All(requests, request =>
        {
            request();
            Assert.Contains("refused ******", _api.Output);
            Assert.DoesNotMatch(@"hunter|other\d", _api.Output);
        });
    }

    [Theory]
    [InlineData("online")]
    [InlineData("resource")]
    [InlineData("db01")]
    public void A_password_that_is_also_a_name_or_a_state_spoils_no_answer(string password)
    {
        _api.Do("resource", "create", "db01-ip", "ocf:heartbeat:Dummy");
        _api.Do("stonith", "update", "power", "password=" + password);
        _api.Scopes = ApiScopes.Of("viewer");

        Assert.DoesNotContain("******", ContractJson.Write(_api.Get<ClusterView>("state")));
        Assert.DoesNotContain("******", Output("status xml"));
    }

    [Fact]
    public void A_viewer_cannot_have_a_guess_confirmed()
    {
        _api.Do("node", "attribute", "n1", "db_password=hunter2");
        Assert.True(Matches());
        _api.Scopes = ApiScopes.Of("viewer");

        Assert.False(Matches());
        var refusal = Assert.Throws<ApiException>(() => _api.Get<MemberView>("node", ("name", "hunter2")));
        Assert.Equal("there is no node 'hunter2'", refusal.Message);

        bool Matches() =>
            _api.Get<IReadOnlyList<RuleMatch>>("ruleMatches", ("rule", "db_password eq hunter2"))[0].Matches;
    }

    [Fact]
    public void Masked_webhooks_that_are_written_back_keep_their_own_paths()
    {
        Apply(Hooks);
        var before = _api.Text;
        var shown = _api.Read("alerts/chat").ToJsonString();
        Assert.DoesNotContain("/T/", shown);
        Assert.Equal(WriteOutcome.Unchanged, _api.Put("alerts/chat", shown).Outcome);
        Apply(_api.Get<ConfigurationExport>("export").Text);
        Assert.Equal(before, _api.Text);

        const string Masked = " to \"https://b.invalid/******\"";
        Apply("alert chat \"/bin/true\"" + Masked + Masked);
        var values = _api.ById("chat").Elements("recipient").Attributes("value").Select(value => value.Value);
        Assert.Equal(["https://b.invalid/T/2", "https://b.invalid/T/3?sig=4"], values);

        var refusal = Assert.Throws<ApiException>(() => Apply("alert chat \"/bin/true\"" + Masked));
        Assert.Equal("value-invalid", refusal.Problem.Code);
    }

    [Fact]
    public void A_mask_that_could_stand_for_another_webhook_is_refused()
    {
        static string Alert(string first, string second) => $"alert chat /bin/true to {{ {first} }} to {{ {second} }}";
        const string Masked = "\"https://b.invalid/******\"";
        Apply(Alert("\"https://b.invalid/T/1\" meta timeout=1s", "\"https://b.invalid/T/2\" meta timeout=2s"));
        Action[] edits =
        [
            () => Apply(Alert($"{Masked} meta timeout=2s", $"{Masked} meta timeout=1s")),
            () => _api.Put("alerts/chat", $$"""{"path": "/bin/true", "recipients": [{"value": {{Masked}} }]}"""),
        ];

        Assert.All(edits, edit => Assert.Contains("no value to keep", Assert.Throws<ApiException>(edit).Message));
    }

    private void Apply(string text) => _api.Start(new() { Version = "*", Text = text });

    private string Output(string command) => _api.Start(new() { Steps = [ChangeStep.Of(command)] }).Output;

    private void RecordFailure(string reason)
    {
        _api.Do("crm_simulate", "-x", _api.CibPath, "--op-inject", "a_monitor_10000@n2=1", "-O", _api.CibPath);
        var cib = XDocument.Load(_api.CibPath);
        var failures = cib.Descendants("lrm_rsc_op").Where(operation => operation.Attribute("rc-code")?.Value == "1");
        foreach (var failure in failures) failure.SetAttributeValue("exit-reason", reason);
        cib.Save(_api.CibPath);
    }
}

using Mainstay.Api;
using Mainstay.Cli.Api;
using static Mainstay.Cli.Tests.Api.PreviewTests;

namespace Mainstay.Cli.Tests.Api;

public sealed class TaskTests : IDisposable
{
    private readonly ApiConsole _api = new();

    public void Dispose() => _api.Dispose();

    [Theory]
    [InlineData("status query resource a is-state stopped", true)]
    [InlineData("crm_attribute --query --name nope", true)]
    [InlineData("crm_attribute -qn nope", true)]
    [InlineData("cibadmin -Q --xpath //nope", true)]
    [InlineData("crm_resource -r nope --locate", true)]
    [InlineData("crm_ticket -t nope -G granted", true)]
    [InlineData("crm_attribute --query --nonsense", false)]
    [InlineData("status query resource a nonsense", false)]
    [InlineData("crm_attribute --node n9 --name site -v east", false)]
    [InlineData("status query resource a is-state stopped; resource disable a", false)]
    public void Only_a_query_that_has_run_has_a_negative_answer(string lines, bool isNegative)
    {
        var steps = lines.Split("; ").Select(line => line.Split(' '));

        var task = _api.Start(
            new() { Version = "*", Steps = [.. steps.Select(words => ChangeStep.Of(words[0], words[1..]))] });

        Assert.Equal((TaskStates.Failed, isNegative), (task.State, task.IsNegativeAnswer));
    }

    [Theory]
    [InlineData("resource enable nope", "not-found", "id", "nope")]
    [InlineData("node standby n9", "not-found", "id", "n9")]
    [InlineData("constraint location g prefers n9", "not-found", "id", "n9")]
    [InlineData("resource create a Dummy", "already-exists", "id", "a")]
    [InlineData("stonith level add 1 n1 power; stonith level add 1 n1 power", "already-exists", "id", "power")]
    [InlineData("resource create c IPaddr2", "option-missing", "option", "ip")]
    [InlineData("resource create c Dummy stat=1", "option-unknown", "option", "stat")]
    [InlineData("resource create c ocf:heartbeat:Nope", "agent-missing", "agent", "ocf:heartbeat:Nope")]
    [InlineData("constraint location g prefers n1=much", "value-invalid", "value", "much")]
    [InlineData("constraint location g rule x_eqq_1", "rule-invalid", "step", "1")]
    [InlineData("resource group add", "usage", "command", "resource group add")]
    [InlineData("resourse create", "command-unknown", "command", "resourse")]
    public void A_mistake_has_a_code_and_nothing_before_it_is_applied(string step, string code, string parameter, string value)
    {
        var before = _api.Text;
        var problem = Refusal(Change("property set batch-limit=3; " + step));
        Assert.Equal(code, problem.Code);
        Assert.Equal(value, problem.Reports.First(report => report.Code == code).Parameters[parameter]);
        Assert.Equal(before, _api.Text);
    }

    [Fact]
    public void What_can_be_overridden_says_so()
    {
        var change = Change("resource create c Dummy stat=1");
        Assert.True(Refusal(change).Reports.First(report => report.Severity == "error").CanForce);
        Assert.Equal("warning", Assert.Single(_api.Start(change with { Force = true }).Reports, report => report.Code == "option-unknown").Severity);
    }

    [Theory]
    [InlineData("node standby n1")]
    [InlineData("resource delete b")]
    [InlineData("resource move g n3")]
    [InlineData("=property batch-limit=4")]
    public void A_change_needs_the_present_version(string change)
    {
        var seen = _api.Version;
        Assert.Equal(ApiCodes.VersionMissing, Refusal(Change(change) with { Version = null }).Code);
        var version = _api.Start(Change("property set batch-limit=3") with { Version = seen }).Version;
        Assert.Equal(_api.Version, version);
        Assert.Equal(version, Refusal(Change(change) with { Version = seen }).Reports[0].Parameters["present"]);
    }

    [Theory]
    [InlineData("viewer", "resource disable a", "operate")]
    [InlineData("viewer", "resource config", "configure")]
    [InlineData("viewer", "stonith history cleanup", "fence")]
    [InlineData("operator", "resource meta a is-managed=false", "configure")]
    [InlineData("operator", "resource enable a; =", "configure")]
    [InlineData("operator", "stonith fence n1", "fence")]
    [InlineData("operator", "resource debug-start a", "hosts")]
    [InlineData("operator", "cluster cib /etc/shadow", "hosts")]
    [InlineData("operator", "cibadmin --erase", "hosts")]
    public void A_step_takes_the_scope_of_the_command_that_would_run(string role, string change, string scope)
    {
        _api.Scopes = ApiScopes.Of(role);
        var request = change.EndsWith("; =", StringComparison.Ordinal) ? Change(change[..^3]) with { Text = "property batch-limit=1" } : Change(change);
        Assert.Equal(scope, Refusal(request).Reports[0].Parameters["scope"]);
    }

    [Fact]
    public void Operands_and_options_cannot_name_a_file()
    {
        _api.Scopes = ApiScopes.Of("operator");
        Assert.Equal("option-unknown", Refusal(new() { Version = "*", Steps = [ChangeStep.Of("resource disable", "a").With("f", _api.CibPath + ".x")] }).Code);
        Assert.Equal(ApiCodes.NotFound, Refusal(Change($"resource disable a -f {_api.CibPath}.x")).Code);
        Assert.Equal("option-unknown", Refusal(new() { Steps = [ChangeStep.Of("resource config").With("show-secrets")] }).Code);
        Assert.False(File.Exists(_api.CibPath + ".x"));
        Assert.Equal(TaskStates.Succeeded, _api.Start(Change("resource disable a")).State);
    }

    [Fact]
    public void No_command_below_the_widest_scope_takes_a_file() =>
        Assert.Equal(["cluster verify"], CommandCatalog.All.Where(one => one.Scope != ApiScopes.Hosts && one.Usage.Contains("FILE")).Select(one => one.Command));

    [Fact]
    public void Secrets_are_neither_shown_nor_logged_nor_lost()
    {
        var text = _api.Get<ConfigurationView>("configuration").Objects.First(one => one.Id == "power").Text;
        Assert.DoesNotContain("s3cret", _api.Output);
        _api.Start(new() { Version = "*", Text = text.Replace("192.0.2.1", "192.0.2.9"), Force = true });
        Assert.Contains("192.0.2.9", _api.Text);
        Assert.Contains(ApiConsole.Password, _api.Text);
        Assert.Equal("mainstay stonith update power 'password=******' --force", _api.Start(Change("stonith update power password=s3cret-2") with { Force = true }).Summary);

        _api.Scopes = ApiScopes.Of("viewer");
        Assert.Contains("is-managed", _api.Preview(Change("resource unmanage g")).Difference);
        Assert.DoesNotContain("s3cret", _api.Output);
        Assert.Equal(ApiCodes.ScopeMissing, Assert.Throws<ApiException>(() => _api.Preview(Change("stonith config"))).Problem.Code);
    }

    [Theory]
    [InlineData("keep", TaskStates.Succeeded)]
    [InlineData("", TaskStates.TakenBack)]
    [InlineData(null, TaskStates.TakenBack)]
    public void A_change_on_trial_stays_only_if_it_is_kept_and_others_stay_anyway(string? verdict, string state)
    {
        var task = _api.Start(Change("constraint location g prefers n3") with { TakeBackAfter = 3600 }, () =>
        {
            _api.Do("property", "set", "batch-limit=77");
            return verdict;
        });
        Assert.Equal(state, task.State);
        Assert.Equal(verdict == "keep", _api.Text.Contains("inf: n3"));
        Assert.Contains("batch-limit=77", _api.Text);
    }

    [Fact]
    public void A_trial_is_rolled_back_when_its_terminal_is_lost()
    {
        var before = _api.Text;
        var task = _api.Start(Change("node standby n2") with { TakeBackAfter = 3600 }, () => throw new IOException("Input/output error"));
        Assert.Equal((TaskStates.TakenBack, before), (task.State, _api.Text));
    }

    [Fact]
    public void A_trial_ends_at_its_deadline()
    {
        var never = new TaskCompletionSource<string>();
        var before = _api.Text;
        var task = _api.Start(Change("node standby n2") with { TakeBackAfter = 60 }, () => never.Task.Result, new HurriedClock());
        never.SetResult("");
        Assert.Equal((TaskStates.TakenBack, "not-kept", before), (task.State, task.Reports[^1].Code, _api.Text));
    }

    [Fact]
    public void A_take_back_does_not_overwrite_a_later_change()
    {
        var task = _api.Start(Change("property set batch-limit=3") with { TakeBackAfter = 3600 }, () => _api.Do("property", "set", "batch-limit=77"));
        Assert.Equal((TaskStates.Failed, "take-back-failed"), (task.State, task.Reports[^1].Code));
        Assert.Contains("batch-limit=77", _api.Text);
        Assert.Equal(ApiCodes.InvalidRequest, Refusal(Change("resource delete b") with { TakeBackAfter = 5 }).Code);
    }

    private ApiProblem Refusal(ChangeRequest change) => Assert.Throws<ApiException>(() => _api.Start(change)).Problem;

    /// <summary>An hour passes between two looks.</summary>
    private sealed class HurriedClock : TimeProvider
    {
        private int _hours;

        public override DateTimeOffset GetUtcNow() => new DateTimeOffset(2030, 1, 1, 0, 0, 0, TimeSpan.Zero).AddHours(_hours++);
    }
}

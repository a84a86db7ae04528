using Mainstay.Api;
using Mainstay.Cli.Api;
using Mainstay.Cli.Tests.HostWork;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Trust;

namespace Mainstay.Cli.Tests.Api;

/// <summary>The agents answer as release 0.3.0 does: they ignore the period, and send no body and no severity.</summary>
public sealed class LogsTests : IDisposable
{
    private const string Call = "mainstay_get_log";
    private const long Noon = 4_102_488_000_000;
    private readonly AskedHosts _hosts = new();
    private readonly RecordingAgent _first = new();
    private readonly RecordingAgent _second = new();

    public LogsTests()
    {
        new KnownHosts(_hosts.Paths.AgentDir).Change([_first.As("n1"), _second.As("n2")]);
        using var console = new ApiConsole();
        Directory.CreateDirectory(_hosts.Paths.CibDir);
        File.Copy(console.CibPath, Path.Combine(_hosts.Paths.CibDir, "cib.xml"));
        foreach (var agent in new[] { _first, _second, _hosts.Agent }) Log(agent);
    }

    public void Dispose()
    {
        _first.Dispose();
        _second.Dispose();
        _hosts.Dispose();
    }

    [Fact]
    public void The_lines_are_merged_by_time_and_a_silent_node_is_named()
    {
        Log(_first, (0, "too old"), (1, "mainstay-manager[3001] one"), (3, "three"));
        Log(_second, (2, "two"));
        _hosts.Agent.Answers[Call] = null;

        Assert.Matches(
            @"^[\d :-]+\.001 n1 d: one\n.* n2 d: two\n.* n1 d: three\nWarning: a log is missing: n3: .*\n$",
            _hosts.Run("mainstay logs --limit 3", 2));
    }

    [Theory]
    [InlineData("text")]
    [InlineData("json")]
    public void Secrets_and_control_characters_are_not_printed(string format)
    {
        Log(_first, (1, $"login with {ApiConsole.Password} or password=other1 \u001b[2J"));

        var text = _hosts.Run($"mainstay logs --output-format {format}", 0);

        Assert.Contains("login with ****** or password=******", text);
        Assert.DoesNotMatch("s3cret|other1|\u001b", text);
    }

    [Fact]
    public void A_group_has_the_lines_of_its_members_once_and_not_those_of_similar_names()
    {
        string[] wanted = ["Move a; Move b", "Agent b_start_0: failed", "fail-count-a#start_0", "Stopped g."];
        string[] others = ["Start a2", "Start a-copy", "Start my_a", "Agent a_old_start_0: failed"];
        Log(_first, [.. wanted.Concat(others).Index()]);

        Assert.Equal(wanted, _hosts.Run("mainstay logs g", 0).TrimEnd().Split('\n').Select(line => line.Split(" d: ")[1]));
    }

    [Fact]
    public void A_follower_gets_each_line_once_even_if_it_is_late_or_its_node_was_away()
    {
        using var cluster = new OwnCluster(_hosts.Context("mainstay", TextWriter.Null), ToolRegistry.Toolbox);
        var reader = new NodeLogReader(cluster, "n1", new LogSearch(""), [], TimeProvider.System);
        Log(_first, (0, "old"), (60_000, "same"));
        Assert.Equal(2, reader.Read().Lines.Count);
        _first.Answers[Call] = null;
        Assert.NotNull(reader.Read().Problem);

        Log(_first, (0, "old"), (59_000, "late"), (60_000, "same"), (60_000, "same"), (99_000, "new"));

        Assert.Equal(["late", "same", "new"], reader.Read().Lines.Select(line => line.Text));
        Assert.Empty(reader.Read().Lines);
    }

    [Theory]
    [InlineData("--from 2099-01-01", 0, "n1 has more lines before")]
    [InlineData("--from 2099-01-01 --to 2099-01-02", 2, "n1 runs an earlier release")]
    public void Lines_that_a_node_has_left_out_are_reported(string options, int exitCode, string warning)
    {
        Log(_first, [.. Enumerable.Repeat("line", LogCall.LinesMax + 1).Index()]);

        Assert.Contains(warning, _hosts.Run($"mainstay logs {options}", exitCode));
    }

    [Theory]
    [InlineData("--node n9", "there is no node 'n9'")]
    [InlineData("--limit many", "--limit takes a number")]
    [InlineData("--severity bad", "'bad' is not a severity")]
    [InlineData("--follow --to 1H", "leave out --to")]
    public void A_mistake_is_named(string options, string error) => Assert.Contains(error, _hosts.Run($"mainstay logs {options}", 1));

    [Fact]
    public void The_period_of_an_incident_reaches_beyond_its_last_recovery()
    {
        ServiceOutage[] outages = [new("a", false, "n1", Noon, "n2", 5_000), new("b", false, "n1", Noon, "n2", 90_000)];
        var incident = new IncidentView(IncidentKinds.NodeLost, IncidentStates.Recovered, "n1", Message.Verbatim(""), Noon, null, [], outages, []);

        Assert.Equal((Noon - 30_000, Noon + 120_000), LogsTool.PeriodOf(incident));
    }

    private static void Log(RecordingAgent agent, params (int Time, string Text)[] lines) => agent.Answers[Call] =
        ContractJson.Write<IReadOnlyList<LogEntry>>([.. lines.Select(line => new LogEntry(Noon + line.Time, "", "d", line.Text))]);
}

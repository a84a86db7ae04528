using Mainstay.Api;
using Mainstay.Cli.Api;
using Mainstay.Cli.Tests.ClusterTools;
using Mainstay.Cli.Tests.HostWork;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Api;

/// <summary>A preview understands a step as its run does.</summary>
public sealed class SharedRequestTests : IDisposable
{
    private const string Status = """
        {"node":"n1","replica":"member","haveQuorum":true,"cibVersion":"0.1.0","remoteNodes":[],
        "nodes":[{"id":1,"name":"n1","online":true},{"id":2,"name":"n2","online":true},{"id":3,"name":"n3"}]}
        """;

    private const string Ring = """
        totem {
          version: 2
          cluster_name: c
        }
        nodelist {
          node {
            name: n3
            nodeid: 3
            ring0_addr: 192.0.2.3
          }
        }
        quorum {
          provider: corosync_votequorum
        }
        """;

    private readonly ApiConsole _api = new();
    private readonly FakeManager _manager = new();

    public void Dispose()
    {
        _manager.Dispose();
        _api.Dispose();
    }

    [Theory]
    [InlineData("resource cleanup", "a bogus=1|nope|a b|a operation=monitor interval=soon|a node=n1 node=n2")]
    [InlineData("resource refresh", "a operation=monitor|nope|interval=10s")]
    [InlineData("stonith cleanup", "power bogus=1|nope")]
    [InlineData("stonith refresh", "power operation=start|nope")]
    [InlineData("resource restart", "a n1||nope|a n9|a n2 n3")]
    [InlineData("resource move", "g n9||nope|g n1 n2")]
    [InlineData("stonith fence", "n1 n2|")]
    [InlineData("stonith confirm", "n1 n2||n2")]
    [InlineData("cluster start", "n3|n9")]
    [InlineData("cluster stop", "n3|n9")]
    [InlineData("cluster node add", "n4||n3|n4 bogus=1|n4 addr=192.0.2.4 addr=192.0.2.5")]
    [InlineData("cluster node replace", "n3 n4|n3|n9 n4|n3 addr=192.0.2.4|n3 n4 bogus=1")]
    [InlineData("cluster node delete", "n3||n9")]
    [Suite(Suite.Long)]
    public void A_refused_step_is_refused_by_its_preview_with_the_same_error_under_every_option(string command, string mistakes)
    {
        GoLive();
        var steps = mistakes.Split('|').Select(words => Step(command, words)).ToList();
        foreach (var option in CommandCatalog.Resolve(steps[0]).Command.Options)
        {
            string[] values = option is "wait" or "request-timeout" ? ["5", "soon"] : [""];
            foreach (var value in values) steps.Add(steps[0] with { Options = new Dictionary<string, string> { [option] = value } });
        }

        Assert.All(steps, step =>
        {
            var run = Errors(_api.Start(Change(step)).Reports);
            Assert.NotEmpty(run);
            Assert.Equal(run, Errors(Refusal(step).Reports));
        });
    }

    [Theory]
    [InlineData("resource cleanup", "a node=n9", "cleanup-node-unknown")]
    [InlineData("resource refresh", "node=n9", "cleanup-node-unknown")]
    [InlineData("stonith fence", "n9", "fence-target-unknown")]
    [InlineData("stonith confirm", "N2", "confirm-node-alive")]
    public void A_preview_gives_the_refusal_of_the_manager(string command, string words, string code)
    {
        GoLive();

        Assert.Equal(code, Refusal(Step(command, words).With("yes")).Reports[^1].Detail?.Code);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_preview_without_a_version_is_made_again_after_another_write(bool isDryRunOfObject)
    {
        const string Trial = "POST /v1/cib/operations";
        GoLive();
        var trials = 0;
        _manager.Answer(Trial, """{"version":"0.2.0","changed":true}""");
        _manager.OnRequest = request => _manager.IsOvertaken = request == Trial && ++trials == 1;

        var difference = isDryRunOfObject
            ? _api.Put("tags/front?dryRun", "{'members':['a']}").Difference
            : _api.Preview(Change(Step("resource disable", "a"))).Difference;

        Assert.NotEmpty(difference);
        Assert.Equal(2, trials);
    }

    [Fact]
    public void A_confirmation_needs_no_yes_for_its_preview_but_for_its_task()
    {
        GoLive();
        var change = Change(Step("stonith confirm", "n3"));

        var preview = _api.Preview(change);

        Assert.True(preview.IsPredicted);
        Assert.Contains("--yes", Assert.Single(preview.Reports, report => report.Detail?.Code == "preview-needs-override").Message);
        Assert.Contains("--yes", Errors(_api.Start(change).Reports));
        Assert.All(_manager.Requests, request => Assert.StartsWith("GET ", request));
    }

    [Theory]
    [InlineData("Nodes: 2\nQuorate: Yes\nTotal votes: 2\nQuorum: 2\n1 1 NR n1\n2 1 NR n2 (local)\n", "Stopping the node")]
    [InlineData("rubbish", "Unable to determine")]
    public void A_stop_that_needs_force_is_forecast_with_a_warning(string votes, string reason)
    {
        GoLive();
        using var agent = new RecordingAgent();
        agent.Answers["mainstay_get_ring"] = null;
        agent.Answers["get_quorum_info"] = votes;
        new KnownHosts(HostPaths.Of(_api.Variable).AgentDir).Change([agent.As("n2")]);
        var change = Change(Step("cluster stop", "n2"));

        var preview = _api.Preview(change);

        Assert.Contains(preview.Moves, move => move.Subject == "a");
        Assert.Contains(reason, Assert.Single(preview.Reports, report => report is { Severity: "warning", CanForce: true }).Message);
        Assert.DoesNotContain("--force", preview.Pcs);
        Assert.Contains(reason, Errors(_api.Start(change).Reports));
        Assert.DoesNotContain(agent.Calls, call => call.Contains("cluster_stop", StringComparison.Ordinal));
    }

    [Fact]
    public void A_preview_sends_no_request_and_does_not_judge_a_later_step_by_the_present_nodes()
    {
        GoLive();

        var preview = _api.Preview(Change(
            Step("resource cleanup", "a"), Step("stonith fence", "n2").With("off"), Step("stonith confirm", "n2").With("yes")));

        Assert.Contains(preview.Moves, move => move is { Action: "fence", Subject: "n2" });
        Assert.All(_manager.Requests, request => Assert.StartsWith("GET ", request));
    }

    [Fact]
    public void Without_a_manager_a_cleanup_is_refused_unless_a_start_comes_first()
    {
        _api.ManagerSocket = _manager.SocketPath + ".absent";

        Assert.Equal(ApiCodes.ClusterDown, Refusal(Step("resource cleanup", "")).Code);
        Assert.False(_api.Preview(Change(Step("cluster start", ""), Step("resource cleanup", "a"))).IsPredicted);
    }

    [Theory]
    [InlineData("cleanup", "", false, true)]
    [InlineData("cleanup", "a", false, true)]
    [InlineData("cleanup", "a", true, false)]
    [InlineData("cleanup", "b", true, true)]
    [InlineData("cleanup", "power", false, false)]
    [InlineData("cleanup", "b node=N2", false, true)]
    [InlineData("cleanup", "b node=n1", false, false)]
    [InlineData("cleanup", "b operation=start", false, false)]
    [InlineData("cleanup", "b operation=monitor", false, true)]
    [InlineData("cleanup", "b operation=monitor interval=10s", false, true)]
    [InlineData("cleanup", "b operation=monitor interval=20s", false, false)]
    [InlineData("cleanup", "b interval=20s", false, true)]
    [InlineData("refresh", "a", false, true)]
    [InlineData("refresh", "a", true, false)]
    [InlineData("refresh", "node=n3", false, false)]
    public void A_preview_forgets_only_the_failures_that_the_step_selects(string verb, string words, bool isStrict, bool returns)
    {
        _api.Do("resource", "meta", "g", "migration-threshold=1");
        _api.Settle("--op-inject", "b_monitor_10000@n2=1");
        var step = Step("resource " + verb, words);

        var preview = _api.Preview(Change(isStrict ? step.With("strict") : step));

        Assert.Equal(returns, preview.Moves.Any(move => move is { Subject: "b", To: "n2" }));
    }

    private static ChangeStep Step(string command, string words) =>
        ChangeStep.Of(command, words.Split(' ', StringSplitOptions.RemoveEmptyEntries));

    private static ChangeRequest Change(params ChangeStep[] steps) => new() { Version = "*", Steps = steps };

    private static string Errors(IEnumerable<ApiReport> reports) => string.Join('\n', reports
        .Where(report => report.Severity == "error")
        .Select(report => $"{report.Code} {report.Detail?.Code} {report.CanForce} {report.Message}"));

    private ApiProblem Refusal(ChangeStep step) => Assert.Throws<ApiException>(() => _api.Preview(Change(step))).Problem;

    private void GoLive()
    {
        File.WriteAllText(_api.Variable("MAINSTAY_COROSYNC_CONF")!, Ring);
        _manager.Answer("GET /v1/cib", File.ReadAllText(_api.CibPath)).Answer("GET /v1/status", Status);
        _api.ManagerSocket = _manager.SocketPath;
    }
}

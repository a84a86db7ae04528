using Mainstay.Cli.Tests.ClusterTools;
using Mainstay.Cli.Tools;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.HostWork;

/// <summary>The return of the second of two nodes. It never reaches the ring, so the command ends by a timeout.</summary>
public sealed class NodeRejoinTests : IDisposable
{
    private const string Write = "POST /v1/cib/operations";

    private const string Ring = """
        totem {
          cluster_name: shop
        }
        nodelist {
          node {
            ring0_addr: 127.0.0.1
            name: here
            nodeid: 1
          }
          node {
            ring0_addr: 127.0.0.2
            name: other
            nodeid: 2
          }
        }

        """;

    private const string Cib = """
        <cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/>
          <nodes>
            <node id="1" uname="here"><instance_attributes id="nodes-1">
              <nvpair id="proof-of-here" name="mainstay-fence-proven" value="1"/></instance_attributes></node>
            <node id="2" uname="other"><instance_attributes id="nodes-2">
              <nvpair id="proof-of-other" name="mainstay-fence-proven" value="1"/></instance_attributes></node>
          </nodes><resources/><constraints/>
        </configuration><status/></cib>
        """;

    private readonly ScratchFolder _folder = new();
    private readonly RecordingAgent _agent = new();
    private readonly FakeManager _manager = new FakeManager().Answer("GET /v1/cib", Cib);
    private readonly HostPaths _paths;

    public NodeRejoinTests()
    {
        _paths = new HostPaths(PathOf("corosync.conf"), PathOf("state"), PathOf("run"), "here");
        HostFile.Write(_paths.CorosyncConf, Ring);
        Directory.CreateDirectory(_paths.RunDir);
        File.CreateSymbolicLink(_paths.ManagerSocket, _manager.SocketPath);

        // The agent answers for this host too, so that the command starts no real one.
        new KnownHosts(_paths.AgentDir).Change([_agent.As("here"), _agent.As("other")]);
    }

    public void Dispose()
    {
        _manager.Dispose();
        _agent.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public void The_old_proof_of_fencing_is_gone_after_a_timeout()
    {
        _manager.Answer(Write, """{"version":"0.2.0","changed":true}""");

        var codes = Rejoin(hasQuorum: true);

        var change = Assert.Single(_manager.Requests, request => request.StartsWith(Write, StringComparison.Ordinal));
        Assert.Contains("proof-of-here", change, StringComparison.Ordinal);
        Assert.DoesNotContain("proof-of-other", change, StringComparison.Ordinal);
        Assert.Contains("nodes-2-mainstay-reinstalled", change, StringComparison.Ordinal);
        Assert.DoesNotContain("rejoin-proof-stays", codes);
        Assert.DoesNotContain("rejoin-gives-quorum", codes);
    }

    [Fact]
    public void A_proof_that_the_cluster_refuses_to_remove_is_reported() =>
        Assert.Contains("rejoin-proof-stays", Rejoin(hasQuorum: false));

    [Fact]
    [Suite(Suite.Long)]
    public void A_survivor_without_quorum_is_warned_that_it_may_have_missed_changes() =>
        Assert.Contains("rejoin-gives-quorum", Rejoin(hasQuorum: false));

    private string PathOf(string name) => Path.Combine(_folder.Path, name);

    private List<string> Rejoin(bool hasQuorum)
    {
        _manager.Answer("GET /v1/status", $$"""
            {"node":"here","replica":"member","cibVersion":"0.1.0","haveQuorum":{{(hasQuorum ? "true" : "false")}},
             "nodes":[{"name":"here","online":true},{"name":"other"}]}
            """);
        var environment = _paths.Variables.ToDictionary(pair => pair.Name, pair => pair.Value, StringComparer.Ordinal);
        var reports = new List<Report>();
        var context = new ToolContext(
            "mainstay", TextWriter.Null, TextWriter.Null, TextReader.Null, environment.GetValueOrDefault, TerminalFacts.Plain)
        {
            ReportSink = reports,
        };

        // The agent tells neither its version nor its clock, so those checks have to be overridden.
        ToolRegistry.Run(context, ["cluster", "node", "rejoin", "other", "--wait=1", "--force"]);

        var codes = reports.ConvertAll(report => report.Code);
        Assert.True(codes.Contains("rejoin-ring-apart"), string.Join('\n', reports));
        return codes;
    }
}

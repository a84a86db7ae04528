using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using Mainstay.Cli.Tests.Pcs;
using Mainstay.Cli.Tools;

namespace Mainstay.Cli.Tests.ClusterTools;

/// <summary>New disks of a fence device would restart every service, unless the services are held until the nodes are unfenced.</summary>
public sealed class ScsiDiskUpdateTests : IDisposable
{
    private const string Write = "POST /v1/cib/operations";

    private readonly XElement _cib = XElement.Parse("""
        <cib crm_feature_set="3.19.0" validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
          <configuration>
            <crm_config><cluster_property_set id="o"><nvpair id="mode" name="maintenance-mode" value="false"/></cluster_property_set></crm_config>
            <nodes/>
            <resources>
              <primitive id="scsi" class="stonith" type="fence_scsi">
                <instance_attributes id="i"><nvpair id="disks" name="devices" value="a,b"/></instance_attributes>
                <meta_attributes id="m"><nvpair id="provides" name="provides" value="unfencing"/></meta_attributes>
              </primitive>
              <group id="shop"><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></group>
            </resources>
            <constraints/>
          </configuration><status/>
        </cib>
        """);

    private readonly FakeManager _manager = new FakeManager()
        .Answer(Write, """{"version":"0.2.0","changed":true}""")
        .Answer("POST /v1/resources/refresh", """{"items":[]}""");

    private readonly CancellationTokenSource _signal = new();
    private readonly SkippingClock _clock = new();
    private readonly List<string> _writes = [];
    private int _failingWrites;
    private bool _isInterrupted;

    public ScsiDiskUpdateTests() => _manager.OnRequest = Serve;

    public void Dispose()
    {
        _manager.Dispose();
        _signal.Dispose();
    }

    [Theory]
    [InlineData("add c", "a,b,c")]
    [InlineData("add c remove a", "b,c")]
    [InlineData("set d", "d")]
    public void The_write_that_changes_the_disks_also_holds_the_services(string change, string disks)
    {
        Run("scsi " + change, exitCode: 0);

        Assert.Equal([$"{disks} holds web", disks], _writes);
    }

    [Fact]
    public void A_failed_unfencing_brings_the_old_disks_back_before_the_hold_ends()
    {
        _failingWrites = 1;

        Assert.Contains("rolled back, because n1 could not be unfenced: no such disk", Run("scsi add c", exitCode: 1));

        Assert.Equal(["a,b,c holds web", "a,b holds web", "a,b"], _writes);
    }

    [Fact]
    public void An_interrupted_update_is_rolled_back()
    {
        _isInterrupted = true;

        Assert.Contains("rolled back, because interrupted", Run("scsi add c", exitCode: 1));

        Assert.Equal(["a,b,c holds web", "a,b holds web", "a,b"], _writes);
    }

    [Fact]
    public void The_update_is_finished_after_the_loss_of_the_terminal()
    {
        RunWithSignal("scsi add c", "HUP");

        Assert.Equal(["a,b,c holds web", "a,b,c"], _writes);
    }

    [Theory]
    [InlineData("add c", "a,b,c", "already has the disk 'c'")]
    [InlineData("add c delete a", "b,c", "has no disk 'a'")]
    public void The_same_command_finishes_a_killed_update(string change, string disks, string warning)
    {
        RunWithSignal("scsi " + change, "KILL");
        Assert.Equal([$"{disks} holds web"], _writes);

        Assert.Contains(warning, Run("scsi " + change, exitCode: 0));

        Assert.Equal(disks, _writes[^1]);
    }

    [Fact]
    public void If_the_old_disks_fail_too_the_services_stay_held_for_a_limited_time()
    {
        _failingWrites = 2;

        Assert.Contains("stay unmanaged for at most 15 min", Run("scsi add c", exitCode: 1));

        Assert.Equal(["a,b,c holds web", "a,b holds web"], _writes);
        Assert.Equal("lt", Assert.Single(_cib.Descendants("date_expression")).Attribute("operation")?.Value);
    }

    [Fact]
    public void A_repeated_update_that_fails_claims_no_rollback()
    {
        _failingWrites = 2;
        Run("scsi add c", exitCode: 1);
        _writes.Clear();
        EndHoldIn(TimeSpan.FromMinutes(10));

        Assert.Contains("still not complete", Run("scsi set a b", exitCode: 1));

        Assert.Equal(["a,b holds web"], _writes);
    }

    [Fact]
    public void After_the_hold_has_expired_a_wrong_request_is_refused_again()
    {
        _failingWrites = 2;
        Run("scsi add c", exitCode: 1);
        _writes.Clear();
        _failingWrites = 0;
        EndHoldIn(TimeSpan.FromMinutes(-1));

        Assert.Contains("has no disk 'typo'", Run("scsi delete typo", exitCode: 1));
        Assert.Empty(_writes);
    }

    [Theory]
    [InlineData("scsi add a", "already has the disk 'a'")]
    [InlineData("scsi delete c", "has no disk 'c'")]
    [InlineData("scsi delete a b", "at least one disk")]
    [InlineData("web add c", "not a fence device")]
    public void A_wrong_request_changes_nothing(string arguments, string error)
    {
        Assert.Contains(error, Run(arguments, exitCode: 1));
        Assert.Empty(_writes);
    }

    [Theory]
    [InlineData("maintenance-mode", "true", "maintenance mode")]
    [InlineData("provides", "", "provides=unfencing")]
    public void A_cluster_that_would_not_unfence_is_not_changed(string setting, string value, string error)
    {
        Pairs(setting).Single().SetAttributeValue("value", value);

        Assert.Contains(error, Run("scsi add c", exitCode: 1));
        Assert.Empty(_writes);
    }

    private IEnumerable<XElement> Pairs(string name) => _cib.Descendants("nvpair").Where(pair => pair.Attribute("name")?.Value == name);

    private void EndHoldIn(TimeSpan time) => _cib.Descendants("date_expression").Single()
        .SetAttributeValue("end", (_clock.GetUtcNow() + time).ToString("u", CultureInfo.InvariantCulture));

    private void Serve(string request)
    {
        if (request == Write) Store(JsonNode.Parse(_manager.Requests[^1][Write.Length..])!);
        var isFailing = _writes.Count > 0 && _writes.Count <= _failingWrites;
        var failure = $$"""
            [{"id":"{{_writes.Count}}","target":"n1","action":"on","origin":"n1","client":"c","state":"failed","exitReason":"no such disk"}]
            """;
        _manager.Answer("GET /v1/cib", _cib.ToString());
        _manager.Answer("GET /v1/fencing/history", isFailing ? failure : "[]");
        if (!request.Contains("idle", StringComparison.Ordinal)) return;

        _manager.Answer(request, new JsonObject { ["idle"] = !isFailing, ["transitionId"] = 1 }.ToJsonString());
        _clock.Advance(TimeSpan.FromMinutes(1));
    }

    private void Store(JsonNode body)
    {
        _cib.Element("configuration")!.ReplaceWith(XElement.Parse((string)body["xml"]!));
        var holds = Pairs("is-managed")
            .Where(pair => pair.Attribute("value")?.Value == "false")
            .Select(pair => $" holds {CibTree.Id(pair.Parent!.Parent!)}");
        _writes.Add(Pairs("devices").Single().Attribute("value")?.Value + string.Concat(holds));
        if (_isInterrupted) _signal.Cancel();
    }

    private string Run(string arguments, int exitCode)
    {
        using var text = new StringWriter();
        var context = new ToolContext("pcs", text, text, TextReader.Null, Variable, TerminalFacts.Plain, () => _signal.Token)
        {
            StandIns = [new PcsConsole.TestAgents()],
            Clock = _clock,
        };
        var code = ToolRegistry.Run(context, ["stonith", "update-scsi-devices", .. arguments.Split(' ')]);
        Assert.True(code == exitCode, $"exit code {code}: {text}");
        return text.ToString();
    }

    /// <summary>Runs the real program, and sends it a signal when it has stored the disks.</summary>
    private void RunWithSignal(string arguments, string signal)
    {
        using var tool = new Process();
        string[] words = ["stonith", "update-scsi-devices", .. arguments.Split(' ')];
        tool.StartInfo = new(Path.Combine(AppContext.BaseDirectory, "mainstay"), words)
        {
            UseShellExecute = false,
            Environment = { ["MAINSTAY_MANAGER_SOCKET"] = _manager.SocketPath },
        };
        _manager.OnRequest += Signal;
        tool.Start();
        tool.WaitForExit();
        _manager.OnRequest -= Signal;

        void Signal(string request)
        {
            if (request != Write || _writes.Count > 1) return;
            using var kill = Process.Start("sh", ["-c", $"kill -{signal} {tool.Id}"]);
            kill.WaitForExit();
        }
    }

    private string? Variable(string name) => name == "MAINSTAY_MANAGER_SOCKET" ? _manager.SocketPath : null;
}

using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cli.Tools;

namespace Mainstay.Cli.Tests.Health;

/// <summary>
/// Types the commands that findings and emergencies print, and checks that they help. The lab's <c>ways-out.txt</c> and
/// <c>health-standby.long</c> do the same for those that need a running cluster.
/// </summary>
public sealed class RemedyTests : IDisposable
{
    private static readonly string[] s_playedInTheLab =
        ["cluster start", "cluster enable", "resource cleanup", "stonith history cleanup", "cluster rolling restart"];

    /// <summary>These only show the cause, or they need values that only the administrator has.</summary>
    private static readonly string[] s_unplayable =
    [
        "doctor", "check resilience", "cluster rolling status", "cluster rolling run COMMAND", "quorum device status", "stonith describe",
        "health check-devices", "pcsd certkey CERTIFICATE", "stonith create NAME AGENT", "fencing setup",
    ];

    private static readonly Dictionary<string, Action<SampleCluster>> s_otherDefects = new()
    {
        ["service-disabled//web/"] = cluster => cluster.Set("web-meta", "target-role", "Stopped"),
        ["node-unfenceable/n1//"] = DisableDevice,
        ["node-standby/n2//"] = cluster => cluster.Set("n2-set", "standby", "on"),
        ["resource-unmanaged//web/"] = cluster => cluster.Set("web-meta", "maintenance", "true"),
        ["no-failure-threshold///"] = cluster => cluster.Find("threshold").Remove(),
        ["service-unmonitored//web/"] = cluster => cluster.Find("web-monitor").Remove(),
        ["service-unwatched//web/monitor"] = cluster =>
        {
            cluster.Find("web-monitor").SetAttributeValue("interval", "1h");
            cluster.Monitor(result: 0, intervalMs: 3_600_000);
            cluster.Now += 3_000_000;
        },
    };

    private static readonly Dictionary<BlockerKind, Action<SampleCluster>> s_outages = new()
    {
        [BlockerKind.Maintenance] = cluster =>
        {
            cluster.Set("options", "maintenance-mode", "true");
            cluster.Lose("n1");
        },
        [BlockerKind.Standby] = cluster =>
        {
            cluster.Set("n2-set", "standby", "on");
            cluster.Set("n3-set", "standby", "on");
            cluster.Lose("n1", isFenced: true);
        },
        [BlockerKind.Ban] = cluster =>
        {
            cluster.Constrain("<rsc_location id='cli-ban-web-on-n2' rsc='web' node='n2' score='-INFINITY' role='Started'/>");
            cluster.Constrain("<rsc_location id='cli-ban-web-on-n3' rsc='web' node='n3' score='-INFINITY' role='Started'/>");
            cluster.Lose("n1", isFenced: true);
        },
        [BlockerKind.Dependency] = cluster =>
        {
            cluster.Find("web").AddAfterSelf(XElement.Parse(
                "<primitive id='disk' class='ocf' provider='heartbeat' type='Dummy'><meta_attributes id='disk-meta'/></primitive>"));
            cluster.Set("disk-meta", "target-role", "Stopped");
            cluster.Constrain("<rsc_order id='order' first='disk' then='web'/>");
            cluster.Record("stop", result: 0);
        },
    };

    private readonly SampleCluster _cluster = new();
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("remedy-");

    public static TheoryData<string> Warnings => HealthRulesTests.Warnings;

    public static TheoryData<string> OtherDefects => [.. s_otherDefects.Keys];

    public static TheoryData<BlockerKind> Outages => [.. s_outages.Keys];

    private string CibPath => Path.Combine(_folder.FullName, "cib.xml");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [MemberData(nameof(Warnings))]
    public void The_command_of_a_warning_ends_it(string key) => RequireEnd(key, HealthRulesTests.s_warnings[key]);

    [Theory]
    [MemberData(nameof(OtherDefects))]
    public void The_command_of_another_finding_ends_it(string key) => RequireEnd(key, s_otherDefects[key]);

    [Theory]
    [MemberData(nameof(Outages))]
    public void The_first_way_out_ends_the_outage(BlockerKind kind)
    {
        s_outages[kind](_cluster);
        var emergency = _cluster.Check().Emergency!;
        Assert.Equal(kind, emergency.Kind);

        Follow(emergency.WaysOut[0].Command);

        Assert.Equal(VerdictAnswer.Yes, _cluster.Check().Services[0].Runs.Answer);
    }

    [Theory]
    [InlineData("web-meta", "is-managed", "false")]
    [InlineData("web-meta", "maintenance", "true")]
    [InlineData("options", "stop-all-resources", "true")]
    public void The_way_out_of_a_setting_starts_the_service(string set, string name, string value)
    {
        _cluster.Record("stop", result: 0);
        _cluster.Set(set, name, value);

        Follow(_cluster.Check().Services[0].Blockers[0].WaysOut[0].Command);

        Assert.Equal(VerdictAnswer.Yes, _cluster.Check().Runs!.Answer);
    }

    [Fact]
    public void The_way_out_of_a_disabled_fence_device_enables_it()
    {
        DisableDevice(_cluster);
        _cluster.Lose("n1");
        _cluster.FencingProblems.Add(new("n1", "reboot", 2, "No such device", NextTry: null));

        Assert.Equal("mainstay stonith enable power", _cluster.Check().Emergency!.WaysOut[0].Command);
    }

    private static void DisableDevice(SampleCluster cluster)
    {
        cluster.Find("power").Add(XElement.Parse("<meta_attributes id='power-meta'/>"));
        cluster.Set("power-meta", "target-role", "Stopped");
    }

    private void RequireEnd(string key, Action<SampleCluster> defect)
    {
        defect(_cluster);
        var command = _cluster.Check().Findings.Single(finding => finding.Key == key).Command;
        if (!Begins(command, "") || s_playedInTheLab.Concat(s_unplayable).Any(words => Begins(command, words))) return;

        Follow(command);

        Assert.DoesNotContain(_cluster.Check().Findings, finding => finding.Key == key);
    }

    private static bool Begins(string command, string words) => command.StartsWith($"mainstay {words}", StringComparison.Ordinal);

    /// <summary>Runs a printed command on the CIB, and then all actions that the cluster would take.</summary>
    private void Follow(string command)
    {
        // The tools of this test know no agent.
        _cluster.Cib.Save(CibPath);
        var needsAgent = Begins(command, "resource update") || Begins(command, "stonith update");
        Run([.. command.Split(' ')[1..], .. needsAgent ? ["--force"] : Array.Empty<string>()]);
        Run(["crm_simulate", "-x", CibPath, "-S", "-O", CibPath]);
        _cluster.Cib.ReplaceNodes(XElement.Load(CibPath).Nodes());
    }

    private void Run(string[] words)
    {
        using var output = new StringWriter();
        var context = new ToolContext("mainstay", output, output, new StringReader(""), Variable, TerminalFacts.Plain);
        Assert.True(ToolRegistry.Run(context, words) == 0, $"{string.Join(' ', words)}: {output}");
    }

    private string? Variable(string name) => name switch
    {
        "CIB_file" => CibPath,
        "MAINSTAY_STATE_DIR" or "MAINSTAY_RUN_DIR" or "HOME" or "OCF_ROOT" => _folder.FullName,
        "MAINSTAY_COROSYNC_CONF" or "MAINSTAY_MANAGER_SOCKET" or "MAINSTAY_RING_SOCKET" => Path.Combine(_folder.FullName, name),
        _ => null,
    };
}

using Mainstay.Lab.Tests.Failover;
using Mainstay.Lab.Tests.Harness;

namespace Mainstay.Lab.Tests.Agents;

/// <summary>A service that dies is started again long before its monitor's time.</summary>
[LabLoad(isBusy: false)]
public sealed class ServiceDeathTests(ITestOutputHelper output)
{
    private const string Agent = """
        #!/bin/sh
        pid=/run/resource-agents/daemon.pid
        runs() { kill -0 "$(cat $pid 2>/dev/null)" 2>/dev/null; }
        case $1 in
        start) runs || { setsid sleep 100000 >/dev/null 2>&1 & echo $! >$pid; };;
        stop) runs && kill "$(cat $pid)" && while runs; do sleep 0.01; done; rm -f $pid;;
        monitor) runs || exit 7;;
        meta-data) echo '<resource-agent name="Daemon"><version>1.1</version><actions/></resource-agent>';;
        *) exit 3;;
        esac
        exit 0

        """;

    private const string Resources = """
        <resources><primitive id="daemon" class="ocf" provider="lab" type="Daemon"><operations><op id="daemon-m" name="monitor" interval="1h" timeout="20s"/></operations></primitive></resources>
        """;

    private const string Properties = """
        <crm_config><cluster_property_set id="o"><nvpair id="o-s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
        """;

    // Kills the daemon and tells after how many milliseconds there is another one.
    private const string Kill = """
        f=/run/resource-agents/daemon.pid; old=$(cat $f); begin=$(date +%s%3N); kill -9 $old
        for i in $(seq 3000); do
            new=$(cat $f 2>/dev/null)
            [ -n "$new" ] && [ "$new" != $old ] && kill -0 $new && echo $(($(date +%s%3N) - begin)) && exit
            sleep 0.01
        done
        exit 1
        """;

    [Fact]
    public async Task A_killed_daemon_is_started_again_at_once_also_by_a_manager_that_did_not_start_it()
    {
        var stack = new MainstayStack();
        LabCluster.SkipWhereImpossible(stack.NeededPrograms);
        using var lab = LabCluster.Up("death", 3);
        foreach (var node in ServiceCluster.Nodes) lab.Write(node, "/usr/lib/ocf/resource.d/lab/Daemon", Agent, isExecutable: true);
        stack.Start(lab, tokenMs: 1000);
        stack.Load(lab, Properties, Resources);
        var owner = await UntilMonitoredAsync(lab);
        output.WriteLine($"started again after {lab.Shell(owner, Kill).Trim()} ms");

        await UntilMonitoredAsync(lab);
        MainstayStack.KillAndRestartManager(lab, owner);
        owner = await UntilMonitoredAsync(lab);
        output.WriteLine($"by the next manager after {lab.Shell(owner, Kill).Trim()} ms");
    }

    /// <summary>Waits until the daemon runs somewhere, and its monitor has told so.</summary>
    private static async Task<string> UntilMonitoredAsync(LabCluster lab)
    {
        var owner = "";
        await LabCluster.UntilAsync("the daemon is monitored", TimeSpan.FromSeconds(60), () =>
        {
            var status = lab.Try("n1", "cibadmin", "-Q", "--xpath", "//lrm_rsc_op[@operation='monitor' and @interval='3600000' and @op-status='0']").Output;
            owner = ServiceCluster.Nodes.FirstOrDefault(n => status.Contains($"on_node=\"{n}\"", StringComparison.Ordinal)) ?? "";
            return (owner.Length > 0 && lab.Try("n1", "crm_resource", "--wait").ExitCode == 0, status);
        });
        return owner;
    }
}

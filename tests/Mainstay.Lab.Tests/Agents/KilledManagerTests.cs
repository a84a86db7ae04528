using Mainstay.Lab.Tests.Failover;
using Mainstay.Lab.Tests.Harness;

namespace Mainstay.Lab.Tests.Agents;

/// <summary>A start that outlives its manager, of a resource that may not stay: there is never a second copy.</summary>
[LabLoad(isBusy: false)]
public sealed class KilledManagerTests
{
    // Its start ends when there is a gate in the folder that all hosts share, as they do the list of calls.
    private const string Agent = """
        #!/bin/sh
        state=/run/resource-agents/slow; shared=SHARED; node=$(cat /run/lab/node)
        case $1 in
        start) echo "$node start" >>$shared/calls; while [ ! -e $shared/gate ]; do sleep 0.05; done; touch $state; echo "$node started" >>$shared/calls;;
        stop) rm -f $state; echo "$node stopped" >>$shared/calls;;
        monitor) [ -e $state ] || exit 7;;
        meta-data) echo '<resource-agent name="Slow"><version>1.1</version><actions/></resource-agent>';;
        *) exit 3;;
        esac
        exit 0

        """;

    private const string Resources = """
        <resources><primitive id="slow" class="ocf" provider="lab" type="Slow"><operations><op id="slow-s" name="start" interval="0" timeout="120s"/></operations></primitive></resources>
        """;

    private const string Properties = """
        <crm_config><cluster_property_set id="o"><nvpair id="o-s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
        """;

    [Fact]
    public async Task A_start_that_outlives_its_manager_is_waited_for_before_the_resource_moves()
    {
        var stack = new MainstayStack();
        LabCluster.SkipWhereImpossible(stack.NeededPrograms);
        var shared = Directory.CreateDirectory($"/srv/killed-manager-{Environment.ProcessId}").FullName;
        try
        {
            using var lab = LabCluster.Up("killed", 3);
            foreach (var node in ServiceCluster.Nodes)
            {
                lab.Write(node, "/usr/lib/ocf/resource.d/lab/Slow", Agent.Replace("SHARED", shared, StringComparison.Ordinal), isExecutable: true);
            }

            stack.Start(lab, tokenMs: 1000);
            stack.Load(lab, Properties, Resources);
            await UntilAsync(shared, calls => calls.Length == 1, "the start begins");
            var owner = File.ReadAllLines(Path.Combine(shared, "calls"))[0].Split(' ')[0];
            var other = ServiceCluster.Nodes.First(node => node != owner);
            MainstayStack.KillAndRestartManager(lab, owner);
            lab.Exec(other, "crm_resource", "--ban", "-r", "slow", "-N", owner);
            await LabCluster.UntilAsync("the manager is back", TimeSpan.FromSeconds(60), () =>
            {
                var (online, text) = stack.Online(lab, other);
                return (online.Count == 3, text);
            });
            await File.WriteAllTextAsync(Path.Combine(shared, "gate"), "");
            await UntilAsync(shared, calls => calls.Length >= 5, "the resource has moved");

            var calls = await File.ReadAllLinesAsync(Path.Combine(shared, "calls"));
            Assert.Equal([$"{owner} start", $"{owner} started", $"{owner} stopped"], calls[..3]);
            Assert.DoesNotContain(calls[3..], call => call.StartsWith(owner, StringComparison.Ordinal));
        }
        finally
        {
            Directory.Delete(shared, recursive: true);
        }
    }

    private static Task UntilAsync(string shared, Func<string[], bool> isReached, string what) =>
        LabCluster.UntilAsync(what, TimeSpan.FromSeconds(60), () =>
        {
            var file = Path.Combine(shared, "calls");
            string[] calls = File.Exists(file) ? File.ReadAllLines(file) : [];
            return (isReached(calls), string.Join('\n', calls));
        });
}

using Mainstay.Operations.Takeover;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Takeover;

/// <content>A new stack that does not start.</content>
public sealed partial class TakeoverRunTests
{
    [Theory]
    [InlineData(ClusterStack.Pacemaker, 0, null)]
    [InlineData(ClusterStack.Pacemaker, 2, "true")]
    [InlineData(ClusterStack.Mainstay, 1, null)]
    public void A_manager_that_cannot_start_brings_the_old_stack_back(ClusterStack from, int index, string? maintenance)
    {
        var hosts = new StrictHosts(from) { MaintenanceMode = maintenance };
        hosts.All[index].Unstartable.Add(Other(from));

        var (code, text) = hosts.Run(To(Other(from)));

        Assert.Equal(1, code);
        Assert.Contains("the start has failed", text);
        Assert.Contains($"the change to {Other(from)} has failed at step 4 of 7", text);
        Assert.Contains($"The cluster has returned to {from}.", text);
        AssertWhole(hosts, from, maintenance);

        hosts.All[index].Unstartable.Clear();
        Succeed(hosts, To(Other(from)));
        AssertWhole(hosts, Other(from), maintenance);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public void A_new_manager_that_never_answers_does_not_hold_up_the_return(int index)
    {
        var hosts = new StrictHosts(ClusterStack.Pacemaker);
        hosts.All[index].Silent = ClusterStack.Mainstay;

        Fail(hosts, "--yes", "has returned to Pacemaker");
        AssertWhole(hosts, ClusterStack.Pacemaker, maintenance: null);
    }

    [Theory]
    [InlineData("remove n2", 3)]
    [InlineData("ring n3", 3)]
    [InlineData("attributes n2", 5)]
    public void A_failure_before_the_configuration_is_loaded_brings_Corosync_2_back_with_its_files(string change, int step)
    {
        var hosts = WithCorosync2(OldFiles);
        FailOnceAfter(hosts, change, "takeover-command-failed");

        Fail(hosts, "--yes", $"has failed at step {step} of 7");

        AssertWhole(hosts, ClusterStack.Pacemaker, maintenance: null);
        Assert.All(hosts.All, host => Assert.Equal(OldFiles, host.Loaded));
    }

    [Theory]
    [InlineData("stop n1", "takeover-command-failed")]
    [InlineData("load n1", "takeover-command-failed")]
    [InlineData("remove n2", "takeover-node-slow")]
    [InlineData("remove n2", "takeover-interrupted")]
    public void No_return_begins_while_a_manager_a_node_or_the_administrator_is_at_work(string change, string failure)
    {
        var hosts = new StrictHosts(ClusterStack.Pacemaker);
        FailOnceAfter(hosts, change, failure);

        Fail(hosts, "--yes", "The change to Mainstay has stopped");
        Assert.Equal(change, hosts.Changes[^1]);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void No_return_begins_without_all_nodes(bool hasRebooted)
    {
        var hosts = new StrictHosts(ClusterStack.Pacemaker);
        hosts.All[2].Unstartable.Add(ClusterStack.Mainstay);
        hosts.AfterChange = () =>
        {
            if (hosts.Changes[^1] != "start n2") return;
            if (hasRebooted) hosts.Reboot(hosts.All[0]);
            else hosts.All[0].IsMute = true;
        };

        Fail(hosts, "--yes", "The change to Mainstay has stopped at step 4");
        Assert.Equal("start n2", hosts.Changes[^1]);
    }

    [Fact]
    public void A_return_that_fails_is_not_reversed_again()
    {
        var hosts = new StrictHosts(ClusterStack.Pacemaker);
        hosts.All[0].Unstartable.UnionWith([ClusterStack.Mainstay, ClusterStack.Pacemaker]);

        Fail(hosts, "--yes", "the return to Pacemaker needs your help");
        Fail(hosts, "--yes --to-pacemaker", "The change to Pacemaker has stopped at step 4");
        Assert.Equal(2, hosts.Changes.Count(change => change == "install n1"));

        hosts.All[0].Unstartable.Remove(ClusterStack.Pacemaker);
        Fail(hosts, "--yes", "has returned to Pacemaker");
        AssertWhole(hosts, ClusterStack.Pacemaker, maintenance: null);
    }

    [Fact]
    public void A_return_lets_the_cluster_touch_no_service()
    {
        var hosts = KilledAfter("install n3");
        hosts.All[0].Unstartable.Add(ClusterStack.Mainstay);
        hosts.Planned.Add("web_stop_0 (n1)");

        Fail(hosts, "--yes --accept-changes", "The change to Pacemaker has stopped at step 6");

        Assert.Equal("true", hosts.MaintenanceMode);
        Assert.All(hosts.All, host => Assert.True(host.RunsManager));
    }

    [Fact]
    [Suite(Suite.Long)]
    public void A_return_that_is_killed_after_any_change_is_resumed()
    {
        var whole = Prepare();
        Fail(whole, "--yes", "has returned to Pacemaker");
        for (var count = whole.Changes.IndexOf("start n3") + 1; count <= whole.Changes.Count; count++)
        {
            var hosts = Prepare();
            Kill(hosts, ClusterStack.Mainstay, () => hosts.Changes.Count == count);

            Succeed(hosts, To(ClusterStack.Pacemaker));
            AssertWhole(hosts, ClusterStack.Pacemaker, maintenance: null);
        }

        static StrictHosts Prepare()
        {
            var prepared = new StrictHosts(ClusterStack.Pacemaker);
            prepared.All[1].Silent = ClusterStack.Mainstay;
            return prepared;
        }
    }

    private static void FailOnceAfter(StrictHosts hosts, string change, string code) => hosts.AfterChange = () =>
    {
        if (hosts.Changes[^1] != change) return;
        hosts.AfterChange = null;
        throw new CommandFailure(new Report(ReportSeverity.Error, new Message(code, "it has gone wrong", [])));
    };
}

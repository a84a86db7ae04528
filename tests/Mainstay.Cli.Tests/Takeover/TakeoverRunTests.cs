using Mainstay.Operations.Takeover;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Takeover;

public sealed partial class TakeoverRunTests
{
    public static TheoryData<ClusterStack, string?> Beginnings => new()
    {
        { ClusterStack.Pacemaker, null },
        { ClusterStack.Pacemaker, "true" },
        { ClusterStack.Mainstay, "false" },
    };

    [Theory]
    [InlineData(null, "All services run where they ran before")]
    [InlineData("true", "cannot see job (far) until maintenance mode ends")]
    public void A_remote_node_is_connected_again_when_maintenance_mode_ends(string? maintenance, string result)
    {
        var hosts = new StrictHosts(ClusterStack.Pacemaker)
        {
            MaintenanceMode = maintenance,
            RemoteConstraints = "<rsc_location id='job-home' rsc='job' node='far' score='100'/>",
        };
        hosts.Planned.AddRange(["far_start_0 (n2)", "job_start_0 (far)"]);

        var (code, text) = hosts.Run(To(ClusterStack.Mainstay));

        Assert.True(code == 0 && text.Contains(result, StringComparison.Ordinal), text);
    }

    [Fact]
    public void A_service_of_a_remote_node_is_not_started_elsewhere()
    {
        var hosts = new StrictHosts(ClusterStack.Pacemaker)
        {
            RemoteConstraints = "<rsc_location id='job-home' rsc='job' node='far' score='100'/>",
        };
        hosts.Planned.Add("job_start_0 (n2)");

        Fail(hosts, To(ClusterStack.Mainstay), "would run job_start_0");

        Assert.Equal("true", hosts.MaintenanceMode);
    }

    [Theory]
    [MemberData(nameof(Beginnings))]
    [Suite(Suite.Long)]
    public void A_command_that_is_killed_after_any_change_is_resumed(ClusterStack from, string? maintenance)
    {
        foreach (var count in EveryChange(from))
        {
            var hosts = new StrictHosts(from) { MaintenanceMode = maintenance };
            Kill(hosts, Other(from), () => hosts.Changes.Count == count);

            Succeed(hosts, To(Other(from)));
            AssertWhole(hosts, Other(from), maintenance);
        }
    }

    [Theory]
    [MemberData(nameof(Beginnings))]
    [Suite(Suite.Long)]
    public void A_command_that_is_killed_after_any_change_is_reversed(ClusterStack from, string? maintenance)
    {
        foreach (var count in EveryChange(from))
        {
            var hosts = new StrictHosts(from) { MaintenanceMode = maintenance };
            Kill(hosts, Other(from), () => hosts.Changes.Count == count);
            if (hosts.ReadRecord("n1")?.Step == TakeoverStep.Release)
            {
                Fail(hosts, To(from), "finish it before you reverse it");
                Succeed(hosts, To(Other(from)));
            }

            Succeed(hosts, To(from));
            AssertWhole(hosts, from, maintenance);
        }
    }

    [Theory]
    [InlineData(ClusterStack.Pacemaker, 0)]
    [InlineData(ClusterStack.Pacemaker, 2)]
    [InlineData(ClusterStack.Mainstay, 1)]
    [Suite(Suite.Long)]
    public void A_node_that_dies_after_any_change_is_taken_along_when_it_is_back(ClusterStack from, int index)
    {
        foreach (var count in EveryChange(from))
        {
            var hosts = new StrictHosts(from);
            var victim = hosts.All[index];
            hosts.AfterChange = () => victim.IsDown |= hosts.Changes.Count == count;
            Assert.Equal(1, hosts.Run(To(Other(from))).Code);
            Assert.Contains($"Unknown: cannot reach {victim.Name}", hosts.Run("status").Text);

            hosts.Reboot(victim);
            var (code, text) = hosts.Run(To(Other(from)));
            if (code != 0)
            {
                Assert.Contains($"web ({victim.Name}) ran before", text);
                Assert.Equal("true", hosts.MaintenanceMode);
                Succeed(hosts, To(Other(from)) + " --accept-changes");
            }

            Assert.Empty(victim.Attributes);
            victim.Attributes["pingd"] = victim.Name;
            AssertWhole(hosts, Other(from), maintenance: null);
        }
    }

    [Theory]
    [InlineData(ClusterStack.Pacemaker, 0)]
    [InlineData(ClusterStack.Mainstay, 2)]
    public void A_node_that_stays_dead_after_any_change_can_be_left_out(ClusterStack from, int index)
    {
        foreach (var count in EveryChange(from))
        {
            var hosts = new StrictHosts(from);
            Kill(hosts, Other(from), () => hosts.Changes.Count == count);
            var victim = hosts.All[index];
            victim.IsDown = true;
            hosts.WaitsForAll = true;
            Fail(hosts, To(Other(from)), "add --exclude-node NODE");

            var options = $" --exclude-node {victim.Name} --accept-changes";
            var step = TakeoverProgress.Read(hosts).Record?.Step;
            switch (step)
            {
                case null or TakeoverStep.Done:
                    Fail(hosts, To(Other(from)) + options, "--exclude-node is only for a takeover that has stopped");
                    break;
                case TakeoverStep.Freeze:
                    Fail(hosts, To(Other(from)) + options, "cancel the change with");
                    Succeed(hosts, To(from) + options);
                    break;
                default:
                    Succeed(hosts, To(Other(from)) + options);
                    Assert.True(victim.IsConfirmedOff);
                    break;
            }

            Assert.Null(hosts.MaintenanceMode);
            Assert.Equal("60s", hosts.Delay);
            Assert.All(hosts.All.Where(host => !host.IsDown), host =>
            {
                Assert.Equal(step > TakeoverStep.Freeze ? Other(from) : from, host.Installed);
                Assert.True(host is { RunsManager: true, IsEnabled: true, IsBlocked: false });
            });
        }
    }

    [Theory]
    [InlineData("--yes --exclude-node n2", "n2 answers")]
    [InlineData("--yes --exclude-node n3", "still in the ring")]
    [InlineData("--yes --exclude-node n4", "'n4' is not one of the other nodes")]
    [InlineData("--exclude-node n3", "n3 must be powered off")]
    public void A_node_that_may_be_alive_is_not_left_out(string arguments, string complaint)
    {
        var hosts = KilledAfter("stop n3");
        hosts.All[2].IsMute = true;

        Fail(hosts, arguments, complaint);
        Assert.Equal("stop n3", hosts.Changes[^1]);
    }

    [Fact]
    public void A_node_whose_shell_prints_a_greeting_is_alive_although_it_has_no_ring()
    {
        var hosts = KilledAfter("remove n3");
        hosts.All[2].IsNoisy = true;

        Fail(hosts, "--yes --exclude-node n3", "n3 answers");
    }

    [Fact]
    public void A_node_that_has_missed_steps_is_not_taken_along_again()
    {
        var hosts = KilledAfter("stop n3");
        hosts.All[2].IsDown = true;
        Fail(hosts, "--yes --exclude-node n3", "takeover --exclude-node n3' on any node");
        hosts.Reboot(hosts.All[2]);

        Fail(hosts, "--yes --accept-changes", "has gone on without n3");
        Assert.Equal("true", hosts.MaintenanceMode);
    }

    [Fact]
    public void Maintenance_mode_does_not_end_without_quorum()
    {
        var hosts = KilledAfter("load n1");
        hosts.HasQuorum = false;

        Fail(hosts, "--yes --accept-changes", "quorum device is missing");
        Assert.Equal("true", hosts.MaintenanceMode);
    }

    [Theory]
    [InlineData("stop n1", ClusterStack.Mainstay)]
    [InlineData("load n1", ClusterStack.Mainstay)]
    [InlineData("load n1", ClusterStack.Pacemaker)]
    public void A_change_of_the_configuration_in_between_is_kept(string moment, ClusterStack target)
    {
        var hosts = KilledAfter(moment);
        hosts.Configure("77s");

        Succeed(hosts, To(target));
        Assert.Equal("77s", hosts.Delay);
    }

    [Fact]
    public void No_manager_is_stopped_after_somebody_has_ended_maintenance_mode()
    {
        var hosts = KilledAfter("block n3");
        hosts.MaintenanceMode = null;

        Fail(hosts, "--yes", "maintenance mode is off");
        Assert.All(hosts.All, host => Assert.True(host.RunsManager));
    }

    [Fact]
    public void Maintenance_mode_stays_on_while_the_new_manager_would_touch_a_service()
    {
        var hosts = new StrictHosts(ClusterStack.Pacemaker) { Planned = { "web_stop_0 (n1)" } };

        Fail(hosts, "--yes", "Mainstay would run web_stop_0 (n1)");
        Fail(hosts, "status", "has stopped at step 6 of 7");
        Assert.Equal("true", hosts.MaintenanceMode);
    }

    [Fact]
    public void The_new_managers_start_without_the_vote_of_the_quorum_device_only_if_that_is_accepted()
    {
        var refusing = KilledAfter("install n3");
        var accepting = KilledAfter("install n3");
        refusing.HasArbiter = false;
        accepting.HasArbiter = false;

        Fail(refusing, "--yes", "quorum device is missing");
        Succeed(accepting, "--yes --accept-changes");

        AssertWhole(refusing, ClusterStack.Pacemaker, maintenance: null);
        AssertWhole(accepting, ClusterStack.Mainstay, maintenance: null);
    }

    [Theory]
    [InlineData("\"format\":1", "\"format\":3")]
    [InlineData("{", "")]
    public void An_unreadable_record_stops_the_command(string before, string after)
    {
        var hosts = KilledAfter("stop n1");
        hosts.All[1].Record = hosts.All[1].Record!.Replace(before, after, StringComparison.Ordinal);

        Fail(hosts, "--yes", "on n2 is damaged or comes from a later release");
        Assert.Equal("stop n1", hosts.Changes[^1]);
    }

    [Theory]
    [InlineData("", 1, "add --yes")]
    [InlineData("--yes", 1, "has not changed the cluster")]
    [InlineData("--yes --accept-changes", 1, "only for a takeover that has stopped")]
    [InlineData("--yes check", 64, "'check' is not expected")]
    [InlineData("--yes --timeout 0", 64, "--timeout needs")]
    [InlineData("--yes --xml-file live.xml", 64, "xml-file")]
    public void A_refused_command_changes_nothing(string arguments, int code, string complaint)
    {
        var hosts = new StrictHosts(ClusterStack.Pacemaker) { HasArbiter = false };

        var result = hosts.Run(arguments);

        Assert.Contains(complaint, result.Text);
        Assert.Equal(code, result.Code);
        Assert.Empty(hosts.Changes);
    }

    [Theory]
    [InlineData(ClusterStack.Pacemaker, "", true)]
    [InlineData(ClusterStack.Pacemaker, " --no-node-agent", false)]
    [InlineData(ClusterStack.Mainstay, "", false)]
    public void Nodes_that_get_Mainstay_are_introduced_to_each_other(ClusterStack from, string option, bool isIntroduced)
    {
        var hosts = new StrictHosts(from);

        Succeed(hosts, To(Other(from)) + option);

        Assert.Equal(isIntroduced, hosts.Changes.Contains("introduce n1"));
    }

    [Fact]
    public void A_closed_port_of_the_node_agents_does_not_keep_the_cluster_in_maintenance_mode()
    {
        var hosts = new StrictHosts(ClusterStack.Pacemaker) { IsAgentPortClosed = true };

        var (_, text) = hosts.Run("--yes");

        Assert.Contains("Open TCP port 2224", text);
        Assert.DoesNotContain("know each other", text);
        AssertWhole(hosts, ClusterStack.Mainstay, maintenance: null);
    }

    private static ClusterStack Other(ClusterStack stack) =>
        stack == ClusterStack.Mainstay ? ClusterStack.Pacemaker : ClusterStack.Mainstay;

    private static string To(ClusterStack target) => target == ClusterStack.Mainstay ? "--yes" : "--yes --to-pacemaker";

    private static IEnumerable<int> EveryChange(ClusterStack from)
    {
        var hosts = new StrictHosts(from);
        Succeed(hosts, To(Other(from)));
        AssertWhole(hosts, Other(from), maintenance: null);
        return Enumerable.Range(1, hosts.Changes.Count);
    }

    private static StrictHosts KilledAfter(string change)
    {
        var hosts = new StrictHosts(ClusterStack.Pacemaker);
        Kill(hosts, ClusterStack.Mainstay, () => hosts.Changes[^1] == change);
        return hosts;
    }

    private static void Kill(StrictHosts hosts, ClusterStack target, Func<bool> isTime)
    {
        hosts.AfterChange = () =>
        {
            if (isTime()) throw new ThreadInterruptedException();
        };
        Assert.Throws<ThreadInterruptedException>(() => hosts.Run(To(target)));
        hosts.AfterChange = null;
    }

    private static void Succeed(StrictHosts hosts, string arguments)
    {
        var (code, text) = hosts.Run(arguments);
        Assert.True(code == 0, text + string.Join(", ", hosts.Changes));
    }

    private static void Fail(StrictHosts hosts, string arguments, string complaint)
    {
        var (code, text) = hosts.Run(arguments);
        Assert.Contains(complaint, text);
        Assert.Equal(1, code);
    }

    private static void AssertWhole(StrictHosts hosts, ClusterStack stack, string? maintenance)
    {
        Assert.Equal(maintenance, hosts.MaintenanceMode);
        Assert.Equal("60s", hosts.Delay);
        Succeed(hosts, "status");
        Assert.All(hosts.All, host =>
        {
            Assert.Equal(stack, host.Installed);
            Assert.True(host is { RunsManager: true, RunsRing: true, IsEnabled: true, IsBlocked: false });
            Assert.Equal(host.Name, host.Attributes["pingd"]);
        });
    }
}

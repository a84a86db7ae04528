using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Operations.Routines;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Routines;

public sealed class RollingTests
{
    private const string Restart = "cluster rolling restart";
    private const string Resume = "cluster rolling resume";
    private const string Abort = "cluster rolling abort";
    private const string Status = "cluster rolling status";
    private readonly PlayedCluster _cluster = new();

    [Fact]
    public void The_own_node_comes_last_and_another_node_drives_its_turn()
    {
        _cluster.Expect(0, Restart, "n2 continues");

        Assert.Equal(["stop n2", "start n2", "stop n3", "start n3", "stop n1", "start n1"], _cluster.Deeds);
        Assert.Empty(_cluster.Standby);
        _cluster.Expect(0, Status + " --output-format=json", "\"state\": \"finished\"");
    }

    [Fact]
    public void The_next_node_waits_until_a_standby_of_a_database_has_caught_up()
    {
        DateTimeOffset? nextStop = null;
        _cluster.After["start n2"] = () => _cluster.CaughtUpAt = _cluster.GetUtcNow().AddMinutes(4);
        _cluster.After["stop n3"] = () => nextStop = _cluster.GetUtcNow();

        _cluster.Expect(0, Restart, "waits for a standby. shop is catching up");

        Assert.True(nextStop >= _cluster.CaughtUpAt);
    }

    [Fact]
    public void The_only_complete_copy_of_a_volume_is_taken_away_only_by_force()
    {
        _cluster.OnlyCopyOn = "n3";

        _cluster.Expect(1, Restart, "n3 has the only complete copy");
        Assert.Empty(_cluster.Deeds);
        _cluster.Expect(0, Restart + " --force", "n3 has the only complete copy");
    }

    [Fact]
    public void The_work_stops_before_a_node_whose_copy_has_become_the_only_one()
    {
        _cluster.After["start n2"] = () => _cluster.OnlyCopyOn = "n3";

        _cluster.Expect(1, Restart, "n3 has the only complete copy");

        Assert.Equal(["stop n2", "start n2"], _cluster.Deeds);
    }

    [Fact]
    public void A_standby_that_never_catches_up_stops_the_work()
    {
        _cluster.After["start n2"] = () => _cluster.CaughtUpAt = DateTimeOffset.MaxValue;

        _cluster.Expect(1, Restart, "a standby has not caught up");

        Assert.Equal(["stop n2", "start n2"], _cluster.Deeds);
    }

    [Theory]
    [InlineData("", "n1")]
    [InlineData(" --return", "n2")]
    public void Services_return_only_if_asked(string option, string place)
    {
        _cluster.Expect(0, $"{Restart} n2{option}");

        Assert.Equal(place, _cluster.Web);
        Assert.Empty(_cluster.Constraints);
    }

    [Fact]
    [Suite(Suite.Long)]
    public void A_command_killed_before_any_of_its_writes_is_resumed_without_doing_anything_twice()
    {
        const string Line = "cluster rolling run upgrade --reboot --return";
        _cluster.Expect(0, Line, "n2| unpacking");
        Assert.Equal(["stop n2", "upgrade n2", "reboot n2", "start n2"], _cluster.Deeds[..4]);
        for (var write = 1; write < _cluster.Store.Writes; write++)
        {
            var cluster = new PlayedCluster();
            cluster.Store.BeforeWrite[write] = Kill;
            Assert.Throws<ThreadInterruptedException>(() => cluster.Run("n1", Line));

            cluster.Expect(0, Resume, on: cluster.Online.ElementAt(write % cluster.Online.Count));

            Assert.Equal(_cluster.Deeds, cluster.Deeds);
            Assert.Equal("n2", cluster.Web);
            Assert.Empty(cluster.Standby);
            Assert.Empty(cluster.Constraints);
        }
    }

    [Fact]
    public void Force_does_not_give_up_the_quorum()
    {
        _cluster.Online.Remove("n3");

        _cluster.Expect(1, Restart + " n2 --force", "lose its quorum");
        Assert.Equal(0, _cluster.Store.Writes);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    [InlineData(4)]
    public void A_node_is_not_stopped_after_another_has_died(int write)
    {
        _cluster.Store.BeforeWrite[write] = () => _cluster.Online.Remove("n3");

        _cluster.Expect(1, Restart, "lose its quorum");
        _cluster.Expect(1, Resume + " --force", "lose its quorum");
        Assert.Empty(_cluster.Deeds);

        _cluster.Online.Add("n3");
        _cluster.Expect(0, Resume);
    }

    [Fact]
    public void An_outage_on_a_later_node_is_refused_before_the_first()
    {
        _cluster.WebCanRunOn.RemoveRange(0, 2);

        _cluster.Expect(1, Restart, "web would not run as now without n3");
        Assert.Equal(0, _cluster.Store.Writes);
        _cluster.Expect(0, Restart + " --force");
    }

    [Fact]
    public void A_service_that_starts_nowhere_else_gets_its_node_back()
    {
        _cluster.Store.BeforeWrite[3] = () => _cluster.WebCanRunOn.RemoveAll(node => node != "n2");

        _cluster.Expect(1, Restart, "web does not run as it did before");

        Assert.Empty(_cluster.Deeds);
        Assert.Equal(["n2"], Assert.Single(_cluster.View().Services).Nodes);
    }

    [Fact]
    public void A_node_that_the_work_has_spoiled_gets_no_service_back()
    {
        var finding = new HealthFinding("service-not-ready", HealthSeverity.Warning, HealthArea.Service, Message.Verbatim("bad file"))
        {
            Node = "n2",
            Command = "nginx -t",
        };
        _cluster.After["start n2"] = () => _cluster.Findings.AddRange(Surprise.Of([finding]));

        _cluster.Expect(1, Restart, "bad file");

        Assert.Equal(["n2"], _cluster.Standby);
        Assert.DoesNotContain("stop n3", _cluster.Deeds);
    }

    [Fact]
    public void Force_accepts_only_the_finding_that_has_stopped_the_work()
    {
        _cluster.After["start n2"] = () => _cluster.Findings.Add(new Surprise("a", Message.Verbatim("link down")));
        _cluster.After["start n3"] = () => _cluster.Findings.Add(new Surprise("b", Message.Verbatim("disk full")));

        _cluster.Expect(1, Restart, "Error: link down");
        _cluster.Expect(1, Resume, "Error: link down");
        Assert.DoesNotContain("stop n3", _cluster.Deeds);
        _cluster.Expect(1, Resume + " --force", "Error: disk full");
        _cluster.Expect(0, Status, "Reason: disk full", on: "n3");
    }

    [Theory]
    [InlineData("link-down", HealthSeverity.Warning, 0, 1)]
    [InlineData("host-unchecked", HealthSeverity.Unknown, 0, 1)]
    [InlineData("storage-fails", HealthSeverity.Critical, 1, 1)]
    [InlineData("version-differs", HealthSeverity.Warning, 0, 0)]
    [InlineData("node-standby", HealthSeverity.Notice, 0, 0)]
    public void A_new_finding_weighs_more_than_an_old_one(string code, HealthSeverity severity, int ifOld, int ifNew)
    {
        var found = Surprise.Of([new HealthFinding(code, severity, default, Message.Verbatim(code)) { Command = "" }]);
        var other = new PlayedCluster();
        other.After["start n2"] = () => other.Findings.AddRange(found);
        _cluster.Findings.AddRange(found);

        _cluster.Expect(ifOld, Restart);
        other.Expect(ifNew, Restart);
    }

    [Theory]
    [InlineData("health-agent-too-old", 0)]
    [InlineData("health-device-unasked", 1)]
    public void A_new_doubt_passes_only_if_old_agents_are_its_whole_cause(string secondCause, int exitCode)
    {
        _cluster.After["start n2"] = () => _cluster.Findings.AddRange(Doubt("health-agent-too-old", secondCause));

        _cluster.Expect(exitCode, Restart);
    }

    [Fact]
    public void A_doubt_that_outlasts_the_old_agent_stops_the_work()
    {
        _cluster.Findings.AddRange(Doubt("health-agent-too-old"));
        _cluster.After["start n2"] = () => _cluster.Findings[0] = Doubt("host-unreachable")[0];

        _cluster.Expect(1, Restart, "stopped at n2 while checking the health");
    }

    [Fact]
    public void A_failed_command_keeps_its_node_out_and_is_not_in_the_configuration()
    {
        _cluster.CommandFailsOn = "n2";

        _cluster.Expect(1, "cluster rolling run secret", "exit status 7");
        Assert.DoesNotContain("secret", _cluster.Store.Read().ToString(), StringComparison.Ordinal);
        _cluster.Expect(0, Abort, "n2 stays in standby");

        Assert.Equal(["stop n2", "secret n2"], _cluster.Deeds);
        Assert.Equal(["n2"], _cluster.Standby);
    }

    [Fact]
    public void A_reboot_into_a_kernel_without_DRBD_needs_force()
    {
        _cluster.WithBadKernel.Add("n3");

        _cluster.Expect(1, "cluster rolling reboot", "the next kernel of n3 lacks DRBD");
        Assert.Empty(_cluster.Deeds);
        _cluster.Expect(0, "cluster rolling reboot --force");

        Assert.Equal([1, 1, 1], _cluster.Boots.Values);
    }

    [Fact]
    public void A_kernel_without_DRBD_that_an_upgrade_brings_is_not_booted()
    {
        _cluster.After["upgrade n2"] = () => _cluster.WithBadKernel.Add("n2");

        _cluster.Expect(1, "cluster rolling run upgrade --reboot", "the next kernel of n2 lacks DRBD");
        Assert.Equal(["stop n2", "upgrade n2"], _cluster.Deeds);
        _cluster.WithBadKernel.Clear();
        _cluster.Expect(0, Resume, on: "n3");

        Assert.Equal([1, 1, 1], _cluster.Boots.Values);
    }

    [Fact]
    public void A_host_that_does_not_come_back_stops_the_work()
    {
        _cluster.After["reboot n2"] = () => _cluster.Unreachable.Add("n2");

        _cluster.Expect(1, "cluster rolling reboot --wait=20", "after 20 s, n2 has not booted again");
        _cluster.Unreachable.Clear();
        _cluster.Expect(0, Resume, on: "n3");

        Assert.Equal([1, 1, 1], _cluster.Boots.Values);
    }

    [Fact]
    public void A_second_administrator_is_refused_but_can_abort()
    {
        _cluster.After["stop n2"] = () =>
        {
            _cluster.Expect(1, Restart, "is unfinished at n2", on: "n3");
            _cluster.Expect(1, Resume + " --force", "still doing this work", on: "n3");
            _cluster.Expect(0, Abort, "as soon as n2 is in service", on: "n3");
        };

        _cluster.Expect(1, Restart, "aborted the work after 1 of 3");

        Assert.Equal(["stop n2", "start n2"], _cluster.Deeds);
        Assert.Empty(_cluster.Standby);
    }

    [Fact]
    public void Of_two_simultaneous_commands_only_one_begins()
    {
        _cluster.CommandFailsOn = "n2";
        _cluster.Store.BeforeWrite[0] = () => _cluster.Expect(1, "cluster rolling run upgrade n2", on: "n3");

        _cluster.Expect(1, Restart + " n3", "is unfinished at n2");
    }

    [Fact]
    public void A_driver_that_was_replaced_takes_no_further_step()
    {
        _cluster.After["stop n2"] = () =>
        {
            _cluster.Unreachable.Add("n1");
            _cluster.Expect(0, Status, "restart: unknown", on: "n3");
            _cluster.Expect(1, Resume, "--force", on: "n3");
            _cluster.Expect(0, Resume + " --force", on: "n3");
        };

        _cluster.Expect(1, Restart + " n2", "taken it over");
        _cluster.Expect(0, Status, "restart: finished");
    }

    [Fact]
    public void The_status_tells_a_signal_from_a_killed_command()
    {
        using var signal = new CancellationTokenSource();
        _cluster.Cancellation = signal.Token;
        _cluster.After["stop n2"] = signal.Cancel;
        _cluster.Expect(130, Restart);
        _cluster.Cancellation = CancellationToken.None;
        _cluster.Expect(0, Status, "restart: stopped");

        _cluster.After["stop n3"] = Kill;
        Assert.Throws<ThreadInterruptedException>(() => _cluster.Run("n1", Resume));
        _cluster.Expect(0, Status, "restart: interrupted");
    }

    [Fact]
    public void The_standby_of_an_administrator_stays()
    {
        _cluster.Expect(0, "node standby n3");
        _cluster.Expect(0, Restart);

        Assert.Equal(["n3"], _cluster.Standby);
    }

    [Theory]
    [InlineData(Restart + " n9", "'n9' is not a cluster node")]
    [InlineData("cluster rolling run apt upgrade", "'upgrade' is not a cluster node")]
    [InlineData("cluster rolling run", "COMMAND")]
    [InlineData(Restart + " --wait=soon", "'soon'")]
    [InlineData(Resume, "is unfinished")]
    public void Bad_input_changes_nothing(string line, string error)
    {
        _cluster.Expect(1, line, error);
        Assert.Equal(0, _cluster.Store.Writes);
    }

    [Theory]
    [InlineData("\"format\":1", "\"format\":2")]
    [InlineData("Finished", "Running")]
    [InlineData("{", "")]
    public void A_record_that_cannot_be_read_is_not_overwritten(string part, string replacement)
    {
        _cluster.Expect(0, Restart);
        var cib = _cluster.Store.Read();
        var value = cib.Descendants("nvpair").Single().Attribute("value")!;
        value.Value = value.Value.Replace(part, replacement, StringComparison.Ordinal);
        _cluster.Store.Write(_cluster.Store.Read(), cib);

        _cluster.Expect(1, Restart, "damaged or comes from a later release");
    }

    [Fact]
    public void An_edit_of_the_record_does_not_redirect_running_work()
    {
        _cluster.After["stop n2"] = () =>
        {
            EditRecord("Restart", "Reboot");
            EditRecord("[\"n2\"]", "[\"n2\",\"n3\"]");
        };

        _cluster.Expect(0, Restart + " n2");
        Assert.Equal(["stop n2", "start n2"], _cluster.Deeds);
    }

    [Fact]
    public void Work_is_not_resumed_on_a_host_outside_the_cluster()
    {
        _cluster.CommandFailsOn = "n2";
        _cluster.Expect(1, "cluster rolling run upgrade n2");
        EditRecord("n2", "n9");

        _cluster.Expect(1, Resume, "'n9' is not a cluster node");
        _cluster.Expect(0, Abort);
    }

    [Fact]
    public void An_abort_survives_the_handover()
    {
        _cluster.Store.BeforeWrite[1] = () => _cluster.Expect(0, Abort, "as soon as n1 is in service", on: "n3");

        _cluster.Expect(1, Restart + " n1", "aborted the work after 0 of 1");
        Assert.Empty(_cluster.Deeds);
    }

    private void EditRecord(string part, string replacement)
    {
        var cib = _cluster.Store.Read();
        var value = cib.Descendants("crm_config").Descendants("nvpair").Single().Attribute("value")!;
        Assert.Contains(part, value.Value, StringComparison.Ordinal);
        value.Value = value.Value.Replace(part, replacement, StringComparison.Ordinal);
        _cluster.Store.Write(_cluster.Store.Read(), cib);
    }

    private static IReadOnlyList<Surprise> Doubt(params string[] causes)
    {
        var reasons = causes.Select(code => new Message(code, code, []));
        var finding = new HealthFinding("loss-unknown", HealthSeverity.Unknown, default, Message.Verbatim("doubt"))
        {
            Command = "",
            Evidence = [.. reasons.Select(reason => Message.Of("loss-node-unchecked", $"n3: {reason:reason}"))],
        };
        return Surprise.Of([finding]);
    }

    private static void Kill() => throw new ThreadInterruptedException();
}

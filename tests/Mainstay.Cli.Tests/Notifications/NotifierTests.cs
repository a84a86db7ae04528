using Mainstay.Api;
using Mainstay.Operations.Notifications;
using Mainstay.Testing;
using static Mainstay.Api.VerdictAnswer;
using static Mainstay.Cli.Tests.Notifications.VirtualCluster;

namespace Mainstay.Cli.Tests.Notifications;

public sealed class NotifierTests
{
    private static readonly DeliveryProblem s_down = new(Message.Verbatim("Connection refused"));
    private static readonly string[] s_failure = ["web failed on n2.", "Resolved: web failed on n2."];

    private readonly VirtualCluster _cluster = new();

    [Fact]
    public void An_idle_cluster_sends_nothing_writes_nothing_and_makes_one_call_a_minute_for_each_other_node()
    {
        var calls = _cluster.Calls;
        var writes = _cluster.DiskWrites;
        _cluster.Run(Hour);
        Assert.Equal((0, writes, calls + 120), (_cluster.Received.Count, _cluster.DiskWrites, _cluster.Calls));
    }

    [Fact]
    public void The_loss_of_the_writer_is_told_once_within_ten_seconds_and_so_is_its_end()
    {
        var lost = _cluster.Now;
        _cluster.PowerOff("n1");
        _cluster.Run(20 * Second);
        _cluster.Recover();
        _cluster.Run(5 * Minute);
        _cluster.PowerOn("n1");
        _cluster.Run(Hour);

        Assert.Equal(["n1 was lost.", "Resolved: n1 was lost."], _cluster.Titles);
        Assert.InRange(_cluster.Received[0].Time - lost, 0, 10 * Second);
        Assert.Contains("web does not run again yet.", _cluster.Mails[0].Body());
        Assert.Contains("web ran on n3 after 20 s.", _cluster.Mails[1].Body());
        Assert.Contains("Still offline: n1.", _cluster.Mails[1].Body());
    }

    [Fact]
    public void A_message_arrives_wherever_in_its_round_the_writer_dies()
    {
        var duplicates = 0;
        for (var step = 0; step < 12; step++)
        {
            var cluster = new VirtualCluster();
            cluster.Fail();
            cluster["n1"].DiesAtStep = step;
            cluster.Run(Minute);
            cluster.Recover();
            cluster.Run(5 * Minute);
            cluster.Recover();
            cluster.Run(5 * Minute);

            var told = cluster.Titles.FindAll(title => title.Contains("web failed", StringComparison.Ordinal));
            Assert.False(cluster["n1"].IsOn);
            Assert.Equal(s_failure, told.Distinct());
            duplicates += told.Count - 2;
        }

        // It has died after the delivery, and before it could tell anybody: at its disk or at its first call.
        Assert.Equal(2, duplicates);
    }

    [Fact]
    public void Messages_wait_for_a_server_that_is_down_for_an_hour_even_if_all_nodes_reboot()
    {
        _cluster.Destinations.Add(new Destination("chat", DestinationKind.Slack, _cluster.Now));
        _cluster.Refusal = (_, destination, _) => destination.Name == "mail" ? s_down : null;
        FailAndRecover();
        _cluster.Run(30 * Minute);
        Assert.Equal(["chat", "chat"], _cluster.Received.Select(one => one.Destination));
        Assert.All(_cluster.Nodes, node => Assert.NotNull(node.Ledger.FailureOf(_cluster.Destinations[0])));

        foreach (var node in _cluster.Nodes) node.LoseMemory();
        _cluster.Run(30 * Minute);
        _cluster.Refusal = (_, _, _) => null;
        _cluster.Run(3 * Minute);
        Assert.Equal(s_failure, _cluster.Titles);

        _cluster.Run(Hour);
        Assert.Equal(4, _cluster.Received.Count);
        Assert.All(_cluster.Nodes, node => Assert.Null(node.Ledger.FailureOf(_cluster.Destinations[0])));
    }

    [Fact]
    public void Another_node_delivers_what_the_writer_cannot()
    {
        _cluster.Refusal = (node, _, _) => node == "n3" ? null : s_down;
        FailAndRecover();
        _cluster.Run(5 * Minute);
        Assert.Equal(s_failure, _cluster.Titles);
    }

    [Fact]
    public void A_message_that_a_filter_refuses_does_not_hold_up_the_next()
    {
        _cluster.Refusal = (_, _, message) => message!.Severity == HealthSeverity.Ok ? null : s_down with { Fate = MessageFate.ContentRefused };
        FailAndRecover();
        _cluster.Run(5 * Minute);
        Assert.Equal(["Resolved: web failed on n2."], _cluster.Titles);
        Assert.NotNull(_cluster["n1"].Ledger.FailureOf(_cluster.Destinations[0]));
    }

    [Fact]
    public void A_receiver_that_never_confirms_gets_each_message_soon_and_six_times_in_all()
    {
        var taken = new List<string>();
        _cluster.Refusal = (_, _, message) =>
        {
            taken.Add(message!.Items[0].Title);
            return s_down with { Fate = MessageFate.Unconfirmed };
        };
        FailAndRecover();
        _cluster.Run(3 * Minute);
        Assert.Equal(s_failure, taken.Distinct());
        _cluster.Run(5 * Hour);
        Assert.Equal([6, 6], taken.CountBy(title => title).Select(count => count.Value));
        Assert.NotNull(_cluster["n1"].Ledger.FailureOf(_cluster.Destinations[0]));
    }

    [Fact]
    public void An_unconfirmed_end_is_not_repeated_after_the_next_alarm()
    {
        _cluster.Refusal = (_, _, message) =>
            message!.Items[0].Severity == HealthSeverity.Ok ? s_down with { Fate = MessageFate.Unconfirmed } : null;
        FailAndRecover();
        _cluster.Run(3 * Minute);
        _cluster.Refusal = (_, _, _) => null;
        _cluster.Fail();
        _cluster.Run(Hour);

        Assert.DoesNotContain(_cluster.Titles, title => title.StartsWith("Resolved", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(10)]
    [InlineData(60)]
    [InlineData(170)]
    public void Messages_outlast_a_server_that_hangs(int minutes)
    {
        _cluster.Refusal = (_, _, _) => s_down with { Fate = MessageFate.Unconfirmed };
        FailAndRecover();
        _cluster.Run(minutes * Minute);
        _cluster.Refusal = (_, _, _) => null;
        _cluster.Run(30 * Minute);
        Assert.Equal(s_failure, _cluster.Titles);
    }

    [Fact]
    public void A_refused_recipient_is_a_failure_that_neither_repeats_nor_delays_a_message()
    {
        var senders = new List<string>();
        _cluster.Refusal = (node, _, _) =>
        {
            senders.Add(node);
            return s_down with { Fate = MessageFate.PartlyDelivered };
        };
        FailAndRecover();
        _cluster.Run(Hour);
        Assert.Equal(["n1", "n1"], senders);
        Assert.NotNull(_cluster["n2"].Ledger.FailureOf(_cluster.Destinations[0]));
    }

    [Theory]
    [InlineData("mail", 10)]
    [InlineData("mail chat", 0)]
    public void The_heartbeat_stops_while_no_destination_takes_the_waiting_messages(string broken, int beats)
    {
        _cluster.Destinations.Add(new Destination("chat", DestinationKind.Slack, _cluster.Now));
        _cluster.Destinations.Add(new Destination("beat", DestinationKind.Heartbeat, _cluster.Now));
        _cluster.Refusal = (_, destination, _) => broken.Contains(destination.Name, StringComparison.Ordinal) ? s_down : null;
        FailAndRecover();
        Assert.InRange(BeatsIn(4 * Minute), 3, 5);
        _cluster.Run(2 * Minute);
        Assert.InRange(BeatsIn(10 * Minute), beats, beats * 12 / 10);
        _cluster.Refusal = (_, _, _) => null;
        Assert.NotEqual(0, BeatsIn(4 * Minute));

        int BeatsIn(long duration)
        {
            _cluster.Received.Clear();
            _cluster.Run(duration);
            return _cluster.Received.Count(one => one.Destination == "beat");
        }
    }

    [Fact]
    public void The_queue_of_a_dead_destination_is_limited_and_expires()
    {
        var old = Enumerable.Range(0, 70).Select(number => new QueuedMessage($"{number}", number, ["mail"], new("c", "n", number, [])));
        var ledger = NotificationLedger.Empty with { Messages = [.. old] };
        Assert.Equal(Enumerable.Range(20, 50), ledger.Trim(Hour).WaitingFor(_cluster.Destinations[0]).Select(one => (int)one.Time));
        Assert.Empty(ledger.Trim(73 * Hour).Messages);
    }

    [Fact]
    public void Two_failures_of_the_same_millisecond_merge_alike_on_all_nodes()
    {
        var mail = _cluster.Destinations[0];
        var one = NotificationLedger.Empty.WithOutcome(mail, "n1", _cluster.Now, s_down.Reason);
        var other = NotificationLedger.Empty.WithOutcome(mail, "n3", _cluster.Now, s_down.Reason);
        Assert.Equal(one.Merge(other).FailureOf(mail), other.Merge(one).FailureOf(mail));
    }

    [Fact]
    public void A_minority_says_that_it_has_no_quorum_and_never_that_the_others_were_lost()
    {
        _cluster.Split("n1");
        _cluster.Run(15 * Second);
        Assert.Equal(["n1 has no quorum.", "n1 was lost."], _cluster.Titles.Order());
        _cluster.Recover();
        _cluster.Run(10 * Minute);
        _cluster.Heal();
        _cluster.Run(10 * Minute);

        // Now n1 writes, and its store has the losses of n2 and n3.
        _cluster["n2"].HasAgent = false;
        _cluster["n3"].HasAgent = false;
        _cluster.Run(Hour);
        Assert.Equal(["Resolved: n1 was lost.", "Resolved: n1 has quorum again."], _cluster.Titles.Skip(2));
    }

    [Fact]
    public void Nodes_that_start_one_after_the_other_tell_nothing_but_one_that_stays_alone_does()
    {
        _cluster["n1"].Side = 1;
        _cluster.Run(3 * Minute);
        Assert.Empty(_cluster.Titles);
        _cluster.Run(4 * Minute);
        Assert.Equal(["n1 has no quorum."], _cluster.Titles);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(30)]
    [InlineData(120)]
    [InlineData(900)]
    public void A_service_that_fails_74_times_sends_a_few_messages(int secondsBetween)
    {
        for (var failure = 0; failure < 74; failure++)
        {
            _cluster.Fail();
            _cluster.Recover();
            _cluster.Run(secondsBetween * Second);
        }

        _cluster.Run(2 * Hour);
        Assert.InRange(_cluster.Mails.Count, 2, 7);
        Assert.Equal("Resolved: web failed 74 times on n2.", _cluster.Titles[^1]);
    }

    [Fact]
    public void A_new_node_and_a_restarted_one_repeat_nothing()
    {
        FailAndRecover();
        _cluster.Run(5 * Minute);
        var added = _cluster.AddNode();
        added.Incidents.AddRange(_cluster["n1"].Incidents);
        _cluster["n1"].LoseMemory();
        _cluster.Run(5 * Minute);
        foreach (var node in _cluster.Nodes) node.HasAgent = node == added;
        _cluster.Run(Hour);
        Assert.Equal(s_failure, _cluster.Titles);
    }

    [Fact]
    public void A_writer_that_has_not_seen_an_incident_tells_its_end_only_when_all_runs()
    {
        _cluster.Fail();
        _cluster.Run(15 * Second);
        _cluster.Services["web"] = Verdict("web", No, No, BlockerKind.Starting);
        foreach (var node in _cluster.Nodes) node.LoseSight();
        _cluster.Run(5 * Minute);
        Assert.Equal(["web failed on n2."], _cluster.Titles);
        _cluster.Services["web"] = Verdict("web");
        _cluster.Run(2 * Minute);
        Assert.Equal(s_failure, _cluster.Titles);
    }

    [Fact]
    public void A_coordinator_of_an_earlier_release_is_passed_over()
    {
        _cluster["n1"].HasAgent = false;
        FailAndRecover();
        _cluster.Run(5 * Minute);
        Assert.Equal(s_failure, _cluster.Titles);
        Assert.All(_cluster.Received, one => Assert.Equal("n2", one.Node));
    }

    [Fact]
    public void A_coordinator_whose_tool_fails_is_passed_over()
    {
        _cluster["n1"].IsToolBroken = true;
        FailAndRecover();
        _cluster.Run(6 * Minute);
        Assert.Equal(s_failure, _cluster.Titles);
    }

    [Theory]
    [InlineData(5 * Second)]
    [InlineData(-5 * Second)]
    [InlineData(Hour)]
    public void The_clock_of_an_earlier_writer_silences_nothing(long skew)
    {
        _cluster["n1"].SkewMs = skew;
        FailAndRecover();
        _cluster.Run(5 * Minute);
        _cluster["n1"].HasAgent = false;
        _cluster.Run(5 * Minute);
        if (Math.Abs(skew) < Minute) Assert.Equal(s_failure, _cluster.Titles);
        FailAndRecover();
        _cluster.Run(15 * Minute);
        Assert.Equal("Resolved: web failed 2 times on n2.", _cluster.Titles[^1]);
    }

    [Fact]
    public void An_incident_before_the_first_destination_is_not_told()
    {
        _cluster.Destinations.Clear();
        FailAndRecover();
        _cluster.Destinations.Add(new Destination("mail", DestinationKind.Mail, _cluster.Now));
        _cluster.Run(10 * Minute);
        Assert.Empty(_cluster.Titles);
    }

    [Fact]
    public void One_node_requests_the_heartbeat_each_minute_and_none_without_quorum()
    {
        _cluster.Destinations[0] = new Destination("beat", DestinationKind.Heartbeat, _cluster.Now);
        _cluster.Run(10 * Minute);
        Assert.Equal(Enumerable.Repeat("n1", 10), _cluster.Received.Select(one => one.Node));
        _cluster.PowerOff("n1");
        _cluster.Run(10 * Minute);
        Assert.Equal(Enumerable.Repeat("n2", 10), _cluster.Received.Skip(10).Select(one => one.Node));
        _cluster.PowerOff("n2");
        _cluster.Run(10 * Minute);
        Assert.Equal(20, _cluster.Received.Count);
    }

    [Fact]
    [Suite(Suite.Long)]
    public void Under_random_faults_each_failure_is_told_and_ended_and_nothing_stays_open()
    {
        var told = 0;
        var duplicates = 0;
        for (ulong seed = 1; seed <= 100; seed++)
        {
            var random = new SplitMix(seed);
            var cluster = new VirtualCluster(size: 5);
            for (var round = 0; round < 8; round++) Disturb(cluster, random, $"r{round}");
            cluster.Refusal = (_, _, _) => null;
            cluster.Run(80 * Minute);

            var titles = cluster.Titles;
            for (var round = 0; round < 8; round++)
            {
                var isTold = titles.Contains($"r{round} failed on n2.") && titles.Contains($"Resolved: r{round} failed on n2.");
                if (!isTold) Assert.Fail($"seed {seed}, r{round}\n{cluster}");
                duplicates += titles.Count(title => title.Contains($"r{round} failed", StringComparison.Ordinal)) - 2;
                told += 2;
            }

            Assert.All(cluster.Nodes, node => Assert.DoesNotContain(node.Ledger.Topics, topic => topic.IsOpen));
        }

        Assert.InRange(duplicates, 0, told / 20);
    }

    private static void Disturb(VirtualCluster cluster, SplitMix random, string resource)
    {
        var victim = cluster.Nodes[random.Below(cluster.Nodes.Count)];
        var isDown = random.Below(3) == 0;
        cluster.Refusal = (_, _, _) => isDown ? s_down : null;
        cluster.Fail(resource);
        cluster.Run(random.Below(12) * Second);
        switch (random.Below(4))
        {
            case 0: victim.DiesAtStep = random.Below(20); break;
            case 1: cluster.Split(victim.Name); break;
            case 2: victim.HasAgent = false; break;
            default: cluster.PowerOff(victim.Name); break;
        }

        cluster.Run(random.Below(60) * Second);
        victim.DiesAtStep = null;
        cluster.Recover();
        cluster.Run(random.Below(200) * Second);
        victim.HasAgent = true;
        if (victim.IsOn) cluster.Heal();
        else cluster.PowerOn(victim.Name);
        cluster.Run(random.Below(200) * Second);
    }

    private void FailAndRecover()
    {
        _cluster.Fail();
        _cluster.Run(15 * Second);
        _cluster.Recover();
        _cluster.Run(Second);
    }
}

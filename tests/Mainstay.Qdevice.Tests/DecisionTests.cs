using Mainstay.Qnetd.Arbitration;
using Mainstay.Qnetd.Voting;
using Mainstay.Qnetd.Wire;
using Mainstay.Testing;

namespace Mainstay.Qdevice.Tests;

/// <summary>spec/qdevice-wire.md sections 2, 5 and 6.</summary>
public sealed class DecisionTests
{
    public static MatrixTheoryData<string, string> Ties() => new(["ffsplit", "lms", "2nodelms"], ["lowest", "highest", "2"]);

    [Theory]
    [MemberData(nameof(Ties))]
    public void The_tie_breaker_decides_unless_heuristics_do(string algorithm, string tie)
    {
        var (preferred, other) = tie == "lowest" ? (1u, 2u) : (2u, 1u);
        foreach (var (check, winner) in new[] { ("true", preferred), ("false", other) })
        {
            var (wired, common) = (new Wired(), $"net.algorithm={algorithm} net.tie_breaker={tie} heuristics.mode=sync heuristics.exec_a=");
            wired.Add(preferred, common + check);
            wired.Add(other, common + "true");
            wired.Form([1, 2]);
            Assert.Equal($"{preferred} {other}", wired.Votes);
            wired.Form([1], [2]);
            Assert.Equal($"{winner}", wired.Votes);
        }
    }

    [Theory]
    [InlineData("", "2")]
    [InlineData("net.keep_active_partition_tie_breaker=off", "1")]
    [InlineData("net.algorithm=lms", "2")]
    [InlineData("net.algorithm=2nodelms", "2")]
    public void A_node_that_starts_alone_leaves_the_vote_where_it_is(string changes, string votes)
    {
        var wired = new Wired();
        wired.Add(2, changes);
        wired.Form([2]);
        wired.Add(1, changes);
        wired.Form([1]);
        wired.Run(60_000);
        Assert.Equal(votes, wired.Votes);
    }

    [Fact]
    public void The_vote_of_a_silent_side_goes_to_the_other_only_when_it_has_lapsed()
    {
        var wired = new Wired();
        var first = wired.Add(1);
        wired.Add(2);
        wired.Form([1], [2]);
        Assert.Equal("1", wired.Votes);
        wired.Silent.Add(first);
        wired.Run(20_000);
        Assert.Equal("", wired.Votes);
        Assert.Matches(@"Vote may still be with:\s+1", ArbiterText.List(wired.Arbiter, null, isVerbose: false));
        wired.Run(7000);
        Assert.Equal("2", wired.Votes);
    }

    [Theory]
    [InlineData(2, "net.algorithm=lms", "another algorithm")]
    [InlineData(2, "net.tie_breaker=highest", "another tie breaker")]
    [InlineData(1, "", "connected already")]
    [InlineData(2, "net.tls=required", "TLS is Unsupported there")]
    public void One_that_disagrees_is_told_why_and_disturbs_nobody(uint node, string changes, string reason)
    {
        var wired = new Wired();
        wired.Add(1);
        var odd = wired.Add(node, changes);
        wired.Form([1, 2]);
        wired.Run(60_000);
        Assert.Contains(reason, odd.Problem);
        Assert.Equal("1", wired.Votes);
    }

    [Theory]
    [InlineData("net.algorithm=fifty", "use test, ffsplit")]
    [InlineData("net.port=70000", "net.port is '70000'")]
    [InlineData("votes=2", "ffsplit needs")]
    [InlineData("net.host=", "have to be set")]
    public void A_wrong_setting_is_named(string changes, string problem) => Assert.Contains(problem, Assert.Single(Wired.Settings(1, 2, changes).Problems));

    [Fact]
    [Suite(Suite.Long)]
    public void Damaged_sessions_of_another_cluster_change_no_vote()
    {
        var (wired, random, ring) = (new Wired(), new Random(1), new QnetRing(1, 1));
        wired.Add(1);
        wired.Add(2);
        wired.Form([1], [2]);
        for (var id = 10; id < 5000; id++)
        {
            var victim = new Voter(Wired.Settings(1, 2, ""));
            victim.HandleMembership(0, ring, [1]);
            victim.HandleTime(0);
            victim.HandleConnected(0);
            wired.Arbiter.HandleConnected(wired.Now, id, "");
            QnetWriter[] session =
            [
                QnetWriter.Of(QnetType.Preinit, 1).AddCluster($"other{id / 4}"),
                QnetWriter.Of(QnetType.Init, 2).Add(QnetField.NodeId, 1 + ((uint)id % 2)).Add(QnetField.Algorithm, (uint)id / 4 % 4)
                    .Add(QnetField.Heartbeat, 1000).Add(new QnetTieBreaker(1)).Add(ring),
                .. Enumerable.Range(0, 8).Select(_ => QnetWriter.Of(random.Next(2) == 0 ? QnetType.NodeList : (QnetType)random.Next(19), 3)
                    .Add(QnetField.ListType, (uint)random.Next(4)).Add(ring).AddNodes(random.GetItems([1u, 2u, 3u], random.Next(4)))
                    .Add(QnetField.Quorate, 1).Add(QnetHeuristics.Fail)),
            ];
            foreach (var message in session) wired.Arbiter.HandleMessage(wired.Now, id, Damaged(message.ToBytes()));
            foreach (var reply in wired.Arbiter.Outbox.OfType<ArbiterOutput.Send>()) victim.HandleMessage(0, Damaged(reply.Bytes));
            wired.Run(Arbiter.TickMs);
            Assert.Equal("1", wired.Votes);
        }

        wired.Run(200_000);
        Assert.Equal(2, wired.Arbiter.ClientCount);

        byte[] Damaged(byte[] bytes)
        {
            if (random.Next(4) == 0) bytes[random.Next(bytes.Length)] = (byte)random.Next(256);
            return random.Next(20) == 0 ? bytes[..random.Next(bytes.Length)] : bytes;
        }
    }
}

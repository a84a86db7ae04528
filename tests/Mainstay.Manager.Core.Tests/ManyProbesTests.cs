using System.Security.Cryptography;
using System.Text.Json;
using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;
using Mainstay.Testing;

namespace Mainstay.Manager.Core.Tests;

/// <summary>The start of more resources than a node may probe at one time.</summary>
public sealed class ManyProbesTests
{
    private const int Resources = FiringPolicy.ProbesPerNodeMax + 30;

    [Fact]
    public void A_node_gets_its_probes_in_portions_and_everything_starts_once()
    {
        var cluster = Create();
        var most = 0;

        cluster.StartAll();
        cluster.RunUntil(
            () =>
            {
                most = Math.Max(most, ProbesInFlight(cluster));
                return cluster.IsIdle();
            },
            "idle");

        Assert.Equal(FiringPolicy.ProbesPerNodeMax, most);
        AssertAllRunOnce(cluster);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_loss_of_a_node_with_waiting_probes_stops_nobody(bool isCoordinator)
    {
        var cluster = Create();
        cluster.StartAll();
        cluster.RunUntil(() => ProbesInFlight(cluster) == FiringPolicy.ProbesPerNodeMax, "a full portion");
        var coordinator = cluster[1].Core.State!.Coordinator;
        var lost = cluster.Nodes.First(node => node.Id == coordinator == isCoordinator);
        lost.RestartsAfterFencing = false;

        lost.PowerOff();
        cluster.RunFor(10_000);
        cluster.RunUntilIdle();

        AssertAllRunOnce(cluster);
    }

    [Fact]
    public void A_member_of_an_earlier_release_understands_every_message()
    {
        var cluster = Create();
        cluster[3].IsOlderRelease = true;

        cluster.StartAll();
        cluster.RunUntilIdle();

        Assert.Equal(0, cluster[3].Core.MessagesDropped);
        AssertAllRunOnce(cluster);
    }

    [Theory]
    [InlineData("batch-limit", 450)]
    [InlineData("node-action-limit", 200)]
    [InlineData("node-action-limit", 50)]
    [Suite(Suite.Long)]
    public void Everything_starts_under_another_limit_too(string option, int limit)
    {
        var cluster = Create($"<nvpair id='limit' name='{option}' value='{limit}'/>");

        cluster.StartAll();
        cluster.RunUntilIdle();

        AssertAllRunOnce(cluster);
    }

    [Fact]
    public void Members_skip_a_batch_that_one_of_them_cannot_read()
    {
        var cluster = new SimCluster(3, Configurations.Standard(3));
        cluster[2].IsOlderRelease = true;
        cluster[1].PowerOn();
        cluster[2].PowerOn();
        cluster.RunFor(1000);
        var batch = new ResultsCommand([new ResultCommand { NodeId = 3, ResourceId = "db" }]);
        var fromOtherPartition = new CommandCodec().Encode(batch, mayPack: true).Single();

        foreach (var id in (int[])[1, 2]) cluster[id].Core.HandleMessage(cluster[id].Time, 3, fromOtherPartition.Span, new CoreOutbox());

        Assert.Equal(1, cluster[2].Core.MessagesDropped);
        Assert.Equal(cluster[2].Core.State!.Data.Position, cluster[1].Core.State!.Data.Position);
    }

    [Fact]
    public void Results_that_arrive_together_leave_in_one_small_message()
    {
        var cluster = Create();
        cluster.StartAll();
        cluster.RunUntil(() => ProbesInFlight(cluster) == FiringPolicy.ProbesPerNodeMax, "a full portion");
        var core = cluster[1].Core;
        var probes = core.State!.Data.InFlight.Values.Where(action => action.NodeId == 1).ToList();
        var later = new CoreTime(cluster.Now + 1_000_000, cluster.Time.WallMs);
        var outbox = new CoreOutbox();

        foreach (var probe in probes)
        {
            core.HandleActionResult(later, new ActionOutcome { TransitionKey = probe.TransitionKey, ExitCode = 7, Status = 0 }, outbox);
        }

        core.Settle(later, outbox);

        var sent = outbox.Items.OfType<Multicast>().First().Payload;
        Assert.True(new CommandCodec().TryDecode(1, sent.Span, out var command));
        Assert.Equal(FiringPolicy.ProbesPerNodeMax, Assert.IsType<ResultsCommand>(command).Results.Count);
        Assert.InRange(sent.Length / probes.Count, 1, 80);
    }

    [Fact]
    public void The_digest_of_a_large_state_is_that_of_its_bytes()
    {
        var cluster = Create();
        cluster.StartAll();
        cluster.RunUntilIdle();
        var state = cluster[1].Core.State!;

        var bytes = JsonSerializer.SerializeToUtf8Bytes(state.Data, CommandJson.Default.StateSnapshot);

        Assert.Equal(Convert.ToHexStringLower(SHA256.HashData(bytes)), state.ComputeDigest());
    }

    private static int ProbesInFlight(SimCluster cluster)
    {
        if (!cluster[1].IsRunning || cluster[1].Core.State is not { } state) return 0;
        return state.Data.InFlight.Values.Count(action => action is { NodeId: 1, Task: "monitor", IntervalMs: 0 });
    }

    private static void AssertAllRunOnce(SimCluster cluster)
    {
        Assert.All(Enumerable.Range(0, Resources), number => Assert.Single(cluster.Where($"r{number}")));
        cluster.CheckReplicas();
        Assert.Empty(cluster.Violations);
    }

    private static SimCluster Create(string options = "")
    {
        var more = Enumerable.Range(0, Resources).Select(number => $"<primitive id='r{number}' class='ocf' provider='mainstay' type='Dummy'/>");
        var configuration = Configurations.Standard(3, options).Replace("</resources>", $"{string.Concat(more)}</resources>", StringComparison.Ordinal);
        return new SimCluster(3, configuration) { IsLogging = false };
    }
}

using Mainstay.Cib;
using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Core.Tests;

/// <summary>What was recorded of a core runs through another one with the same outputs, and any difference is found.</summary>
public sealed class FlightTests
{
    [Fact]
    public void A_recorded_run_of_three_cores_replays_equal()
    {
        var recordings = Record();

        Assert.Equal(4, recordings.Count);
        foreach (var (name, bytes) in recordings)
        {
            var (replay, last) = Replay(bytes, new RealPlanner());
            Assert.True(last?.Difference is null, $"{name}: step {replay.InputCount}, {last?.Step.Input}: {last?.Difference}");
            Assert.True(replay.InputCount > 50, $"{name} has {replay.InputCount} inputs");
            Assert.True(replay.OutputCount > 20, $"{name} has {replay.OutputCount} outputs");
        }
    }

    [Fact]
    public void A_changed_rule_of_the_scheduler_is_found_where_it_first_matters()
    {
        var recordings = Record();
        var coordinator = recordings.First(recording => recording.Name == "node1");

        var (_, last) = Replay(coordinator.Bytes, new LazyPlanner("db"));

        Assert.NotNull(last?.Difference);
        Assert.Equal("", last.Difference.Recorded); // a multicast: what it said comes back as a message
    }

    [Fact]
    public void Every_replica_replays_to_the_state_that_the_live_one_had()
    {
        SimCluster? cluster = null;
        var recordings = Record(live => cluster = live);
        foreach (var (name, bytes) in recordings.TakeLast(2))
        {
            var (replay, _) = Replay(bytes, new RealPlanner());
            var live = cluster!.Nodes.Single(node => node.Name == name).Core;
            Assert.Equal(live.GetCib().ToXml(), replay.Views.GetCib().ToXml());
        }
    }

    [Fact]
    public void A_segment_that_ends_anywhere_is_read_up_to_its_last_whole_block()
    {
        var bytes = Record()[0].Bytes;
        var whole = Read(bytes).Steps;
        var random = new Random(1);
        for (var round = 0; round < 50; round++)
        {
            var length = random.Next(1, bytes.Length);
            var (steps, damage) = Read(bytes[..length]);
            Assert.True(damage is null or { IsCut: true }, $"{length}: {damage}");
            Assert.Equal(whole.Take(steps.Count).Select(step => step.Now), steps.Select(step => step.Now));
        }
    }

    [Fact]
    public void A_damaged_segment_is_read_up_to_the_damage_and_the_place_is_named()
    {
        var bytes = Record()[0].Bytes;
        var whole = Read(bytes).Steps;
        var random = new Random(1);
        for (var round = 0; round < 50; round++)
        {
            var damaged = bytes.ToArray();
            var at = random.Next(damaged.Length);
            damaged[at] ^= (byte)(1 << random.Next(8));
            var (steps, damage) = Read(damaged);
            Assert.NotNull(damage);
            Assert.InRange(damage.Offset, 0, at);
            Assert.Equal(whole.Take(steps.Count).Select(step => step.Now), steps.Select(step => step.Now));
        }
    }

    [Fact]
    public void Whatever_may_be_an_input_or_an_output_can_be_written()
    {
        Type[] roots = [typeof(CoreInput), typeof(CoreOutput), typeof(Request), typeof(RequestAnswer)];
        foreach (var type in typeof(CoreInput).Assembly.GetTypes().Where(type => !type.IsAbstract))
        {
            if (Array.Find(roots, root => type.IsSubclassOf(root)) is not { } root) continue;
            if (type == typeof(MessageInput) || type == typeof(TimeoutInput) || type == typeof(SettleInput)) continue;
            var known = root.GetCustomAttributes(typeof(System.Text.Json.Serialization.JsonDerivedTypeAttribute), inherit: false)
                .Cast<System.Text.Json.Serialization.JsonDerivedTypeAttribute>().Select(attribute => attribute.DerivedType);
            Assert.True(known.Contains(type), $"{type.Name} needs a [JsonDerivedType] on {root.Name}: recordings hold it");
        }
    }

    /// <summary>A cluster that starts, is changed, loses its coordinator's power and gets it back.</summary>
    private static List<(string Name, byte[] Bytes)> Record(Action<SimCluster>? observe = null)
    {
        var streams = new List<(string Name, MemoryStream Stream)>();
        var cluster = new SimCluster(3, Configurations.Standard(3), seed: 3, new RealPlanner())
        {
            Recording = node =>
            {
                streams.Add((node.Name, new MemoryStream()));
                return streams[^1].Stream;
            },
        };
        cluster.StartAll();
        cluster.RunUntilIdle();
        cluster[2].Request(id => new SetAttribute(id, new AttributeChange { Name = "colour", Value = "blue" }, DampeningMs: 100));
        cluster[3].Request(id => new ChangeCib(id, new CibChange { Operation = "bump" }, IsDryRun: false));
        cluster[3].Request(id => new CleanUp(id, "db", Node: null, Operation: null, IntervalMs: null, IsRefresh: true));
        cluster.RunFor(300);
        cluster.RunUntilIdle();
        cluster[1].PowerOff();
        cluster.RunFor(5000);
        cluster.RunUntilIdle();
        observe?.Invoke(cluster);
        foreach (var node in cluster.Nodes) node.EndRecording();
        return [.. streams.Select(entry => (entry.Name, entry.Stream.ToArray()))];
    }

    private static (List<FlightStep> Steps, FlightDamage? Damage) Read(byte[] bytes)
    {
        using var stream = new MemoryStream(bytes);
        if (FlightReader.TryOpen(stream, out var damage) is not { } reader) return ([], damage);
        var steps = reader.ReadSteps().ToList();
        return (steps, reader.Damage);
    }

    /// <summary>Replays until the first difference, or to the end.</summary>
    private static (FlightReplay Replay, ReplayedStep? Last) Replay(byte[] bytes, ITransitionPlanner planner)
    {
        using var stream = new MemoryStream(bytes);
        var reader = FlightReader.TryOpen(stream, out var damage);
        Assert.True(reader is not null, damage?.ToString());
        var replay = new FlightReplay(reader.Start, planner);
        ReplayedStep? last = null;
        foreach (var step in reader.ReadSteps())
        {
            last = replay.Replay(step);
            if (last.Difference is not null) break;
        }

        Assert.Null(reader.Damage);
        return (replay, last);
    }

    /// <summary>The scheduler with another rule: it does nothing for one resource.</summary>
    private sealed class LazyPlanner(string resource) : ITransitionPlanner
    {
        private readonly RealPlanner _planner = new();

        public TransitionGraph Plan(CibDocument cib, CibDateTime now)
        {
            var graph = _planner.Plan(cib, now);
            return new TransitionGraph { Synapses = [.. graph.Synapses.Where(synapse => synapse.Actions.All(action => action.Resource?.Id != resource))] };
        }
    }
}

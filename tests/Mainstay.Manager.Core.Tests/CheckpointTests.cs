using System.Reflection;
using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A recording can begin in the middle of a manager's life: the recorder keeps the last inputs, not the first.</summary>
public sealed class CheckpointTests
{
    private const BindingFlags Own = BindingFlags.Instance | BindingFlags.NonPublic;

    /// <summary>In the start itself, worked out anew when needed, or empty wherever a recording begins.</summary>
    private const string NotSaved = """
        _identity _directory _planner _stored _inputCount _executor.nodeName _executor.nodeId _pulses.self _promises.self Protocol Release
        _options _optionsOf _optionsAt _areOptionsTimeless _ownDigestOf _versionOf _engine._families _engine._familiesOf _engine._size
        _effects _asking _exchange _rollCall _backlog _postponed _codec._partial
        _engine._run _engine._givenUp _engine._held _engine._byTransitionKey _engine._byFencing _engine._notified
        """;

    private readonly List<MemoryStream> _recordings = [];

    [Theory]
    [InlineData(1UL)]
    [InlineData(2UL)]
    [InlineData(3UL)]
    public void A_core_made_from_a_checkpoint_goes_on_as_the_recorded_one_did(ulong seed)
    {
        var scenario = ManagerScenario.Draw(seed, ManagerProfile.Storm, nodes: 3, TimeSpan.FromMinutes(3)) with
        {
            Faults = [.. Enum.GetValues<ManagerFault>().Where(fault => fault != ManagerFault.Scheduler)],
            FaultPeriodMs = 3000,
        };
        _ = ManagerSimulation.Run(seed, scenario, trace: null, isLogging: false, (_, _) => Open());
        Assert.InRange(_recordings.Sum(ReplayWithCheckpoints), 100, int.MaxValue);
    }

    [Fact]
    public void So_does_one_that_feeds_a_watchdog_and_dampens_an_attribute()
    {
        const string Option = "<nvpair id=\"o-w\" name=\"stonith-watchdog-timeout\" value=\"-1\"/>";
        var cluster = new SimCluster(3, Configurations.Standard(3, Option)) { Recording = _ => Open() };
        cluster.Nodes.ForEach(node => node.Watchdog.Device.TimeoutMs = 5000);
        cluster.Devices.Mood = DeviceMood.Fails;
        cluster.StartAll();
        cluster.RunFor(10_000);
        cluster[2].Request(id => new SetAttribute(id, new AttributeChange { Name = "x", Value = "1" }, DampeningMs: 6000));
        cluster.Ring.Reconfigure(node => node.Id == 1 ? 1 : 0);
        cluster.RunFor(40_000);
        cluster.Nodes.ForEach(node => node.EndRecording());
        Assert.InRange(_recordings.Sum(ReplayWithCheckpoints), 100, int.MaxValue);
    }

    [Fact]
    public void No_field_of_the_core_is_forgotten()
    {
        var cluster = new SimCluster(1, Configurations.Standard(1));
        cluster.StartAll();
        cluster.RunUntilIdle();
        var saved = cluster[1].Core.TryDescribeStart(cluster.Time)!.Fields!.Keys;
        var missing = FieldsOf(typeof(ManagerCore)).Where(name => !saved.Any(key => (key + ".").StartsWith(name + ".", StringComparison.Ordinal)));
        Assert.Equal(NotSaved.Split(' ', '\n').Order(StringComparer.Ordinal), missing.Order(StringComparer.Ordinal));

        static IEnumerable<string> FieldsOf(Type type) =>
            from member in type.GetFields(Own)
            let name = member.Name.TrimStart('<').Split('>')[0]
            from path in member.FieldType.GetMethod("Keep") is null ? [name] : FieldsOf(member.FieldType).Select(inner => $"{name}.{inner}")
            select path;
    }

    /// <summary>Replaces the core by its own checkpoint, through a file, again and again; returns how often.</summary>
    private static int ReplayWithCheckpoints(MemoryStream recording)
    {
        var reader = FlightReader.TryOpen(new MemoryStream(recording.ToArray()), out _)!;
        var (replay, count) = (new FlightReplay(reader.Start, new RealPlanner()), 0);
        foreach (var step in reader.ReadSteps())
        {
            Assert.Null(replay.Replay(step).Difference);
            if (replay.InputCount < 5 || ((ManagerCore)replay.Views).TryDescribeStart(step.Now) is not { } start) continue;
            var file = new MemoryStream();
            new FlightWriter(file, start).Dispose();
            replay = new FlightReplay(FlightReader.TryOpen(new MemoryStream(file.ToArray()), out _)!.Start, new RealPlanner());
            count++;
        }

        return count;
    }

    private MemoryStream Open()
    {
        _recordings.Add(new MemoryStream());
        return _recordings[^1];
    }
}

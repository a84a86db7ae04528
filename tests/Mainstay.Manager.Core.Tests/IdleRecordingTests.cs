using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;
using Mainstay.Testing;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A recording leaves out the steps of an idle cluster, and still replays exactly.</summary>
public sealed class IdleRecordingTests
{
    private const string SelfFencingOn = "<nvpair id=\"o-w\" name=\"stonith-watchdog-timeout\" value=\"-1\"/>";
    private const int IdleSeconds = 30 * 60;

    private readonly List<MemoryStream> _recordings = [];

    [Fact]
    public void An_idle_recording_with_self_fencing_holds_90_days()
    {
        const double KeptBytes = 56 << 20;
        var cluster = Start();
        var idleFromMs = cluster.Time.MonotonicMs;

        cluster.RunFor(IdleSeconds * 1000);

        cluster.Nodes.ForEach(node => node.EndRecording());
        foreach (var recording in _recordings)
        {
            var grown = Filter(recording).Length - Filter(recording, idleFromMs).Length;
            Assert.InRange(KeptBytes / grown * IdleSeconds / TimeSpan.SecondsPerDay, 90, 10_000);
        }
    }

    [Fact]
    public void A_node_without_a_majority_records_every_step()
    {
        var cluster = Start();
        cluster.Devices.Mood = DeviceMood.Fails;
        cluster.RunFor(60_000);
        cluster.Ring.Reconfigure(node => node.Id == 1 ? 1 : 0);
        var lateFromMs = cluster.Time.MonotonicMs + (3 * SelfFencingBounds.PulseMs);
        cluster.RunFor(40_000);
        cluster.Nodes.ForEach(node => node.EndRecording());

        var kept = StepsOf(Filter(_recordings[0]));

        Assert.Contains(kept, step => step.Input is SkippedStepsInput);
        var late = StepsOf(_recordings[0].ToArray()).Count(step => step.Now.MonotonicMs >= lateFromMs);
        Assert.InRange(late, 10, int.MaxValue);
        Assert.Equal(late, kept.Count(step => step.Now.MonotonicMs >= lateFromMs));
    }

    [Fact]
    public void The_events_of_empty_probes_are_read_as_they_were_written()
    {
        Start().Nodes.ForEach(node => node.EndRecording());
        var reader = ReaderOf(_recordings[0].ToArray());
        var replay = new FlightReplay(reader.Start, new RealPlanner());

        var steps = reader.ReadSteps().Select(replay.Replay).ToList();

        var made = steps.SelectMany(step => step.Outputs.OfType<Trace>()).ToList();
        Assert.Contains(made, OperationResultText.IsEmptyProbe);
        Assert.Equal(made, steps.SelectMany(step => step.Step.Events));
    }

    [Theory]
    [InlineData(nameof(ManagerProfile.Combined))]
    [InlineData(nameof(ManagerProfile.Storm))]
    [InlineData(nameof(ManagerProfile.Remote))]
    [Suite(Suite.Long)]
    public void Recordings_of_faults_replay_exactly_without_their_idle_steps(string profile)
    {
        for (var seed = 1UL; seed <= 2; seed++)
        {
            var drawn = ManagerScenario.Draw(seed, Enum.Parse<ManagerProfile>(profile), nodes: 3, TimeSpan.FromMinutes(4));
            var scenario = drawn with
            {
                Faults = [.. drawn.Faults.Where(fault => fault != ManagerFault.Scheduler)],
                FaultPeriodMs = 30_000,
            };
            _ = ManagerSimulation.Run(seed, scenario, trace: null, isLogging: false, (_, _) => Open());
        }

        var kept = _recordings.SelectMany(recording => StepsOf(Filter(recording))).ToList();

        Assert.Contains(kept, step => step.Input is SkippedStepsInput);
    }

    /// <summary>
    /// Records the steps of a complete recording again, as a manager does. It asserts that the result replays to the same outputs,
    /// and to the same fields at the end of each idle stretch.
    /// </summary>
    private static byte[] Filter(MemoryStream complete, long untilMs = long.MaxValue)
    {
        var reader = ReaderOf(complete.ToArray());
        var live = new FlightReplay(reader.Start, new RealPlanner());
        var file = new MemoryStream();
        using (var writer = new FlightWriter(file, reader.Start))
        {
            var filter = new IdleStepFilter((ManagerCore)live.Views, writer.Add);
            var flushedMs = 0L;
            foreach (var step in reader.ReadSteps().TakeWhile(step => step.Now.MonotonicMs <= untilMs))
            {
                filter.Add(step.Now, step.Input, [.. live.Replay(step).Outputs]);
                if (step.Now.MonotonicMs - flushedMs < 200) continue;
                flushedMs = step.Now.MonotonicMs;
                writer.Flush();
            }

            filter.Flush();
        }

        AssertSameReplay(complete.ToArray(), file.ToArray());
        return file.ToArray();
    }

    private static void AssertSameReplay(byte[] complete, byte[] filtered)
    {
        var start = ReaderOf(complete).Start;
        var original = new FlightReplay(start, new RealPlanner());
        var shortened = new FlightReplay(start, new RealPlanner());
        var allSteps = new Queue<FlightStep>(StepsOf(complete));
        foreach (var step in StepsOf(filtered))
        {
            Assert.Null(shortened.Replay(step).Difference);
            var skipped = step.Input as SkippedStepsInput;
            for (var left = skipped?.Count ?? 1; left > 0; left--) _ = original.Replay(allSteps.Dequeue());
            if (skipped is not null) Assert.Equal(FieldsOf(original), FieldsOf(shortened));
        }
    }

    private static List<string> FieldsOf(FlightReplay replay) =>
        [.. ((ManagerCore)replay.Views).TryDescribeStart(default)!.Fields!.Select(field => $"{field.Key} {string.Concat(field.Value)}")];

    private static FlightReader ReaderOf(byte[] recording) => FlightReader.TryOpen(new MemoryStream(recording), out _)!;

    private static List<FlightStep> StepsOf(byte[] recording) => [.. ReaderOf(recording).ReadSteps()];

    private SimCluster Start()
    {
        var cluster = new SimCluster(3, Configurations.Standard(3, SelfFencingOn)) { Recording = _ => Open(), IsLogging = false };
        cluster.Nodes.ForEach(node => node.Watchdog.Device.TimeoutMs = 5000);
        cluster.StartAll();
        cluster.RunFor(30_000);
        return cluster;
    }

    private MemoryStream Open()
    {
        _recordings.Add(new MemoryStream());
        return _recordings[^1];
    }
}

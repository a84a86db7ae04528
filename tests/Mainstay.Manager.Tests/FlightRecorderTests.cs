using System.Collections.Immutable;
using Mainstay.Manager.Core;
using Mainstay.Manager.Recording;
using Mainstay.Reports;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Mainstay.Manager.Tests;

public sealed class FlightRecorderTests
{
    private const long Megabyte = 1 << 20;

    private static readonly FlightStart Start = new()
    {
        Version = "1.2.3",
        Identity = new ManagerIdentity(1, "node1", "run", "cluster"),
        Nodes = [new ListedNode(1, "node1", 1)],
    };

    [Fact]
    public async Task What_is_recorded_until_the_end_is_on_disk_for_the_managers_own_user_alone()
    {
        using var folder = new TemporaryFolder();
        await using (var recorder = new FlightRecorder(folder["flight"], Megabyte, NullLogger.Instance, new FakeTimeProvider()))
        {
            Assert.True(recorder.WantsStart);
            recorder.Begin(Start);
            Assert.False(recorder.WantsStart);
            var trace = new Trace(TraceTopic.Node, Message.Verbatim("alone"));
            recorder.Add(new CoreTime(5, 1005, 3600), new DisconnectedInput("gone"), [trace], failure: null);
            recorder.Add(new CoreTime(7, 1007, 3600), new TimeoutInput(), [], "System.Exception: a defect\n   at somewhere");
        }

        var file = Assert.Single(Directory.GetFiles(folder["flight"]));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file));
        var (start, steps) = Read(file);
        Assert.Equal(("1.2.3", 0L), (start.Version, start.Lost));
        Assert.Equal([new CoreTime(5, 1005, 3600), new CoreTime(7, 1007, 3600)], steps.Select(step => step.Now));
        Assert.Equal("alone", Assert.Single(steps[0].Outputs).Text);
        Assert.Equal("System.Exception: a defect", steps[1].Failure);
    }

    [Fact]
    public async Task The_oldest_segments_go_when_the_space_is_used_up()
    {
        using var folder = new TemporaryFolder();
        var random = new Random(1);
        for (var run = 0; run < 12; run++)
        {
            await using var recorder = new FlightRecorder(folder["flight"], Megabyte, NullLogger.Instance, new FakeTimeProvider());
            recorder.Begin(Start);
            var payload = new byte[200_000];
            random.NextBytes(payload);
            recorder.Add(new CoreTime(run, run), new MessageInput(1, payload), [], failure: null);
        }

        var files = Directory.GetFiles(folder["flight"]).Order(StringComparer.Ordinal).ToList();
        Assert.InRange(files.Sum(file => new FileInfo(file).Length), Megabyte / 2, Megabyte);
        Assert.Equal(11, Read(files[^1]).Steps[0].Now.MonotonicMs);
        Assert.Equal(12 - files.Count, Read(files[0]).Steps[0].Now.MonotonicMs);
    }

    [Fact]
    public async Task A_disk_that_does_not_keep_up_costs_steps_that_the_next_segment_counts()
    {
        const int Count = 100_000;
        using var folder = new TemporaryFolder();
        var clock = new FakeTimeProvider(); // the writing task rests until it is told that time has passed
        await using (var recorder = new FlightRecorder(folder["flight"], 64 * Megabyte, NullLogger.Instance, clock))
        {
            recorder.Begin(Start);
            for (var step = 0; step < Count; step++) recorder.Add(new CoreTime(step, step), new SettleInput(), [], failure: null);
            while (!recorder.WantsStart)
            {
                clock.Advance(TimeSpan.FromMilliseconds(200));
                await Task.Yield();
            }

            recorder.Begin(Start);
            recorder.Add(new CoreTime(Count, Count), new SettleInput(), [], failure: null);
        }

        var segments = Directory.GetFiles(folder["flight"]).Order(StringComparer.Ordinal).Select(Read).ToList();
        Assert.Equal(2, segments.Count);
        Assert.Equal(Count, segments[0].Steps.Count + segments[1].Start.Lost);
        Assert.Equal(Enumerable.Range(0, segments[0].Steps.Count), segments[0].Steps.Select(step => (int)step.Now.MonotonicMs));
        Assert.Equal(Count, Assert.Single(segments[1].Steps).Now.MonotonicMs);
    }

    [Fact]
    public async Task A_disk_that_refuses_is_reported_once_and_tried_again()
    {
        using var folder = new TemporaryFolder();
        var clock = new FakeTimeProvider();
        var log = new LogKeeper();
        await File.WriteAllTextAsync(folder["flight"], "in the way");
        await using (var recorder = new FlightRecorder(folder["flight"], Megabyte, log, clock))
        {
            for (var round = 0; round < 3; round++)
            {
                recorder.Begin(Start);
                while (!recorder.HasFailed)
                {
                    // Not faster than the writing task can answer: its pause after a failure is of the same clock.
                    clock.Advance(TimeSpan.FromMilliseconds(200));
                    SpinWait.SpinUntil(() => recorder.HasFailed, TimeSpan.FromMilliseconds(100));
                }

                recorder.Add(new CoreTime(round, round), new SettleInput(), [], failure: null);
                Assert.False(recorder.WantsStart);
                clock.Advance(TimeSpan.FromMinutes(1));
                Assert.True(recorder.WantsStart);
            }

            File.Delete(folder["flight"]);
            recorder.Begin(Start);
        }

        Assert.Equal([(LogLevel.Warning, 3050), (LogLevel.Information, 3051)], log.Entries);
        Assert.Equal(3, Read(Assert.Single(Directory.GetFiles(folder["flight"]))).Start.Lost);
    }

    [Fact]
    public async Task A_segment_that_cannot_begin_leaves_no_file()
    {
        using var folder = new TemporaryFolder();
        await using (var recorder = new FlightRecorder(folder["flight"], Megabyte, NullLogger.Instance, new FakeTimeProvider()))
        {
            // Its list cannot be read: like a full disk, that shows when the file is there already.
            recorder.Begin(Start with { Nodes = default(ImmutableArray<ListedNode>) });
        }

        Assert.Empty(Directory.GetFiles(folder["flight"]));
    }

    private static (FlightStart Start, List<FlightStep> Steps) Read(string file)
    {
        using var stream = File.OpenRead(file);
        var reader = FlightReader.TryOpen(stream, out var damage);
        Assert.True(reader is not null, damage?.ToString());
        var steps = reader.ReadSteps().ToList();
        Assert.Null(reader.Damage);
        return (reader.Start, steps);
    }
}

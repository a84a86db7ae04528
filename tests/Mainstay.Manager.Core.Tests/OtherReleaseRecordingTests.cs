using System.Text;
using Mainstay.Reports;
using Mainstay.Testing;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A recording opens whole and shows what happened, although another release decides or words things differently.</summary>
public sealed class OtherReleaseRecordingTests
{
    private static readonly FlightStart Start = new()
    {
        Version = "0.0.1",
        Identity = new ManagerIdentity(1, "n1", "run", "cluster"),
        Nodes = [],
    };

    [Theory]
    [InlineData("0.2.0/node1/flight/00000001.flight", 421, 216)]
    [InlineData("0.3.0/node1/flight/00000001.flight", 510, 348)]
    [InlineData("0.4.0/node1/flight/00000002.flight", 662, 443)]
    public void The_sample_of_a_release_opens_whole(string name, int inputs, int outputs)
    {
        var steps = ReplayWhole(StoredSample.PathOf(name));
        Assert.Equal((inputs, outputs), (steps.Count, steps.Sum(step => step.Step.Outputs.Count)));
    }

    [Theory]
    [InlineData("0.3.0/checkpoint.flight")]
    [InlineData("0.4.0/checkpoint.flight")]
    public void A_segment_that_begins_with_a_checkpoint_opens_whole(string name)
    {
        var steps = ReplayWhole(StoredSample.PathOf(name));
        Assert.Contains(steps.SelectMany(step => step.Events), trace => trace.Detail.Code == "event-fencing-succeeded");
    }

    [Theory]
    [InlineData("gone", true)]
    [InlineData("away", false)]
    public void Events_are_compared_by_code_and_arguments_and_shown_as_recorded(string reason, bool isEqual)
    {
        var input = new DisconnectedInput("gone");
        var outputs = new FlightReplay(Start, new DirectPlanner()).Replay(new FlightStep(default, input, [], null)).Outputs.ToArray();
        var reworded = (Trace)outputs[0] with { Detail = Message.Of("event-ring-disconnected", $"No ring ({reason:reason})") };
        outputs[0] = reworded;
        using var file = new MemoryStream();
        using (var writer = new FlightWriter(file, Start)) writer.Add(default, input, outputs);

        var step = Assert.Single(FlightReader.TryOpen(new MemoryStream(file.ToArray()), out _)!.ReadSteps());
        var replayed = new FlightReplay(Start, new DirectPlanner()).Replay(step);

        Assert.Equal(isEqual, replayed.Difference is null);
        Assert.Equal(reworded, replayed.Events.First());
        Assert.Equal(reason, replayed.Events.First().Detail.ValueOf("reason"));
    }

    [Fact]
    public void Digests_cover_values_but_neither_wording_nor_serial_numbers()
    {
        var codec = new CommandCodec();
        ulong Sent(string words, string node)
        {
            var reason = Message.Of("outer", $"{new Message("inner", words, []):why} {node:node}");
            var end = new FenceEndCommand("f", false, null, null, reason.Text, false) { ReasonDetail = reason };
            return OutputDigest.Of(new Multicast(codec.Encode(end)[0]));
        }

        Assert.Equal(Sent("failed", "n1"), Sent("has failed", "n1"));
        Assert.NotEqual(Sent("failed", "n1"), Sent("failed", "n2"));
        Assert.Equal(OutputDigest.Of(new EndProcess(0, "a")), OutputDigest.Of(new EndProcess(0, "b")));
        Assert.NotEqual(OutputDigest.Of(new EndProcess(0, "a")), OutputDigest.Of(new EndProcess(100, "a")));
    }

    [Fact]
    public void Fields_of_another_form_do_not_keep_the_rest_of_a_checkpoint_from_loading()
    {
        var fields = new OrdinalMap<string[]>
        {
            ["_now"] = ["true"],
            ["_storeTicket"] = [],
            ["_timers._deadlines"] = [$"[{string.Join(',', Enumerable.Range(0, 100))}]"],
            ["_storageError"] = ["\"full\""],
        };
        Assert.Equal("full", new FlightReplay(Start with { Fields = fields }, new DirectPlanner()).Views.GetStatus().StorageError);
    }

    [Theory]
    [InlineData("""{"t":"unheard-of"}""")]
    [InlineData("""{"t":"stored","Ticket":"one"}""")]
    public void An_input_of_another_form_is_a_difference_and_no_damage(string json)
    {
        var input = Assert.IsType<UnreadableInput>(FlightReader.ParseInput(Encoding.UTF8.GetBytes(json)));
        Assert.NotNull(new FlightReplay(Start, new DirectPlanner()).Replay(new FlightStep(default, input, [], null)).Difference);
    }

    private static List<ReplayedStep> ReplayWhole(string path)
    {
        using var file = File.OpenRead(path);
        var reader = FlightReader.TryOpen(file, out _)!;
        var replay = new FlightReplay(reader.Start, new DirectPlanner());
        var steps = reader.ReadSteps().Select(replay.Replay).ToList();

        Assert.Null(reader.Damage);
        Assert.DoesNotContain(steps, step => step.Step.Input is UnreadableInput);
        Assert.DoesNotContain(steps.SelectMany(step => step.Events), trace => trace.Detail.Code == "event-message-dropped");
        Assert.Contains(steps.SelectMany(step => step.Events.Where(step.IsRecorded)), trace => trace.Detail.Code == "event-node-lost");
        return steps;
    }
}

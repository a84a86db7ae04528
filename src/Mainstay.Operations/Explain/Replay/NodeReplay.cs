using Mainstay.Manager.Core;

namespace Mainstay.Operations.Explain.Replay;

/// <summary>Replays the recording of one node.</summary>
internal sealed class NodeReplay(NodeRecording recording, ReplayRequest request, ResourceReasons? reasons)
{
    private const string NoOutput = "nothing";

    /// <summary>The name of the node.</summary>
    public string Node => recording.Node;

    /// <summary>The number of inputs that have been replayed.</summary>
    public long InputCount { get; private set; }

    /// <summary>The number of outputs that have been compared.</summary>
    public long OutputCount { get; private set; }

    /// <summary>The number of steps with a difference.</summary>
    public long DifferenceCount { get; private set; }

    /// <summary>The version of Mainstay that made the recording, if it is not the present one.</summary>
    public string? OtherVersion { get; private set; }

    /// <summary>The damage that has been found so far.</summary>
    public List<Message> Problems { get; } = [];

    /// <summary>Lists the steps up to the first difference. The steps of another version go on after it.</summary>
    public IEnumerable<ReplayLine> Run()
    {
        foreach (var line in recording.Since(request.FromMs).SelectMany(RunSegment))
        {
            if (line.Time.WallMs > request.ToMs) yield break;
            var differs = line.Difference is not null;
            if (differs || line.Time.WallMs >= request.FromMs) yield return line;
            if (differs && OtherVersion is null) yield break;
        }
    }

    private IEnumerable<ReplayLine> RunSegment(Segment segment)
    {
        using var stream = File.OpenRead(segment.Path);
        if (FlightReader.TryOpen(stream, out _) is not { } reader) yield break;
        var start = reader.Start;
        if (start.Version != FlightStart.PresentVersion) OtherVersion = start.Version;
        if (DescribeStart(segment.Start) is { } opening)
        {
            yield return new ReplayLine(Node, new CoreTime(0, start.WallMs), opening, [], [], Difference: null);
        }

        var planner = new ObservedPlanner();
        var replay = new FlightReplay(start, planner);
        var inputText = new InputText(start.Nodes);
        using var sent = new SentMessages(segment);
        foreach (var step in reader.ReadSteps())
        {
            var replayed = replay.Replay(step);
            InputCount++;
            OutputCount += replayed.Outputs.Count;
            var explanation = reasons?.After(replayed, planner, replay.Views, Node) ?? [];
            var input = inputText.Describe(step.Input);
            if (replayed.Difference is { } difference)
            {
                DifferenceCount++;
                var recorded = DescribeRecorded(difference, sent, replay.InputCount);
                var present = DescribePresent(difference, start);
                var described = new ReplayDifference(segment.Path, replay.InputCount, recorded, present);
                yield return Line(replayed, input.Text, explanation, described);
            }
            else if (request.IsVerbose || input.IsNews || explanation.Count > 0 || replayed.Outputs.Any(OutputText.IsNotable))
            {
                yield return Line(replayed, input.Text, explanation, difference: null);
            }
        }

        if (reader.Damage is { } damage && (!damage.IsCut || request.IsVerbose))
        {
            Problems.Add(Message.Of(
                "replay-file-damaged",
                $"{segment.Path:path}, byte {damage.Offset:offset}: {damage.Reason:reason}; "
                + $"what follows in this file is left out"));
        }
    }

    private ReplayLine Line(
        ReplayedStep step, string input, IReadOnlyList<string> explanation, ReplayDifference? difference)
    {
        return new ReplayLine(Node, step.Step.Now, input, [.. DescribeOutputs(step)], explanation, difference)
        {
            Events = [.. step.Events.Where(step.IsRecorded).Select(ReplayEvent.Of)],
        };
    }

    // A line shows what happened then. If the replay agrees, its outputs say the same without being shortened.
    private IEnumerable<string> DescribeOutputs(ReplayedStep step)
    {
        if (step.Difference is null)
        {
            return step.Outputs.Where(output => request.IsVerbose || OutputText.IsNotable(output)).Select(OutputText.Describe);
        }

        return step.Step.Outputs
            .Where(output => request.IsVerbose || output.IsNotable)
            .Select(output => output.Text.Length > 0 ? output.Text : "sends a message");
    }

    private static string? DescribeStart(FlightStart start)
    {
        var lost = start.Lost > 0 ? $" ({start.Lost} earlier inputs are not recorded)" : "";
        if (start.Position == 0) return $"the manager starts, Mainstay {start.Version}{lost}";
        return start.Lost > 0 ? $"the recording continues{lost}" : null;
    }

    private static string DescribeRecorded(FlightDifference difference, SentMessages sent, long sentAtStep)
    {
        if (difference.Recorded is not "") return difference.Recorded ?? NoOutput;
        return sent.Find(difference.SentDigest, sentAtStep) is { } text ? $"sends: {text}" : "sends a message that was never delivered";
    }

    private static string DescribePresent(FlightDifference difference, FlightStart start)
    {
        if (difference.Sends.IsEmpty) return difference.Now ?? NoOutput;
        var message = new MessageInput(start.Identity.NodeId, difference.Sends);
        return "sends: " + new InputText(start.Nodes).Describe(message).Text;
    }
}

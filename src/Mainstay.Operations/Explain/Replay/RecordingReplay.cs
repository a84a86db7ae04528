using Mainstay.Manager.Core;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Explain.Replay;

/// <summary>Runs the flight recordings of one or several nodes through the manager's core again.</summary>
public sealed class RecordingReplay : IDisposable
{
    private readonly ScratchFolder? _extracted;
    private readonly List<ReplayLine>? _reportedSteps;
    private readonly List<NodeReplay> _replays = [];
    private readonly List<Message> _unreadableFiles = [];
    private readonly ResourceReasons? _reasons;

    private RecordingReplay(ReplayRequest request, ScratchFolder? extracted)
    {
        _extracted = extracted;
        var folder = extracted?.Path ?? request.Source;
        _reportedSteps = ReportedSteps.Find(folder, request);
        if (_reportedSteps is not null) return;
        _reasons = request.Why is { } resource ? new ResourceReasons(resource) : null;
        foreach (var recording in RecordingFolder.Find(folder, request.Nodes, _unreadableFiles))
        {
            _replays.Add(new NodeReplay(recording, request, _reasons));
        }
    }

    /// <summary>Whether the source is a report that has the steps only, as the nodes have replayed them.</summary>
    public bool IsFromReport => _reportedSteps is not null;

    /// <summary>The names of the nodes that the steps come from.</summary>
    public IReadOnlyList<string> Nodes => _reportedSteps is null
        ? [.. _replays.Select(replay => replay.Node)]
        : [.. _reportedSteps.Select(step => step.Node).Distinct(StringComparer.Ordinal)];

    /// <summary>Finds the recordings. An archive stays extracted until the replay is disposed of.</summary>
    /// <exception cref="CommandFailure">The source is damaged, or has no recording of the nodes.</exception>
    public static RecordingReplay Open(ReplayRequest request)
    {
        var extracted = File.Exists(request.Source) ? ReportArchive.Extract(request.Source) : null;
        try
        {
            return new RecordingReplay(request, extracted);
        }
        catch
        {
            extracted?.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Replays the steps of all nodes in the order of their clocks, while the caller enumerates them once. The steps
    /// end at the first difference, unless another version of Mainstay has made that recording.
    /// </summary>
    public IEnumerable<ReplayLine> Steps() => _reportedSteps ?? MergedSteps();

    /// <summary>Returns whether a step has the difference that ends the replay.</summary>
    public bool EndsAt(ReplayLine step) => step.Difference is not null
        && _replays.Exists(replay => replay.Node == step.Node && replay.OtherVersion is null);

    /// <summary>Returns the totals of the steps that have been replayed so far.</summary>
    public ReplayResult Result()
    {
        if (_reportedSteps is { } steps)
        {
            return new ReplayResult(steps.Count, Outputs: 0, steps.Count(step => step.Difference is not null), []);
        }

        return new ReplayResult(
            _replays.Sum(replay => replay.InputCount),
            _replays.Sum(replay => replay.OutputCount),
            _replays.Sum(replay => replay.DifferenceCount),
            [.. Findings()]);
    }

    /// <inheritdoc/>
    public void Dispose() => _extracted?.Dispose();

    private IEnumerable<ReplayLine> MergedSteps()
    {
        var cursors = _replays.ConvertAll(replay => replay.Run().GetEnumerator());
        var waiting = new PriorityQueue<int, (long Time, int Index)>();
        try
        {
            for (var index = 0; index < cursors.Count; index++) Advance(index);
            while (waiting.TryDequeue(out var index, out _))
            {
                var step = cursors[index].Current;
                yield return step;
                if (EndsAt(step)) yield break;
                Advance(index);
            }
        }
        finally
        {
            foreach (var cursor in cursors) cursor.Dispose();
        }

        void Advance(int index)
        {
            if (cursors[index].MoveNext()) waiting.Enqueue(index, (cursors[index].Current.Time.WallMs, index));
        }
    }

    private IEnumerable<Report> Findings()
    {
        foreach (var problem in _unreadableFiles.Concat(_replays.SelectMany(replay => replay.Problems)))
        {
            yield return new Report(ReportSeverity.Error, problem);
        }

        if (_replays.Find(replay => replay.OtherVersion is not null) is { OtherVersion: { } version })
        {
            yield return Report.Warning(
                "replay-other-version",
                $"recorded by Mainstay {version:recorded}, replayed by {FlightStart.PresentVersion:present}: "
                + $"they may decide differently");
        }

        if (_reasons is { IsKnown: false })
        {
            yield return Report.Warning(
                "replay-resource-unknown", $"no plan in this period contains the resource '{_reasons.Resource:resource}'");
        }
    }
}

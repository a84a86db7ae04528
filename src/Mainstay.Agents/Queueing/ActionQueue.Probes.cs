namespace Mainstay.Agents.Queueing;

/// <summary>
/// Paces the probes. A node that joins probes every resource. If all those agents ran at once, a stop beside them could get
/// so little of the processors that it timed out, and the node would be fenced. No other action waits for a probe's turn.
/// This covers the probes that wait in no <see cref="AdmissionLine"/>, such as those on a remote node.
/// </summary>
internal sealed partial class ActionQueue
{
    /// <summary>The probes that may be running at one time, not counting those that are older than <see cref="ProbeTurn"/>.</summary>
    public const int ProbesAtOnce = 16;

    /// <summary>
    /// A probe that takes longer is probably waiting for something other than a processor, so it makes room for the next one.
    /// That bounds the wait of a probe, whatever the others do.
    /// </summary>
    public static readonly TimeSpan ProbeTurn = TimeSpan.FromSeconds(1);

    /// <summary>The running probes that count towards the limit, oldest first.</summary>
    private readonly List<QueueEntry> _youngProbes = [];

    /// <summary>Probes that could begin if there were room, in order of arrival. One that was cancelled stays until its turn.</summary>
    private readonly Queue<QueueEntry> _pacedProbes = new();

    /// <summary>When a waiting probe gets its turn although none has ended; null if none waits.</summary>
    private TimeSpan? NextProbeTurn =>
        _pacedProbes.Count > 0 && _youngProbes.Count > 0 ? _youngProbes[0].StartedAt.Elapsed + ProbeTurn : null;

    /// <summary>Begins as many waiting probes as there is room for.</summary>
    private void BeginProbes(Moment now, List<QueueEffect> effects)
    {
        _youngProbes.RemoveAll(probe => probe.State != EntryState.Running || probe.StartedAt.Elapsed + ProbeTurn <= now.Elapsed);
        while (_youngProbes.Count < ProbesAtOnce && _pacedProbes.TryDequeue(out var probe))
        {
            if (probe.State != EntryState.Waiting) continue;
            _youngProbes.Add(probe);
            effects.Add(Begin(now, LaneOf(probe.Action.ResourceId), probe) with { Yields = true });
        }
    }

    /// <summary>Lets a probe wait for its turn. It stays the first in its resource's queue meanwhile.</summary>
    private void Pace(QueueEntry probe)
    {
        if (probe.IsPaced) return;
        probe.IsPaced = true;
        _pacedProbes.Enqueue(probe);
    }
}

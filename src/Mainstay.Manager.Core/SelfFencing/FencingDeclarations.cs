namespace Mainstay.Manager.Core;

/// <summary>
/// Remembers which nodes were declared fenced. Such a node may still run, for example a virtual machine that was paused
/// together with its watchdog. Its resources may run elsewhere by now, so it resets itself when it learns of the
/// declaration.
/// </summary>
internal sealed class FencingDeclarations(IReplicaContext replica, LocalExecutor executor, WatchdogLease lease)
{
    private const int FencedExitCode = 100;

    /// <summary>By node, the run of its manager that was declared powered off or reset and has not joined since.</summary>
    private readonly SortedDictionary<uint, string> _declaredFenced = [];

    /// <summary>The declarations for this node's hello; null if there are none.</summary>
    public SortedDictionary<uint, string>? ForHello => _declaredFenced.Count > 0 ? _declaredFenced : null;

    private uint Self => replica.Identity.NodeId;

    /// <summary>A fencing operation has taken a node down, or says so.</summary>
    public void NoteFenced(FenceFinished finished, CoreOutbox outbox)
    {
        var entry = finished.Entry;
        if (finished.Incarnation != replica.Identity.Incarnation)
        {
            // A node that is only cut off from its storage is expected to live on.
            if (finished.IsFabric || replica.State?.FindNode(entry.Target) is not { Remote: null } node) return;
            if (node.Incarnation == finished.Incarnation) _declaredFenced[node.Id] = node.Incarnation;
            return;
        }

        var by = entry.Delegate ?? "another node";
        var panics = replica.State is { } state && replica.Options(state).Choice("fencing-reaction") == "panic";
        if (panics || (!finished.IsFabric && !LocalRest.IsAtRest(executor)))
        {
            ResetThisHost($"This node was fenced ({entry.Action}) by {by} but still runs; it resets now.", outbox);
            return;
        }

        outbox.Add(new EndProcess(FencedExitCode, $"This node was fenced ({entry.Action}) by {by} but still runs; it stops here."));
    }

    /// <summary>
    /// Whether an exchange has a participant that was declared fenced and still has resources. That node resets. The others leave the
    /// exchange open until it is gone: if they took its history, they would restart the healthy copies of its resources, too.
    /// </summary>
    public bool AwaitsFencedNode(ExchangeChoice choice, IReadOnlyCollection<HelloCommand> hellos, CoreOutbox outbox)
    {
        if (hellos.Any(hello => hello.Protocol < HelloCommand.SharedPromisesProtocol)) return false;
        var donor = choice.Donor;
        var isAwaiting = false;
        foreach (var hello in hellos)
        {
            // Where each side has fenced the other, neither declaration counts.
            if (!hello.IsBusy || !HasFenced(donor, hello) || HasFenced(hello, donor)) continue;
            isAwaiting = true;
            if (hello.NodeId == Self)
            {
                ResetThisHost("This node was declared fenced while it was away, but its resources still run; it resets now.", outbox);
                continue;
            }

            var text = Message.Of(
                "event-fenced-node-resets",
                $"Node {hello.NodeName:node} was declared fenced, but its resources still run: it resets now");
            outbox.Add(new Trace(TraceTopic.Fencing, text, hello.NodeName) { Level = TraceLevel.Error });
        }

        return isAwaiting;
    }

    /// <summary>The donor's declarations are everybody's, except those about the nodes that have now joined.</summary>
    public void Adopt(ExchangeChoice choice, IEnumerable<uint> present)
    {
        if (!choice.Keepers.Contains(Self))
        {
            _declaredFenced.Clear();
            foreach (var (id, incarnation) in choice.Donor.Fenced ?? []) _declaredFenced[id] = incarnation;
        }

        foreach (var id in present) _declaredFenced.Remove(id);
    }

    /// <summary>Saves or restores the declarations.</summary>
    public void Keep(Checkpoint checkpoint) => checkpoint.Keep(_declaredFenced);

    private static bool HasFenced(HelloCommand judge, HelloCommand target) =>
        judge.Fenced?.GetValueOrDefault(target.NodeId) == target.Incarnation;

    private void ResetThisHost(string reason, CoreOutbox outbox)
    {
        lease.Condemn();
        outbox.Add(new ResetHost(reason));
        outbox.Add(new EndProcess(FencedExitCode, reason));
    }
}

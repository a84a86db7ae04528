namespace Mainstay.Manager.Core;

/// <content>
/// A node that was declared fenced and still runs, such as a virtual machine that was paused together with its watchdog. Its resources
/// may run elsewhere by now, so it resets itself as soon as it learns of the declaration.
/// </content>
public sealed partial class ManagerCore
{
    private const int FencedExitCode = 100;

    /// <summary>By node, the run of its manager that was declared powered off or reset and has not joined since.</summary>
    private readonly SortedDictionary<uint, string> _declaredFenced = [];

    /// <summary>A fencing operation has taken a node down, or says so.</summary>
    private void NoteFenced(FenceFinished finished, CoreOutbox outbox)
    {
        var entry = finished.Entry;
        if (finished.Incarnation != _identity.Incarnation)
        {
            // A node that is only cut off from its storage is expected to live on.
            if (finished.IsFabric || _state?.FindNode(entry.Target) is not { } node) return;
            if (node.Incarnation == finished.Incarnation) _declaredFenced[node.Id] = node.Incarnation;
            return;
        }

        var by = entry.Delegate ?? "another node";
        var panics = _state is { } state && Options(state).Choice("fencing-reaction") == "panic";
        if (panics || (!finished.IsFabric && !LocalRest.IsAtRest(_executor)))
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
    private bool AwaitsFencedNode(ExchangeChoice choice, IReadOnlyCollection<HelloCommand> hellos, CoreOutbox outbox)
    {
        if (hellos.Any(hello => hello.Protocol < HelloCommand.SharedPromisesProtocol)) return false;
        var donor = choice.Donor;
        var isAwaiting = false;
        foreach (var hello in hellos)
        {
            // Where each side has fenced the other, neither word is the better one.
            if (!hello.IsBusy || !HasFenced(donor, hello) || HasFenced(hello, donor)) continue;
            isAwaiting = true;
            if (hello.NodeId == _identity.NodeId)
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

    private static bool HasFenced(HelloCommand judge, HelloCommand target) =>
        judge.Fenced?.GetValueOrDefault(target.NodeId) == target.Incarnation;

    /// <summary>The donor's declarations are everybody's, except those about the nodes that have now joined.</summary>
    private void AdoptDeclarations(ExchangeChoice choice, IEnumerable<uint> present)
    {
        if (!choice.Keepers.Contains(_identity.NodeId))
        {
            _declaredFenced.Clear();
            foreach (var (id, incarnation) in choice.Donor.Fenced ?? []) _declaredFenced[id] = incarnation;
        }

        foreach (var id in present) _declaredFenced.Remove(id);
    }

    private void ResetThisHost(string reason, CoreOutbox outbox)
    {
        _isCondemned = true;
        outbox.Add(new ResetHost(reason));
        outbox.Add(new EndProcess(FencedExitCode, reason));
    }
}

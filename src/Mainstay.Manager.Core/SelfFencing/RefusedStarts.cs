namespace Mainstay.Manager.Core;

/// <summary>
/// The actions that this node has failed because it could not keep its watchdog promise. Such a failure says nothing about the
/// resource, so the node withdraws it when the cause has passed. Otherwise it would ban the resource until a cleanup.
/// </summary>
internal sealed class RefusedStarts(IReplicaContext replica)
{
    /// <summary>They stay after the withdrawal, because a rejoin can restore the failures from this node's own history.</summary>
    private readonly List<Refusal> _refusals = [];
    private bool _isDue;

    /// <summary>Remembers the latest refusal of each task of a resource.</summary>
    public void Note(InFlightAction action)
    {
        _refusals.RemoveAll(refusal => refusal.Resource == action.ResourceId && refusal.Task == action.Task);
        _refusals.Add(new Refusal(action.ResourceId, action.Task, action.TransitionKey));
        _isDue = true;
    }

    /// <summary>A withdrawal can be lost or undone when the members change.</summary>
    public void ChangeMembers() => _isDue = _refusals.Count > 0;

    /// <summary>Clears the fail counts of the refusals. A resource that has failed in another way since keeps them.</summary>
    public void Withdraw(ReplicatedState state, CoreOutbox outbox)
    {
        // A failure is counted when its result is delivered.
        if (!_isDue || _refusals.Exists(refusal => state.Data.InFlight.ContainsKey(refusal.TransitionKey))) return;
        _isDue = false;
        var self = replica.Identity.NodeId;
        var node = state.Data.Nodes.GetValueOrDefault(self);
        foreach (var refusal in _refusals)
        {
            var lastFailure = ReplicatedState.EntryOf(node, refusal.Resource, "last_failure");
            if (!_refusals.Exists(each => each.TransitionKey == lastFailure?.TransitionKey)) continue;
            var clear = new ClearFailureCommand(self, refusal.Resource, refusal.Task, IntervalMs: 0) { Time = replica.Now.WallMs };
            replica.Send(clear, outbox);
        }
    }

    /// <summary>Saves or restores the fields.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(_refusals);
        checkpoint.Keep(ref _isDue);
    }

    internal sealed record Refusal(string Resource, string Task, string TransitionKey);
}

namespace Mainstay.Manager.Core;

/// <summary>
/// Tracks the members that were told to connect to a remote node and have not reported a result. Such a member keeps
/// dialling when the ring loses it. A new owner would take its arrival for a failure of the healthy remote node.
/// </summary>
internal sealed class ConnectingMembers
{
    private readonly SortedDictionary<string, uint> _byConnection = new(StringComparer.Ordinal);

    public void NoteDispatch(InFlightAction action)
    {
        if (action.OpensConnection) _byConnection[action.ResourceId] = action.NodeId;
    }

    public void NoteResult(InFlightAction action)
    {
        if (action.OpensConnection) _byConnection.Remove(action.ResourceId);
    }

    /// <summary>The lost member that may still connect, and whose fencing a step must wait for.</summary>
    public string? FindLostMember(GraphRun run, Step step, ReplicatedState state) =>
        step is { Action.Task: "start", Resource: { } connection }
        && _byConnection.TryGetValue(connection, out var id)
        && state.Data.Nodes.GetValueOrDefault(id) is { IsMember: false, RingSince: 0 } member
        && run.IsFencing(member.Name)
            ? member.Name
            : null;

    /// <summary>Saves or restores the fields.</summary>
    public void Keep(Checkpoint checkpoint) => checkpoint.Keep(_byConnection);
}

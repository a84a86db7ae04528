namespace Mainstay.Manager.Core;

/// <content>The connections that members bring along, or have lost, when they join.</content>
internal sealed partial class ReplicatedState
{
    /// <summary>
    /// Adds the connections of a member that joins with its own state. Probes then find the state of its remote nodes.
    /// </summary>
    private void IntegrateConnections(HelloCommand hello, List<Effect> effects)
    {
        LoseOwner(hello.NodeId, effects);
        foreach (var guest in RemoteNodes)
        {
            // The member probes the machine again, and until then the scheduler would take the guest for failed.
            if (guest.Remote is { Facts.Container: not null, Owner: 0 } remote && remote.LastOwner == hello.NodeId) SetAllAside(guest);
        }

        foreach (var held in hello.Connections ?? [])
        {
            var node = RemoteFor(held.Node);
            if (node.Remote!.Owner == 0)
            {
                ForgetAttributes(node);
                foreach (var (name, value) in held.Attributes) node.Attributes[name] = value;
                Connect(node, hello.NodeId, held.Facts);
            }

            ComeUp(node, effects);
            foreach (var action in held.Pending) Data.InFlight[action.TransitionKey] = action with { NodeId = node.Id };
        }
    }

    /// <summary>Whether a member other than this one is connected to a remote node.</summary>
    private bool HasOtherOwner(string node, uint member) => FindRemote(node)?.Remote is { Owner: not 0 } remote && remote.Owner != member;

    /// <summary>Whether a member's own history of a connection that it does not hold is outdated.</summary>
    public bool HasLostConnection(string node, uint member) => HasOtherOwner(node, member) || MayHaveStandIn(node, member);

    /// <summary>A lost owner that has missed the beginning of the maintenance takes the stand-in's arrival for a failure.</summary>
    private bool MayHaveStandIn(string node, uint lostOwner) =>
        Data.AllSpeakRelease5
        && FindRemote(node)?.Remote is { IsInMaintenance: true, IsUp: true, Owner: 0, Facts.SelfResetMs: > 0 } remote
        && remote.LastOwner == lostOwner;

    /// <summary>
    /// Erases a new member's failures of connections that another member holds by now. The scheduler would take them for
    /// failures of the present connections, and would fence healthy nodes.
    /// </summary>
    private void ForgetLostConnections(NodeRecord newcomer, HelloCommand hello)
    {
        var held = (hello.Connections ?? []).Select(connection => connection.Node).ToHashSet(StringComparer.Ordinal);
        foreach (var (connection, history) in newcomer.History.ToList())
        {
            if (!history.IsConnection || held.Contains(connection)) continue;
            if (!HasLostConnection(connection, newcomer.Id)) continue;
            if (LocalRest.IsStopped(history) && !HasFailure(history, operation: null, intervalMs: null)) continue;
            newcomer.History.Remove(connection);
            ClearFailures(newcomer, connection, operation: null, intervalMs: null);
        }

        ForgetMigrated();
    }

    /// <summary>
    /// Erases the broken connections that other members have not stopped, because their own fencing was to imply that. While
    /// such a fencing takes, each new connection would count as failed too, and the healthy node would be fenced again and again.
    /// </summary>
    private void ForgetBrokenConnections(string connection, uint owner, List<Effect> effects)
    {
        if (!Data.AllSpeakRelease5) return;
        foreach (var member in RingNodes.Where(member => member.Id != owner))
        {
            if (EntryOf(member, connection, "last_failure") is not { IntervalMs: > 0 } failure) continue;
            if (LastActionOf(member.History[connection])?.CallId > failure.CallId) continue;
            member.History.Remove(connection);
            effects.Add(new HistoryErased(member.Id, connection));
        }
    }

    /// <summary>Applies a command again that a new member sent about its connections after its hello.</summary>
    private void RepeatRemote(Command command, NodeRecord newcomer, List<Effect> effects)
    {
        switch (command)
        {
            case ConnectionResultCommand result when result.Result.NodeId == newcomer.Id:
                ApplyConnectionResult(result, effects);
                break;
            case ConnectionLostCommand lost when lost.Owner == newcomer.Id:
                ApplyConnectionLost(lost, effects);
                break;
            case ResultCommand result when result.Record.Node == newcomer.Name && IsRemote(result.NodeId):
                ApplyResult(result, effects);
                break;
            default:
                break;
        }
    }
}

namespace Mainstay.Databases.Core.Keeping;

/// <summary>
/// Notices that a privileged client has written on a server that is neither promoted nor replicating. On a former primary, the position
/// alone cannot show that. The write looks like a commit that was never acknowledged, or has the number of one that recovery has dropped.
/// </summary>
internal sealed class LocalWriteWatch
{
    private LogPosition? _atRest;
    private bool _awaitsFirstLook;

    public bool HasSeenWrite { get; private set; }

    /// <summary>
    /// Whether the position shows all that is in the data. An engine that can hide a write proves that only for the present run of its
    /// server, so that has to be the only one since the node was the primary. An ordinary failover leaves just this state.
    /// </summary>
    public static bool IsPositionWhole(KeeperView view) => !view.Server.HasCommittedSinceStart
        && (!view.Server.CanHideWrites || view is { StartsSinceRole: 1, MayHaveRunOutside: false, Server.IsUnwrittenSinceStart: true });

    /// <summary>Whether a former primary may have a local write under the number of a commit that one of its starts has dropped.</summary>
    public static bool MayHaveReusedNumber(KeeperView view) => view.Server.HasCommittedSinceStart
        ? view.StartsSinceRole != 0
        : view is { Server.CanReuseNumbers: true, StartsSinceRole: > 1 };

    public void NoteStart() => _awaitsFirstLook = true;

    public void Observe(ServerFacts server, bool mayAcceptWrites)
    {
        if (mayAcceptWrites)
        {
            _atRest = null;
            _awaitsFirstLook = false;
            return;
        }

        if (server.IsForeign || server.State is not (ServerState.ReadOnly or ServerState.Writable)) return;

        // A drained server has applied all that is on its disk, so not even a restart adds to its position.
        var isAtRest = server.IsDrained || server.State == ServerState.Writable;
        HasSeenWrite |= isAtRest && _atRest?.Contains(server.Applied) == false;
        HasSeenWrite |= _awaitsFirstLook && server.HasCommittedSinceStart;
        if (server.State == ServerState.ReadOnly) _atRest = isAtRest ? server.Applied : null;
        _awaitsFirstLook = false;
    }
}

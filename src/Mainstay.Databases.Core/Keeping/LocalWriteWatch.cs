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

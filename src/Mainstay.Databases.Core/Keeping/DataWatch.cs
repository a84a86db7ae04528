namespace Mainstay.Databases.Core.Keeping;

/// <summary>
/// Knows whether the recorded primary still has the data that it has served. A switchover or a restart after a crash then needs no
/// precautions against a restore. A new keeper knows nothing.
/// </summary>
internal sealed class DataWatch
{
    private LogPosition? _served;

    public bool IsUnbroken => _served is not null;

    public void Observe(KeeperView view, KeeperPhase lastPhase)
    {
        var server = view.Server;
        var isReplaced = view.Record is { } record && record.Primary != view.Node;

        // In these states, an administrator has the time to work on the data.
        var isLeftAlone = view.IsUnmanaged || server.IsForeign || lastPhase is KeeperPhase.Failing or KeeperPhase.Held;
        if (isReplaced || isLeftAlone || HasShrunk(server)) _served = null;
        else if (server.State == ServerState.Writable) _served = server.Applied;
    }

    private bool HasShrunk(ServerFacts server) =>
        _served is not null && server is { State: ServerState.ReadOnly, Received: { } received } && !received.Contains(_served);
}

namespace Mainstay.Databases.Keeping;

/// <summary>Tells a server that somebody has shut down from one that has crashed, or has failed to start.</summary>
internal sealed class ShutdownWatch(LocalDatabase database)
{
    private bool _hasServed;

    public ServerFacts Judge(ServerFacts server)
    {
        _hasServed |= server.State is ServerState.ReadOnly or ServerState.Writable;
        if (server.State != ServerState.Stopped || !_hasServed) return server;
        _hasServed = false;
        return server with { WasShutDown = HasEndedInOrder() };
    }

    private bool HasEndedInOrder()
    {
        const int StateOffset = 16;
        const int ShutDown = 1;
        const int ShutDownInRecovery = 2;

        // MariaDB and MySQL remove their socket only at the end of a shutdown.
        if (database.Server.Engine != DatabaseEngine.PostgreSQL) return !Path.Exists(database.Server.Socket);
        try
        {
            using var control = File.OpenHandle(database.InData("global/pg_control"));
            Span<byte> state = stackalloc byte[sizeof(int)];
            return RandomAccess.Read(control, state, StateOffset) == state.Length
                && BitConverter.ToInt32(state) is ShutDown or ShutDownInRecovery;
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            return false;
        }
    }
}

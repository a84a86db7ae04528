using System.Net.Sockets;
using Mainstay.Manager.Core;

namespace Mainstay.Manager.Remote;

/// <summary>Carries out what the core wants done with remote nodes. Only the loop's thread calls it.</summary>
internal sealed class RemoteBridge(RemoteServices services) : IDisposable
{
    private static readonly TimeSpan s_knockPeriod = TimeSpan.FromSeconds(2);

    private readonly Dictionary<RemoteSession, Entry> _sessions = [];

    public void CarryOut(RemoteOutput output)
    {
        var connection = _sessions.GetValueOrDefault(output.Session)?.Connection;
        switch (output)
        {
            case OpenRemote open:
                // The core never closes an attempt that has failed by itself, so the next one takes its place.
                foreach (var earlier in _sessions.Keys.Where(session => session.Node == open.Session.Node).ToList()) Close(earlier);
                var opened = new DaemonConnection(open, services);
                Begin(open.Session, opened, opened.RunAsync);
                break;
            case AwaitRemote wait: Begin(wait.Session, connection: null, closed => AwaitListenerAsync(wait, closed)); break;
            case CloseRemote: Close(output.Session); break;
            case ExtendRemotePromise extend: connection?.ExtendPromise(extend.WatchdogMs); break;
            case PokeRemote: connection?.Poke(); break;
            case AnswerRemoteShutdown answer: connection?.AnswerShutdown(answer.IsAccepted); break;
            case RemoteOrder order: connection?.Order(order.Order); break;
            default: throw new InvalidOperationException($"no way to carry out {output.GetType().Name}");
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var session in _sessions.Keys.ToList()) Close(session);
    }

    private void Begin(RemoteSession session, DaemonConnection? connection, Func<CancellationToken, Task> run)
    {
        var closing = new CancellationTokenSource();
        var closed = closing.Token;
        _sessions[session] = new Entry(connection, closing);
        _ = Task.Run(() => run(closed), closed);
    }

    private void Close(RemoteSession session)
    {
        if (!_sessions.Remove(session, out var entry)) return;
        entry.Closing.Cancel();
        entry.Closing.Dispose();
    }

    private async Task AwaitListenerAsync(AwaitRemote wait, CancellationToken closed)
    {
        using var timer = new PeriodicTimer(s_knockPeriod);
        while (await timer.WaitForNextTickAsync(closed).ConfigureAwait(false))
        {
            try
            {
                var port = services.Settings.ResolvePort(wait.Port);
                using var socket = await DaemonConnection.DialAsync(wait.Server, port, closed).ConfigureAwait(false);
                services.Loop.Post(new RemoteSignalInput(wait.Session, RemoteSignal.Alive));
                return;
            }
            catch (Exception error) when (error is SocketException or IOException)
            {
                // The host is still down.
            }
        }
    }

    private sealed record Entry(DaemonConnection? Connection, CancellationTokenSource Closing);
}

using System.Diagnostics.CodeAnalysis;
using System.Threading.Channels;
using Mainstay.RemoteProtocol;

namespace Mainstay.Manager.Remote.Proxy;

/// <summary>
/// Serves the tools of one remote host (spec/remote.md section 9). Each tool has a session, whose requests are carried out in their
/// order. The limits keep a host from taking more of this member than a few busy tools would.
/// </summary>
/// <param name="context">On whose behalf the proxy acts.</param>
/// <param name="forward">Sends an envelope to the daemon.</param>
/// <param name="ended">Is cancelled when the connection has ended.</param>
[SuppressMessage("Design", "CA1001", Justification = "A semaphore holds no resource unless its wait handle is used.")]
internal sealed class ToolProxy(ProxyContext context, Func<ProxyMessage, bool> forward, CancellationToken ended)
{
    private const int SessionsMax = 256;
    private const int WaitingRequestsMax = 1024;

    // Only the connection's reader uses this table.
    private readonly Dictionary<string, Session> _sessions = new(StringComparer.Ordinal);

    /// <summary>A query can cost much, so one host gets one at a time.</summary>
    private readonly SemaphoreSlim _queryTurn = new(1);

    private int _waitingRequests;

    /// <summary>Takes an envelope from the daemon.</summary>
    /// <exception cref="InvalidDataException">The host floods this member with requests.</exception>
    public void Take(ProxyMessage message)
    {
        if (message.Session is not { } id) return;
        switch (message.Operation)
        {
            case ProxyOperation.New when !_sessions.ContainsKey(id):
                Open(id, message.Service);
                break;
            case ProxyOperation.Request when _sessions.TryGetValue(id, out var session):
                if (Interlocked.Increment(ref _waitingRequests) > WaitingRequestsMax)
                {
                    throw new InvalidDataException($"more than {WaitingRequestsMax} requests of its tools are waiting");
                }

                session.Requests.Writer.TryWrite(message);
                break;
            case ProxyOperation.Request:
                forward(new ProxyMessage(ProxyOperation.Destroy, id));
                break;
            case ProxyOperation.Destroy when _sessions.Remove(id, out var session):
                // A tool may leave right after its request, which is carried out all the same.
                session.Requests.Writer.TryComplete();
                break;
            default:
                break;
        }
    }

    private void Open(string id, string? name)
    {
        IToolService? service = name switch
        {
            "cib_rw" or "cib_shm" => new CibProxy(context, _queryTurn, mayWrite: true),
            "cib_ro" => new CibProxy(context, _queryTurn, mayWrite: false),
            "attrd" => new AttributeProxy(context),
            "crmd" => new ControllerProxy(context, id),
            "stonith-ng" => new FencerProxy(context),
            _ => null,
        };
        if (service is null || _sessions.Count >= SessionsMax)
        {
            forward(new ProxyMessage(ProxyOperation.Destroy, id));
            return;
        }

        var session = _sessions[id] = new Session(id, service, Channel.CreateUnbounded<ProxyMessage>());
        _ = Task.Run(() => ServeAsync(session), ended);
    }

    private async Task ServeAsync(Session session)
    {
        using var leaving = CancellationTokenSource.CreateLinkedTokenSource(ended);
        try
        {
            await foreach (var message in session.Requests.Reader.ReadAllAsync(ended).ConfigureAwait(false))
            {
                await ServeAsync(session, new ToolRequest(message, forward, leaving.Token)).ConfigureAwait(false);
                Interlocked.Decrement(ref _waitingRequests);
            }
        }
        catch (OperationCanceledException)
        {
            // The connection has ended.
        }
        finally
        {
            await leaving.CancelAsync().ConfigureAwait(false);
        }
    }

    private async Task ServeAsync(Session session, ToolRequest request)
    {
        try
        {
            await session.Service.ServeAsync(request, ended).ConfigureAwait(false);
            request.Acknowledge();
        }
        catch (Exception error) when (!ended.IsCancellationRequested)
        {
            // The node must not be fenced for what one of its tools has asked, so only the tool's session ends.
            if (error is not OperationCanceledException) context.Services.Logger.RemoteFault(context.Node, error.ToString());
            forward(new ProxyMessage(ProxyOperation.Destroy, session.Id));
        }
    }

    private sealed record Session(string Id, IToolService Service, Channel<ProxyMessage> Requests);
}

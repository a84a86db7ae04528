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

    // Only the connection's reader uses this table.
    private readonly Dictionary<string, Session> _sessions = new(StringComparer.Ordinal);

    /// <summary>A query can cost much, so one host gets one at a time.</summary>
    private readonly SemaphoreSlim _queryTurn = new(1);

    private readonly ToolAllowance _dataAllowance = new();

    /// <summary>The daemon renews its watchdog's lease through two services, which other tools must not crowd out.</summary>
    private readonly ToolAllowance _controlAllowance = new();

    /// <summary>Takes an envelope from the daemon. A tool that passes a limit loses its session, and the connection stays.</summary>
    public void Take(ProxyMessage message)
    {
        if (message.Session is not { } id) return;
        switch (message.Operation)
        {
            case ProxyOperation.New when !_sessions.ContainsKey(id):
                Open(id, message.Service);
                break;
            case ProxyOperation.Request when !TryQueue(id, message):
                Close(id);
                forward(new ProxyMessage(ProxyOperation.Destroy, id));
                break;
            case ProxyOperation.Destroy:
                Close(id);
                break;
            default:
                break;
        }
    }

    private bool TryQueue(string id, ProxyMessage request)
    {
        if (!_sessions.TryGetValue(id, out var session)) return false;
        var bytes = ToolAllowance.Weigh(request.Content);
        return session.Allowance.TryTake(bytes) && session.Requests.Writer.TryWrite((request, bytes));
    }

    /// <summary>A tool may leave right after a change, which is carried out all the same. Its queries are dropped.</summary>
    private void Close(string id)
    {
        if (!_sessions.Remove(id, out var session)) return;
        session.Requests.Writer.TryComplete();
        session.HasLeft.TrySetResult();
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
        var allowance = service is ControllerProxy or FencerProxy ? _controlAllowance : _dataAllowance;
        if (service is null || _sessions.Values.Count(other => other.Allowance == allowance) >= SessionsMax)
        {
            forward(new ProxyMessage(ProxyOperation.Destroy, id));
            return;
        }

        var session = new Session(id, service, allowance);
        _sessions[id] = session;
        _ = Task.Run(() => ServeAsync(session), ended);
    }

    private async Task ServeAsync(Session session)
    {
        using var leaving = CancellationTokenSource.CreateLinkedTokenSource(ended);
        var serving = ServeRequestsAsync(session, leaving.Token);
        await Task.WhenAny(serving, session.HasLeft.Task).ConfigureAwait(false);
        await leaving.CancelAsync().ConfigureAwait(false);
        await serving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task ServeRequestsAsync(Session session, CancellationToken leaving)
    {
        await foreach (var (message, bytes) in session.Requests.Reader.ReadAllAsync(ended).ConfigureAwait(false))
        {
            await ServeAsync(session, new ToolRequest(message, forward, leaving)).ConfigureAwait(false);
            session.Allowance.Return(bytes);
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

    private sealed record Session(string Id, IToolService Service, ToolAllowance Allowance)
    {
        public Channel<(ProxyMessage Message, long Bytes)> Requests { get; } = Channel.CreateUnbounded<(ProxyMessage, long)>();

        public TaskCompletionSource HasLeft { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}

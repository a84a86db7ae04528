using System.Threading.Channels;
using System.Xml.Linq;
using Mainstay.Client;
using Mainstay.RemoteProtocol;
using Mainstay.Reports;

namespace Mainstay.Remote.Tools;

/// <summary>A connection to one of the cluster's services through a member (spec/remote.md section 9). One task uses it.</summary>
/// <param name="id">The id of the session.</param>
/// <param name="send">Sends an envelope to the member. It returns false if the envelope is too large.</param>
/// <param name="forget">Tells the member's connection that the session is over.</param>
internal sealed class ServiceSession(string id, Func<ProxyMessage, bool> send, Action forget) : IDisposable
{
    /// <summary>A tool that follows the cluster needs only to know that something has changed.</summary>
    private const int EventsMax = 16;

    private readonly Channel<XElement> _responses = NewQueue();
    private readonly Channel<XElement> _events = NewQueue();
    private int _lastNumber;

    /// <summary>Sends a request that has no response.</summary>
    public void Tell(XElement request) => Send(request, awaitsResponse: false);

    /// <summary>Sends a request, and waits for its response.</summary>
    /// <exception cref="ManagerException">The session has ended.</exception>
    public Task<XElement> AskAsync(XElement request, CancellationToken cancellationToken)
    {
        Send(request, awaitsResponse: true);
        return ReadAsync(_responses, cancellationToken);
    }

    /// <exception cref="ManagerException">The session has ended.</exception>
    public Task<XElement> ReadEventAsync(CancellationToken cancellationToken) => ReadAsync(_events, cancellationToken);

    /// <summary>Handles a message from the member.</summary>
    public void Take(ProxyMessage message)
    {
        if (message.Operation == ProxyOperation.Destroy) End();
        if (message.Content is not { } content) return;
        var queue = message.Operation == ProxyOperation.Response ? _responses : _events;
        queue.Writer.TryWrite(content);
    }

    /// <summary>The member has ended the session, or is gone.</summary>
    public void End()
    {
        _responses.Writer.TryComplete();
        _events.Writer.TryComplete();
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        forget();
        send(new ProxyMessage(ProxyOperation.Destroy, id));
    }

    private static Channel<XElement> NewQueue() =>
        Channel.CreateBounded<XElement>(new BoundedChannelOptions(EventsMax) { FullMode = BoundedChannelFullMode.DropOldest });

    private static async Task<XElement> ReadAsync(Channel<XElement> queue, CancellationToken cancellationToken)
    {
        if (await queue.Reader.WaitToReadAsync(cancellationToken)) return await queue.Reader.ReadAsync(cancellationToken);
        throw ToolErrors.Of(ManagerExitCodes.Disconnected, Message.Of(
            "remote-session-ended", "The connection to the cluster has ended; whether the request took effect is not known."));
    }

    private void Send(XElement request, bool awaitsResponse)
    {
        var message = new ProxyMessage(ProxyOperation.Request, id) { Number = ++_lastNumber, AwaitsResponse = awaitsResponse };
        if (!send(message with { Content = request })) throw ToolErrors.TooLarge();
    }
}

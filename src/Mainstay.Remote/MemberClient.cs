using System.Collections.Concurrent;
using System.Xml.Linq;
using Mainstay.Remote.Tools;
using Mainstay.RemoteProtocol;

namespace Mainstay.Remote;

/// <summary>One connection that has completed its handshake, and the sessions of the tools that it carries.</summary>
internal sealed class MemberClient(RemoteChannel channel)
{
    private readonly ConcurrentDictionary<string, ServiceSession> _sessions = new(StringComparer.Ordinal);
    private readonly TaskCompletionSource _closed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource<bool> _shutdownAnswer = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The name under which it has registered. A client without one gets no notifications.</summary>
    public string? Name { get; set; }

    public Task Closed => _closed.Task;

    public void Reply(XElement request, XElement reply) => Send(reply, "reply", request.Number(ExecutorMessages.NumberName) ?? 0);

    /// <summary>Sends a notification. It returns false if the notification is too large.</summary>
    public bool Notify(XElement notification) => Send(new XElement(notification), "notify", number: 0);

    /// <summary>Asks the cluster to stop this node's resources. The result says whether it will.</summary>
    public Task<bool> AskForShutdownAsync()
    {
        Notify(new ProxyMessage(ProxyOperation.ShutdownRequest, Session: "0").ToXml());
        return _shutdownAnswer.Task;
    }

    public void LimitSilence(TimeSpan limit) => channel.LimitSilence(limit);

    /// <summary>Connects to one of the cluster's services.</summary>
    public ServiceSession Open(string service)
    {
        var id = Guid.NewGuid().ToString();
        var session = _sessions[id] = new ServiceSession(id, message => Notify(message.ToXml()), () => _sessions.TryRemove(id, out _));
        Notify(new ProxyMessage(ProxyOperation.New, id) { Service = service }.ToXml());
        if (Closed.IsCompleted) session.End();
        return session;
    }

    /// <summary>Handles the member's message for a tool, or its answer to a shutdown request.</summary>
    public void Take(ProxyMessage message)
    {
        if (message.Operation is ProxyOperation.ShutdownAccepted or ProxyOperation.ShutdownDeclined)
        {
            _shutdownAnswer.TrySetResult(message.Operation == ProxyOperation.ShutdownAccepted);
        }
        else if (message.Session is { } id && _sessions.TryGetValue(id, out var session))
        {
            session.Take(message);
        }
    }

    /// <summary>The connection has ended.</summary>
    public void End()
    {
        _closed.TrySetResult();
        foreach (var session in _sessions.Values) session.End();
    }

    private bool Send(XElement document, string type, long number)
    {
        document.SetAttributeValue(ExecutorMessages.NumberName, number);
        document.SetAttributeValue(ExecutorMessages.TypeName, type);
        return channel.Send(document);
    }
}

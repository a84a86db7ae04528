using System.Xml.Linq;
using Mainstay.RemoteProtocol;

namespace Mainstay.Remote;

/// <summary>The connections of members. There are several while a connection moves, or after its owner was lost.</summary>
internal sealed class ClientList(RemoteLog log)
{
    private readonly Lock _gate = new();
    private readonly List<MemberClient> _clients = [];
    private readonly List<MemberClient> _providers = [];

    /// <summary>
    /// The member that serves this host's tools, or null. It is the member that offered this most recently.
    /// </summary>
    public MemberClient? Provider
    {
        get
        {
            lock (_gate) return _providers.LastOrDefault();
        }
    }

    /// <summary>
    /// Adds a client and notifies the other clients, because the previous owner must release the connection
    /// (spec/remote.md section 6).
    /// </summary>
    public void Add(MemberClient client)
    {
        Notify(new XElement("lrmd_notify", new XAttribute(ExecutorMessages.OperationName, ExecutorOperations.NewClient)));
        lock (_gate) _clients.Add(client);
    }

    public void AddProvider(MemberClient client)
    {
        lock (_gate)
        {
            if (!_providers.Contains(client)) _providers.Add(client);
        }
    }

    /// <summary>Removes a client. It returns whether that was the last.</summary>
    public bool Remove(MemberClient client)
    {
        client.End();
        lock (_gate)
        {
            _providers.Remove(client);
            _clients.Remove(client);
            return _clients.Count == 0;
        }
    }

    /// <summary>Sends a notification to every registered client.</summary>
    public void Notify(XElement notification)
    {
        lock (_gate)
        {
            foreach (var client in _clients.Where(client => client.Name is not null))
            {
                if (!client.Notify(notification)) log.Error($"A notification for {client.Name} is too large, and is dropped.");
            }
        }
    }
}

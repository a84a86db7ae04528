using System.Runtime.InteropServices;
using Mainstay.Platform.Libqb;
using Mainstay.Ring.Core;
using Mainstay.Ring.Core.Map;
using Mainstay.Ring.Libraries.Sessions;
using Mainstay.Ring.Libraries.Transport;
using Mainstay.Totem;

namespace Mainstay.Ring.Libraries;

/// <summary>
/// Serves libcpg, libquorum, libvotequorum, libcmap and libcfg. It runs on the daemon's loop, and never blocks.
/// </summary>
internal sealed class LibraryServer : IMapTrackers, IDisposable
{
    /// <summary>
    /// The lowest client number for library clients. <see cref="ClientServer"/> uses the lower numbers, because the
    /// node needs a unique number for each client.
    /// </summary>
    public const int FirstNumber = 1 << 30;

    /// <summary>The maximum number of connections, if the limit of open files allows it.</summary>
    public const int ConnectionsMax = 512;

    private const int DescriptorsPerConnection = 7;
    private const int ErrorAccess = 13;
    private const int ErrorTooManyFiles = 24;

    private readonly LibraryContext _context;
    private readonly LibraryListener _listener;
    private readonly ClientAdmission _admission;
    private readonly List<LibraryConnection> _connections = [];
    private readonly Dictionary<int, LibraryConnection> _byNumber = [];
    private readonly ChunkPool _chunks = new();
    private readonly int _places;
    private int _firstToServe;
    private int _lastNumber = FirstNumber;

    /// <summary>Opens the sockets of these services.</summary>
    public LibraryServer(IReadOnlyList<LibraryService> services, LibraryContext context)
    {
        _context = context;

        // The daemon's own socket warns of a low limit already, and its clients keep their share of the descriptors.
        _admission = new ClientAdmission(ulong.MaxValue, context.Log.Warning);
        const int Reserved = ClientAdmission.PlacesMax + (2 * ClientAdmission.Reserved);
        var descriptors = (long)Math.Min(Native.OpenFilesMax(), int.MaxValue) - Reserved;
        _places = (int)Math.Clamp(descriptors / DescriptorsPerConnection, 0, ConnectionsMax);
        if (services.Count > 0 && _places < ConnectionsMax)
        {
            context.Log.Warning($"only {_places} clients of Corosync's libraries may connect instead of {ConnectionsMax}: "
                + "raise the limit of open files (LimitNOFILE, ulimit -n)");
        }

        if (services.Count > 0) SharedFolder.Sweep(context.Options.SharedMemory);
        _listener = new LibraryListener(services, context.Options.SocketPrefix, Admits, _admission, context.Log);
    }

    public int Count => _connections.Count;

    /// <summary>The connections that have ended.</summary>
    public long Closed { get; private set; }

    /// <summary>The connections that the daemon has ended, because their clients misbehaved.</summary>
    public long Dropped { get; private set; }

    /// <summary>When <see cref="Flush"/> has to run again.</summary>
    public Instant NextDeadline { get; private set; } = Instant.Never;

    /// <summary>When the next messages of a streaming client are read, or <c>Never</c> if no client streams.</summary>
    public Instant NextBatch
    {
        get
        {
            var earliest = Instant.Never;
            foreach (var client in _connections)
            {
                if (client.NextBatch < earliest) earliest = client.NextBatch;
            }

            return earliest;
        }
    }

    /// <summary>Whether <see cref="Serve"/> has something to do at once.</summary>
    public bool HasWork => (_context.Membership.IsKnown && _listener.HasCompleted)
        || _connections.Exists(static client => client.HasWork || client.IsFinished);

    /// <summary>How many descriptors <see cref="Describe"/> fills in.</summary>
    public int DescriptorCount => _connections.Count + _listener.DescriptorCount;

    public IEnumerable<ClientStatistics> Statistics => _connections.Select(client => client.Statistics);

    /// <summary>Fills in the descriptors that the loop has to poll.</summary>
    public void Describe(Instant now, Span<PollDescriptor> polled)
    {
        for (var i = 0; i < _connections.Count; i++) polled[i] = _connections[i].Interest;
        _listener.Describe(now, polled[_connections.Count..]);
    }

    /// <summary>Reads the sockets that the wait has found ready.</summary>
    public void Read(Instant now, ReadOnlySpan<PollDescriptor> polled)
    {
        for (var i = 0; i < _connections.Count; i++)
        {
            if ((polled[i].Happened & (Native.PollIn | Native.PollProblem)) != 0) _connections[i].Receive(now);
        }

        _listener.Read(now, polled[_connections.Count..]);
    }

    /// <summary>Connects one new client, and serves a bounded number of each client's requests.</summary>
    public void Serve(Instant now, Action carryOut)
    {
        if (_listener.Take(now, _context.Membership.IsKnown) is { } handshake) Connect(now, handshake);

        // The client after the last one that has filled the ring's queue goes first, so none can keep the others out.
        var first = _firstToServe;
        for (var step = 0; step < _connections.Count; step++)
        {
            var index = (first + step) % _connections.Count;
            var hadRoom = _context.Node.AcceptsRequests;
            _connections[index].Serve(now, carryOut);
            if (hadRoom && !_context.Node.AcceptsRequests) _firstToServe = index + 1;
        }
    }

    /// <summary>Hands the waiting events to the clients.</summary>
    public void SendWaiting(Instant now)
    {
        foreach (var client in _connections) client.Flush(now);
    }

    /// <summary>Ends the connections that are finished, and hands the waiting events to the others.</summary>
    public void Flush(Instant now, Action carryOut)
    {
        LimitTotalBacklog();

        // The kernel needs time to remove a connection's files, so each turn ends only one.
        if (_connections.Find(static client => client.IsFinished) is { } finished)
        {
            Close(now, finished);
            carryOut();
        }

        NextDeadline = _listener.NextDeadline;
        foreach (var client in _connections)
        {
            client.Flush(now);
            if (client.NextDeadline < NextDeadline) NextDeadline = client.NextDeadline;
        }

        _chunks.Trim(now);
    }

    /// <summary>Hands an output of the node to the session or the sessions that it concerns.</summary>
    public void Deliver(in RingOutput output)
    {
        if (output.Client >= FirstNumber)
        {
            if (_byNumber.TryGetValue(output.Client, out var client)) client.Session.Deliver(output);
            return;
        }

        if (output.Client != 0 || _context.Membership.Apply(output) is not { } change) return;
        foreach (var client in _connections) client.Session.Announce(change);
    }

    /// <summary>Answers a client that has asked for a reload.</summary>
    public void FinishReload(int client, bool isApplied) =>
        (_byNumber.GetValueOrDefault(client)?.Session as CfgSession)?.FinishReload(isApplied);

    /// <inheritdoc/>
    public void Tell(in MapNotification change) =>
        (_byNumber.GetValueOrDefault(change.Client)?.Session as CmapSession)?.Tell(change);

    /// <inheritdoc/>
    public void Disconnect(int client, string reason) => _byNumber.GetValueOrDefault(client)?.Disconnect(reason);

    public void Dispose()
    {
        _listener.Dispose();
        foreach (var client in _connections)
        {
            client.Close();
            client.Folder.Dispose();
        }

        _connections.Clear();
        _byNumber.Clear();
    }

    // Corosync admits the group root too.
    private bool Admits(Peer peer) => peer.GroupId == 0 || _context.Daemon.Admits(peer.UserId, peer.GroupId);

    private void Connect(Instant now, Handshake handshake)
    {
        var peer = handshake.Peer;
        if (!Admits(peer))
        {
            Refuse(now, handshake, ErrorAccess, "only root and the users and groups of uidgid in corosync.conf may connect");
            return;
        }

        if (_connections.Count >= _places)
        {
            Refuse(now, handshake, ErrorTooManyFiles, $"the limit of {_places} connections is reached");
            return;
        }

        var parent = _context.Options.SharedMemory;
        if (SharedFolder.TryCreate(parent, peer, Handshake.MessageSizeMax, out var error) is not { } folder)
        {
            Refuse(now, handshake, error, $"its files cannot be made in {parent}: {Marshal.GetPInvokeErrorMessage(error)}");
            return;
        }

        var client = new LibraryConnection(NextNumber(), handshake, folder, _context, _chunks);
        _connections.Add(client);
        _byNumber.Add(client.Number, client);

        // A short-lived tool would come and go between two periodic readings of the statistics.
        _context.Daemon.AddClient(client.Statistics);

        // If the client has gone meanwhile, the next read notices it.
        _ = handshake.TryAccept(folder);
    }

    private int NextNumber()
    {
        do
        {
            _lastNumber = _lastNumber == int.MaxValue ? FirstNumber : _lastNumber + 1;
        }
        while (_byNumber.ContainsKey(_lastNumber));
        return _lastNumber;
    }

    private void Refuse(Instant now, Handshake handshake, int error, string reason)
    {
        var peer = handshake.Peer;
        _admission.TurnAway(
            now, $"a client of a library (pid {peer.ProcessId}, uid {peer.UserId}) was rejected: {reason}");
        handshake.Refuse(error);
    }

    private void LimitTotalBacklog()
    {
        var total = 0L;
        foreach (var client in _connections) total += client.Fault is null ? client.Backlog : 0;
        if (total <= _context.Options.TotalBacklogMax) return;
        _connections.Where(client => client.Fault is null)
            .MaxBy(client => client.Backlog)!
            .Disconnect("it has the most unread events, and those of all clients take too much memory");
    }

    private void Close(Instant now, LibraryConnection client)
    {
        if (client.Fault is { } reason)
        {
            Dropped++;
            _context.Log.Warning($"the client with pid {client.Peer.ProcessId} was disconnected: {reason}");
        }

        Closed++;
        _connections.Remove(client);
        _byNumber.Remove(client.Number);
        client.Close();
        _context.Daemon.RunElsewhere(client.Folder.Dispose);
        _context.Daemon.RemoveClient(client.Number, client.Statistics);
        _context.Node.Disconnect(now, client.Number, _context.Outbox);
    }
}

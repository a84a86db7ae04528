using Mainstay.Platform.Libqb;
using Mainstay.Ring.Libraries.Transport;
using Mainstay.Totem;

namespace Mainstay.Ring.Libraries;

/// <summary>
/// The five sockets, and the clients that have not finished their handshake. Any user of the host can connect.
/// </summary>
internal sealed unsafe class LibraryListener : IDisposable
{
    /// <summary>The errno that makes a library report TRY_AGAIN.</summary>
    public const int NotReady = 11;

    private const int HandshakesMax = 64;
    private const int AcceptsPerTurnMax = 8;

    private readonly List<ServiceSocket> _sockets = [];
    private readonly List<Handshake> _handshakes = [];
    private readonly Func<Peer, bool> _admits;
    private readonly ClientAdmission _admission;

    public LibraryListener(
        IEnumerable<LibraryService> services, string prefix, Func<Peer, bool> admits, ClientAdmission admission, RingLog log)
    {
        _admits = admits;
        _admission = admission;
        foreach (var service in services)
        {
            var name = prefix + service.ToString().ToLowerInvariant();
            if (ServiceSocket.TryOpen(service, name, out var problem) is { } socket)
            {
                _sockets.Add(socket);
                continue;
            }

            log.Error($"programs that use lib{name} cannot reach this daemon, because it cannot open the socket @{name} "
                + $"({problem}): find its owner with 'ss -xlp', stop that process, and restart the cluster on this node");
        }
    }

    /// <summary>How many descriptors <see cref="Describe"/> fills in.</summary>
    public int DescriptorCount => _sockets.Count + _handshakes.Count;

    public Instant NextDeadline => _handshakes.Count > 0 ? _handshakes[0].Deadline : Instant.Never;

    public void Describe(Instant now, Span<PollDescriptor> polled)
    {
        var wanted = _admission.IsOpen(now) ? Native.PollIn : (short)0;
        var next = 0;
        foreach (var socket in _sockets)
        {
            polled[next++] = new PollDescriptor { Descriptor = socket.Descriptor, Wanted = wanted };
        }

        foreach (var client in _handshakes)
        {
            polled[next++] = new PollDescriptor { Descriptor = client.Socket, Wanted = Native.PollIn };
        }
    }

    public void Read(Instant now, ReadOnlySpan<PollDescriptor> polled)
    {
        for (var i = 0; i < _handshakes.Count; i++)
        {
            if (polled[_sockets.Count + i].Happened != 0) _handshakes[i].Receive();
        }

        for (var i = 0; i < _sockets.Count; i++)
        {
            if (polled[i].Happened != 0) Accept(now, _sockets[i]);
        }
    }

    /// <summary>Whether <see cref="Take"/> would give a client.</summary>
    public bool HasCompleted => _handshakes.Exists(static client => client.IsComplete);

    /// <summary>Drops failed and timed-out handshakes, and returns one client that waits for its answer.</summary>
    /// <param name="now">The time.</param>
    /// <param name="isReady">Whether the daemon can serve yet. Until then, clients wait.</param>
    public Handshake? Take(Instant now, bool isReady)
    {
        for (var i = 0; i < _handshakes.Count;)
        {
            var client = _handshakes[i];
            if (client.HasFailed || client.Deadline <= now)
            {
                _handshakes.RemoveAt(i);
                client.Refuse(NotReady);
            }
            else if (client.IsComplete && isReady)
            {
                _handshakes.RemoveAt(i);
                return client;
            }
            else
            {
                i++;
            }
        }

        return null;
    }

    public void Dispose()
    {
        foreach (var socket in _sockets) _ = Native.Close(socket.Descriptor);
        foreach (var client in _handshakes) _ = Native.Close(client.Socket);
        _sockets.Clear();
        _handshakes.Clear();
    }

    private void Accept(Instant now, ServiceSocket socket)
    {
        for (var turn = 0; turn < AcceptsPerTurnMax; turn++)
        {
            var descriptor = Native.Accept(socket.Descriptor, null, null, ServiceSocket.NonBlockingCloseOnExec);
            if (descriptor < 0)
            {
                var isHarmless = Native.LastError is Native.ErrorWouldBlock or Native.ErrorInterrupted or Native.ErrorConnectionAborted;
                if (!isHarmless) _admission.Close(now, Native.LastErrorText);
                return;
            }

            if (Peer.Of(descriptor) is not { } peer || !MakeRoom(peer))
            {
                _ = Native.Close(descriptor);
                continue;
            }

            var client = new Handshake(descriptor, socket.Service, peer, now + ClientAdmission.Patience);
            _handshakes.Add(client);
            client.Receive();
        }
    }

    // Unauthorized users must not be able to lock out authorized users.
    private bool MakeRoom(Peer newcomer)
    {
        if (_handshakes.Count < HandshakesMax) return true;
        var index = _handshakes.FindIndex(client => !_admits(client.Peer));
        if (index < 0 && !_admits(newcomer)) return false;
        index = Math.Max(index, 0);
        _handshakes[index].Refuse(NotReady);
        _handshakes.RemoveAt(index);
        return true;
    }
}

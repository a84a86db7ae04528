using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Xml.Linq;
using Mainstay.Platform.Libqb;

namespace Mainstay.Manager.Libraries;

/// <summary>
/// The connection of one client of Pacemaker's libraries. A method throws <see cref="IOException"/> if the client breaks
/// the protocol, or does not read what it gets.
/// </summary>
internal sealed class PacemakerConnection(Socket socket, SharedFolder folder)
{
    private readonly RequestReader _requests = new(folder.Requests);
    private readonly byte[] _signals = new byte[64];
    private bool _hasNewLayout;
    private int _lastEvent;

    /// <summary>Waits for the next request. Returns null when the client has hung up.</summary>
    public async Task<PacemakerMessage?> ReceiveAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            if (TryTakeRequest() is { } request) return request;
            var count = await socket.ReceiveAsync(_signals, cancellationToken).ConfigureAwait(false);
            if (count == 0) return null;
            _requests.Announce(count);
        }
    }

    /// <summary>Sends the response that the client waits for. A client that does not wait gets an event.</summary>
    public void Answer(PacemakerMessage request, XElement answer)
    {
        if (request.AwaitsResponse) Respond(request, answer);
        else Notify(answer);
    }

    public void Respond(PacemakerMessage request, XElement response) => Write(folder.Responses, request.Number, response);

    public void Notify(XElement notification)
    {
        Write(folder.Events, ++_lastEvent, notification);

        // One byte on the socket announces each event.
        socket.Send([0]);
    }

    private PacemakerMessage? TryTakeRequest()
    {
        if (!_requests.TryPeek(out var bytes))
        {
            return _requests.IsDamaged ? throw new IOException("its shared memory is damaged") : null;
        }

        var request = PacemakerMessage.TryRead(bytes) ?? throw new IOException("its request is not plain XML");
        _requests.Consume();
        _hasNewLayout = request.HasNewLayout;
        return request;
    }

    private void Write(SharedRing ring, int number, XElement xml)
    {
        var message = new PacemakerMessage(number, _hasNewLayout, AwaitsResponse: false, xml).ToBytes();
        var entry = new byte[SharedRing.RoomFor(message.Length)];
        MemoryMarshal.Write(entry, message.Length);
        MemoryMarshal.Write(entry.AsSpan(sizeof(int)), SharedRing.Mark);
        message.CopyTo(entry, SharedRing.PrefixSize);

        var free = 0;
        var isWritten = ring.TryCountFree(ref free) && free >= entry.Length && ring.TryAppend(entry) && ring.TryPublish(1);
        if (!isWritten) throw new IOException("it does not read its answers, or /dev/shm is full");
    }
}

using System.Collections.Immutable;
using System.Threading.Channels;
using Mainstay.Client;

namespace Mainstay.Manager.Api;

/// <summary>Publishes events to all listeners. A slow listener loses its oldest events.</summary>
internal sealed class EventFeed
{
    private const int QueueMax = 1000;

    private ImmutableList<Channel<ManagerEvent>> _listeners = [];

    public bool HasListeners => !_listeners.IsEmpty;

    public void Publish(ManagerEvent item)
    {
        foreach (var listener in _listeners) listener.Writer.TryWrite(item);
    }

    public Channel<ManagerEvent> Listen()
    {
        var channel = Channel.CreateBounded<ManagerEvent>(
            new BoundedChannelOptions(QueueMax) { FullMode = BoundedChannelFullMode.DropOldest });
        ImmutableInterlocked.Update(ref _listeners, list => list.Add(channel));
        return channel;
    }

    public void Forget(Channel<ManagerEvent> channel) => ImmutableInterlocked.Update(ref _listeners, list => list.Remove(channel));
}

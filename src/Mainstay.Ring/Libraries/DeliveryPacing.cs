using Mainstay.Totem;

namespace Mainstay.Ring.Libraries;

/// <summary>
/// Decides when a client gets its waiting events. Each hand-over costs several system calls and wakes the client, so
/// the events of a stream collect for <see cref="StreamPacing.Pause"/>. All other events go at once.
/// </summary>
internal sealed class DeliveryPacing
{
    // Fewer events per hand-over indicate requests and replies, where the client waits for each event.
    private const int StreamEventsMin = 8;

    // Large messages gain nothing from a pause, and would outgrow the processor's cache.
    private const int CollectedBytesMax = 96 * 1024;

    /// <summary>When the collected events have to go.</summary>
    public Instant CollectsUntil { get; private set; }

    /// <summary>Whether a backlog of this many bytes should wait for more events.</summary>
    public bool IsCollecting(Instant now, int backlog) => now < CollectsUntil && backlog < CollectedBytesMax;

    /// <summary>Records how many events were delivered to the client.</summary>
    public void NoteDelivered(Instant now, int count) => CollectsUntil = count >= StreamEventsMin ? now + StreamPacing.Pause : now;
}

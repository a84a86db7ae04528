using Mainstay.Ring.Core.Configuration;
using Mainstay.Ring.Core.Detection;
using Mainstay.Totem;

namespace Mainstay.Ring.Links;

/// <summary>
/// The transport that exchanges the ring's packets with other nodes. It does not handle packets to the local node. It
/// runs on the daemon's loop.
/// </summary>
internal interface IRingLink : IPeerContact, IDisposable
{
    /// <summary>Descriptors to wait on.</summary>
    ReadOnlySpan<int> Descriptors { get; }

    /// <summary>When <see cref="HandleTimeout"/> must be called.</summary>
    Instant NextDeadline { get; }

    /// <summary>The state of the links.</summary>
    ILinkReport Report { get; }

    /// <summary>Starts the transport.</summary>
    void Start(Instant now);

    /// <summary>Handles expired timers.</summary>
    void HandleTimeout(Instant now);

    /// <summary>The next packet that waits, empty when none does; valid until the next call of this method.</summary>
    ReadOnlySpan<byte> Receive(Instant now);

    /// <summary>
    /// Whether packets are buffered that <see cref="Receive"/> has not returned yet. Polling does not report them.
    /// </summary>
    bool HasRest { get; }

    /// <summary>Sends a packet to all other nodes, at the next <see cref="Flush"/> at the latest.</summary>
    /// <param name="now">The time.</param>
    /// <param name="packet">The packet, in memory that neither moves nor changes before the flush.</param>
    void Multicast(Instant now, ReadOnlySpan<byte> packet);

    /// <summary>Like <see cref="Multicast"/>, but in the smallest fragments if the transport makes fragments.</summary>
    void MulticastSmall(Instant now, ReadOnlySpan<byte> packet) => Multicast(now, packet);

    /// <summary>Sends a packet to one other node, at the next <see cref="Flush"/> at the latest.</summary>
    /// <param name="now">The time.</param>
    /// <param name="node">The node.</param>
    /// <param name="packet">The packet, in memory that neither moves nor changes before the flush.</param>
    void Send(Instant now, uint node, ReadOnlySpan<byte> packet);

    /// <summary>Sends the queued packets.</summary>
    void Flush();

    /// <summary>Asks a node, on every link, for a sign of life.</summary>
    void Probe(Instant now, NodeId node);

    /// <summary>Handles the kernel's report that the local interface of a link is down.</summary>
    void HandleInterfaceDown(Instant now, int link);

    /// <summary>
    /// Applies a reloaded configuration. Settings that are fixed at run time must be unchanged in it.
    /// </summary>
    /// <exception cref="System.Net.Sockets.SocketException">A new socket cannot be opened; everything is as before.</exception>
    void Reconfigure(Instant now, RingConfiguration configuration);

    /// <summary>Counters by name, for the status.</summary>
    void AddCounters(IDictionary<string, long> counters);
}

using Mainstay.Ring.Core;
using Mainstay.Ring.Libraries.Sessions;

namespace Mainstay.Ring.Libraries;

/// <summary>What all sessions share. Only the daemon's loop uses it.</summary>
internal sealed record LibraryContext(RingCore Node, RingOutbox Outbox, ILibraryHost Daemon, RingLog Log)
{
    public LibraryOptions Options { get; init; } = new();

    /// <summary>The memory in which each response and event is put together.</summary>
    public PacketBuilder Packet { get; } = new();

    /// <summary>The membership that was last reported to the clients.</summary>
    public ToldMembership Membership { get; } = new();

    /// <summary>The files from which clients send without a copy of their own.</summary>
    public ZeroCopyBuffers ZeroCopy { get; } = new(Daemon.RunElsewhere);
}

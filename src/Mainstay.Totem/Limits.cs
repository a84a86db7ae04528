namespace Mainstay.Totem;

/// <summary>The bounds of the protocol (spec/totem.md section 1.4), and the relations between them.</summary>
public static class Limits
{
    /// <summary>The maximum number of nodes in any list.</summary>
    public const int NodeCountMax = 384;

    /// <summary>Messages kept for one ring; a power of two.</summary>
    public const int WindowSlots = 16384;

    /// <summary>Encapsulated messages queued in recovery.</summary>
    public const int RetransmitQueueMax = WindowSlots;

    /// <summary>Entries of a token's retransmit list.</summary>
    public const int RetransmitEntriesMax = 30;

    /// <summary>An incoming regular token longer than this is refused.</summary>
    public const int TokenSizeMax = 1500;

    /// <summary>The largest datagram taken; an encapsulated message still fits an IP packet.</summary>
    public const int DatagramSizeMax = 65536;

    /// <summary>Size of a message header on the wire.</summary>
    public const int MessageHeaderSize = 45;

    /// <summary>Memory that the queue of new messages may take, in bytes.</summary>
    public const int NewMessageQueueBytes = 4 * 1024 * 1024;

    /// <summary>The largest message that the group layer takes: an IPC request of 1 MiB and its headers.</summary>
    public const int GroupMessageSizeMax = (1024 * 1024) + (64 * 1024);

    /// <summary>Upper limit of window_size and max_messages: two rotations must fit the window with room to spare.</summary>
    public const uint WindowSizeMax = WindowSlots / 8;

    /// <summary>The longest timer, in milliseconds: one day.</summary>
    public const uint TimerMaxMs = 86_400_000;

    /// <summary>
    /// How long a ring of Mainstay nodes keeps its token moving after a long burst, in milliseconds. A node that
    /// keeps sending at shorter intervals does not have to wake the ring.
    /// </summary>
    public const uint StayAwakeMs = 20;

    /// <summary>
    /// A ring of more Mainstay nodes than this holds its token as soon as every member has every message. In such a
    /// ring, requesting a held token takes about as long as waiting for a circulating token.
    /// </summary>
    public const int SmallRingMax = 5;

    /// <summary>
    /// A ring of Mainstay nodes holds its token for at most the peer timeout divided by this number. Failures are not
    /// detected while the token is held.
    /// </summary>
    public const int HoldsPerPatience = 30;

    /// <summary>
    /// The longest hold-out, five minutes. It is exceeded only if the timeouts for losing a node add up to more than a
    /// quarter of it.
    /// </summary>
    public const uint HoldOutMaxMs = 300_000;

    /// <summary>The smallest netmtu that leaves room for data after all headers.</summary>
    public const uint NetMtuMin = 256;
}

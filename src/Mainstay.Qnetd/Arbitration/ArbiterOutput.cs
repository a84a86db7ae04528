using Mainstay.Qnetd.Wire;

namespace Mainstay.Qnetd.Arbitration;

/// <summary>What the arbiter wants done, in this order.</summary>
public abstract record ArbiterOutput
{
    /// <summary>Send a message. One that gives the vote waits until every <see cref="Remember"/> before it is on disk.</summary>
    public sealed record Send(long Connection, byte[] Bytes, bool GivesVote = false) : ArbiterOutput;

    /// <summary>What follows on the connection is TLS; answer with <see cref="Arbiter.HandleSecured"/>.</summary>
    public sealed record Secure(long Connection) : ArbiterOutput;

    /// <summary>Close the connection; the arbiter has forgotten it.</summary>
    public sealed record Close(long Connection, string Reason) : ArbiterOutput;

    /// <summary>Store, in place of what was stored for the cluster, which parts of it may have the vote.</summary>
    public sealed record Remember(string Cluster, IReadOnlyList<GivenVote> Votes) : ArbiterOutput;

    /// <summary>Tell the administrator.</summary>
    public sealed record Log(string Text) : ArbiterOutput;
}

/// <summary>A vote that a part of a cluster may be casting.</summary>
/// <param name="Members">The part.</param>
/// <param name="LastsMs">How long it can go on without the arbiter.</param>
public sealed record GivenVote(IReadOnlyList<uint> Members, long LastsMs);

/// <summary>The settings of an arbiter.</summary>
public sealed record ArbiterOptions
{
    /// <summary>Whether clients may or must use TLS.</summary>
    public QnetTls Tls { get; init; } = QnetTls.Required;

    /// <summary>Whether a client that uses TLS has to show its cluster's certificate.</summary>
    public bool NeedsClientCertificate { get; init; } = true;

    /// <summary>The shortest heartbeat that a client may ask for.</summary>
    public uint HeartbeatMinMs { get; init; } = 1000;

    /// <summary>The longest.</summary>
    public uint HeartbeatMaxMs { get; init; } = 120_000;

    /// <summary>After what silence a client is dropped, in percent of its heartbeat; null for never.</summary>
    public int? SilencePercent { get; init; } = 150;

    /// <summary>For clients that do not say: whether in a tie the side that has the vote keeps it.</summary>
    public bool KeepsActive { get; init; }
}

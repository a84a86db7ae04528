namespace Mainstay.Simulator.Manager;

/// <summary>A node of the <see cref="RealRing"/>: its place in the network, and what outlives its ring daemon.</summary>
internal sealed class RingHost(SimNode node)
{
    public SimNode Node { get; } = node;

    /// <summary>Null while no ring daemon runs.</summary>
    public SimRingDaemon? Daemon { get; set; }

    /// <summary>The ring sequence on its disk.</summary>
    public ulong StoredSequence { get; set; }

    /// <summary>Its part of the network.</summary>
    public int Side { get; set; }

    public bool HasCarrier { get; set; } = true;

    /// <summary>When the last packet that was sent to it arrives.</summary>
    public long LastArrivalMs { get; set; }

    public bool Reaches(RingHost other) => other == this || (HasCarrier && other.HasCarrier && Side == other.Side);
}

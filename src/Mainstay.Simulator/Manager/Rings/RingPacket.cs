namespace Mainstay.Simulator.Manager;

/// <summary>What one ring daemon sends to another.</summary>
internal abstract record RingPacket
{
    /// <summary>A datagram of the ring protocol.</summary>
    public sealed record Protocol(byte[] Bytes) : RingPacket;

    /// <summary>Asks whether a daemon is alive.</summary>
    public sealed record LivenessProbe : RingPacket;

    /// <summary>Answers a probe.</summary>
    public sealed record LivenessAnswer : RingPacket;
}

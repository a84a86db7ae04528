using Mainstay.Knet.Wire;

namespace Mainstay.Knet.Fragments;

/// <summary>
/// Records which of a host's packets were delivered, in a window below the highest sequence number (spec/knet-wire.md
/// section 4). Duplicates are normal if a host sends on several links.
/// </summary>
internal sealed class DuplicateFilter
{
    private readonly ulong[] _delivered = new ulong[KnetLimits.DuplicateWindow / 64];
    private PacketSequence _highest;

    /// <summary>The highest number seen; none after a reset.</summary>
    public PacketSequence Highest => _highest;

    /// <summary>Clears the filter. The next packet sets the window's position.</summary>
    public void Reset() => Reset(default);

    /// <summary>
    /// Clears the filter and sets <paramref name="reference"/> as the highest number seen, without marking it
    /// delivered.
    /// </summary>
    public void Reset(PacketSequence reference)
    {
        Array.Clear(_delivered);
        _highest = reference;
    }

    /// <summary>Records a sequence number and returns whether its packet is still undelivered.</summary>
    public bool IsNew(PacketSequence sequence)
    {
        if (_highest.IsNone)
        {
            _highest = sequence;
            return true;
        }

        var distance = sequence.DistanceFrom(_highest);
        if (Math.Abs(distance) >= KnetLimits.DuplicateWindow)
        {
            Reset(sequence);
            return true;
        }

        for (var step = 1; step <= distance; step++)
        {
            Clear((ushort)(_highest.Value + step));
        }

        if (distance > 0) _highest = sequence;
        return !IsDelivered(sequence);
    }

    /// <summary>Marks a packet as delivered to the layer above.</summary>
    public void MarkDelivered(PacketSequence sequence) =>
        _delivered[Index(sequence.Value) / 64] |= 1UL << (Index(sequence.Value) % 64);

    private bool IsDelivered(PacketSequence sequence) =>
        (_delivered[Index(sequence.Value) / 64] >> (Index(sequence.Value) % 64) & 1) != 0;

    private void Clear(ushort value) => _delivered[Index(value) / 64] &= ~(1UL << (Index(value) % 64));

    private static int Index(ushort value) => value % KnetLimits.DuplicateWindow;
}

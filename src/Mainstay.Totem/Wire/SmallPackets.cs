namespace Mainstay.Totem.Wire;

/// <summary>A representative looking for other rings (spec/ring-wire.md section 2.3).</summary>
internal readonly record struct MergeDetectPacket(PacketHeader Header, NodeId Sender, RingId Ring)
{
    public const int Size = PacketHeader.Size + 4 + RingId.Size;

    public static bool TryRead(ReadOnlySpan<byte> source, in PacketHeader header, out MergeDetectPacket packet)
    {
        packet = default;
        if (source.Length < Size)
        {
            return false;
        }

        packet = new(header, header.Order.ReadNodeId(source[13..]), header.Order.ReadRingId(source[17..]));
        return !packet.Sender.IsNone;
    }

    public void Write(Span<byte> target)
    {
        Header.Write(target);
        Header.Order.WriteNodeId(target[13..], Sender);
        Header.Order.WriteRingId(target[17..], Ring);
    }
}

/// <summary>A node with something to send wakes an idle ring (spec/ring-wire.md section 2.6).</summary>
/// <param name="Header">The packet header.</param>
/// <param name="Ring">The sender's ring.</param>
/// <param name="LastVisit">The sender's last token. Only a request for a resting token has it.</param>
internal readonly record struct HoldCancelPacket(PacketHeader Header, RingId Ring, TokenSequence? LastVisit = null)
{
    public const int Size = PacketHeader.Size + RingId.Size;
    public const int RequestSize = Size + 4;

    public static bool TryRead(ReadOnlySpan<byte> source, in PacketHeader header, out HoldCancelPacket packet)
    {
        packet = default;
        if (source.Length < Size)
        {
            return false;
        }

        TokenSequence? visit = source.Length < RequestSize ? null : new(header.Order.ReadUInt32(source[Size..]));
        packet = new(header, header.Order.ReadRingId(source[13..]), visit);
        return true;
    }

    public void Write(Span<byte> target)
    {
        Header.Write(target);
        Header.Order.WriteRingId(target[13..], Ring);
        if (LastVisit is { } visit) Header.Order.WriteUInt32(target[Size..], visit.Value);
    }
}

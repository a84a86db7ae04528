using Mainstay.Ring.Core;
using Mainstay.Ring.Core.Services;

namespace Mainstay.Ring.Libraries.Sessions;

/// <content>The events of libcpg: messages, changes of the group and changes of the ring.</content>
internal sealed partial class CpgSession
{
    private const int ProcessSize = 24;

    public override void Deliver(in RingOutput output)
    {
        switch (output.Kind)
        {
            case RingOutputKind.Message when output.Bytes.Length > MessageSizeMax:
                NotifyInParts(output.Process, output.Bytes.Span);
                break;
            case RingOutputKind.Message:
                Packet.Begin(5, 184, tailSize: output.Bytes.Length).Group(24, _group).Count(160, output.Bytes.Length);
                Packet.UInt32(168, output.Process.NodeId).UInt32(176, output.Process.ProcessId);
                Client.Notify(Packet.Bytes, output.Bytes.Span);
                break;
            case RingOutputKind.GroupChanged:
                NotifyChange(output.Change!);
                break;
            case RingOutputKind.Joined:
                _state = State.Member;
                break;
            case RingOutputKind.Left:
                _state = State.Outside;
                break;
            default:
                break;
        }
    }

    public override void Announce(MembershipNews news)
    {
        if (news.Step == MembershipStep.GroupsSynchronised) NotifyRing();
    }

    private void NotifyInParts(GroupProcess sender, ReadOnlySpan<byte> message)
    {
        for (var start = 0; start < message.Length; start += MessageSizeMax)
        {
            var part = message.Slice(start, Math.Min(MessageSizeMax, message.Length - start));
            var laterKind = start + part.Length == message.Length ? MessagePart.Last : MessagePart.Continued;
            Packet.Begin(17, 200, tailSize: part.Length).Group(24, _group);
            Packet.Count(160, message.Length).Count(168, part.Length);
            Packet.UInt32(176, sender.NodeId).UInt32(184, sender.ProcessId);
            Packet.UInt32(192, (uint)(start == 0 ? MessagePart.First : laterKind));
            Client.Notify(Packet.Bytes, part);
        }
    }

    private void NotifyChange(GroupChange change)
    {
        var (members, left, joined) = change;
        if (Math.Max(members.Count, Math.Max(left.Count, joined.Count)) > ProcessesMax)
        {
            // A shortened list would give the client a wrong membership.
            Client.Disconnect($"its group has more than the {ProcessesMax} processes that libcpg can take");
            return;
        }

        Packet.Begin(4, 184 + ((members.Count + left.Count + joined.Count) * ProcessSize)).Group(24, _group);
        Packet.Count(160, members.Count).Count(168, joined.Count).Count(176, left.Count);
        var offset = 184;
        foreach (var (process, reason) in members.Select(member => new GroupProcessChange(member, ProcessReason.None))
            .Concat(left)
            .Concat(joined))
        {
            PutProcess(offset, process, reason);
            offset += ProcessSize;
        }

        Client.Notify(Packet.Bytes);
        _hasGroupChanged = true;
        if (_owesRingEvent) NotifyRing();
        _owesRingEvent = false;
    }

    private void NotifyRing()
    {
        var (ring, members, _) = Membership.Groups;
        Packet.Begin(13, 48 + (members.Count * sizeof(uint))).Ring(24, ring);
        Packet.Count(40, members.Count).Nodes(44, members);
        Client.Notify(Packet.Bytes);
    }

    private void PutProcess(int offset, GroupProcess process, ProcessReason reason) =>
        Packet.UInt32(offset, process.NodeId).UInt32(offset + 8, process.ProcessId).UInt32(offset + 16, (uint)reason);
}

using Mainstay.Manager.Core.Records;

namespace Mainstay.Simulator.Databases;

/// <summary>The real replicas of the durable records, on a model of the ring and of the disks.</summary>
internal sealed class RecordRing(int size, Prng random)
{
    private int _starts;

    public List<Member> Members { get; } = [.. Enumerable.Range(1, size).Select(id => new Member((uint)id))];

    /// <summary>Starts a manager. It belongs to no group yet.</summary>
    public void Start(Member member)
    {
        _starts++;
        member.Replica = new RecordReplica(member.Id, $"{_starts}", member.Disk);
        member.Replica.ChangeNodes(Members.ConvertAll(other => other.Id));
        member.Log = [];
        member.Delivered = 0;
    }

    /// <summary>Ends a manager. A file that it was writing may have reached the disk.</summary>
    public void Stop(Member member)
    {
        if (member.Writing is { } store && !member.HasFailingDisk && random.Below(2) == 0) member.Disk = store.File;
        member.Writing = null;
        member.Replica = null;
    }

    /// <summary>Cuts a member off. It gets no further message, and does not know that yet.</summary>
    public static void Detach(Member member) => member.Log = null;

    /// <summary>Forms a group. Members that come from the same group have seen the same messages before.</summary>
    public static void Regroup(List<Member> group, IReadOnlyList<uint> ended, bool isQuorate)
    {
        List<(uint, RecordMessage)> log = [];
        foreach (var member in group)
        {
            while (member.Delivered < member.Log?.Count) DeliverNext(member);
            member.Log = log;
            member.Delivered = 0;
            member.Replica!.ChangeMembers(group.ConvertAll(other => other.Id), ended);
            member.Replica.ChangeQuorum(isQuorate);
        }
    }

    /// <summary>Lets random members send, receive and store.</summary>
    public void Advance(int steps)
    {
        for (var step = 0; step < steps; step++)
        {
            var member = Members[random.Below(size)];
            if (member.Replica is not { } replica) continue;
            while (replica.Outbox.TryDequeue(out var output)) CarryOut(member, output);
            if (member.Delivered < member.Log?.Count) DeliverNext(member);
            if (member.Writing is not { } store || random.Below(2) == 0) continue;
            if (member.HasFailingDisk)
            {
                replica.NoteDiskFailure();
                continue;
            }

            member.Disk = store.File;
            member.Writing = null;
            replica.NoteStored(store.Ticket);
        }
    }

    private static void DeliverNext(Member member)
    {
        var (sender, message) = member.Log![member.Delivered];
        member.Delivered++;
        member.Replica!.Deliver(sender, message);
    }

    private static void CarryOut(Member member, RecordOutput output)
    {
        switch (output)
        {
            case RecordOutput.Send send: member.Log?.Add((member.Id, send.Message)); break;
            case RecordOutput.Store store: member.Writing = store; break;
            case RecordOutput.Reply reply: member.Replies[reply.Request] = reply.Outcome; break;
        }
    }

    internal sealed class Member(uint id)
    {
        public uint Id => id;

        public RecordReplica? Replica { get; set; }

        public RecordFile Disk { get; set; } = RecordFile.Empty;

        public RecordOutput.Store? Writing { get; set; }

        public bool HasFailingDisk { get; set; }

        /// <summary>The messages of its group in their agreed order.</summary>
        public List<(uint Sender, RecordMessage Message)>? Log { get; set; }

        public int Delivered { get; set; }

        public Dictionary<long, RecordOutcome> Replies { get; } = [];
    }
}

using System.Text.Json.Serialization;

namespace Mainstay.Manager.Core.Records;

/// <summary>A named value. Its version is the sequence number of its last change.</summary>
public sealed record RecordEntry(string Name, long Version, string Value);

/// <summary>All records at one moment. Of two snapshots, the one with the higher term and then sequence is newer.</summary>
/// <param name="Term">The term of the round that has stored it; 0 if nothing was ever stored.</param>
/// <param name="Sequence">The number of changes so far.</param>
/// <param name="Holders">The nodes that store the changes of that term.</param>
/// <param name="Entries">The records.</param>
public sealed record RecordSnapshot(long Term, long Sequence, IReadOnlyList<uint> Holders, IReadOnlyList<RecordEntry> Entries)
{
    /// <summary>The record of a name, or null.</summary>
    public RecordEntry? Find(string name) => Entries.FirstOrDefault(entry => entry.Name == name);
}

/// <summary>What a node keeps on its disk.</summary>
/// <param name="Format">The format of the file.</param>
/// <param name="Promised">The highest term in which the node has taken part.</param>
/// <param name="Snapshot">The node's copy.</param>
public sealed record RecordFile(int Format, long Promised, RecordSnapshot Snapshot)
{
    /// <summary>The state of a node that has no file.</summary>
    public static RecordFile Empty { get; } = new(Format: 1, Promised: 0, new RecordSnapshot(0, 0, [], []));
}

/// <summary>A message between the managers. It counts only in its own round.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "t")]
[JsonDerivedType(typeof(RecordRoundStart), "start")]
[JsonDerivedType(typeof(RecordHello), "hello")]
[JsonDerivedType(typeof(RecordProposal), "write")]
[JsonDerivedType(typeof(RecordReceipt), "stored")]
public abstract record RecordMessage(string Round);

/// <summary>Begins a round. A forced round goes on however few nodes are present.</summary>
public sealed record RecordRoundStart(string Round, bool IsForced) : RecordMessage(Round);

/// <summary>What a member brings into a round.</summary>
/// <param name="Round">The round.</param>
/// <param name="File">The member's copy.</param>
/// <param name="CanStore">False while its disk fails. It then only listens.</param>
/// <param name="Listed">The nodes of the cluster.</param>
/// <param name="Retired">
/// The nodes that cannot go on by themselves. Null if the member may have missed a round, and therefore cannot tell.
/// </param>
public sealed record RecordHello(string Round, RecordFile File, bool CanStore, IReadOnlyList<uint> Listed, IReadOnlyList<uint>? Retired)
    : RecordMessage(Round);

/// <summary>Changes a record if it still has a version. A null value deletes it, and a missing record has version 0.</summary>
public sealed record RecordProposal(string Round, long Request, string Name, long IfVersion, string? Value) : RecordMessage(Round);

/// <summary>The sender has all steps of the round up to this one on its disk.</summary>
public sealed record RecordReceipt(string Round, long Step) : RecordMessage(Round);

/// <summary>How a change of a record has ended.</summary>
public enum RecordOutcome
{
    /// <summary>The change is on the disks of all holders.</summary>
    Stored,

    /// <summary>The record has another version.</summary>
    Overtaken,

    /// <summary>The records would exceed their size limit.</summary>
    TooLarge,

    /// <summary>The members have changed, or are too few. The change may still take effect.</summary>
    Unknown,
}

/// <summary>An effect that the shell carries out for a <see cref="RecordReplica"/>.</summary>
public abstract record RecordOutput
{
    /// <summary>Multicasts a message, also to this node.</summary>
    public sealed record Send(RecordMessage Message) : RecordOutput;

    /// <summary>Replaces the file. Of several waiting files, only the last has to be written.</summary>
    public sealed record Store(long Ticket, RecordFile File) : RecordOutput;

    /// <summary>Answers a request of this node.</summary>
    public sealed record Reply(long Request, RecordOutcome Outcome) : RecordOutput;
}

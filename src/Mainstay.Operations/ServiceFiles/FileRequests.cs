using System.Text.Json.Serialization;

namespace Mainstay.Operations.ServiceFiles;

/// <summary>What a node must know to learn the files of a service.</summary>
/// <param name="Name">The id of its group.</param>
/// <param name="Units">Its systemd units.</param>
public sealed record FileSubject(string Name, IReadOnlyList<string> Units)
{
    /// <summary>The paths that an administrator has added.</summary>
    public IReadOnlyList<string> Added { get; set; } = [];

    /// <summary>The paths that differ on each node.</summary>
    public IReadOnlyList<string> PerNode { get; set; } = [];

    /// <summary>The folders on which the cluster mounts file systems.</summary>
    public IReadOnlyList<string> Mounts { get; set; } = [];

    /// <summary>The addresses that the cluster moves.</summary>
    public IReadOnlyList<string> Addresses { get; set; } = [];

    /// <summary>The paths of a replicated database. It is null for other services.</summary>
    public DatabasePaths? Database { get; init; }
}

/// <summary>The first files that a database's server reads, and the folders of its data.</summary>
public sealed record DatabasePaths(IReadOnlyList<string> Settings, IReadOnlyList<string> Data);

/// <summary>A question about one service. Without a list, the node learns one.</summary>
public sealed record FileQuestion(FileSubject Subject, FileList? List)
{
    /// <summary>Whether an administrator's command asks, and not a regular check.</summary>
    public bool IsAsked { get; init; }
}

/// <summary>A unit that has a lasting process.</summary>
/// <param name="Name">Its name.</param>
/// <param name="CanReload">Whether it can read its configuration again without a restart.</param>
/// <param name="ReadAtStart">The files that only a start reads: its programs and its variables.</param>
public sealed record RunningUnit(string Name, bool CanReload, IReadOnlyList<string> ReadAtStart)
{
    /// <summary>systemd's name for this run of the unit.</summary>
    public string Invocation { get; set; } = "";

    /// <summary>Whether one of its processes has a port.</summary>
    public bool Listens { get; init; }
}

/// <summary>An address on which a file lets a server listen.</summary>
public sealed record BoundAddress(string Path, string Address);

/// <summary>What one node has of a service's files.</summary>
/// <param name="Snapshot">The files.</param>
/// <param name="Revision">The last sync that the node has taken part in, or null.</param>
/// <param name="Edited">The paths that have changed since the nodes last agreed on them. It is null if they were never compared.</param>
/// <param name="Unnoted">The paths that the node has not seen before, or that differ from its note.</param>
public sealed record FileReport(FileSnapshot Snapshot, FileRevision? Revision, IReadOnlyList<string>? Edited, IReadOnlyList<string> Unnoted)
{
    /// <summary>The files that differ on each node, and exist on this one.</summary>
    public IReadOnlyList<string> OwnFiles { get; set; } = [];

    /// <summary>Why the service could not write to its data folders.</summary>
    public IReadOnlyList<Message> DataProblems { get; set; } = [];

    /// <summary>The files of packages that the list has, and this node lacks. There is one for each package.</summary>
    public IReadOnlyList<PackagedFile> Lacking { get; set; } = [];

    /// <summary>The users that this node lacks, and the files that they cannot read.</summary>
    public IReadOnlyList<Host.DeniedAccess> Denied { get; set; } = [];

    /// <summary>The files that let the service listen on an address of this host.</summary>
    public IReadOnlyList<BoundAddress> Bound { get; set; } = [];

    /// <summary>The people who could log in to the service here.</summary>
    public IReadOnlyList<Host.LoginAccount> Logins { get; set; } = [];

    /// <summary>The names of the list that lead elsewhere on this node, or nowhere.</summary>
    public IReadOnlyList<Host.ResolvedName> UnlikeNames { get; set; } = [];

    /// <summary>The files that have changed since the running service has started, and that no test has proven.</summary>
    public IReadOnlyList<string> Unproven { get; set; } = [];

    /// <summary>Why the server's test refuses those files, or null. It can quote a secret.</summary>
    public Message? Refusal { get; init; }

    /// <summary>The units that run. Only the node that has learnt the list says that.</summary>
    public IReadOnlyList<RunningUnit> Running { get; set; } = [];

    /// <summary>Whether a sync could let a server test the files. Only the node that has learnt the list says that.</summary>
    public bool HasTest { get; init; }

    /// <summary>How many files the node had to read for this report.</summary>
    public int ReadCount { get; init; }
}

/// <summary>An answer, or the reason why there is none.</summary>
public sealed record FileAnswer<T>(T? Value, Message? Problem)
    where T : class;

/// <summary>A part of a stored content.</summary>
public sealed record BlobRange(string Digest, long Offset, int Length);

/// <summary>The last sync of a node, with the files that it has brought.</summary>
public sealed record SyncedFiles(FileRevision Revision, FileSnapshot Snapshot);

/// <summary>The paths on which all nodes agree, as long as the node still has the files with this fingerprint.</summary>
public sealed record FileAgreement(string Service, FileList List, string Fingerprint, IReadOnlyList<string> Paths);

/// <summary>What one node asks another about the files of services. The names are part of the protocol between releases.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "request")]
[JsonDerivedType(typeof(Look), "look")]
[JsonDerivedType(typeof(Note), "note")]
[JsonDerivedType(typeof(Show), "show")]
[JsonDerivedType(typeof(ReadBlobs), "read-blobs")]
[JsonDerivedType(typeof(ReadSynced), "read-synced")]
[JsonDerivedType(typeof(ReadUndo), "read-undo")]
[JsonDerivedType(typeof(Keep), "keep")]
[JsonDerivedType(typeof(Prepare), "prepare")]
[JsonDerivedType(typeof(Commit), "commit")]
[JsonDerivedType(typeof(Forget), "forget")]
public abstract record FileRequest
{
    /// <summary>Whether it is a step of a sync, and so needs the claim on the host.</summary>
    internal bool IsChange => this is Keep or Prepare or Commit or Forget;

    /// <summary>Asks for a <see cref="FileReport"/> about each service.</summary>
    public sealed record Look(IReadOnlyList<FileQuestion> Questions) : FileRequest;

    /// <summary>Lets the node note its present files, so that it can later tell which ones were edited.</summary>
    public sealed record Note(IReadOnlyList<FileAgreement> Agreements) : FileRequest;

    /// <summary>Asks for the texts of files without their secrets. A file that must not be shown gives null.</summary>
    public sealed record Show(IReadOnlyList<FileEntry> Files) : FileRequest;

    /// <summary>Asks for stored contents. Only the node that needs them sends this.</summary>
    public sealed record ReadBlobs(string Service, IReadOnlyList<BlobRange> Ranges) : FileRequest;

    /// <summary>Asks for the <see cref="SyncedFiles"/>.</summary>
    public sealed record ReadSynced(string Service) : FileRequest;

    /// <summary>Asks for the changes that would undo the last sync.</summary>
    public sealed record ReadUndo(string Service) : FileRequest;

    /// <summary>Lets the source of a sync store its files, so that later edits do not travel with them.</summary>
    public sealed record Keep(string Service, FileSnapshot Snapshot) : FileRequest;

    /// <summary>Lets a node fetch what it needs for a <see cref="Commit"/>, and check that it could carry it out.</summary>
    public sealed record Prepare(string Service, FileSnapshot Wanted, string? Source) : FileRequest;

    /// <summary>Lets a node delete its notes and its earlier files of a service, which can hold private keys.</summary>
    public sealed record Forget(string Service) : FileRequest;

    /// <summary>Lets a node change its files, all or none.</summary>
    /// <param name="Subject">The service.</param>
    /// <param name="Wanted">The files that the node is to have.</param>
    /// <param name="Fingerprint">Those that it had when the plan was made.</param>
    /// <param name="Revision">The name of this sync. A new node of a service that has had no sync gets none.</param>
    public sealed record Commit(FileSubject Subject, FileSnapshot Wanted, string Fingerprint, FileRevision? Revision) : FileRequest
    {
        /// <summary>Whether the node has the new files already. Its earlier ones are then those of its note.</summary>
        public bool IsSource { get; init; }

        /// <summary>Whether the node's present files are of no use. A rollback then gives it those of another node.</summary>
        public bool DropsEarlierFiles { get; init; }

        /// <summary>Whether the server must accept the new files in its own test.</summary>
        public bool Tests { get; init; }

        /// <summary>The units that must then reload.</summary>
        public IReadOnlyList<string> Reloads { get; set; } = [];
    }
}

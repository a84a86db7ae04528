namespace Mainstay.Volumes.Core.Hosting;

/// <summary>Describes a folder in <see cref="VolumeHostAnswer.Survey"/>. It changes nothing, and needs no volume yet.</summary>
/// <param name="Volume">The volume.</param>
/// <param name="Folder">An absolute path.</param>
/// <param name="WithDigest">Whether to read all content for <see cref="FolderSurvey.Digest"/>.</param>
/// <param name="LimitSeconds">After this time, the host answers with what it has seen.</param>
public sealed record SurveyFolder(string Volume, string Folder, bool WithDigest = false, int LimitSeconds = 20) : VolumeHostRequest(Volume);

/// <summary>Looks up users and groups. <see cref="VolumeHostAnswer.Accounts"/> has an entry for each, in the same order.</summary>
public sealed record LookUpOwners(string Volume, IReadOnlyList<FolderOwner> Owners) : VolumeHostRequest(Volume);

/// <summary>
/// Starts to copy a folder into the volume, which must be mounted on this host. The copy outlives the caller. While it runs, the request
/// does nothing. Afterwards, it starts another pass, which copies only the changes and forgets <see cref="FolderCopy.MoveFailure"/>.
/// </summary>
/// <param name="Volume">The volume.</param>
/// <param name="Folder">The <see cref="FolderSurvey.RealPath"/>.</param>
public sealed record StartCopy(string Volume, string Folder) : VolumeHostRequest(Volume);

/// <summary>Asks for <see cref="VolumeHostAnswer.Copy"/>. It does not touch the volume.</summary>
public sealed record AskCopyState(string Volume, string Folder) : VolumeHostRequest(Volume);

/// <summary>
/// Renames a folder that is not empty, and leaves an empty mount point. It is for the node that did not have the original. The new name
/// is in <see cref="VolumeHostAnswer.RetiredAs"/>. A folder that a process uses is refused.
/// </summary>
public sealed record RetireFolder(string Volume, string Folder) : VolumeHostRequest(Volume);

/// <summary>Makes ordinary folders of those paths that are mount points of Mainstay on this host.</summary>
public sealed record ReleaseMountPoints(string Volume, IReadOnlyList<string> Paths) : VolumeHostRequest(Volume);

/// <summary>What a host has found at a path.</summary>
/// <param name="RealPath">The path without symbolic links, as far as it exists.</param>
public sealed record FolderSurvey(string RealPath)
{
    /// <summary>Whether anything has that name.</summary>
    public bool Exists { get; init; }

    /// <summary>Whether it is a directory.</summary>
    public bool IsFolder { get; init; }

    /// <summary>The mount points at or below the real path. If there is one, nothing is counted.</summary>
    public IReadOnlyList<string> MountPoints { get; set; } = [];

    /// <summary>Whether the time was enough. Otherwise the numbers are too low, and there is no digest.</summary>
    public bool IsComplete { get; init; }

    /// <summary>The names of any kind below the folder. It is 0 for an empty one.</summary>
    public long Files { get; init; }

    /// <summary>The room that the files take, without their holes.</summary>
    public long Bytes { get; init; }

    /// <summary>The part of that room in files that have changed in the last ten minutes. The last pass reads such files again.</summary>
    public long RecentBytes { get; init; }

    /// <summary>The users and groups that own something or appear in an ACL.</summary>
    public IReadOnlyList<FolderOwner> Owners { get; set; } = [];

    /// <summary>A digest of the names, the kinds, the content and the targets of links. Owners, modes and times do not count.</summary>
    public string? Digest { get; init; }
}

/// <summary>A user or a group.</summary>
/// <param name="IsGroup">Whether it is a group.</param>
/// <param name="Id">Its number.</param>
/// <param name="Name">Its name; null if the host has none for that number.</param>
public sealed record FolderOwner(bool IsGroup, uint Id, string? Name);

/// <summary>What a host knows about a user or group of another host.</summary>
/// <param name="Asked">The user or group on the other host.</param>
/// <param name="IdOfName">The number that its name has here, or null.</param>
/// <param name="NameOfId">The name that its number has here, or null.</param>
public sealed record OwnerLookup(FolderOwner Asked, uint? IdOfName, string? NameOfId);

/// <summary>How far a folder has moved into its volume, as far as this host has seen since the volume started.</summary>
public sealed record FolderCopy
{
    /// <summary>Whether a pass runs in the background.</summary>
    public bool IsRunning { get; init; }

    /// <summary>Whether the last pass has ended well.</summary>
    public bool IsFinished { get; init; }

    /// <summary>Why the last pass has failed or was cut off, or null.</summary>
    public Message? Failure { get; init; }

    /// <summary>The names that the pass has dealt with.</summary>
    public long FilesDone { get; init; }

    /// <summary>The names in the folder. The number grows at first, while they are counted.</summary>
    public long Files { get; init; }

    /// <summary>The bytes that the pass has dealt with.</summary>
    public long BytesDone { get; init; }

    /// <summary>The bytes in the folder, without holes.</summary>
    public long Bytes { get; init; }

    /// <summary>How long the last pass took. From the second pass on, that is an estimate for the stop of the service.</summary>
    public double Seconds { get; init; }

    /// <summary>Whether the volume's copy counts now, and no longer the original.</summary>
    public bool HasMovedIn { get; init; }

    /// <summary>Why the agent's last attempt to move in has failed, or null. The service then runs on the original.</summary>
    public Message? MoveFailure { get; init; }

    /// <summary>The name that the agent has given to the original, or null.</summary>
    public string? RetiredAs { get; init; }
}

using Mainstay.Operations.ServiceFiles.Host;

namespace Mainstay.Operations.ServiceFiles;

/// <summary>Which of two nodes has the newer files. The survey stores the numbers.</summary>
public enum NewerSide
{
    /// <summary>Neither has changed since they were first compared.</summary>
    Neither,

    /// <summary>The node with which the other is compared.</summary>
    Model,

    /// <summary>The other node.</summary>
    Other,

    /// <summary>Both have changed.</summary>
    Both,
}

/// <summary>How the files of one node differ from those of a model. It goes by the nodes' own notes, and never by their clocks.</summary>
internal sealed class FileComparison(FileReport model, FileReport other)
{
    private const int LoginsMax = 5;

    /// <summary>What would make the other node equal to the model.</summary>
    public List<FileChange> Changes { get; } = FileTransaction.ChangesOf(other.Snapshot, model.Snapshot);

    public List<FileChange> RealChanges => field ??= Changes.FindAll(IsReal);

    /// <summary>The differing paths that were edited on the model.</summary>
    public List<string> ModelEdits => EditsOf(model);

    /// <summary>The differing paths that were edited on the other node.</summary>
    public List<string> OtherEdits => EditsOf(other);

    /// <summary>What the other node lacks, and no sync can give it.</summary>
    public List<Message> Problems =>
    [
        .. other.Lacking.Except(model.Lacking).Select(file => Message.Of(
            "files-package-missing", $"it lacks {file.Path:path}: install the package {file.Package:package} there")),
        .. model.OwnFiles.Except(other.OwnFiles, StringComparer.Ordinal)
            .Select(path => Message.Of("ready-path-missing", $"{path:path} does not exist")),
        .. other.Denied.Except(model.Denied).Where(IsNoDifference).DistinctBy(one => one.User, StringComparer.Ordinal).Select(Describe),
        .. model.Bound.Where(bound => other.Bound.All(same => same.Path != bound.Path) && IsOnBoth(bound.Path)).Select(bound => Message.Of(
            "files-address-of-node",
            $"{bound.Path:path} lets it listen on {bound.Address:address}, which only the working node has: use the service's address, "
            + $"or mark the file with --node-file")),
        .. LoginAccounts.Compare(model.Logins, other.Logins).Where(_ => HasPamOnBoth).Take(LoginsMax),
        .. other.UnlikeNames.Except(model.UnlikeNames).Select(one => Message.Of(
            "files-name-differs", $"{one.Name:name} does not lead to {one.Address:address} there: add that line to /etc/hosts")),
        .. other.DataProblems,
    ];

    public NewerSide Newer => (ModelEdits.Count > 0 || IsAhead(model, other), OtherEdits.Count > 0 || IsAhead(other, model)) switch
    {
        _ when RealChanges.Count == 0 => NewerSide.Neither,
        (true, true) => NewerSide.Both,
        (true, false) => NewerSide.Model,
        (false, true) => NewerSide.Other,
        _ => NewerSide.Neither,
    };

    private bool HasPamOnBoth => !Changes.Exists(change => ServicePaths.IsWithin(change.Path, "/etc/pam.d"));

    /// <summary>Whether one node has had a sync that the other has neither had nor superseded.</summary>
    private static bool IsAhead(FileReport one, FileReport second) =>
        one.Revision is { } own && own.Id != second.Revision?.Id && second.Revision?.Supersedes(own) != true;

    private static Message Describe(DeniedAccess denied) => denied switch
    {
        { Path: null } => Message.Of("files-service-user-missing", $"the user {denied.User:user} does not exist"),
        { IsWrite: true } => Message.Of(
            "files-write-denied", $"the user {denied.User:user} cannot write to {denied.Path:path}: compare its owner and its mode"),
        _ => Message.Of(
            "files-access-denied",
            $"the user {denied.User:user} cannot read {denied.Path:path}: compare its groups and the folders above the file"),
    };

    private bool IsReal(FileChange change) => model.Snapshot.List.IgnoresRights && change is { Before: { } before, After: { } after }
        ? !FileEntry.AreAlike(before with { Rights = after.Rights }, after)
        : change.IsReal;

    // A file that differs has a finding of its own.
    private bool IsNoDifference(DeniedAccess denied) => denied.Path is null || IsOnBoth(denied.Path);

    private bool IsOnBoth(string path) => !Changes.Exists(change => change.Path == path);

    private List<string> EditsOf(FileReport report) =>
        [.. RealChanges.Select(change => change.Path).Intersect(report.Edited ?? [], StringComparer.Ordinal)];
}

using Mainstay.Api;
using Mainstay.Volumes.Core.Storage;

namespace Mainstay.Operations.Protection;

/// <summary>The steps that are left until a service has its data on a volume.</summary>
/// <param name="Group">The id of the service's group.</param>
/// <param name="Volume">The name of the volume.</param>
/// <param name="Home">The node that has the data, and on which the service stays.</param>
/// <param name="Other">The node of the second copy.</param>
/// <param name="Present">What the service has of a volume already.</param>
internal sealed record DataPlan(string Group, string Volume, string Home, string Other, ServiceVolume Present)
{
    /// <summary>The end of the name that an original gets.</summary>
    public const string OriginalSuffix = ".before-mainstay";

    private const long Mebibyte = 1 << 20;
    private const long Gibibyte = 1 << 30;

    // ext4 makes one inode for so many bytes.
    private const long BytesPerInode = 16 << 10;

    // What a slow disk manages in the last pass.
    private const long FilesPerSecond = 10_000;
    private const long BytesPerSecond = 50 * Mebibyte;

    /// <summary>The folders that are to move, as <see cref="Home"/> has them.</summary>
    public IReadOnlyList<FolderOnNode> Moving { get; init; } = [];

    /// <summary>The folders that the volume has already. Their originals no longer count.</summary>
    public IReadOnlyList<string> Moved { get; init; } = [];

    /// <summary>The folders that have files on <see cref="Other"/> too.</summary>
    public IReadOnlyList<string> SetAside { get; init; } = [];

    /// <summary>The volume if it does not exist yet.</summary>
    public DataVolume? Creation { get; init; }

    /// <summary>Whether the service runs now.</summary>
    public bool IsRunning { get; init; }

    public List<string> Folders => [.. Moved, .. Moving.Select(folder => folder.Path)];

    /// <summary>The folders that the volume has, and that no resource mounts.</summary>
    public List<string> Unmounted => [.. Moved.Except(Present.Folders.Select(folder => folder.Directory), StringComparer.Ordinal)];

    public bool StopsService => IsRunning && (Moving.Count > 0 || Unmounted.Count > 0);

    public bool IsDone => Present is { IsTied: true, AwaitedOn: null } && Moving.Count == 0 && Unmounted.Count == 0;

    /// <summary>The least size of a volume for some folders, with the room that a file system takes for itself.</summary>
    public static long LeastBytes(IReadOnlyList<FolderOnNode> folders)
    {
        var content = Math.Max(folders.Sum(folder => folder.Survey.Bytes), folders.Sum(folder => folder.Survey.Files) * BytesPerInode);
        return content + (content / 8) + (32 * Mebibyte);
    }

    /// <summary>A size in whole GiB that lets the data double.</summary>
    public static long GenerousBytes(IReadOnlyList<FolderOnNode> folders) => ((2 * LeastBytes(folders) / Gibibyte) + 1) * Gibibyte;

    /// <summary>The lines of the plan for what comes before the protection.</summary>
    public IEnumerable<Message> DescribeCopy()
    {
        foreach (var line in Creation?.Describe() ?? []) yield return line;
        foreach (var (path, _, survey) in Moving)
        {
            var size = VolumeSize.Format(survey.Bytes);
            yield return Message.Of(
                "protect-plan-copy", $"Copy {path:path} ({survey.Files:count} files, {size:size}) from {Home:node} into {Volume:volume}.");
        }
    }

    /// <summary>The lines of the plan for what comes after the protection.</summary>
    public IEnumerable<Message> DescribeMove()
    {
        if (!Present.IsTied) yield return Message.Of("protect-plan-tie", $"Run the service only where {Volume:volume} is mounted.");
        foreach (var path in Present.IsTied ? Unmounted : Moved)
        {
            yield return Message.Of("protect-plan-moved", $"Mount {path:path} from {Volume:volume}, which has its data already.");
        }

        if (Moving.Count == 0)
        {
            if (StopsService) yield return Message.Of("protect-plan-remount", "Restart the service, unless those folders are mounted.");
            if (Present.AwaitedOn is not null) yield return Message.Of("protect-plan-finish-move", "Finish the move that was interrupted.");
            yield break;
        }

        yield return Message.Of(
            "protect-plan-hold", $"Keep the service on {Home:node} until its data has moved. It cannot fail over meanwhile.");
        if (IsRunning)
        {
            var seconds = 1 + Moving.Sum(folder => (folder.Survey.Files / FilesPerSecond) + (folder.Survey.RecentBytes / BytesPerSecond));
            yield return Message.Of(
                "protect-plan-pause",
                $"Stop the service once, to copy the last changes. Expect a pause of {IncidentStory.Duration(seconds * 1000):time}, "
                + $"plus the time of its restart.");
        }

        foreach (var path in Moving.Select(folder => folder.Path))
        {
            var nodes = Message.Join(ListStyle.And, SetAside.Contains(path, StringComparer.Ordinal) ? [Home, Other] : new[] { Home });
            yield return Message.Of(
                "protect-plan-original", $"Keep the original as {path + OriginalSuffix:path} on {nodes:nodes}. Mainstay never deletes it.");
        }
    }
}

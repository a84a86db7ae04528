using Mainstay.Operations.ServiceFiles;

namespace Mainstay.Operations.Sync;

/// <summary>Puts what is known of a service's files and data into words.</summary>
internal static class FileListText
{
    /// <summary>One line for each path, with the way in which it was learnt.</summary>
    public static IEnumerable<Message> Full(FileSnapshot snapshot, FileChoices choices)
    {
        foreach (var root in Existing(snapshot))
        {
            var path = DifferenceText.Printable(root.Path);
            yield return root.Source switch
            {
                RootSource.Unit => Message.Of("sync-list-unit", $"file      {path:path} (of a unit)"),
                RootSource.Package => Message.Of("sync-list-package", $"file      {path:path} (of its package)"),
                RootSource.Named => Message.Of("sync-list-named", $"file      {path:path} (named by another file)"),
                RootSource.Opened => Message.Of("sync-list-opened", $"file      {path:path} (used by a process)"),
                _ => Message.Of("sync-list-added", $"file      {path:path} (added by --file)"),
            };
        }

        foreach (var path in choices.PerNode) yield return Message.Of("sync-list-per-node", $"per node  {path:path}");
        foreach (var place in snapshot.List.LocalData())
        {
            yield return Message.Of("sync-list-data", $"data      {DifferenceText.Printable(place.Path):path} (never copied)");
        }

        if (Existing(snapshot).Count == 0) yield return NoneKnown;
    }

    /// <summary>The lines for the plan of <c>protect</c>.</summary>
    /// <param name="snapshot">What the service's node has.</param>
    /// <param name="choices">What the administrator has said.</param>
    /// <param name="moveCommand">The command that moves some places into a volume; null if none of them can move.</param>
    public static IEnumerable<Message> Brief(FileSnapshot snapshot, FileChoices choices, Func<IEnumerable<string>, string?> moveCommand)
    {
        var roots = Existing(snapshot).ConvertAll(root => DifferenceText.Printable(root.Path));
        yield return roots.Count == 0
            ? NoneKnown
            : Message.Of("protect-plan-files", $"Compare these files between the nodes: {Message.Join(ListStyle.And, roots):paths}.");
        var data = snapshot.List.LocalData().ConvertAll(place => DifferenceText.Printable(place.Path));
        if (data.Count == 0) yield break;
        var paths = Message.Join(ListStyle.And, data);
        yield return choices.AcceptsLocalData
            ? Message.Of("protect-plan-local-data", $"Each node keeps its own data in {paths:paths}, as --local-data allows.")
            : Message.Of(
                "protect-plan-data-left",
                $"A failover leaves the data in {paths:paths} behind. Use a shared disk (--filesystem), or accept that with --local-data.");
        if (choices.AcceptsLocalData || moveCommand(snapshot.List.LocalData().Select(place => place.Path)) is not { } command) yield break;
        yield return Message.Of("protect-plan-data-offer", $"To mirror the data instead, run: {command:command}");
    }

    private static Message NoneKnown => Message.Of("sync-list-empty", "No file of the service is known. Name its files with --file.");

    private static List<FileRoot> Existing(FileSnapshot snapshot)
    {
        var paths = snapshot.Entries.Select(entry => entry.Path).ToHashSet(StringComparer.Ordinal);
        return [.. snapshot.List.Roots.Where(root => paths.Contains(root.Path))];
    }
}

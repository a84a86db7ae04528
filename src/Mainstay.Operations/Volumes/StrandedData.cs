using System.Xml.Linq;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Volumes.Core;

namespace Mainstay.Operations.Volumes;

/// <summary>Finds the changes that part a service from its data on a volume, or that data from the cluster.</summary>
public static class StrandedData
{
    /// <summary>Judges a change. An error can be forced, and is then a warning.</summary>
    /// <param name="context">The caller. The manager is asked only if a folder is taken from its service.</param>
    /// <param name="before">The present CIB.</param>
    /// <param name="after">The next CIB, or its section of resources.</param>
    /// <param name="isForced">Whether a warning is enough.</param>
    public static List<Report> Check(OperationContext context, XDocument before, XDocument after, bool isForced) =>
    [
        .. Find(before, after, folder => MayHaveMoved(context, folder))
            .Select(report => report.Severity != ReportSeverity.Error ? report : isForced ? report.AsWarning() : report.AsForceable()),
    ];

    internal static List<Report> Find(XDocument before, XDocument after, Func<ConfiguredFolder, bool> mayHaveMoved)
    {
        var present = ResourcesOf(before);
        var types = present?.Descendants("primitive").Concat(present.Elements("template")).Select(resource => resource.Text("type"));
        if (types?.Any(type => type is VolumeNames.Agent or VolumeNames.FolderAgent) != true) return [];
        var next = ResourcesOf(after);
        var staying = (next?.Descendants("primitive") ?? []).Select(CibTree.Id).ToHashSet(StringComparer.Ordinal);
        var folders = ConfiguredFolder.AllIn(present);
        var keptFolders = ConfiguredFolder.AllIn(next);
        var errors =
            from folder in folders
            where !keptFolders.Exists(kept => kept.Volume == folder.Volume && kept.Directory == folder.Directory)
            let member = present!.Descendants("primitive").First(primitive => CibTree.Id(primitive) == folder.Id)
            let followers = member.Parent!.Name == "group" ? member.ElementsAfterSelf("primitive").Select(CibTree.Id) : []
            let users = followers.Where(id => staying.Contains(id) && !folders.Exists(other => other.Id == id)).ToList()
            where users.Count > 0 && mayHaveMoved(folder)
            select Report.Error(
                "volume-folder-taken-away",
                $"without {folder.Id:id}, {Message.Join(ListStyle.And, users):resources} would run on an empty or old "
                + $"{folder.Directory:path}, while the data is in the volume {folder.Volume:volume}: keep that resource, "
                + $"or use 'mainstay unprotect {folder.Service:group}'");
        var keptIds = ConfiguredVolume.AllIn(next).ConvertAll(volume => volume.Settings.Id);
        return [.. errors, .. ConfiguredVolume.AllIn(present).Where(volume => !keptIds.Contains(volume.Settings.Id)).SelectMany(Warn)];
    }

    /// <summary>The warnings about the volumes that have a copy on a host whose cluster is destroyed.</summary>
    internal static List<Report> OfDestruction(HostSession session, IReadOnlyList<string> hosts)
    {
        // The command must work on a host whose manager hangs, and the stored CIB needs none.
        try
        {
            var volumes = CibLoad.StoredOn(session.Paths)?.Xml is { } cib ? ConfiguredVolume.AllIn(ResourcesOf(cib)) : [];
            return [.. volumes.Where(volume => volume.Nodes.Any(IsAffected)).SelectMany(Warn)];
        }
        catch (Exception error) when (error is CommandFailure or IOException or UnauthorizedAccessException)
        {
            // A cluster whose CIB cannot be read must still be destroyable.
            return [];
        }

        bool IsAffected(string node) => hosts.Contains(node, StringComparer.Ordinal) || session.Peers.IsLocal(node);
    }

    private static XElement? ResourcesOf(XDocument cib) =>
        cib.Root!.Name == "resources" ? cib.Root : (cib.Root.Element("configuration") ?? cib.Root).Element("resources");

    /// <summary>A volume with wrong parameters has no known place.</summary>
    private static IEnumerable<Report> Warn(ConfiguredVolume volume)
    {
        var (name, settings) = (volume.Name, volume.Settings);
        VolumeCopy[] copies = [settings.First, settings.Second];
        if (copies.Any(copy => copy.Backing.Place.Length == 0)) yield break;
        var places = copies.Select(copy => Message.Of("volume-place", $"{copy.Backing.PathOf(name):path} on {copy.Node:node}"));
        var commands = copies.Select(copy =>
        {
            var options = copy.Backing.Kind == BackingKind.File ? "loop" : "defaults";
            var command = ShellScript.Words(["mount", "-t", settings.FileSystem, "-o", options, copy.Backing.PathOf(name), settings.Mount]);
            return $"  {copy.Node}: {command}";
        });
        yield return Report.Warning(
            "volume-data-stranded",
            $"the data of {name:resource} stays in {Message.Join(ListStyle.And, places):places}. The orderly way out is "
            + $"'mainstay volume release {name:_}', while the cluster still has the volume. Without that, wait until no node runs the "
            + $"volume, and mount only the copy of its last primary. The data of services is then in {settings.Mount:mount}/folders.\n"
            + $"{string.Join('\n', commands):commands}");
    }

    /// <summary>Only a current record can show that the original still counts.</summary>
    private static bool MayHaveMoved(OperationContext context, ConfiguredFolder folder)
    {
        try
        {
            var stored = new VolumeRecordStore(context, folder.Volume).Read();
            return !stored.IsCurrent || VolumeJson.ReadRecord(stored.Value) is not { } record
                || record.Folders.Contains(folder.Directory, StringComparer.Ordinal);
        }
        catch (CommandFailure) when (!context.Cancellation.IsCancellationRequested)
        {
            return true;
        }
    }
}

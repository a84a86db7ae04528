using System.Xml.Linq;
using Mainstay.Databases.Core.Hosting;
using Mainstay.Operations.ServiceFiles;
using Mainstay.Operations.Volumes;
using Mainstay.Volumes.Core;
using Mainstay.Volumes.Core.Hosting;
using EffectiveResource = Mainstay.Cib.EffectiveResource;

namespace Mainstay.Operations.Protection;

/// <summary>What one node has at the path of a folder.</summary>
internal sealed record FolderOnNode(string Path, string Node, FolderSurvey Survey)
{
    public bool HasData => Survey.Files > 0;
}

/// <summary>Says what speaks against moving folders into a volume. It asks nobody.</summary>
internal static class FolderChecks
{
    /// <summary>The folders that overlap with a mount or a database of the cluster.</summary>
    /// <param name="folders">The folders that are to move.</param>
    /// <param name="cib">The configuration.</param>
    /// <param name="own">The members that the service has for its folders.</param>
    public static IEnumerable<Report> OfRivals(IReadOnlyList<string> folders, XDocument cib, IReadOnlyList<ConfiguredFolder> own)
    {
        var resources = CibTree.FindSection(cib, "resources");
        var ofMounts = from resource in EffectiveResource.Primitives(resources)
                       let path = PathOf(resource)?.TrimEnd('/')
                       where path is { Length: > 0 }
                       from folder in folders
                       where Overlap(folder, path) && !(folder == path && own.Any(member => member.Id == resource.Id))
                       select Taken(folder, path, resource.Id);
        return ofMounts.Concat(ConfiguredVolume.AllIn(resources).SelectMany(volume => OfVolume(folders, volume.Name, volume.Settings)));
    }

    /// <summary>The folders that overlap with the mount point of a volume, or that hold its file.</summary>
    public static IEnumerable<Report> OfVolume(IReadOnlyList<string> folders, string volume, VolumeSettings settings) =>
        from path in new[] { settings.Mount, settings.First.Backing.PathOf(volume), settings.Second.Backing.PathOf(volume) }
            .Distinct(StringComparer.Ordinal)
        from folder in folders
        where path.Length > 0 && Overlap(folder, path)
        select Taken(folder, path, volume);

    public static bool Overlap(string one, string other) => ServicePaths.IsWithin(one, other) || ServicePaths.IsWithin(other, one);

    public static Report Taken(string folder, string path, string resource) => Report.Error(
        "protect-data-taken",
        $"{folder:path} cannot move, because {resource:resource} uses {path:used}: name a folder that only this service uses");

    /// <summary>What is wrong with a folder on one node.</summary>
    public static Report? OfPlace(FolderOnNode folder) => folder switch
    {
        _ when folder.Survey.RealPath != folder.Path => Report.Error(
            "protect-data-link",
            $"{folder.Path:path} leads to {folder.Survey.RealPath:real} on {folder.Node:node}: name the real path in --data"),
        { Survey: { Exists: true, IsFolder: false } } => Report.Error(
            "protect-data-no-folder", $"{folder.Path:path} is no folder on {folder.Node:node}: name the folder that holds it"),
        { Survey.MountPoints: [var mount, ..] } when mount == folder.Path => Report.Error(
            "protect-data-is-mount",
            $"{folder.Path:path} is a mount point on {folder.Node:node}: name the folders in it, or copy its files to a plain folder"),
        { Survey.MountPoints: [var mount, ..] } => Report.Error(
            "protect-data-has-mount",
            $"{folder.Path:path} contains the mount point {mount:mount} on {folder.Node:node}: unmount that, or name other folders"),
        _ => null,
    };

    /// <summary>Refuses to mount the data that a volume has from earlier over a folder that has files again.</summary>
    public static Report? OfReturn(FolderOnNode folder, ConfiguredVolume volume) => !folder.HasData ? null : Report.Error(
        "protect-data-returned",
        $"{folder.Path:path} has files on {folder.Node:node}, but {volume.Name:volume} has data for it from earlier, which would replace "
        + $"them. Stop the service, copy what it needs to {volume.Settings.Mount + "/folders" + folder.Path:place}, and empty the folder");

    public static Report Missing(FolderOnNode folder) => Report.Error(
        "protect-data-missing", $"{folder.Path:path} does not exist on {folder.Node:node}: correct --data, or create the folder there");

    /// <summary>Whether the other node has data that the volume would lack, so that the administrator has to choose.</summary>
    public static bool NeedsChoice(FolderOnNode home, FolderOnNode other) =>
        other.HasData && (other.Survey.Digest is null || other.Survey.Digest != home.Survey.Digest);

    public static Report Differs(FolderOnNode home, FolderOnNode other) => Report.Error(
        "protect-data-differs",
        $"{home.Path:path} has other data on {other.Node:other} than on {home.Node:node}: choose one, as with --from {home.Node:_}. "
        + $"The other folder is renamed, and not deleted");

    private static string? PathOf(EffectiveResource resource) => resource switch
    {
        { Type: "Filesystem" } or { Provider: "mainstay", Type: VolumeNames.FolderAgent } => resource.Parameter("directory"),
        _ => DatabaseParameters.EngineOf(resource.Provider, resource.Type) is null ? null : resource.Parameter("data"),
    };
}

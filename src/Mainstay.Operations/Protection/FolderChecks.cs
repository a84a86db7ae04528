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
    // People's files may move as a whole, although many programs share these folders.
    private static readonly string[] s_ofPeople = ["/home", "/srv"];
    private static readonly string[] s_ownPrefixes = ["/var/lib/mainstay", "/mnt/mainstay", "/opt/mainstay"];
    private static readonly string[] s_ofSystem = ["/var/lib/drbd", "/var/lib/apt", "/var/lib/dnf", "/etc/systemd"];

    /// <summary>The mistakes that the paths alone show.</summary>
    public static IEnumerable<Report> OfPaths(IReadOnlyList<string> folders)
    {
        foreach (var folder in folders)
        {
            if (folder == "/" || (ServicePaths.IsNormal(folder) && IsOfSystem(folder)))
            {
                yield return Report.Error(
                    "protect-data-of-system",
                    $"{folder:path} holds files of the system or of Mainstay, which each node needs: name only the service's own folders");
            }
            else if (!ServicePaths.IsNormal(folder) || folder.Any(letter => letter == ',' || char.IsControl(letter)))
            {
                yield return Report.Error(
                    "protect-data-path-invalid", $"--data cannot use '{folder:path}': give an absolute path without '..' or a comma");
            }
            else if (folders.FirstOrDefault(other => other != folder && ServicePaths.IsWithin(folder, other)) is { } outer)
            {
                yield return Report.Error("protect-data-nested", $"{folder:path} lies in {outer:outer}: name only one of them in --data");
            }
        }
    }

    /// <summary>Whether a folder could be named in <c>--data</c>, as far as its path tells.</summary>
    public static bool IsMovable(string folder) => !OfPaths([folder]).Any();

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

    /// <summary>Files keep the numbers of their owners, so each number must mean the same on the other node.</summary>
    /// <param name="lookups">What the other node knows about the owners.</param>
    /// <param name="home">The node that has the data.</param>
    /// <param name="other">The other node.</param>
    public static IEnumerable<Report> OfOwners(IEnumerable<OwnerLookup> lookups, string home, string other)
    {
        var unlike = lookups.Where(lookup => lookup.Asked.Name is not null && lookup.IdOfName != lookup.Asked.Id).ToList();

        // A new user needs its group.
        foreach (var lookup in unlike.OrderBy(lookup => !lookup.Asked.IsGroup))
        {
            var (isGroup, id, name) = lookup.Asked;
            var owner = isGroup
                ? Message.Of("protect-data-group", $"the group {name:name}")
                : Message.Of("protect-data-user", $"the user {name:name}");
            var hasOwnGroup = unlike.Exists(entry => entry.Asked.IsGroup && entry.Asked.Name == name);
            var commands = string.Join(" && ", Alignment(lookup, hasOwnGroup));
            yield return lookup.NameOfId is { } holder
                ? Report.Error(
                    "protect-data-number-taken",
                    $"{owner:owner} has the number {id:number} on {home:node}, which {other:other} has given to {holder:holder}. "
                    + $"Choose a free number NEW, end the processes of both, and run this on {other:_}: {commands:command}")
                : Report.Error(
                    "protect-data-number-differs",
                    $"{owner:owner} has the number {id:number} on {home:node}, but not on {other:other}. "
                    + $"Run this there: {commands:command}");
        }
    }

    private static IEnumerable<string> Alignment(OwnerLookup lookup, bool hasOwnGroup)
    {
        var (isGroup, id, name) = lookup.Asked;
        var option = isGroup ? "--gid" : "--uid";
        if (lookup.NameOfId is { } holder) yield return Renumber(holder, $"{id}", "NEW");
        string[] kind = id < ServiceFiles.Host.LoginAccounts.FirstId ? ["--system"] : [];
        string[] group = !isGroup && hasOwnGroup ? ["--gid", name!] : [];
        yield return lookup.IdOfName is { } old
            ? Renumber(name!, $"{old}", $"{id}")
            : ShellScript.Words([isGroup ? "groupadd" : "useradd", .. kind, option, $"{id}", .. group, name!]);

        string Renumber(string account, string before, string after)
        {
            var (program, test, change) = isGroup ? ("groupmod", "-gid", "chgrp") : ("usermod", "-uid", "chown");
            var renumbering = ShellScript.Words([program, option, after, account]);
            return $"{renumbering} && find / -xdev {test} {before} -exec {change} -h {after} {{}} +";
        }
    }

    private static bool IsOfSystem(string folder)
    {
        if (s_ofPeople.Contains(folder) || Path.GetDirectoryName(folder) == "/home") return false;
        var isLog = folder.StartsWith("/var/log/", StringComparison.Ordinal) && !folder.Contains("mainstay", StringComparison.Ordinal)
            && !ServicePaths.IsWithinAny(folder, "/var/log/journal", "/var/log/corosync", "/var/log/pacemaker");
        return (ServicePaths.IsOfHost(folder) && !isLog)
            || ServicePaths.IsSharedFolder(folder)
            || (ServicePaths.IsOfDistribution(folder) && !folder.StartsWith("/usr/share/", StringComparison.Ordinal))
            || ServicePaths.IsWithinAny(folder, s_ofSystem)
            || s_ownPrefixes.Any(prefix => folder.StartsWith(prefix, StringComparison.Ordinal))
            || ServicePaths.HoldsFilesOfHost(folder);
    }

    private static string? PathOf(EffectiveResource resource) => resource switch
    {
        { Type: "Filesystem" } or { Provider: "mainstay", Type: VolumeNames.FolderAgent } => resource.Parameter("directory"),
        _ => DatabaseParameters.EngineOf(resource.Provider, resource.Type) is null ? null : resource.Parameter("data"),
    };
}

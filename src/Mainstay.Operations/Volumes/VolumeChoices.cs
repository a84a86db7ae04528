using System.Xml.Linq;
using Mainstay.Keeping.Core;
using Mainstay.Volumes.Core;
using Mainstay.Volumes.Core.Storage;

namespace Mainstay.Operations.Volumes;

/// <summary>Judges a request for a volume as far as that needs no host.</summary>
internal static class VolumeChoices
{
    /// <exception cref="CommandFailure">A choice is wrong in any cluster.</exception>
    public static void Check(VolumeRequest request)
    {
        if (!KeeperNames.IsValid(request.Name))
        {
            throw CommandFailure.Of(
                "volume-name-invalid",
                $"'{request.Name:id}' cannot name a volume: begin with a letter, and use at most {KeeperNames.LengthMax:limit} "
                + $"letters, digits, dots, hyphens and underscores");
        }

        if (request.FileSystem is not ("ext4" or "xfs"))
        {
            throw CommandFailure.Of("volume-file-system-unknown", $"--fstype must be ext4 or xfs, not '{request.FileSystem:value}'");
        }

        if (request is { Bytes: null, Storage: not { Kind: BackingKind.Device } })
        {
            throw CommandFailure.Of("volume-size-missing", "a new volume needs --size, such as --size 10G, or --device");
        }

        Refuse(request.Bytes is { } bytes ? VolumeSize.Problem(bytes, request.FileSystem) : null);
        Refuse(VolumeHostJudge.MountProblem(request.Mount));
    }

    /// <summary>Throws a problem, if there is one.</summary>
    public static void Refuse(Message? problem)
    {
        if (problem is not null) throw new CommandFailure(new Report(ReportSeverity.Error, problem));
    }

    /// <summary>The two nodes of the volume.</summary>
    /// <exception cref="CommandFailure">The request leaves them open, or contradicts itself.</exception>
    public static List<string> NodesOf(VolumeRequest request, IReadOnlyList<string> members)
    {
        List<string> named = [.. request.Storage?.ByNode.Keys ?? [], .. request.Addresses.Keys];
        var candidates = request.Nodes.Count > 0 ? request.Nodes : members.Count == 2 ? members : named;
        var nodes = candidates.Distinct(StringComparer.Ordinal).ToList();
        if (nodes.Count != 2)
        {
            throw CommandFailure.Of("volume-two-nodes", "a volume has two copies: name exactly two nodes of the cluster with --nodes");
        }

        if (named.Append(request.Source ?? nodes[0]).Except(nodes, StringComparer.Ordinal).FirstOrDefault() is { } stranger)
        {
            throw CommandFailure.Of(
                "volume-node-without-copy",
                $"'{stranger:node}' gets no copy, because the volume lies on {Message.Join(ListStyle.And, nodes):nodes}: correct the "
                + $"name, or use --nodes");
        }

        CheckOverwritten(request.Storage, nodes);
        return nodes;
    }

    /// <exception cref="CommandFailure">The consent to overwrite is for a device that the command does not use.</exception>
    public static void CheckOverwritten(StorageRequest? storage, IReadOnlyList<string> nodes)
    {
        if (storage is null) return;
        var devices = nodes.Select(node => $"{node}:{storage.On(node).Place}").ToList();
        if (storage.Overwritten.Except(devices, StringComparer.Ordinal).FirstOrDefault() is not { } stray) return;
        throw CommandFailure.Of(
            "volume-overwrite-stray", $"--overwrite takes {Message.Join(ListStyle.Or, devices):devices}, but not '{stray:value}'");
    }

    /// <exception cref="CommandFailure">The volume would hide, or be hidden by, another mount or a file with a copy.</exception>
    public static void CheckMountAgainst(XDocument cib, VolumeRequest request, IEnumerable<VolumeBacking> own)
    {
        var volumes = ConfiguredVolume.AllIn(CibTree.FindSection(cib, "resources"));
        var files = volumes
            .SelectMany(other => new[] { other.Settings.First, other.Settings.Second }.Select(copy => (other.Name, copy.Backing)))
            .Concat(own.Select(backing => (request.Name, Backing: backing)))
            .Where(copy => copy.Backing.Kind == BackingKind.File)
            .Select(copy => (Resource: copy.Name, Folder: copy.Backing.PathOf(copy.Name)));
        foreach (var (resource, path) in VolumeStorage.MountsIn(cib).Concat(files))
        {
            if (!VolumeHostJudge.IsWithin(path, request.Mount) && !VolumeHostJudge.IsWithin(request.Mount, path)) continue;
            throw CommandFailure.Of(
                "volume-mount-overlaps",
                $"{request.Mount:path} overlaps with {path:other} of the resource {resource:resource}: choose another --mount");
        }
    }

    /// <summary>The identity that an interrupted creation has chosen, or null if there is no record.</summary>
    /// <exception cref="CommandFailure">The record is that of a volume that may hold data.</exception>
    public static string? IdOfUnfinished(string name, string? stored)
    {
        if (stored is null) return null;
        return VolumeJson.ReadRecord(stored) is { IsFormatted: false } record ? record.Id : throw HandedOut(name);
    }

    public static CommandFailure HandedOut(string name) => CommandFailure.Of(
        "volume-not-deleted",
        $"an earlier volume {name:id} may still hold data: choose another name, or run 'mainstay volume delete {name:_}' first",
        ReportCategory.AlreadyExists);

    /// <summary>Whether a volume is what a request would make, apart from its size and its devices, which only the hosts know.</summary>
    public static bool Fits(VolumeRequest request, VolumeSettings settings)
    {
        VolumeCopy[] copies = [settings.First, settings.Second];
        var named = request.Nodes.Concat(request.Storage?.ByNode.Keys ?? []);
        return settings.FileSystem == request.FileSystem
            && settings.Mount == request.Mount
            && named.All(node => settings.CopyOn(node) is not null)
            && request.Addresses.All(pair => settings.CopyOn(pair.Key)?.Address == pair.Value)
            && copies.All(copy => request.Storage is not { } storage || copy.Backing.Kind == storage.Kind);
    }
}

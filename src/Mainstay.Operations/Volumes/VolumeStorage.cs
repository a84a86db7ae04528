using System.Xml.Linq;
using Mainstay.Operations.Hosts;
using Mainstay.Volumes.Core;
using Mainstay.Volumes.Core.Hosting;
using Mainstay.Volumes.Core.Storage;
using EffectiveResource = Mainstay.Cib.EffectiveResource;

namespace Mainstay.Operations.Volumes;

/// <summary>Checks hosts for a new copy of a volume, and allocates its storage.</summary>
/// <param name="session">The hosts.</param>
/// <param name="volume">The volume's name.</param>
/// <param name="id">The volume's identity, with which its storage is marked.</param>
internal sealed class VolumeStorage(HostSession session, string volume, string id)
{
    private readonly VolumeHosts _hosts = new(session);

    /// <summary>The folders on which the cluster mounts something, with the resources that do so.</summary>
    public static List<(string Resource, string Folder)> MountsIn(XDocument cib) =>
    [
        .. from primitive in EffectiveResource.Primitives(CibTree.FindSection(cib, "resources"))
           where primitive.Type is VolumeNames.Agent or VolumeNames.FolderAgent or "Filesystem"
           let folder = primitive.Parameter(primitive.Type == VolumeNames.Agent ? "mount" : "directory")
           where folder is ['/', ..]
           select (primitive.Id, folder.TrimEnd('/')),
    ];

    /// <summary>Chooses the storage on each node, and passes the warnings on. It changes nothing.</summary>
    /// <param name="cib">The present CIB.</param>
    /// <param name="request">The storage, the size, the file system and the mount point.</param>
    /// <param name="nodes">The nodes that get a new copy.</param>
    /// <exception cref="CommandFailure">Something speaks against a host or its storage.</exception>
    public List<(StorageChoice Choice, VolumeHostFacts Host)> Inspect(XDocument cib, VolumeRequest request, IReadOnlyList<string> nodes)
    {
        var hosts = Look(request, nodes);
        var findings = new Findings(session);
        var others = ConfiguredVolume.AllIn(CibTree.FindSection(cib, "resources")).FindAll(other => other.Name != volume);
        var chosen = new List<(StorageChoice, VolumeHostFacts)>();
        foreach (var (node, host) in nodes.Zip(hosts))
        {
            var wish = new StorageWish(volume, id, node, request.Storage?.On(node), request.Bytes)
            {
                Overwrites = request.Storage?.Overwrites(node) ?? false,
                OfCluster = [.. StorageOfCluster(cib)],
            };
            var judge = new StorageJudge(wish, host);
            var choice = judge.Choose();
            findings.AddOfHost(node, [.. VolumeHostJudge.Obstacles(host, volume, request.Mount), .. judge.Obstacles], judge.Warnings);
            if (choice is null) continue;
            chosen.Add((choice, host));
            var rival = others.Find(other => other.Settings.CopyOn(node)?.Backing == choice.Backing);
            if (rival is null || choice.Backing.Kind != BackingKind.Device) continue;
            findings.Add(Findings.OfHost(node, Message.Of(
                "volume-device-of-other", $"{choice.Backing.Place:device} belongs to the volume {rival.Name:resource}: choose another")));
        }

        findings.StopIfAny();
        return chosen;
    }

    /// <summary>Collects the facts of hosts, and does not judge them.</summary>
    public List<VolumeHostFacts> Look(VolumeRequest request, IReadOnlyList<string> nodes)
    {
        var backings = nodes.ToDictionary(node => node, node => request.Storage?.On(node), StringComparer.Ordinal);
        var question = new InspectStorage(volume, request.FileSystem, request.Mount);
        return _hosts.Ask(nodes, node => question with { Backing = backings[node] }).ConvertAll(answer => answer.Host!);
    }

    /// <summary>Has both nodes connect to each other. DRBD must not be using the port.</summary>
    /// <exception cref="CommandFailure">A node lacks its address, or a firewall is in the way.</exception>
    public void TryLink(VolumeSettings settings) => _hosts.Ask([settings.First.Node, settings.Second.Node], node =>
    {
        var peer = settings.OtherThan(node);
        return new TryVolumePort(volume, settings.CopyOn(node)!.Address, peer.Node, peer.Address, settings.Port);
    });

    /// <summary>Many virtual disks have no identifier. Only a mark that one node writes can then reveal that both see one disk.</summary>
    /// <exception cref="CommandFailure">They do. The mark has been erased.</exception>
    public void RefuseSharedDisk(StorageChoice first, StorageChoice second)
    {
        var areDevices = first.Backing.Kind == BackingKind.Device && second.Backing.Kind == BackingKind.Device;
        if (!areDevices || first.Bytes != second.Bytes) return;
        var mark = new MarkDisk(volume, first.Backing.Place, Guid.NewGuid(), DiskMarkStep.Write);
        _hosts.Ask(first.Node, mark);
        try
        {
            _hosts.Ask(second.Node, mark with { Device = second.Backing.Place, Step = DiskMarkStep.Refuse });
        }
        finally
        {
            _hosts.Ask(first.Node, mark with { Step = DiskMarkStep.Erase });
        }
    }

    /// <summary>Makes a logical volume or a file, unless it exists with the volume's identity.</summary>
    /// <param name="choice">What <see cref="Inspect"/> has chosen.</param>
    /// <param name="blanks">Whether such storage loses its content. That is safe only if the volume was never handed out.</param>
    public void Allocate(StorageChoice choice, bool blanks = false) =>
        _hosts.Ask(choice.Node, new AllocateStorage(volume, id, choice.Node, choice.Backing, choice.Bytes) { Blanks = blanks });

    private static IEnumerable<VolumeBacking> StorageOfCluster(XDocument cib) =>
        EffectiveResource.Primitives(CibTree.FindSection(cib, "resources"))
            .Select(primitive => primitive.Parameter("vgname") ?? primitive.Parameter("volgrpname"))
            .OfType<string>()
            .Select(group => new VolumeBacking(BackingKind.VolumeGroup, group))
            .Concat(MountsIn(cib).Select(mount => new VolumeBacking(BackingKind.File, mount.Folder)));
}

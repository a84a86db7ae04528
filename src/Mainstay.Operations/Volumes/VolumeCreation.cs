using System.Security.Cryptography;
using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Client;
using Mainstay.Hosts.Calls;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Keepers;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;
using Mainstay.Volumes.Core;
using Mainstay.Volumes.Core.Storage;

namespace Mainstay.Operations.Volumes;

/// <summary>
/// Creates a volume: its record, its storage, its secret, and at last its resources, whose keepers do the rest. The record comes first
/// because it has the identity by which a repeated command knows the storage of an interrupted one.
/// </summary>
public sealed class VolumeCreation(HostSession session, VolumeRequest request)
{
    private const int SecretLength = 48;

    private readonly OperationContext _context = session.Context;
    private readonly VolumeRecordStore _record = new(session.Context, request.Name);

    /// <summary>Checks everything, and changes nothing. Returns null if an earlier run has added the resources.</summary>
    /// <exception cref="CommandFailure">Something speaks against the request.</exception>
    public VolumePlan? Plan()
    {
        VolumeChoices.Check(request);
        var cib = CibSource.Of(_context).Read();
        if (IsAdded(cib)) return null;
        var nodes = CheckCluster(cib);
        VolumeChoices.CheckMountAgainst(cib, request, own: []);
        var ring = session.ReadRing();
        var addresses = VolumeLinks.Choose(ring, request, nodes[0], nodes[1]);
        var stored = _record.ReadCurrent().Value;
        var id = VolumeChoices.IdOfUnfinished(request.Name, stored) ?? $"{Guid.NewGuid()}";
        var storage = new VolumeStorage(session, request.Name, id);
        var found = storage.Inspect(cib, request, nodes);
        var (first, second) = (found[0], found[1]);
        CheckVersions(nodes, first.Host.DrbdVersion!, second.Host.DrbdVersion!);
        VolumeChoices.Refuse(StorageJudge.PairProblem(first.Choice, second.Choice));
        VolumeChoices.Refuse(VolumeSize.Problem(VolumeSize.UsableOf(found.Min(entry => entry.Choice.Bytes)), request.FileSystem));
        VolumeChoices.CheckMountAgainst(cib, request, found.Select(entry => entry.Choice.Backing));

        var others = VolumesIn(cib).ConvertAll(other => other.Settings);
        var minors = found.SelectMany(entry => entry.Host.Taken.Minors).Concat(others.Select(other => other.Minor));
        var ports = found.SelectMany(entry => entry.Host.Taken.Ports).Concat(PortsIn(cib));
        var settings = new VolumeSettings(
            id,
            new VolumeCopy(nodes[0], first.Choice.Backing, addresses.First),
            new VolumeCopy(nodes[1], second.Choice.Backing, addresses.Second),
            VolumeHostJudge.FirstFree(VolumeHostJudge.FirstMinor, minors),
            VolumeHostJudge.FirstFree(VolumeHostJudge.FirstPort, ports),
            request.FileSystem,
            request.Mount)
        {
            PeerSeconds = VolumeLinks.PeerSeconds(ring),
        };
        var (draft, warnings) = new VolumeResources(_context, cib, request.Name).Add(settings);
        storage.TryLink(settings);
        foreach (var warning in warnings.Concat(Leftovers(VolumeJson.ReadRecord(stored), settings))) session.Emit(warning);
        return new VolumePlan(request.Name, settings, request.Source ?? nodes[0], [first.Choice, second.Choice], draft);
    }

    /// <summary>Allocates the storage, and adds the resources.</summary>
    /// <exception cref="CommandFailure">A step has failed. The command can be repeated.</exception>
    public void Apply(VolumePlan plan)
    {
        var settings = plan.Settings;
        session.Peers.Claim([settings.First.Node, settings.Second.Node]);
        RefuseOvertaken(CibSource.Of(_context).Read(), settings);
        var storage = new VolumeStorage(session, request.Name, settings.Id);
        storage.RefuseSharedDisk(plan.Storage[0], plan.Storage[1]);
        _record.Change(earlier => earlier switch
        {
            { IsFormatted: true } => throw VolumeChoices.HandedOut(request.Name),
            not null when earlier.Id != settings.Id => throw Overtaken(),
            _ => VolumeRecord.First(settings, plan.Source),
        });

        // One after the other, so that the second node notices a volume group that both see.
        foreach (var choice in plan.Storage) storage.Allocate(choice, blanks: true);
        var secret = new SecretUpdate(request.Name, VolumeParameters.Secret, RandomNumberGenerator.GetHexString(SecretLength));
        LocalManager.Ask(_context, (client, token) => client.SetSecretAsync(secret, token));
        CibSource.Of(_context).Rewrite(cib =>
        {
            RefuseOvertaken(cib, settings);
            return new VolumeResources(_context, cib, request.Name).Add(settings).Cib;
        });
    }

    /// <summary>Waits until the primary has mounted the volume. The first sync may still be under way.</summary>
    private VolumeView AwaitUsable(VolumeWait wait)
    {
        // The agent mounts only after the keeper has reported its role.
        wait.Until((_, view) => view.Primary is not null);
        ClusterSettling.TryWait(_context, TimeSpan.FromMinutes(1));
        return wait.Until((_, view) => view.Primary is not null);
    }

    /// <summary>Waits until both copies are complete. The volume is then protected, unless the cluster itself cannot fail over.</summary>
    public VolumeView Finish(VolumeWait wait)
    {
        var usable = AwaitUsable(wait);
        if (usable.CanFailOver) return usable;
        session.Emit(Report.Info(
            "volume-usable",
            $"{request.Name:resource} is usable now, on {usable.Primary:node} at {usable.Mount:path}. It is protected when the first "
            + $"sync has ended. That goes on if you interrupt this command."));
        return wait.Until((_, view) => view.CanFailOver
            || (view is { Condition: DatabaseCondition.Blocked, Primary: not null } && view.Copies.All(VolumeWait.IsReady)));
    }

    private static List<ConfiguredVolume> VolumesIn(XDocument cib) => ConfiguredVolume.AllIn(CibTree.FindSection(cib, "resources"));

    /// <summary>A resource that is stopped, or that runs elsewhere, needs its port later.</summary>
    private static IEnumerable<int> PortsIn(XDocument cib) =>
        Cib.EffectiveResource.Primitives(CibTree.FindSection(cib, "resources"))
            .Select(primitive => int.TryParse(primitive.Parameter("port"), out var port) ? port : 0);

    private static CommandFailure Overtaken() =>
        CommandFailure.Of("volume-overtaken", "another command has created a volume meanwhile: repeat this one");

    private void RefuseOvertaken(XDocument cib, VolumeSettings settings)
    {
        var isTaken = VolumesIn(cib).Exists(other =>
            other.Name == request.Name || other.Settings.Minor == settings.Minor || other.Settings.Port == settings.Port);
        if (isTaken) throw Overtaken();
    }

    private IEnumerable<Report> Leftovers(VolumeRecord? earlier, VolumeSettings settings) =>
        from order in earlier?.Builds ?? []
        where order.Backing.Kind != BackingKind.Device && settings.CopyOn(order.Node)?.Backing != order.Backing
        select Report.Warning(
            "volume-leftover",
            $"an interrupted run may have made {order.Backing.PathOf(request.Name):path} on {order.Node:node}. It holds no data, and "
            + $"you can remove it");

    private bool IsAdded(XDocument cib)
    {
        if (VolumesIn(cib).Find(found => found.Name == request.Name) is not { } present) return false;
        if (VolumeChoices.Fits(request, present.Settings) && HasStorage(present) && HasSize()) return true;
        throw CommandFailure.Of(
            "volume-exists",
            $"the volume {request.Name:id} exists with other settings: choose another name, or see 'mainstay volume status'",
            ReportCategory.AlreadyExists);
    }

    /// <summary>The parameters have the stable name of a device, and the real path of a folder.</summary>
    private bool HasStorage(ConfiguredVolume present)
    {
        if (request.Storage is not { } storage) return true;
        var renamed = present.Nodes.Where(node => storage.On(node) != present.Settings.CopyOn(node)!.Backing).ToList();
        var hosts = new VolumeStorage(session, request.Name, present.Settings.Id).Look(request, renamed);
        return renamed.Zip(hosts).All(pair =>
            (pair.Second.Device?.StablePath ?? pair.Second.Folder?.Path) == present.Settings.CopyOn(pair.First)!.Backing.Place);
    }

    /// <summary>A device is used in full, and a logical volume is rounded up to its extents.</summary>
    private bool HasSize()
    {
        if (request.Bytes is not { } wanted || VolumeFacts.Read(_context, request.Name).View().Bytes is not { } present) return true;
        return present >= wanted && (request.Storage?.Kind == BackingKind.Device || present - wanted <= Math.Max(32 << 20, wanted / 50));
    }

    private List<string> CheckCluster(XDocument cib)
    {
        var state = ClusterSnapshot.Read(cib, _context.Now.ToUnixTimeSeconds()).State;
        var members = state.Nodes.Where(node => node.Kind == NodeKind.Cluster).ToList();
        var nodes = VolumeChoices.NodesOf(request, members.ConvertAll(node => node.Name));
        var findings = new Findings(session);
        foreach (var error in KeeperPreconditions.UnavailableNodes(state, nodes)) findings.Add(error);
        if (!KeeperPreconditions.HasFencing(_context, cib))
        {
            findings.Add(Report.Error("volume-needs-fencing", "a volume needs fencing: set it up with 'mainstay fencing setup'"));
        }

        if (!KeeperPreconditions.StartsNewResources(state))
        {
            findings.Add(Report.Error(
                "volume-would-not-start", "the cluster would not start the volume: see maintenance-mode and symmetric-cluster"));
        }

        string[] ids = [request.Name, VolumeResources.CloneIdOf(request.Name)];
        if (Array.Find(ids, id => CibTree.FindResource(cib, id) is not null) is { } used)
        {
            findings.Add(Report.Error("volume-name-used", $"the resource {used:id} exists already: choose another name for the volume"));
        }

        findings.StopIfAny();

        // Each node stores the record, and may come to coordinate the cluster. An empty request shows whether it knows volumes.
        var online = members.Where(node => node.Online).Select(node => node.Name);
        Peers.All(online, node => session.Peers.AskIfKnown(node, OwnCalls.Volume.With("null"))
            ?? throw new HostException(Message.Of("database-request-unknown", "the host runs another release: upgrade all nodes")));
        return nodes;
    }

    private void CheckVersions(List<string> nodes, string first, string second)
    {
        VolumeChoices.Refuse(VolumeHostJudge.VersionProblem(nodes[0], first, nodes[1], second));
        if (!VolumeHostJudge.IsUntested(first)) return;
        session.Emit(Report.Warning(
            "volume-drbd-untested",
            $"volumes are untested with DRBD {first:version}. Mainstay is tested only with DRBD 8.4, which is a part of Linux"));
    }
}

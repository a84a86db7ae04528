using System.Globalization;
using System.Xml.Linq;
using Mainstay.Keeping.Core;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Keepers;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;
using Mainstay.Volumes.Core;
using Mainstay.Volumes.Core.Hosting;
using Mainstay.Volumes.Core.Storage;
using CibDocument = Mainstay.Cib.CibDocument;
using CibUpgrade = Mainstay.Cib.CibUpgrade;

namespace Mainstay.Operations.Volumes.Upkeep;

/// <summary>Checks the cluster and the hosts for a rebuild. It changes nothing.</summary>
internal sealed class RebuildPlanner(HostSession session, VolumeFacts facts, VolumeRequest request, string node)
{
    private readonly OperationContext _context = session.Context;
    private readonly VolumeHosts _hosts = new(session);
    private readonly VolumeSettings _settings = facts.Volume.Settings;
    private readonly VolumeStorage _storage = new(session, request.Name, facts.Volume.Settings.Id);
    private readonly VolumeRequest _wish =
        request with { FileSystem = facts.Volume.Settings.FileSystem, Mount = facts.Volume.Settings.Mount };
    private readonly string _name = request.Name;

    /// <summary>Returns null if the copy is being built already, or is complete on the storage that is named.</summary>
    /// <exception cref="CommandFailure">Something speaks against the rebuild.</exception>
    public RebuildPlan? Plan()
    {
        var source = UpkeepRules.SourceFor(facts, node);
        var old = _settings.OtherThan(source);
        var cib = CibSource.Of(_context).Read();
        CheckCluster(cib);
        VolumeChoices.CheckOverwritten(request.Storage, [node]);
        var bytes = facts.ReportOf(source)?.Bytes ?? throw UpkeepRules.Changing(_name);
        var address = AddressFor(_settings.CopyOn(source)!, old);
        var backing = WantedBacking(old);
        var isInPlace = old.Node == node && backing == old.Backing;
        var measures = isInPlace ? Measure(old.Backing) : null;
        if (measures is { Bytes: not null } && address == old.Address && IsUnderWay(old)) return null;
        if (measures is { IsInspected: true }) throw new CommandFailure(UpkeepRules.Inspected(_name, node));
        var isOwn = measures?.FileSystemId == _settings.Id && VolumeSize.UsableOf(measures.Bytes ?? 0) >= bytes;
        var storage = isOwn ? null : Inspect(cib, backing, bytes, source);
        var copy = new VolumeCopy(node, storage?.Backing ?? old.Backing, address);
        if (copy != old) CheckChange(cib, source, old, copy);
        var plan = new RebuildPlan(source, old, copy) { Storage = storage };
        return WithOldContent(plan, facts, measures ?? Measure(copy.Backing), _context.Now);
    }

    /// <summary>Decides what becomes of the content of the storage that is overwritten.</summary>
    internal static RebuildPlan WithOldContent(RebuildPlan plan, VolumeFacts facts, CopyMeasures measures, DateTimeOffset now)
    {
        var (node, backing, _) = plan.New;
        var isInPlace = plan.Old.Node == node && plan.Old.Backing == backing;
        var report = isInPlace ? facts.ReportOf(node) : null;
        if (measures.FileSystemId != facts.Volume.Settings.Id && report is not { Disk: >= DiskState.Outdated }) return plan;

        // Storage that was replaced earlier may have been held then.
        var isPrecious = !isInPlace || UpkeepRules.MayHaveOwnWrites(facts, node);
        var isWorthless = report is { Disk: DiskState.Inconsistent } or { Phase: KeeperPhase.Following };
        if (isWorthless && !isPrecious) return plan;

        // The count stands still while the copy is away, so a repeated command finds what it has kept.
        var label = report?.Generation?.Current is { } generation
            ? $"{generation.ToLowerInvariant()}-{report.Count}"
            : now.ToString("yyyyMMdd-HHmmss", CultureInfo.InvariantCulture);
        var path = UpkeepPaths.Kept(facts.Volume.Name, backing, label);
        var hasRoom = measures.Bytes is { } size && UpkeepPaths.RoomToKeep(backing, size) <= measures.FreeBytes;
        var keeps = hasRoom || measures.Kept.Contains(path, StringComparer.Ordinal);
        return plan with { IsPrecious = isPrecious, KeptAs = keeps ? path : null };
    }

    /// <summary>What a change of the configuration would stop or restart on the primary.</summary>
    internal static List<string> Disturbed(ClusterForecast forecast, string primary) =>
    [
        .. forecast.Transitions.SelectMany(transition => transition.Changes.Resources)
            .Where(change => change.Origin == primary && change.Change is not ("Reload" or "Leave"))
            .Select(change => ResourceStatus.BaseId(change.Resource))
            .Distinct(StringComparer.Ordinal),
    ];

    private bool IsUnderWay(VolumeCopy old) =>
        facts.Record!.BuildOf(node)?.Backing == old.Backing
        || facts.ReportOf(node) is { Phase: KeeperPhase.Copying, Problem: null }
        || (request.Storage is not null && UpkeepRules.IsMirrored(facts));

    private CopyMeasures Measure(VolumeBacking backing) => _hosts.Ask(node, new MeasureCopy(_name, _settings, backing)).Measures!;

    private void CheckCluster(XDocument cib)
    {
        var state = ClusterSnapshot.Read(cib, _context.Now.ToUnixTimeSeconds()).State;
        if (KeeperPreconditions.UnavailableNodes(state, [node]).FirstOrDefault() is { } error) throw new CommandFailure(error);
        if (!facts.IsUnmanaged) return;
        throw CommandFailure.Of(
            "volume-rebuild-unmanaged", $"the cluster cannot rebuild {_name:resource}: end its maintenance, or manage it again");
    }

    /// <summary>The storage by the name that the parameters would have; null if the host may choose.</summary>
    private VolumeBacking? WantedBacking(VolumeCopy old)
    {
        var earlier = facts.Record!.BuildOf(node)?.Backing ?? (old.Node == node ? old.Backing : null);
        if (request.Storage?.On(node) is not { } named) return earlier;
        var host = _storage.Look(_wish, [node])[0];
        return named with { Place = host.Device?.StablePath ?? host.Folder?.Path ?? named.Place };
    }

    private static StorageRequest Naming(VolumeBacking backing) =>
        new(backing.Kind, backing.Place, new Dictionary<string, string>(StringComparer.Ordinal));

    private StorageChoice Inspect(XDocument cib, VolumeBacking? backing, long bytes, string source)
    {
        var wish = _wish with { Bytes = bytes, Storage = request.Storage ?? (backing is null ? null : Naming(backing)) };
        var (choice, host) = _storage.Inspect(cib, wish, [node])[0];
        var own = _settings.CopyOn(source)!.Backing;
        var primary = _storage.Look(_wish with { Storage = Naming(own) }, [source])[0];
        VolumeChoices.Refuse(VolumeHostJudge.VersionProblem(node, host.DrbdVersion!, source, primary.DrbdVersion!));
        var group = primary.Groups.FirstOrDefault(found => found.Name == own.Place);
        var disks = primary.Device?.Disks ?? primary.Folder?.Disks ?? group?.Disks;
        if (disks is not null) VolumeChoices.Refuse(StorageJudge.PairProblem(choice, new StorageChoice(source, own, bytes, disks)));
        return choice;
    }

    /// <summary>The primary keeps its address, so the new node needs one on the same link.</summary>
    private string AddressFor(VolumeCopy source, VolumeCopy old)
    {
        if (request is { Link: null, Addresses.Count: 0 } && old.Node == node) return old.Address;
        var ring = session.ReadRing();
        var addresses = new Dictionary<string, string>(request.Addresses, StringComparer.Ordinal);
        if (addresses.Count > 0) addresses.TryAdd(source.Node, source.Address);
        var links = ring.Nodes.FirstOrDefault(entry => entry.NodeName == source.Node)?.Addresses ?? [];
        var link = request.Link ?? links
            .Where(entry => HostAddresses.Resolve(entry.Address).Any(address => $"{address}" == source.Address))
            .Select(entry => (int?)entry.Link)
            .FirstOrDefault();
        var (own, other) = VolumeLinks.Choose(ring, request with { Link = link, Addresses = addresses }, source.Node, node);
        return own == source.Address ? other : throw CommandFailure.Of(
            "volume-link-differs",
            $"{source.Node:source} replicates from {source.Address:address}: name an address on that network with "
            + $"--link {node:node}=ADDRESS");
    }

    private void CheckChange(XDocument cib, string source, VolumeCopy old, VolumeCopy copy)
    {
        var draft = new VolumeResources(_context, cib, _name).ReplaceCopy(facts.Volume, old.Node, copy);
        var input = CibDocument.FromRoot(new XElement(CibSource.Of(_context).WithStatusForPrediction(draft).Root!));
        var planning = PlanningInput.ManagerOptions(_context.Now.ToUnixTimeSeconds());
        var options = new ForecastOptions(planning, Live: null) { AssumesPromotion = false };
        var forecast = ClusterForecast.Of(CibUpgrade.Upgrade(input).Document, options);
        var service = facts.Volume.Service;
        if (Disturbed(forecast, source) is [_, ..] disturbed)
        {
            throw CommandFailure.Of(
                "volume-rebuild-disturbs",
                $"the change would interrupt {Message.Join(ListStyle.And, disturbed):resources} on {source:node}: wait until the "
                + $"cluster is at rest, and see 'mainstay explain {service:resource}'");
        }

        if (!ResourceStatus.Locations(ResourceStatus.Find(forecast.State, service)).Contains((node, false)))
        {
            throw CommandFailure.Of(
                "database-not-started", $"the cluster does not run {_name:resource} on {node:node}: 'mainstay explain {_name:_}' says why");
        }

        if (old.Node == node) return;
        CheckOwners(source);

        // While the old node has a keeper, DRBD may be using the port.
        if (facts.ReportOf(old.Node) is null) _storage.TryLink(_settings with { First = _settings.CopyOn(source)!, Second = copy });
    }

    /// <summary>Files keep the numbers of their owners, so each number must mean the same on the new node.</summary>
    private void CheckOwners(string source)
    {
        if (facts.Record!.Folders.Count == 0) return;
        var survey = _hosts.Ask(source, new SurveyFolder(_name, $"{_settings.Mount}/folders")).Survey!;
        var lookups = _hosts.Ask(node, new LookUpOwners(_name, survey.Owners)).Accounts!;
        var findings = new Findings(session);
        foreach (var error in FolderOwners.OfOwners(lookups, source, node)) findings.Add(error);
        findings.StopIfAny();
    }
}

using Mainstay.Api;
using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Health.Rules;
using Mainstay.Operations.Volumes;
using static Mainstay.Api.FactState;

namespace Mainstay.Operations.Health.Verdicts;

/// <summary>Knows on which volumes and mirrors the data of a service lies. The service is no safer than they are.</summary>
internal sealed class StorageNeeds(ClusterFacts cluster, IReadOnlyList<VolumeView> views)
{
    private readonly List<ConfiguredVolume> _volumes = ConfiguredVolume.AllIn(cluster.Cib.Section("resources"));
    private readonly Dictionary<string, HashSet<string>> _bound = new(StringComparer.Ordinal);

    private ServiceRelations Relations => field ??= new ServiceRelations(cluster);

    /// <summary>The state of a volume; null unless the cluster runs and this node is a member.</summary>
    public VolumeView? ViewOf(string volume) => views.FirstOrDefault(view => view.Name == volume);

    /// <summary>The volumes that take no writes. Monitors seldom notice that, because a process that waits looks alive.</summary>
    public IEnumerable<VerdictFact> Blockages(JudgedService service) =>
        from volume in VolumesOf(service)
        let view = ViewOf(volume.Name)
        where !service.IsVolume && view is { Condition: DatabaseCondition.Blocked }
        select new VerdictFact(FactKind.Primary, Fails, FactSource.Volume, view.Verdict) { Resource = view.Name, Node = view.Primary };

    /// <summary>Whether another node has the data of a service.</summary>
    public IEnumerable<VerdictFact> DataOf(JudgedService service) =>
    [
        .. VolumesOf(service).Select(OfVolume),
        .. from folder in cluster.Volumes.SelectMany(facts => facts.UnmovedFolders)
           where service.Ids.Contains(folder.Id)
           select Data(folder.Volume, Fails, FactSource.Volume, VolumeRules.DescribeUnmoved(folder)),
        .. from mirror in cluster.Mirrors
           where Needs(service, mirror.Id)
           select Data(mirror.Id, mirror.State, FactSource.Agent, mirror.Summary) with { AgeMs = null },
    ];

    public static Message Unasked(string volume) =>
        Message.Of("fact-volume-unasked", $"The copies of {volume:resource} cannot be asked here.");

    private static VerdictFact Data(string resource, FactState state, FactSource source, Message summary) =>
        new(FactKind.Data, state, source, summary) { Resource = resource, AgeMs = 0 };

    private VerdictFact OfVolume(ConfiguredVolume volume)
    {
        var view = ViewOf(volume.Name);
        var state = view?.Condition switch
        {
            DatabaseCondition.Protected => Holds,
            DatabaseCondition.Degraded or DatabaseCondition.Blocked => Fails,
            _ => Missing,
        };
        return Data(volume.Name, state, FactSource.Volume, view?.Verdict ?? Unasked(volume.Name));
    }

    private IEnumerable<ConfiguredVolume> VolumesOf(JudgedService service) => _volumes.Where(volume =>
        Needs(service, volume.Name) || service.Tops.Any(top => volume.Users.Contains(top.Id, StringComparer.Ordinal)));

    private bool Needs(JudgedService service, string storage)
    {
        if (!_bound.TryGetValue(storage, out var bound))
        {
            bound = [with(StringComparer.Ordinal), storage, .. Relations.BoundTo([storage])];
            _bound[storage] = bound;
        }

        return service.Ids.Overlaps(bound);
    }
}

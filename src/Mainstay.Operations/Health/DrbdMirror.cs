using System.Globalization;
using Mainstay.Api;
using Mainstay.Operations.Health.Rules;
using Mainstay.Scheduler;
using EffectiveResource = Mainstay.Cib.EffectiveResource;

namespace Mainstay.Operations.Health;

/// <summary>
/// A resource of LINBIT's agent. Its monitor succeeds without a disk, so only its promotion scores tell of the disks. The agent gives
/// the last of its four scores to a node whose own disk is up to date, and that is the primary or knows its peer: ocf_linbit_drbd(7).
/// </summary>
/// <param name="Id">The id of the primitive.</param>
/// <param name="Name">The name of DRBD's resource.</param>
/// <param name="Sound">The nodes whose score proves an up-to-date disk.</param>
/// <param name="Lacking">The nodes on which it runs with a lower score.</param>
internal sealed record DrbdMirror(string Id, string Name, List<string> Sound, List<string> Lacking)
{
    private const string UsualScores = "0 10 1000 10000";

    /// <summary>Whether a second node has all data.</summary>
    public FactState State => Sound.Count > 1 ? FactState.Holds : Lacking.Count > 0 ? FactState.Fails : FactState.Missing;

    public Message Summary => State switch
    {
        FactState.Holds => Message.Of(
            "fact-mirror-whole", $"The agent of {Id:resource} reports up-to-date disks on {HealthRules.Few(Sound):nodes}."),
        FactState.Fails => Message.Of(
            "fact-mirror-degraded",
            $"The disk of {Id:resource} on {HealthRules.Few(Lacking):nodes} has failed, is in a resync, or is cut off from its peer."),
        _ => Message.Of("fact-mirror-unproven", $"The promotion scores of {Id:resource} do not show that two disks are up to date."),
    };

    public static List<DrbdMirror> AllOf(ClusterFacts cluster) =>
    [
        .. from primitive in EffectiveResource.Primitives(cluster.Cib.Section("resources"))
           where primitive is { Provider: "linbit", Type: "drbd" }
           select Read(cluster, primitive),
    ];

    /// <summary>Only a running cluster has these findings, because the scores in a forecast are mere assumptions.</summary>
    public static IEnumerable<HealthFinding> Find(ClusterFacts cluster) =>
        from mirror in cluster.Mirrors
        where cluster.Status is not null && mirror.State == FactState.Fails
        select new HealthFinding("mirror-degraded", HealthSeverity.Warning, HealthArea.Service, mirror.Summary)
        {
            Resource = mirror.Id,
            Node = mirror.Lacking[0],
            Command = HealthRules.Command("drbdadm dstate", mirror.Name),
        };

    private static DrbdMirror Read(ClusterFacts cluster, EffectiveResource primitive)
    {
        var scores = (primitive.Parameter("adjust_master_score") ?? UsualScores)
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(Number)
            .ToList();

        // Equal scores cannot be told apart.
        var best = scores is [_, _, _, > 0 and var last] && scores.Count(score => score == last) == 1 ? last : (long?)null;
        var nodes = cluster.State.Resources.SelectMany(ResourceStatus.Primitives)
            .Where(instance => ResourceFamily.ConfiguredId(instance) == primitive.Id)
            .SelectMany(instance => instance.ActiveNodes)
            .Where(node => node is { Online: true, Unclean: false })
            .Distinct()
            .ToLookup(node => IsSound(node.Attributes.GetValueOrDefault($"master-{primitive.Id}")), node => node.Name);
        return new DrbdMirror(primitive.Id, primitive.Parameter("drbd_resource") ?? primitive.Id, [.. nodes[true]], [.. nodes[false]]);

        bool? IsSound(string? score) => best is null || score is null ? null : Number(score) == best;
    }

    private static long? Number(string text) => long.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;
}

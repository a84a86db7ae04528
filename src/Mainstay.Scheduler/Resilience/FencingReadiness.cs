using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>How the other nodes would fence a node.</summary>
/// <param name="CanBeFenced">Whether they have a means that may work.</param>
/// <param name="Means">
/// Ids of devices, or <see cref="FencingMeans.Watchdog"/>. With a topology, these are the devices of the first level
/// that works, and all are needed. Without one, any of them is enough. A guest node has the resource that it runs in.
/// </param>
/// <param name="Doubts">Why the means may fail. Empty if no problem is known.</param>
public sealed record FencingPath(bool CanBeFenced, IReadOnlyList<string> Means, IReadOnlyList<Message> Doubts)
{
    internal static FencingPath None { get; } = new(CanBeFenced: false, [], []);
}

/// <summary>Determines whether each node could be fenced now. It plans nothing, so it is cheap.</summary>
/// <param name="cib">The CIB in the form of the newest schema; not changed.</param>
/// <param name="state">The same CIB, read with <see cref="PlannerOptions.ReadsConstraints"/>.</param>
/// <param name="now">The time for rules, seconds since 1970.</param>
/// <param name="live">Facts about the running cluster that are not in its CIB, or null for a CIB file.</param>
public sealed class FencingReadiness(CibDocument cib, ClusterState state, long now, LiveFacts? live)
{
    private readonly FenceCoverage _coverage = new(cib, new FencingMeans(cib, now), now, live);

    /// <summary>
    /// How the other online nodes would fence a node. Neither quorum nor <c>fencing-enabled</c> is considered.
    /// </summary>
    public FencingPath Of(string node)
    {
        if (state.FindNode(node) is not { } target) return FencingPath.None;
        if (!target.IsGuest) return _coverage.PathTo(state, target, [target]);
        var carrier = LostNodes.CarrierOf(state, target);
        return new FencingPath(CanBeFenced: true, carrier is null ? [] : [carrier.Id], []);
    }
}

using Mainstay.Scheduler;
using CibDocument = Mainstay.Cib.CibDocument;

namespace Mainstay.Operations.Health;

/// <summary>The devices that a drill has proven. The cluster names only the last one that it has run for the fencing.</summary>
/// <param name="Proven">The devices that have certainly worked.</param>
/// <param name="PassedOver">The devices that the cluster tries before those, and that have not fenced the node.</param>
internal sealed record DrillScope(IReadOnlyList<string> Proven, IReadOnlyList<string> PassedOver)
{
    public static DrillScope Of(CibDocument cib, FencingMeans means, string node, string device)
    {
        // A device such as fence_kdump fails in every drill, as it should.
        var candidates = means.Devices.Where(other => other.IsMeans && other.Covers(node) != false).Select(other => other.Id).ToList();
        var levels = FencingTopology.LevelsFor(cib, node).Select(level => level.Devices).ToList();

        // Without levels, the devices have no fixed order. Only the watchdog always comes last.
        if (levels.Count == 0) return new DrillScope([device], device == FencingMeans.Watchdog ? candidates : []);

        // Any level that has the device may be the one that has succeeded.
        var possible = levels.FindAll(HasDevice);
        List<string> proven = possible is [var first, ..] ? [.. first.Where(IsInAllPossible)] : [device];
        var earlier = levels.TakeWhile(level => !HasDevice(level)).SelectMany(level => level);
        return new DrillScope(proven, [.. earlier.Intersect(candidates, StringComparer.Ordinal).Except(proven, StringComparer.Ordinal)]);

        bool HasDevice(IReadOnlyList<string> level) => level.Contains(device, StringComparer.Ordinal);

        bool IsInAllPossible(string id) => possible.TrueForAll(level => level.Contains(id, StringComparer.Ordinal));
    }

    /// <summary>Says that devices were passed over; null if none was.</summary>
    public Message? DescribeGap(string node) => PassedOver.Count == 0 ? null : Message.Of(
        "drill-proof-partial",
        $"The drill of {node:node} has proven only {Message.Join(ListStyle.And, Proven):proven}. The cluster tries "
        + $"{Message.Join(ListStyle.And, PassedOver):devices} first, and that has not fenced the node.");
}

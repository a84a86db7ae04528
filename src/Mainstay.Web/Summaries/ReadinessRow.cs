namespace Mainstay.Web.Summaries;

/// <summary>The readiness of a node for all primitives of a resource.</summary>
/// <param name="Name">The node or the service that the row stands for.</param>
/// <param name="State">The worst state of a primitive.</param>
/// <param name="IsRunning">Whether all primitives run there.</param>
/// <param name="LastRanAt">When all primitives last ran there; null if one of them has no record.</param>
/// <param name="Reasons">The findings about these primitives on that node.</param>
public sealed record ReadinessRow(
    string Name, ReadinessState State, bool IsRunning, long? LastRanAt, IReadOnlyList<Message> Reasons)
{
    /// <summary>One row for each name. The rows that are not ready come first.</summary>
    /// <param name="health">The report.</param>
    /// <param name="nameOf">The row of an entry; null to leave the entry out.</param>
    public static List<ReadinessRow> Of(HealthReport health, Func<ReadinessView, string?> nameOf)
    {
        var findings =
            health.Findings.ToLookup(finding => (finding.Resource, finding.Node), finding => finding.Summary);
        var rows = health.Readiness.GroupBy(nameOf, StringComparer.Ordinal)
            .Where(entries => entries.Key is not null)
            .Select(entries => new ReadinessRow(
                entries.Key!,
                entries.Select(entry => entry.State).MinBy(Rank),
                entries.All(entry => entry.IsRunning),
                entries.All(entry => entry.LastRanAt is not null) ? entries.Min(entry => entry.LastRanAt) : null,
                [.. entries.SelectMany(entry => findings[(entry.Resource, entry.Node)])]));
        return [.. rows.OrderBy(row => Rank(row.State))];
    }

    private static int Rank(ReadinessState state) => state switch
    {
        ReadinessState.NotReady => 0,
        ReadinessState.Ready => 2,
        _ => 1,
    };
}

namespace Mainstay.Manager.Core;

/// <summary>
/// The first node of a new cluster takes changes alone. It cannot know that it is not an emptied node of an existing cluster, so it
/// stores them in term 0, and its configuration ranks below that of any existing cluster.
/// </summary>
internal static class NewCluster
{
    private const long ConfiguredRank = -1;
    private const long UntouchedRank = -2;

    /// <summary>Whether a configuration has never been that of a cluster. An imported one has term 0 too, but it names nodes.</summary>
    public static bool IsNew(long term, Ancestry? ancestry, string xml) =>
        term == 0 && (ancestry is not null || !(Has(xml, "<node ") || Has(xml, "<primitive ")));

    /// <summary>The term with which a configuration competes in an exchange.</summary>
    public static long Rank(long term, Ancestry? ancestry, string xml)
    {
        if (IsNew(term, ancestry, xml)) return ancestry?.Newest is null ? UntouchedRank : ConfiguredRank;

        // Empty nodes with quorum begin terms and store their node names, but such a configuration is not worth
        // keeping.
        var isUntouched = ancestry is { Newest: null, Since: { AdminEpoch: 0, Epoch: 0 } } && !Has(xml, "<primitive ");
        return isUntouched ? UntouchedRank : term;
    }

    /// <summary>The writer escapes angle brackets in values, so a search spares each exchange the parsing of the document.</summary>
    private static bool Has(string xml, string tag) => xml.Contains(tag, StringComparison.Ordinal);
}

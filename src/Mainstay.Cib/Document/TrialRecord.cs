using System.Globalization;
using System.Xml.Linq;

namespace Mainstay.Cib;

/// <summary>
/// Says in the configuration that the next revision is on trial. All nodes store it, so it outlives the node that took
/// the change. Both keeping and rolling back remove it, so only one of the two can happen.
/// </summary>
/// <param name="Id">The id of its property set, which has the revision that added the record.</param>
/// <param name="Deadline">The end of the trial in milliseconds since 1970, or 0 once the rollback has begun.</param>
public sealed record TrialRecord(string Id, long Deadline)
{
    /// <summary>What the id begins with. The number is that of the format.</summary>
    public const string Prefix = "mainstay-trial-1-";

    // A node that is alive rolls its own change back, and reports the result to its caller.
    private const int GraceMs = 10_000;

    /// <summary>The revision that added the record, which is the last one without the change.</summary>
    public string Revision => Id[Prefix.Length..];

    /// <summary>What the client's name ends with in the revision of the change.</summary>
    public string ClientSuffix => $" (trial {Revision})";

    /// <summary>The records of a CIB, the oldest first.</summary>
    public static IEnumerable<TrialRecord> All(XElement root)
    {
        foreach (var set in Sets(root))
        {
            if (set.Value("id") is not { } id || !id.StartsWith(Prefix, StringComparison.Ordinal)) continue;
            var value = set.Element("nvpair")?.Value("value");
            if (long.TryParse(value, CultureInfo.InvariantCulture, out var deadline)) yield return new(id, deadline);
        }
    }

    /// <summary>Whether a rollback needs this revision in the history: it adds a record, or is the next one.</summary>
    public static bool NeedsRevision(CibDocument revision)
    {
        var version = revision.Version;
        string[] names = [$"{version.AdminEpoch}.{version.Epoch}", $"{version.AdminEpoch}.{version.Epoch - 1}"];
        return All(revision.PackedRoot).Any(record => names.Contains(record.Revision, StringComparer.Ordinal));
    }

    /// <summary>Whether any node may roll the change back.</summary>
    public bool IsOverdue(long now) => now - GraceMs >= Deadline;

    /// <summary>The element of this record in a CIB, or null.</summary>
    public XElement? FindIn(XElement root) => Sets(root).FirstOrDefault(set => set.Value("id") == Id);

    /// <summary>Adds this record to a CIB, or updates it there.</summary>
    public void WriteTo(XElement root)
    {
        var pair = new XElement(
            "nvpair",
            new XAttribute("id", Id + "-deadline"),
            new XAttribute("name", Id),
            new XAttribute("value", Deadline));
        var set = new XElement("cluster_property_set", new XAttribute("id", Id), pair);
        if (FindIn(root) is { } old) old.ReplaceWith(set);
        else root.Elements("configuration").Elements("crm_config").First().Add(set);
    }

    private static IEnumerable<XElement> Sets(XElement root) =>
        root.Elements("configuration").Elements("crm_config").Elements("cluster_property_set");
}

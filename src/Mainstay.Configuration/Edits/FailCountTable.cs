using System.Xml.Linq;

namespace Mainstay.Configuration.Edits;

/// <summary>A fail count of the status section.</summary>
/// <param name="Node">Node name.</param>
/// <param name="Resource">Resource; a clone instance where it is unique.</param>
/// <param name="Operation">Operation that failed.</param>
/// <param name="IntervalMs">Its interval.</param>
/// <param name="Value">A number or INFINITY.</param>
public sealed record FailCount(string Node, string Resource, string Operation, long IntervalMs, string Value);

/// <summary>Reads fail counts: transient attributes <c>fail-count-RSC#OP_INTERVAL</c>.</summary>
public static class FailCountTable
{
    private const string Prefix = "fail-count-";

    /// <summary>All fail counts, by node in document order.</summary>
    public static IEnumerable<FailCount> Read(XDocument cib)
    {
        foreach (var state in cib.Root?.Element("status")?.Elements("node_state") ?? [])
        {
            var pairs = state.Elements("transient_attributes").Elements("instance_attributes").Elements("nvpair");
            foreach (var pair in pairs)
            {
                if (Of(state, pair) is { } count) yield return count;
            }
        }
    }

    /// <summary>The fail count in an attribute of a node's state; null if the attribute is something else.</summary>
    public static FailCount? Of(XElement state, XElement pair)
    {
        if (pair.Text("name") is not { } name || !name.StartsWith(Prefix, StringComparison.Ordinal)) return null;
        return pair.Text("value") is { } value ? Parse(state.Text("uname") ?? "", name[Prefix.Length..], value) : null;
    }

    private static FailCount Parse(string node, string key, string value)
    {
        var hash = key.LastIndexOf('#');
        var underscore = key.LastIndexOf('_');
        if (hash <= 0 || underscore < hash) return new FailCount(node, key, "", 0, value);
        var interval = long.TryParse(key[(underscore + 1)..], out var milliseconds) ? milliseconds : 0;
        return new FailCount(node, key[..hash], key[(hash + 1)..underscore], interval, value);
    }
}

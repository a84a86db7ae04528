using System.Xml.Linq;
using Mainstay.Reports;

namespace Mainstay.Cib;

/// <summary>
/// Slips in the parameters that the cluster itself reads of a fence device (spec/fencing.md section 2). Such a slip
/// shows only when a node has to be fenced.
/// </summary>
internal static class DoubtfulFencing
{
    private static readonly char[] s_listSeparators = [',', ' ', '\n', '\r', '\t', ';'];
    private static readonly char[] s_mapSeparators = [';', ' ', '\t', '\n'];
    private static readonly char[] s_entrySeparators = [':', '='];
    private static readonly string[] s_actions = ["reboot", "off", "on", "list", "monitor", "status", "metadata"];
    private static readonly string[] s_units = ["", "s", "sec", "ms", "msec", "us", "usec", "m", "min", "h", "hr"];

    public static CibProblem? OfPair(XElement pair, string name, string value, KnownNodes nodes)
    {
        if (name == "no-quorum-policy") return OfQuorumPolicy(pair, value, nodes);
        if (!name.StartsWith("pcmk_", StringComparison.Ordinal) || !pair.Parent!.Is("instance_attributes")) return null;
        return name switch
        {
            "pcmk_host_list" => OfNames(pair, name, Split(value, s_listSeparators), nodes),
            "pcmk_host_map" => OfMap(pair, name, value, nodes),
            "pcmk_delay_base" when value.Contains(':', StringComparison.Ordinal) => OfMap(pair, name, value, nodes),
            "pcmk_delay_base" => OfTime(pair, name, value),
            _ when name.EndsWith("_action", StringComparison.Ordinal) => OfAction(pair, name, value),

            // IneffectiveSettings reports the values that are no duration at all.
            _ when IsTime(name) && Interval.TryParse(value, out _) => OfTime(pair, name, value),
            _ => null,
        };
    }

    // Two nodes have no majority anyway, and many guides give them this setting.
    private static CibProblem? OfQuorumPolicy(XElement pair, string value, KnownNodes nodes)
    {
        if (!value.Equals("ignore", StringComparison.OrdinalIgnoreCase) || nodes.MemberCount < 3) return null;
        return CibProblem.Warning(
            pair,
            Message.Of("quorum-policy-unsafe", "with no-quorum-policy=ignore, a node that is cut off can fence the healthy ones"),
            Message.Of("advice-quorum-policy", "keep the default, which is 'stop'"));
    }

    private static bool IsTime(string name) =>
        name == "pcmk_delay_max" || name.EndsWith("_timeout", StringComparison.Ordinal);

    private static string[] Split(string text, char[] separators) =>
        text.Split(separators, StringSplitOptions.RemoveEmptyEntries);

    // The fencer is stricter than the scheduler: it ignores a time with a fraction or another unit.
    private static CibProblem? OfTime(XElement pair, string name, string value)
    {
        var isNumber = IntegerText.TryReadLeading(value, out _, out var end);
        if (isNumber && s_units.Contains(value[end..].Trim(), StringComparer.Ordinal)) return null;
        return DoubtfulValues.WithoutEffect(pair, name, value, PartlyReadValues.WholeDuration());
    }

    // An agent may have actions of its own, so only a word close to a usual action is a slip.
    private static CibProblem? OfAction(XElement pair, string name, string value)
    {
        if (s_actions.Contains(value, StringComparer.OrdinalIgnoreCase)) return null;
        if (Suggestion.Nearest(value, s_actions) is not { } meant) return null;
        return CibProblem.Warning(
            pair,
            Message.Of("fence-action-misspelt", $"'{value:value}' in {name:option} is not an action of a fence agent"),
            Message.Of("advice-write-name", $"write '{meant:word}'"));
    }

    private static CibProblem? OfMap(XElement pair, string name, string value, KnownNodes nodes)
    {
        var names = new List<string>();
        foreach (var entry in Split(value, s_mapSeparators))
        {
            var parts = entry.Split(s_entrySeparators, 2);
            if (parts is not [{ Length: > 0 } node, { Length: > 0 } rest] || HidesEntry(rest, nodes))
            {
                return CibProblem.Warning(
                    pair,
                    Message.Of("fence-map-invalid", $"'{entry:value}' in {name:option} is not one NODE:VALUE"),
                    Message.Of("advice-fence-map", "separate the entries by semicolons, as in 'node1:1;node2:2'"));
            }

            if (name == "pcmk_host_map" && IsPlugOfOther(node, rest, nodes))
            {
                return CibProblem.Warning(
                    pair,
                    Message.Of(
                        "fence-map-swapped", $"{name:option} fences {node:node} by switching off {rest:plug}, which is another node"),
                    Message.Of("advice-own-plug", "give each node its own plug"));
            }

            names.Add(node);
        }

        return OfNames(pair, name, [.. names], nodes);
    }

    private static bool IsPlugOfOther(string node, string plug, KnownNodes nodes) =>
        nodes.Contains(node) && nodes.Contains(plug) && !plug.Equals(node, StringComparison.OrdinalIgnoreCase);

    // A comma may also separate the plugs of one node, as in "node1:1,2".
    private static bool HidesEntry(string value, KnownNodes nodes) => value.Split(',').Skip(1)
        .Select(part => part.Split(s_entrySeparators))
        .Any(parts => parts.Length > 1 && (nodes.IsEmpty || nodes.Contains(parts[0])));

    // A device may serve hosts outside the cluster, and it may list a node under two names.
    private static CibProblem? OfNames(XElement pair, string name, string[] listed, KnownNodes nodes)
    {
        foreach (var node in listed.Where(node => !nodes.Contains(node)))
        {
            if (nodes.Resembling(node) is not { } meant) continue;
            if (listed.Contains(meant, StringComparer.OrdinalIgnoreCase)) continue;
            return CibProblem.Warning(
                pair,
                Message.Of(
                    "fence-node-misspelt", $"{name:option} names '{node:node}', which is not a node of the cluster"),
                Message.Of("advice-write-name", $"write '{meant:word}'"));
        }

        return null;
    }
}

using System.Xml.Linq;
using Mainstay.Reports;

namespace Mainstay.Cib;

/// <summary>
/// Names that are close to one that the cluster knows, and values that a cluster option or a node's state cannot have.
/// Users may invent names, so a name that resembles no known one is not a slip.
/// </summary>
public static class MistypedSettings
{
    private static readonly ClusterOption s_nodeSwitch = new("standby", ClusterOptionType.Boolean, "false");

    private static readonly string[] s_operationSettings =
        [.. ResourceOptionTable.OperationNames.Where(name => name is not ("id" or "name"))];

    /// <summary>The slip in an <c>nvpair</c>, or null.</summary>
    public static CibProblem? Of(XElement pair)
    {
        if (pair.Value("name") is not { } name || pair.Parent?.Parent is not { } owner) return null;
        return (owner.Name.LocalName, pair.Parent.Name.LocalName) switch
        {
            ("crm_config", _) => OfClusterOption(pair, name),
            ("node", "instance_attributes") => OfNodeAttribute(pair, name),
            ("op" or "op_defaults", "meta_attributes") => OfName(pair, name, s_operationSettings),
            ("rsc_defaults", "meta_attributes") when name is "timeout" or "interval" or "on-fail" or "record-pending" =>
                Misspelt(pair, name, Message.Of(
                    "advice-operation-defaults",
                    "set it for operations, with 'resource op defaults' or 'op_defaults'")),
            ("primitive", "meta_attributes") => OfName(pair, name, ResourceOptionTable.MetaNames(isCollective: false)),
            ("template" or "group" or "clone" or "master" or "bundle" or "rsc_defaults", "meta_attributes") =>
                OfName(pair, name, ResourceOptionTable.MetaNames(isCollective: true)),
            _ => null,
        };
    }

    /// <summary>The warning about a cluster option that does not exist.</summary>
    public static CibProblem UnknownOption(XElement pair, string name)
    {
        var hint = Suggestion.For(name, ClusterOptions.Names);
        return CibProblem.Warning(pair, Message.Of(
            "property-unknown", $"the cluster has no property '{name:option}'{hint:hint}"));
    }

    internal static CibProblem Misspelt(XElement place, string name, string meant) =>
        Misspelt(place, name, Message.Of("advice-write-name", $"write '{meant:word}'"));

    internal static Message Use(ClusterOption option) => Message.Of(
        "advice-use-expected", $"use {option.Expectation:expected}");

    private static CibProblem Misspelt(XElement place, string name, Message advice) => CibProblem.Warning(
        place, Message.Of("setting-misspelt", $"'{name:option}' is ignored by the cluster"), advice);

    private static CibProblem? OfClusterOption(XElement pair, string name)
    {
        if (ClusterOptions.Find(name) is not { } option)
        {
            return Suggestion.Nearest(name, ClusterOptions.Names) is null ? null : UnknownOption(pair, name);
        }

        if (pair.Value("value") is not { } value || value == "#default" || option.IsValid(value)) return null;
        return CibProblem.Error(
            pair,
            Message.Of(
                "property-value-invalid",
                $"'{value:value}' is not a valid {name:option} value, use {option.Expectation:expected}"));
    }

    private static CibProblem? OfNodeAttribute(XElement pair, string name)
    {
        if (name is not ("standby" or "maintenance")) return null;
        if (pair.Value("value") is not { Length: > 0 } value || s_nodeSwitch.IsValid(value)) return null;
        var cause = Message.Of("node-attribute-value-invalid", $"'{value:value}' is not a valid value of {name:option}");
        return CibProblem.Warning(pair, cause, Use(s_nodeSwitch));
    }

    private static CibProblem? OfName(XElement pair, string name, IEnumerable<string> known)
    {
        if (known.Contains(name, StringComparer.Ordinal)) return null;

        // People also leave out the first word, as in "stickiness".
        var meant = Suggestion.Nearest(name, known)
            ?? known.FirstOrDefault(candidate => candidate.EndsWith("-" + name, StringComparison.Ordinal));
        return meant is null ? null : Misspelt(pair, name, meant);
    }
}

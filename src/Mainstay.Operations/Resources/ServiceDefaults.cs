using System.Xml.Linq;

namespace Mainstay.Operations.Resources;

/// <summary>The meta attributes that suit most services.</summary>
internal static class ServiceDefaults
{
    private static readonly (string Name, string Value, Message Effect)[] s_all =
    [
        ("resource-stickiness", "100", Message.Of("default-stickiness", "A service stays where it runs when a node returns")),
        ("migration-threshold", "3", Message.Of("default-threshold", "A service that has failed three times moves to another node")),
        ("failure-timeout", "5min", Message.Of("default-retry", "A node may try a failed service again after five minutes")),
    ];

    /// <summary>The defaults for which the cluster has no value of its own.</summary>
    public static Dictionary<string, string> MissingIn(XDocument cib) => MissingAmong(CibTree.FindSection(cib, "rsc_defaults"));

    /// <inheritdoc cref="MissingIn"/>
    public static Dictionary<string, string> MissingAmong(XElement? resourceDefaults)
    {
        var present = resourceDefaults?.Descendants("nvpair").Select(pair => pair.Text("name")) ?? [];
        return s_all.Where(setting => !present.Contains(setting.Name, StringComparer.Ordinal))
            .ToDictionary(setting => setting.Name, setting => setting.Value, StringComparer.Ordinal);
    }

    /// <summary>Says what the chosen defaults do.</summary>
    public static IEnumerable<Message> Explain(Func<string, bool> isChosen) => s_all
        .Where(setting => isChosen(setting.Name))
        .Select(setting => Message.Of("default-explained", $"{setting.Effect:effect} ({setting.Name:name}={setting.Value:value})."));
}

using System.Text;
using Mainstay.Hosts;
using Mainstay.Operations.Ring;

namespace Mainstay.Cli.Text.Ring;

/// <summary>A corosync.conf as a summary for people, or as the command that makes it.</summary>
internal static class RingConfigurationText
{
    private const string KnetPrefix = "knet_";

    /// <summary>Returns the name, the nodes, the links and the options of the ring.</summary>
    public static string Summary(CorosyncConf conf)
    {
        var totem = conf.Require("totem");
        var text = new StringBuilder($"Cluster Name: {totem["cluster_name"]}\n");
        if (totem["cluster_uuid"] is { } uuid) text.Append($"Cluster UUID: {uuid}\n");
        text.Append($"Transport: {totem["transport"] ?? "knet"}\nNodes:\n");
        foreach (var node in conf.Require("nodelist").Sections)
        {
            text.Append($"  {node["name"]}:\n");
            foreach (var (link, address) in node.Addresses) text.Append($"    Link {link} address: {address}\n");
            text.Append($"    nodeid: {node["nodeid"]}\n");
        }

        var groups = new RingOptionGroups(conf);
        AppendLinks(text, groups.Links);
        AppendOptions(text, "Transport Options", groups.Transport);
        AppendOptions(text, "Compression Options", groups.Compression);
        AppendOptions(text, "Crypto Options", groups.Crypto);
        AppendOptions(text, "Totem Options", groups.Totem);
        AppendOptions(text, "Quorum Options", groups.Quorum);
        return text.ToString();
    }

    /// <summary>
    /// Returns the <c>pcs cluster setup</c> that gives the same configuration, without a final line feed.
    /// </summary>
    public static string SetupCommand(CorosyncConf conf)
    {
        var totem = conf.Require("totem");
        List<string> lines = [$"pcs cluster setup {ShellScript.Quote(conf.ClusterName)}"];
        foreach (var node in conf.Nodes)
        {
            var addresses = node.Addresses.Select(link => KeyValuePair.Create("addr", link.Address));
            lines.Add($"  {ShellScript.Quote(node.NodeName)} {ShellScript.Pairs(addresses)}");
        }

        lines.Add("  transport");
        lines.Add("  " + ShellScript.Quote(totem["transport"] ?? "knet"));
        AddGroup(totem, "transport", "    ");
        foreach (var link in new RingOptionGroups(conf).Links) AddGroup(link, "link", "    ");
        AddGroup(totem, "compression", "    ");
        AddGroup(totem, "crypto", "    ");
        AddGroup(totem, "totem", "  ");
        AddGroup(conf.Require("quorum"), "quorum", "  ");
        if (totem["cluster_uuid"] is null) lines.Add("  --no-cluster-uuid");
        return string.Join(" \\\n", lines);

        void AddGroup(CorosyncConf section, string group, string indent)
        {
            var options = SetupOptions.Of(section, group, SetupOptions.IsKnet(conf)).ToList();
            if (options.Count > 0 && group != "transport") lines.Add(indent + group);
            lines.AddRange(options.Select(option => $"{indent}  {ShellScript.Pairs([option])}"));
        }
    }

    private static void AppendLinks(StringBuilder text, List<CorosyncConf> links)
    {
        if (links.Count > 0) text.Append("Links:\n");
        foreach (var link in links)
        {
            text.Append($"  Link {link["linknumber"] ?? "0"}:\n");
            foreach (var (key, value) in link.Keys.ByName())
            {
                var name = key.StartsWith(KnetPrefix, StringComparison.Ordinal) ? key[KnetPrefix.Length..] : key;
                text.Append($"    {name}: {value}\n");
            }
        }
    }

    private static void AppendOptions(
        StringBuilder text, string heading, IEnumerable<KeyValuePair<string, string>> options)
    {
        var sorted = options.ByName().ToList();
        if (sorted.Count > 0) text.Append($"{heading}:\n");
        foreach (var (name, value) in sorted) text.Append($"  {name}: {value}\n");
    }
}

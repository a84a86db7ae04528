using System.Xml.Linq;
using Mainstay.Cli.Commands.Pcs.Alerts;
using Mainstay.Cli.Commands.Pcs.Cluster;
using Mainstay.Cli.Commands.Pcs.Properties;
using Mainstay.Cli.Commands.Pcs.Quorum;
using Mainstay.Cli.Commands.Pcs.Resources;
using Mainstay.Cli.Commands.Pcs.Stonith;
using Mainstay.Cli.Commands.Pcs.Tags;
using Mainstay.Cli.Text.Constraints;
using Mainstay.Cli.Text.Scripts;
using Mainstay.Hosts;
using Mainstay.Operations.Definitions;

namespace Mainstay.Cli.Commands.Pcs.Status;

/// <summary><c>config</c>: the whole configuration in text (spec/cli-pcs.md section 14).</summary>
internal static class ConfigCommands
{
    /// <summary><c>config [show]</c>.</summary>
    public static int Show(PcsSession session, IReadOnlyList<string> args)
    {
        if (session.Options["show-as"] is { } grammar) return ShowAs(session, grammar);
        var cib = session.Cib;
        var conf = File.Exists(session.Hosts.RingFile) ? ClusterConfig.Read(session) : null;
        var constraints = ConstraintText.Blocks(ConstraintEdits.All(cib), withIds: true, session.Context.Now);
        var tags = TagCommands.Lines(CibTree.FindSection(cib, "tags")?.Elements("tag") ?? []);
        var quorum = conf is null ? "" : QuorumCommands.Text(conf);
        return session.Print(
        [
            .. Heading(session, cib, conf),
            .. Section("Resources:", ResourceConfig.Lines(session, isFence: false)),
            .. Section("Stonith Devices:", ResourceConfig.Lines(session, isFence: true)),
            .. Section("Fencing Levels:", FencingLevels.Lines(cib)),
            .. Block(heading: null, constraints),
            .. Section("Alerts:", AlertCommands.Lines(cib)),
            .. Section("Resources Defaults:", DefaultsCommands.Lines(session, "rsc_defaults", withIds: true)),
            .. Section("Operations Defaults:", DefaultsCommands.Lines(session, "op_defaults", withIds: true)),
            .. Block(heading: null, ClusterProperties.Lines(session, [])),
            .. Block("Tags:", tags.Select(line => " " + line)),
            .. Section("Quorum:", quorum.Split('\n', StringSplitOptions.RemoveEmptyEntries)),
        ]);
    }

    private static int ShowAs(PcsSession session, string grammar)
    {
        var cib = session.Cib;
        SecretValues.Reveal(session, CibTree.TopResources(cib));
        switch (grammar)
        {
            case "pcs":
                session.Out.Write(ConfigurationScript.Print(session.Context, cib));
                return 0;
            case "crm":
                var objects = CrmObject.All(CibTree.Configuration(cib))
                    .OrderBy(CrmObject.Rank)
                    .ThenBy(CrmObject.Name, StringComparer.Ordinal);
                session.Out.Write(new DefinitionPrinter(new KnownAgents(session.Agents), cib).Print(objects));
                return 0;
            default:
                // The option comes from crm, and has crm's message and exit code.
                var mistake = Report.Error("crm-grammar-unknown", $"--show-as takes pcs or crm, not '{grammar:value}'");
                var line = $"crm: error: {mistake.Text}; 'crm --help' lists the options";
                session.Context.Emit(mistake, line, session.Context.Error);
                return 2;
        }
    }

    private static IEnumerable<string> Heading(PcsSession session, XDocument cib, CorosyncConf? conf)
    {
        var name = conf?.Require("totem")["cluster_name"] ?? ClusterProperties.Value(cib, "cluster-name");
        yield return $"Cluster Name: {name}";
        if (conf is not null)
        {
            yield return session.Heading("Corosync Nodes:", "Ring Nodes:");
            yield return " " + string.Join(' ', conf.Require("nodelist").Sections.Select(node => node["name"]));
        }

        var nodes = string.Join(' ', CibTree.Nodes(cib).Select(node => node.Text("uname"))).TrimEnd();
        yield return session.Heading("Pacemaker Nodes:", "Cluster Nodes:");
        if (nodes.Length > 0) yield return " " + nodes;
    }

    private static List<string> Section(string heading, IEnumerable<string> lines) =>
        Block(heading, ResourceConfigText.Indent(lines));

    private static List<string> Block(string? heading, IEnumerable<string> lines)
    {
        var body = lines.ToList();
        if (body.Count == 0) return [];
        return heading is null ? ["", .. body] : ["", heading, .. body];
    }
}

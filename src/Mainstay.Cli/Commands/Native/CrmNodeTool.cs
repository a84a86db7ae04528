using System.Globalization;
using System.Xml.Linq;
using Mainstay.Cli.Text.Native;
using Mainstay.Client;
using Mainstay.Operations.Local;
using Mainstay.Operations.Nodes;

namespace Mainstay.Cli.Commands.Native;

/// <summary><c>crm_node</c>: this node, its peers and the quorum (spec/agents.md section 14.3).</summary>
internal sealed class CrmNodeTool : ClusterTool
{
    private const int NoHost = 68;

    private static readonly string[] s_commands =
        ["name", "cluster-id", "list", "partition", "quorum", "name-for-id", "remove"];

    /// <inheritdoc/>
    protected override string Name => "crm_node";

    /// <inheritdoc/>
    protected override string Summary => "Show this node, its peers and the quorum";

    /// <inheritdoc/>
    protected override IReadOnlyList<Option> Options { get; } =
    [
        new('n', "name", null, "Show the name of this node"),
        new('i', "cluster-id", null, "Show the id of this node"),
        new('l', "list", null, "Show all known members, past and present"),
        new('p', "partition", null, "Show the members of this partition"),
        new('q', "quorum", null, "Show 1 if this partition has quorum, otherwise 0"),
        new('N', "name-for-id", "ID", "Show the name of the node with this id"),
        new('R', "remove", "NAME", "Remove a stopped node from the cluster's memory"),
        new('f', "force", null, "With --remove: required"),
        new('h', "help-short", null, string.Empty, "help"),
    ];

    /// <inheritdoc/>
    protected override int Execute(ToolContext context, GivenOptions options, NativeOutput output)
    {
        var command = options.Given.LastOrDefault(option => s_commands.Contains(option.Name));
        if (command.Name is null)
        {
            return output.Usage(
                Report.Error(
                    "native-command-missing",
                    "give one of -n, -i, -l, -p, -q, -N ID or -R NAME; --help describes them"));
        }

        // An agent on a remote node knows its name only from its environment.
        if (command.Name == "name" && context.Environment("OCF_RESKEY_CRM_meta_on_node") is { Length: > 0 } name)
        {
            return Info(output, id: 0, name, name);
        }

        var status = LocalManager.Ask(context, static (client, token) => client.GetStatusAsync(token));
        switch (command.Name)
        {
            case "name":
                return Info(output, status.NodeId, status.Node, status.Node);
            case "cluster-id":
                return Info(output, status.NodeId, status.Node, Number(status.NodeId));
            case "name-for-id":
                return NameFor(output, status, command.Value);
            case "remove":
                return Remove(options, output, status, command.Value);
            case "quorum":
                output.Line(status.HaveQuorum ? "1" : "0");
                output.Element(new XElement("cluster-info", new XAttribute("quorum", status.HaveQuorum)));
                return output.Finish(NativeExit.Ok);
            case "partition":
                var present = status.Nodes.Where(NodeRemoval.IsMember).ToList();
                output.Line(string.Join(' ', present.Select(node => node.Name)));
                return List(output, present);
            default:
                foreach (var node in status.Nodes)
                {
                    output.Line($"{Number(node.Id)} {node.Name} {State(node)}");
                }

                return List(output, status.Nodes);
        }
    }

    private static string State(NodeStatus node) => NodeRemoval.IsMember(node) ? "member" : "lost";

    private static string Number(uint id) => id.ToString(CultureInfo.InvariantCulture);

    private static int Info(NativeOutput output, uint id, string name, string shown)
    {
        output.Line(shown);
        output.Element(new XElement("node-info", new XAttribute("nodeid", id), new XAttribute("uname", name)));
        return output.Finish(NativeExit.Ok);
    }

    private static int List(NativeOutput output, IEnumerable<NodeStatus> nodes)
    {
        var elements = nodes.Select(node => new XElement(
            "node",
            new XAttribute("id", node.Id),
            new XAttribute("name", node.Name),
            new XAttribute("state", State(node))));
        output.Element(new XElement("nodes", elements));
        return output.Finish(NativeExit.Ok);
    }

    private static int NameFor(NativeOutput output, ManagerStatus status, string id)
    {
        if (!uint.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
        {
            return output.Usage(Report.Error("native-node-id-invalid", $"'{id:value}' is not a node id: give a number"));
        }

        return status.Nodes.FirstOrDefault(node => node.Id == number) is { } found
            ? Info(output, found.Id, found.Name, found.Name)
            : output.Fail(
                NoHost, Report.Error("native-node-unknown", $"crm_node: Node {id:node} is not known to the cluster"));
    }

    private static int Remove(GivenOptions options, NativeOutput output, ManagerStatus status, string name)
    {
        if (!options.Has("force"))
        {
            return output.Usage(
                Report.Error(
                    "native-needs-force",
                    "The supplied command is considered dangerous. To prevent accidental "
                    + "destruction of the cluster, the --force flag is required in order "
                    + "to proceed.").WithForceNamed());
        }

        NodeRemoval.Remove(output.Context, status, name);
        return output.Finish(NativeExit.Ok);
    }
}

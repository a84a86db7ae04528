using Mainstay.Cli.Text.Native;
using Mainstay.Operations.Nodes;

namespace Mainstay.Cli.Commands.Native;

/// <summary><c>crm_attribute</c>: node attributes, cluster options and defaults.</summary>
internal sealed class CrmAttributeTool : ClusterTool
{
    /// <inheritdoc/>
    protected override string Name => "crm_attribute";

    /// <inheritdoc/>
    protected override string Summary => "Query and change node attributes and cluster options";

    /// <inheritdoc/>
    protected override IReadOnlyList<Option> Options { get; } =
    [
        new('n', "name", "NAME", "The attribute or option"),
        new('P', "pattern", "PATTERN", "All whose names match this regular expression"),
        new('p', "promotion", "RESOURCE",
            "The promotion score of this resource (default: that of OCF_RESOURCE_INSTANCE)", IsOptional: true),
        new('i', "id", "XML_ID", "The attribute of this XML ID"),
        new('s', "set-name", "NAME", "The attribute in this set"),
        new('D', "delete", null, "Delete the attribute or option"),
        new('G', "query", null, "Show its value (default)"),
        new('v', "update", "VALUE", "Set its value; value++ and value+=N count"),
        new('d', "default", "VALUE", "With a query: what to show where nothing is set"),
        new('l', "lifetime", "LIFETIME", "reboot (until the node leaves) or forever"),
        new('N', "node", "NODE", "The node (default: this one)"),
        new('t', "type", "SECTION", "crm_config, rsc_defaults, op_defaults, nodes or status"),
        new('z', "utilization", null, "The node's utilization"),
        new('q', "quiet", null, "Print only the value"),
        new('L', "list-options", "TYPE", "Describe the options of a type: cluster"),
        new('a', "all", null, "With --list-options: advanced ones too"),
        new('W', "wait", "UNTIL",
            "no, local or cluster; the command always waits until the cluster has the value"),
        new('h', "help-short", null, string.Empty, "help"),
        new('Q', "quiet-old", null, string.Empty, "quiet"),
        new('\0', "score", null, string.Empty),
        new('!', "inhibit-policy-engine", null, string.Empty),
        new('U', "uname", "NODE", string.Empty, "node"),
        new('u', "node-uname", "NODE", string.Empty, "node"),
        new('\0', "get-value", null, string.Empty, "query"),
        new('\0', "attr-value", "VALUE", string.Empty, "update"),
        new('\0', "attr-name", "NAME", string.Empty, "name"),
        new('\0', "attr-id", "XML_ID", string.Empty, "id"),
        new('\0', "delete-attr", null, string.Empty, "delete"),
    ];

    /// <inheritdoc/>
    protected override int Execute(ToolContext context, GivenOptions options, NativeOutput output)
    {
        if (options["list-options"] is { } type)
        {
            return OptionListing.Print(output, Name, type, ["cluster"], options.Has("all"));
        }

        if (options["wait"] is not (null or "no" or "local" or "cluster"))
        {
            return output.Usage(Report.Error("native-wait-unknown", "--wait takes no, local or cluster"));
        }

        if (options.Has("name") && options.Has("pattern"))
        {
            return output.Usage(
                Report.Error(
                    "native-name-with-pattern", "Error: --name and --pattern cannot be used at the same time"));
        }

        var target = AttributeOptions.Read(context, options);
        if (options["update"] is { } value)
        {
            AttributeValues.Update(output.Context, target, value);
        }
        else if (options.Has("delete"))
        {
            AttributeValues.Delete(output.Context, target);
        }
        else
        {
            foreach (var pair in AttributeValues.Query(output.Context, target, options["default"]))
            {
                AttributeText.Print(output, target.Section, pair, options.Has("quiet"), target.PairId);
            }
        }

        return output.Finish(NativeExit.Ok);
    }
}

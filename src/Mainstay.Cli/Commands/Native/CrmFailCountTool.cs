using Mainstay.Cli.Text.Native;
using Mainstay.Operations.Local;
using Mainstay.Operations.Nodes;
using Mainstay.Operations.Resources;

namespace Mainstay.Cli.Commands.Native;

/// <summary><c>crm_failcount</c>: how often a resource has failed on a node (spec/cli-crm.md section 6).</summary>
internal sealed class CrmFailCountTool : ClusterTool
{
    /// <inheritdoc/>
    protected override string Name => "crm_failcount";

    /// <inheritdoc/>
    protected override string Summary => "Query and delete fail counts";

    /// <inheritdoc/>
    protected override IReadOnlyList<Option> Options { get; } =
    [
        new('G', "query", null, "Show the fail count (default)"),
        new('D', "delete", null, "Delete the recorded failures"),
        new('r', "resource", "RESOURCE", "The resource (default: OCF_RESOURCE_INSTANCE)"),
        new('n', "operation", "OPERATION", "Only failures of this operation"),
        new('I', "interval", "INTERVAL", "With --operation: only of this interval"),
        new('N', "node", "NODE", "The node (default: this one)"),
        new('q', "quiet", null, "Print only the value"),
        new('Q', "quiet-old", null, string.Empty, "quiet"),
        new('U', "uname", "NODE", string.Empty, "node"),
        new('h', "help-short", null, string.Empty, "help"),
        new('v', "update", "VALUE", string.Empty),
        new('l', "lifetime", "LIFETIME", string.Empty),
        new('\0', "get-value", null, string.Empty, "query"),
        new('\0', "delete-attr", null, string.Empty, "delete"),
    ];

    /// <inheritdoc/>
    protected override int Execute(ToolContext context, GivenOptions options, NativeOutput output)
    {
        var given = options["resource"] ?? context.Environment("OCF_RESOURCE_INSTANCE");
        var resource = ResourceFailCounts.RequireResource(given);
        if (options["update"] is { } update && update != "0")
        {
            return output.Usage(
                Report.Error(
                    "native-fail-count-read-only",
                    "fail counts are counted by the cluster: they can only be queried and deleted"));
        }

        var failures = new ResourceFailCounts(resource, NodeNames.Target(context, options["node"]))
        {
            Operation = options["operation"],
            IntervalMs = options.Has("operation") ? FailureInterval.Parse(options["interval"]) : null,
        };
        if (options.Has("delete") || options.Has("update"))
        {
            CleanupText.Print(output, failures.Delete(output.Context));
        }
        else
        {
            var counts = failures.Read(output.Context);
            if (counts.Count == 0 && !options.Has("quiet"))
            {
                ResourceFailCounts.WarnOfUnknown(output.Context, CibEditor.Open(context).Document.Xml, resource, failures.Node);
            }

            AttributeText.PrintFailCount(output, resource, ResourceFailCounts.Sum(counts), options.Has("quiet"));
        }

        return output.Finish(NativeExit.Ok);
    }
}

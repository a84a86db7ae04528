using Mainstay.Cli.Text.Native;
using Mainstay.Operations.Nodes;

namespace Mainstay.Cli.Commands.Native;

/// <summary><c>crm_standby</c>: the attribute <c>standby</c> of a node (spec/cli-crm.md section 6).</summary>
internal sealed class CrmStandbyTool : ClusterTool
{
    private const string Attribute = "standby";

    /// <inheritdoc/>
    protected override string Name => "crm_standby";

    /// <inheritdoc/>
    protected override string Summary => "Query and change the standby mode of a node, in which it runs no resources";

    /// <inheritdoc/>
    protected override IReadOnlyList<Option> Options { get; } =
    [
        new('G', "query", null, "Show the standby mode (on or off; default)"),
        new('v', "update", "VALUE", "Set the standby mode: on or off"),
        new('D', "delete", null, "Leave the standby mode to its default"),
        new('N', "node", "NODE", "The node (default: this one)"),
        new('l', "lifetime", "LIFETIME", "reboot or forever (default)"),
        new('i', "id", "XML_ID", "The XML ID of the attribute"),
        new('q', "quiet", null, "Print only the value"),
        new('Q', "quiet-old", null, string.Empty, "quiet"),
        new('U', "uname", "NODE", string.Empty, "node"),
        new('h', "help-short", null, string.Empty, "help"),
        new('\0', "get-value", null, string.Empty, "query"),
        new('\0', "attr-value", "VALUE", string.Empty, "update"),
        new('\0', "delete-attr", null, string.Empty, "delete"),
    ];

    /// <inheritdoc/>
    protected override int Execute(ToolContext context, GivenOptions options, NativeOutput output)
    {
        var sections = options["lifetime"] switch
        {
            null => new[] { "nodes", "status" },
            "forever" => ["nodes"],
            "reboot" => ["status"],
            var other => throw CommandFailure.Of(
                "native-lifetime-unknown",
                $"Unknown value for --lifetime: {other:value} (give reboot or forever)",
                exitCode: NativeExit.Usage),
        };
        var node = NodeNames.Target(context, options["node"]);
        var targets = Array.ConvertAll(sections, section => new AttributeTarget
        {
            Section = section,
            Node = node,
            Name = Attribute,
            PairId = options["id"],
            MeansEffective = true,
        });
        if (options["update"] is { } value) Update(output, targets, value);
        else if (options.Has("delete")) Delete(output, targets);
        else Query(output, targets, options.Has("quiet"));
        return output.Finish(NativeExit.Ok);
    }

    // Without a lifetime, a transient attribute must not override the new value.
    private static void Update(NativeOutput output, AttributeTarget[] targets, string value)
    {
        var contrary = targets.Skip(1)
            .Where(target => AttributeValues.Read(output.Context, target).Any(pair => IsOn(pair.Value) != IsOn(value)))
            .ToList();
        contrary.ForEach(target => AttributeValues.Delete(output.Context, target));
        AttributeValues.Update(output.Context, targets[0], value);
    }

    // The transient attribute goes first, so that no warning names it.
    private static void Delete(NativeOutput output, AttributeTarget[] targets)
    {
        foreach (var target in Enumerable.Reverse(targets)) AttributeValues.Delete(output.Context, target);
    }

    private static bool IsOn(string value) => HoldSwitches.HoldOf(Attribute, value) is not null;

    private static void Query(NativeOutput output, AttributeTarget[] targets, bool isQuiet)
    {
        foreach (var target in targets)
        {
            if (AttributeValues.Read(output.Context, target) is not [var pair, ..]) continue;
            AttributeText.Print(output, target.Section, pair, isQuiet);
            return;
        }

        AttributeText.Print(output, targets[^1].Section, NvPair.Unplaced(Attribute, "off"), isQuiet);
    }
}

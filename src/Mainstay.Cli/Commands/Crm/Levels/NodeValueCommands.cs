using Mainstay.Cli.Text.Native;
using Mainstay.Operations.Nodes;

namespace Mainstay.Cli.Commands.Crm.Levels;

/// <summary>The commands of <c>node</c> that set, show and delete a node's values.</summary>
internal static class NodeValueCommands
{
    /// <summary><c>attribute</c>.</summary>
    public static void Attribute(CrmShell shell, string[] args) => Run(shell, args, new() { Section = "nodes" });

    /// <summary><c>utilization</c>.</summary>
    public static void Utilization(CrmShell shell, string[] args) =>
        Run(shell, args, new() { Section = "nodes", IsUtilization = true });

    /// <summary><c>status-attr</c>.</summary>
    public static void TransientAttribute(CrmShell shell, string[] args) =>
        Run(shell, args, new() { Section = "status" });

    private static void Run(CrmShell shell, string[] args, AttributeTarget place)
    {
        switch (args)
        {
            // crmsh 5 sets several values at once.
            case [_, "set", .. var words] when words.All(IsAssignment):
                foreach (var parts in words.Select(word => word.Split('=', 2))) Set(parts[0], parts[1]);
                break;
            case [_, "set", var name, var value]:
                Set(name, value);
                break;
            case [_, "show", var name]:
                Call(name, Show);
                break;
            case [_, "delete", var name]:
                Call(name, (output, target) => AttributeValues.Delete(output.Context, target));
                break;
            default:
                throw ValueCommands.Mistake(args);
        }

        void Set(string name, string value) =>
            Call(name, (output, target) => AttributeValues.Update(output.Context, target, value));

        void Call(string name, Action<NativeOutput, AttributeTarget> work)
        {
            var node = NodeNames.Target(shell.Context, args[0]);
            var target = place with { Node = node, Name = name.Length > 0 ? name : null, MeansEffective = true };
            shell.Context.Out.Write(NativeWording.Attribute.Capture(shell.Context, output => work(output, target)));
            shell.AwaitCluster();
        }
    }

    private static bool IsAssignment(string word) => word.IndexOf('=', StringComparison.Ordinal) > 0;

    // Scripts for crmsh know the first line as Pacemaker 2 printed it.
    private static void Show(NativeOutput output, AttributeTarget target)
    {
        var pairs = AttributeValues.Query(output.Context, target);
        AttributeText.PrintOldForm(output, target.Section, pairs[0]);
        foreach (var pair in pairs.Skip(1)) AttributeText.Print(output, target.Section, pair);
    }
}

using Mainstay.Cli.Text.Native;
using Mainstay.Operations.Resources;

namespace Mainstay.Cli.Commands.Crm.Levels;

/// <summary>The commands of <c>resource</c> that have the form <c>RESOURCE VERB NAME [VALUE]</c>.</summary>
internal static class ResourceValueCommands
{
    /// <summary><c>param</c>.</summary>
    public static void Parameter(CrmShell shell, string[] args) => Run(shell, args, ResourceValueKind.Parameter);

    /// <summary><c>meta</c>.</summary>
    public static void Meta(CrmShell shell, string[] args) => Run(shell, args, ResourceValueKind.Meta);

    /// <summary><c>utilization</c>.</summary>
    public static void Utilization(CrmShell shell, string[] args) => Run(shell, args, ResourceValueKind.Utilization);

    /// <summary><c>secret</c>.</summary>
    public static void Secret(CrmShell shell, string[] args)
    {
        var exitCode = SecretText.Run(
            shell.Context, caller => RunSecret(new ResourceSecrets(caller), args, shell.Context.Out));
        CrmShell.Require(exitCode == NativeExit.Ok);
    }

    private static void Run(CrmShell shell, string[] args, ResourceValueKind kind)
    {
        var id = args[0];
        var target = new ResourceValueTarget(kind, args[2]);
        switch (args)
        {
            case [_, "set", _, var value]:
                NativeWording.Resource.Run(shell.Context, output => ResourceValues.Set(Select(output), target, value));
                break;
            case [_, "show", _]:
                NativeWording.Resource.Run(shell.Context, output =>
                    ResourceValueText.Print(output, id, target.Name, ResourceValues.Get(Select(output), target)));
                break;
            case [_, "delete", _]:
                // crmsh accepts the deletion of a value that does not exist.
                var pairs = CibTree.Outermost(shell.Draft.Resource(id)).Effective().ToXml().Descendants("nvpair");
                if (!pairs.Any(pair => pair.Text("name") == target.Name)) return;
                NativeWording.Resource.Run(shell.Context, output => ResourceValues.Delete(Select(output), target));
                break;
            default:
                throw ValueCommands.Mistake(args);
        }

        shell.AwaitCluster();

        ResourceSelection Select(NativeOutput output) => ResourceSelection.Open(output.Context, id);
    }

    private static void RunSecret(ResourceSecrets secrets, string[] args, TextWriter output)
    {
        var resource = args[0];
        var verb = args[1] == "show" ? "get" : args[1];
        var name = args[2];
        var value = args.ElementAtOrDefault(3);
        switch (verb)
        {
            case "set":
                secrets.Set(resource, name, value);
                break;
            case "get" when value is null:
                output.WriteLine(secrets.Get(resource, name));
                break;
            case "check" when value is null:
                _ = secrets.Get(resource, name);
                break;
            case "stash" when value is null:
                secrets.Stash(resource, name);
                break;
            case "unstash" when value is null:
                secrets.Unstash(resource, name);
                break;
            case "delete" when value is null:
                secrets.Delete(resource, name);
                break;
            default:
                throw SecretText.Usage([verb, resource, .. args[2..]]);
        }
    }
}

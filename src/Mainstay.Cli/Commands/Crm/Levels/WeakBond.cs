using Mainstay.Cli.Commands.Crm.Configure;

namespace Mainstay.Cli.Commands.Crm.Levels;

/// <summary><c>configure assist weak-bond</c>: keeps resources on one node, without one depending on another.</summary>
internal static class WeakBond
{
    /// <summary>Adds a dummy resource, and a colocation of the resources with it.</summary>
    public static void Create(CrmShell shell, string[] resources)
    {
        foreach (var id in resources) shell.Draft.Resource(id);
        var dummy = FreeId(shell, "place-dummy");
        var constraint = FreeId(shell, "place-constraint");
        shell.Context.Out.Write(
            "Create weak bond / independent colocation\nThe following elements will be created:\n"
            + $"   * Colocation constraint, ID: {constraint}\n   * Dummy resource, ID: {dummy}\n");
        if (shell.Context.IsTyped && !shell.Confirm(Message.Of("crm-ask-create", "Create resources?"))) return;
        EditCommands.Define(shell, "primitive", [dummy, "ocf:heartbeat:Dummy"]);
        EditCommands.Define(shell, "colocation", [constraint, "inf:", "(", .. resources, ")", dummy]);
    }

    private static string FreeId(CrmShell shell, string stem)
    {
        var number = 1;
        while (shell.Draft.HasId($"{stem}-{number}")) number++;
        return $"{stem}-{number}";
    }
}

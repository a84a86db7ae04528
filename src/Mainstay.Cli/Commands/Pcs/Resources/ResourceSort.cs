using System.Xml.Linq;

namespace Mainstay.Cli.Commands.Pcs.Resources;

/// <summary>Fence devices have their commands, and all other resources theirs.</summary>
internal static class ResourceSort
{
    /// <summary>Warns of ids of the other sort than the command's first word says.</summary>
    public static void Check(PcsSession session, params IEnumerable<string> ids)
    {
        var isFence = session.Options.Words[0] == "stonith";
        foreach (var id in ids)
        {
            if (CibTree.FindResource(session.Cib, id) is not { } resource || CibTree.IsFenceDevice(resource) == isFence) continue;
            session.Emit(isFence
                ? Report.Warning(
                    "use-resource-commands",
                    $"'{id:id}' is not a stonith resource: use the commands under 'resource' for it")
                : Report.Warning(
                    "use-stonith-commands",
                    $"'{id:id}' is a stonith resource: use the commands under 'stonith' for it"));
        }
    }

    /// <summary>The resource that a command names.</summary>
    public static XElement Find(PcsSession session, string id)
    {
        Check(session, id);
        return session.Resource(id);
    }
}

using Mainstay.Cli.Text;
using Mainstay.Operations.Cluster;

namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary>Writes a node's new name into the CIB, with the checks of pcs.</summary>
internal static class NodeRenaming
{
    /// <summary><c>cluster node rename-cib OLD NEW</c>.</summary>
    public static int InCib(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var old, var name]) throw new UsageFailure();
        Rename(session, old, name);
        return 0;
    }

    /// <summary>Renames as a step of a longer command, during which the cluster has changed its CIB.</summary>
    public static void InFreshCib(PcsSession session, string old, string name)
    {
        // The options of the longer command, such as --wait, do not apply to this step.
        var options = new PcsOptions([], []);
        try
        {
            PcsTool.RunOnPresentCib(
                session.Context,
                () => new PcsSession(session.Context, options),
                (fresh, _) => InCib(fresh, [old, name]));
        }
        catch (CommandFailure failure)
        {
            FailureText.Emit(session.Context, failure);
            throw CommandFailure.Of(
                "rename-cib-first",
                $"the CIB still has '{old:old}': run 'cluster node rename-cib {old:_} {name:node}' before the node "
                + $"starts");
        }
    }

    private static void Rename(PcsSession session, string old, string name)
    {
        var renaming = new CibNodeRenaming(old, name);
        renaming.Check();
        var ring = session.IsLive ? session.Paths.ReadConf() : null;
        if (renaming.Apply(session.Cib, ring, session)) session.Push(PcsPolicy.WholeConfiguration);
    }
}

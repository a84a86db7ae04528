using Mainstay.Manager.Core;
using Mainstay.Operations.Fencing;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Changes;

/// <summary>Refuses the requests that the manager would refuse. It has no dry run for them, so its status decides.</summary>
public static class ManagerRehearsal
{
    /// <summary>Checks a cleanup or a refresh.</summary>
    /// <exception cref="CommandFailure">The manager does not run, or would refuse.</exception>
    public static void Check(OperationContext context, CleanupStep cleanup)
    {
        var known = KnownNodes(context);
        if (cleanup.Scope.Node is { } node && !known.Contains(node)) throw FailureOf(NodeRefusals.UnknownForCleanup(node));
    }

    /// <summary>Checks a fencing.</summary>
    /// <exception cref="CommandFailure">The manager does not run, or would refuse.</exception>
    public static void Check(OperationContext context, FenceNodeStep fencing)
    {
        if (KnownNodes(context).Contains(fencing.Node) || NodeFencing.MayFenceOutsider(context, fencing.Node)) return;
        throw FailureOf(NodeRefusals.UnknownForFencing(fencing.Node));
    }

    /// <summary>Checks the confirmation that a node is off.</summary>
    /// <exception cref="CommandFailure">The manager does not run, or would refuse.</exception>
    public static void Check(OperationContext context, ConfirmOffStep confirmation)
    {
        var target = Status(context).Nodes.FirstOrDefault(node => node.Name.Equals(confirmation.Node, StringComparison.OrdinalIgnoreCase));
        if (target is { Online: true }) throw FailureOf(NodeRefusals.StillAlive(target.Name));
    }

    private static Client.ManagerStatus Status(OperationContext context) =>
        LocalManager.Ask(context, static (client, token) => client.GetStatusAsync(token));

    private static HashSet<string> KnownNodes(OperationContext context)
    {
        var status = Status(context);
        var configured = NodeSection.Names(CibSource.Of(context).Read());
        var running = status.Nodes.Select(node => node.Name).Concat(status.RemoteNodes.Select(node => node.Name));
        return running.Concat(configured).ToHashSet(StringComparer.OrdinalIgnoreCase);
    }

    private static CommandFailure FailureOf(Refused refusal) => new(new Report(ReportSeverity.Error, refusal.Detail!), refusal.Code);
}

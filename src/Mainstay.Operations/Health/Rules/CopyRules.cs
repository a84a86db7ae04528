using Mainstay.Api;
using Mainstay.Operations.Health.Verdicts;
using Mainstay.Operations.Resources;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Finds the services that wait because they may still run where the cluster cannot look.</summary>
internal static class CopyRules
{
    public const string Code = "possible-copy";

    public static IEnumerable<HealthFinding> Find(ClusterFacts cluster) =>
        CopyWaits.Find(cluster.State).Select(copy => FindingOf(cluster, copy));

    /// <summary>The safe way comes first. A wrong confirmation runs the service twice.</summary>
    public static List<WayOut> WaysOut(AwaitedCopy copy)
    {
        var resource = CopyWaits.ResourceOf(copy);
        var confirm = Message.Of(
            "emergency-way-confirm-stopped",
            $"Only if you have made sure that {resource:resource} has stopped on {copy.Node:node}, confirm that");
        var confirmation = new WayOut(WayOutKind.Command, confirm, CopyWaits.ConfirmCommand(copy))
        {
            Node = copy.Node.Name,
            Resource = ResourceFamily.TopOf(copy.Resource).Id,
            Step = ChangeStep.Of("resource refresh", resource, $"node={copy.Node.Name}").With("strict").With("confirm-stopped"),
            IsDangerous = true,
        };
        if (copy.Mark.OldName is not null) return [confirmation];
        var summary = Message.Of("emergency-way-bring-back", $"Bring {copy.Node:node} back, so that the cluster can look there");
        return [Ways.Start(copy.Node) with { Summary = summary }, confirmation];
    }

    private static HealthFinding FindingOf(ClusterFacts cluster, AwaitedCopy copy)
    {
        // A running plan may be about to connect to the node, or to stop the service under its old name.
        var isOutage = !cluster.IsBusy && !CopyWaits.RunsElsewhere(copy);
        var severity = isOutage ? HealthSeverity.Critical : HealthSeverity.Warning;
        var service = ResourceFamily.TopOf(copy.Resource).Id;
        var command = copy switch
        {
            { Mark.OldName: not null } => HealthRules.Command("mainstay explain", service),
            { Node.IsRemoteOrGuest: true } => HealthRules.Command("mainstay explain node", copy.Node.Name),
            _ => HealthRules.Command("mainstay cluster start", copy.Node.Name),
        };
        return new HealthFinding(Code, severity, HealthArea.Service, CopyWaits.Describe(copy))
        {
            Node = copy.Node.Name,
            Resource = service,
            Subject = copy.Mark.Resource,
            Evidence = [CopyWaits.Advise(copy)],
            Command = command,
        };
    }
}

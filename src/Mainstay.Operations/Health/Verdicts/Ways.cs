using Mainstay.Api;
using Mainstay.Operations.Health.Rules;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Health.Verdicts;

/// <summary>The ways out that several causes share.</summary>
internal static class Ways
{
    /// <summary>A command that is complete as it stands, so that a program can offer it as a button.</summary>
    public static WayOut Run(Message summary, ChangeStep step) => new(WayOutKind.Command, summary, CommandOf(step)) { Step = step };

    /// <summary>The command line of a step whose options are flags.</summary>
    public static string CommandOf(ChangeStep step)
    {
        var flags = (step.Options?.Keys ?? []).Order(StringComparer.Ordinal).Select(name => $"--{name}");
        return HealthRules.Command($"mainstay {step.Command}", [.. step.Arguments ?? [], .. flags]);
    }

    public static WayOut ByCommand(HealthFinding finding) =>
        new(WayOutKind.Command, Message.Of("emergency-way-command", "Look into the cause, or remove it"), finding.Command)
        {
            Node = finding.Node,
            Resource = finding.Resource,
        };

    public static WayOut Explain(string resource)
    {
        var summary = Message.Of("emergency-way-explain", $"See why {resource:resource} does not run");
        return new WayOut(WayOutKind.Explain, summary, HealthRules.Command("mainstay explain", resource)) { Resource = resource };
    }

    public static WayOut ExplainNode(string node)
    {
        var summary = Message.Of("emergency-way-explain-node", $"See what the cluster knows of {node:node}");
        return new WayOut(WayOutKind.Explain, summary, HealthRules.Command("mainstay explain node", node)) { Node = node };
    }

    public static WayOut CleanUp(string resource, Message summary) =>
        new(WayOutKind.CleanUp, summary, HealthRules.Command("mainstay resource cleanup", resource)) { Resource = resource };

    public static WayOut StopByHand(string resource)
    {
        var summary = Message.Of("emergency-way-stop", $"Stop {resource:resource} by hand, and then clean it up");
        return CleanUp(resource, summary) with { IsDangerous = true };
    }

    /// <summary>Brings a node back. The cluster's daemons do not run on a remote or guest node.</summary>
    public static WayOut Start(ClusterNode node)
    {
        if (node.IsRemoteOrGuest) return ExplainNode(node.Name);
        var summary = Message.Of("emergency-way-start-node", $"Switch {node:node} on, and start the cluster there");
        return new WayOut(WayOutKind.StartNode, summary, HealthRules.Command("mainstay cluster start", node.Name)) { Node = node.Name };
    }

    public static WayOut EndStandby(ClusterNode node)
    {
        var summary = Message.Of("emergency-way-unstandby", $"End the standby of {node:node}");
        return Run(summary, ChangeStep.Of("node unstandby", node.Name)) with { Node = node.Name };
    }

    public static WayOut EndMaintenance(ClusterNode node)
    {
        var summary = Message.Of("emergency-way-unmaintenance", $"End the maintenance of {node:node}");
        return Run(summary, ChangeStep.Of("node unmaintenance", node.Name)) with { Node = node.Name };
    }
}

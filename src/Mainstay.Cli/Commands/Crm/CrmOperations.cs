using Mainstay.Cli.Text.Native;
using Mainstay.Operations.Local;
using Mainstay.Operations.Resources;

namespace Mainstay.Cli.Commands.Crm;

/// <summary>The operations that several levels of crm call and print in the same way.</summary>
internal static class CrmOperations
{
    /// <summary>Runs the agent's action that a verb names, on this host and without the cluster.</summary>
    public static void RunAgentAction(CrmShell shell, string id, string verb) =>
        NativeWording.Resource.Run(shell.Context, output =>
        {
            var action = DirectAction.Find(verb) ?? throw CommandFailure.Of(
                "command-option-unknown", $"Unknown option {"--force-" + verb:option}", exitCode: NativeExit.Usage);
            var byHand = action with { IsForced = shell.IsForced, MayMoveInMaintenance = true };
            var outcome = AgentActions.RunForResource(output.Context, id, byHand);
            AgentActionText.Print(output, outcome);
            outcome.RequireSuccess();
        });

    /// <summary>Sets a meta attribute at once, without the draft.</summary>
    public static void SetMetaAttribute(CrmShell shell, string id, string name, string value) =>
        NativeWording.Resource.Run(shell.Context, output =>
        {
            var target = new ResourceValueTarget(ResourceValueKind.Meta, name);
            ResourceValues.Set(ResourceSelection.Open(output.Context, id), target, value);
        });

    /// <summary>Waits until the cluster has settled, and says whether it has. A failure is printed.</summary>
    public static bool TryWait(CrmShell shell) => NativeWording.Resource.TryRun(
        shell.Context, output => ClusterSettling.Wait(output.Context, ClusterSettling.DefaultTimeout));

    /// <summary>Prints the problems of the committed configuration, and says whether it has none.</summary>
    public static bool TryVerify(CrmShell shell)
    {
        var isSound = false;
        new NativeWording("crm_verify").TryRun(shell.Context, output =>
        {
            var findings = VerificationFindings.OfCurrentCib(output.Context);
            VerificationText.PrintFindings(output, findings);
            VerificationText.PrintVerdict(output, findings, isVerbose: true);
            isSound = findings.IsSound;
        });
        return isSound;
    }
}

using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Operations.Fencing;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Pcs.Resources;

/// <summary><c>--agent-validation</c>: the agent itself judges the parameters (spec/cli-pcs.md section 6).</summary>
internal static class ValidationByAgent
{
    private const string Action = "validate-all";
    private const int TimeoutMs = 20_000;

    /// <summary>Refuses the parameters of a primitive in the draft if its agent does.</summary>
    /// <param name="session">The command.</param>
    /// <param name="primitive">The primitive.</param>
    /// <param name="original">The primitive before an update.</param>
    public static void Check(PcsSession session, XElement primitive, XElement? original = null)
    {
        if (!session.Options.Has("agent-validation") || ConfiguredAgent.AgentOf(primitive) is not { } agent) return;

        // The checks name a missing or unknown parameter more clearly than an agent does.
        session.CheckDraft(PcsPolicy.Commands);
        if (session.Host.Describe(agent)?.Supports(Action) != true)
        {
            session.Emit(Report.Warning(
                "agent-cannot-validate",
                $"agent '{agent:agent}' offers no action 'validate-all' on this host: it was not asked"));
            return;
        }

        if (Ask(session.Context, agent, primitive) is not var (exitCode, reason)) return;

        // As with pcs, an old fault does not stop an update, which may be a first step to repair it.
        if (original is not null && Ask(session.Context, agent, original) is not null)
        {
            session.Emit(Report.Warning(
                "agent-still-refuses",
                $"The resource was misconfigured before the update, and its agent still refuses it (exit code "
                + $"{exitCode:code}): {reason:reason}"));
            return;
        }

        session.Overridable(Report.Error(
            "agent-refuses-parameters", $"Validation result from agent (exit code {exitCode:code}): {reason:reason}"));
    }

    /// <summary>The agent's refusal, or null if it accepts the parameters.</summary>
    private static (string ExitCode, string Reason)? Ask(ToolContext context, AgentId agent, XElement primitive)
    {
        var resource = primitive.Effective();
        if (agent.Standard == AgentStandard.Stonith)
        {
            var device = DeviceCatalog.Read(resource, context.Now.ToUnixTimeSeconds());
            var answer = FenceDeviceSession.Run(context, device, Action, TimeoutMs);
            return answer.IsSuccess ? null : ($"{answer.ExitStatus}", $"{answer.Reason}");
        }

        var result = AgentCall.Run(context, new ResourceAction
        {
            CallId = 1,
            ResourceId = primitive.Id(),
            Agent = agent,
            Name = Action,
            TimeoutMs = TimeoutMs,
            Parameters = resource.Values("instance_attributes").ToDictionary(),
        });
        if (result.ExitCode == OcfExitCode.Success) return null;
        var reason = result.ExitReason.Length > 0
            ? result.ExitReason
            : (result.StandardError + result.StandardOutput).Trim();
        return ($"{result.ExitCode}", reason);
    }
}

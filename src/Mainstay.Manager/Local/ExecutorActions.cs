using Mainstay.Agents;
using Mainstay.Manager.Core;

namespace Mainstay.Manager.Local;

/// <summary>Translates between the core's actions and those of an executor, on this node or on a remote one.</summary>
internal static class ExecutorActions
{
    public static ResourceAction Of(RunAction run) => new()
    {
        CallId = run.CallId,
        ResourceId = run.ResourceId,
        Agent = AgentId.FromAttributes(run.Class, run.Provider, run.Type),
        Name = run.Name,
        IntervalMs = run.IntervalMs,
        TimeoutMs = run.TimeoutMs,
        StartDelayMs = run.StartDelayMs,
        TurnMs = run.Patience.TurnMs,
        WaitLimitMs = run.Patience.LimitMs,
        Parameters = run.Parameters,
        OnFailBlock = run.OnFailBlock,
        Tag = run.TransitionKey,
    };

    public static ActionOutcome OutcomeOf(ActionResult result, AgentMetadata? metadata) => new()
    {
        TransitionKey = result.Action.Tag,
        ExitCode = result.ExitCode,
        Status = (int)result.Status,
        ExitReason = result.ExitReason,
        LastChange = result.ResultChangeTime,
        ExecTimeMs = result.ExecTimeMs,
        QueueTimeMs = result.QueueTimeMs,
        RestartParameters = RestartParameters(metadata),
        ReloadAction = metadata?.ReloadAction,
        PrivateParameters = metadata is null ? null : [.. metadata.PrivateParameters],
    };

    private static List<string>? RestartParameters(AgentMetadata? metadata)
    {
        if (metadata?.ReloadAction is null) return null;
        var reloadable = metadata.ReloadableParameters.ToHashSet(StringComparer.Ordinal);
        return [.. metadata.Parameters.Select(parameter => parameter.Name).Where(name => !reloadable.Contains(name)).Reverse()];
    }
}

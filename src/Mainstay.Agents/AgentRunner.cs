using Mainstay.Agents.Adoption;
using Mainstay.Agents.BuiltIn;
using Mainstay.Agents.Fencing;
using Mainstay.Agents.Processes;
using Mainstay.Agents.Queueing;
using Mainstay.Agents.Systemd;

namespace Mainstay.Agents;

/// <summary>Begins one run of an agent, whatever its class.</summary>
internal sealed class AgentRunner(AgentRuntime runtime, LocalFencer fencer, RunJournal journal)
{
    private readonly StonithResources _stonith = new(fencer);
    private readonly SecretFiles _secrets = new(runtime.Options.SecretsDirectory);

    /// <summary>Starts the agent. Failures to start come out of the run's outcome.</summary>
    public IAgentRun Begin(BeginRun begin)
    {
        var action = begin.Action;
        var hasSecrets = _secrets.TryResolve(action.ResourceId, begin.Parameters, out var parameters);
        if (!hasSecrets && action.Name != "stop")
        {
            return Ended(RunOutcome.Failed(OcfExitCode.InvalidParameter, ExecutionStatus.NoSecrets, "Unable to load CIB secrets"));
        }

        return new VeiledRun(BeginByStandard(begin, parameters), SecretVeil.Of(begin.Parameters, parameters));
    }

    private IAgentRun BeginByStandard(BeginRun begin, IReadOnlyDictionary<string, string> parameters)
    {
        var action = begin.Action;
        switch (action.Agent.Standard)
        {
            case AgentStandard.Ocf:
                return BeginOcf(begin, parameters);
            case AgentStandard.Lsb:
                return BeginLsb(begin);
            case AgentStandard.Systemd:
                return BeginSystemd(action);
            case AgentStandard.Service:
                return BeginService(begin);
            case AgentStandard.Stonith:
                // The fencer resolves secrets itself each time it runs the device.
                return new TaskRun(token => _stonith.RunAsync(action, begin.Parameters, begin.Timeout, token));
            default:
                return Ended(RunOutcome.Failed(
                    OcfExitCode.NotInstalled, ExecutionStatus.NotInstalled, $"The agent standard of {action.Agent} is not known"));
        }
    }

    /// <summary>Adopts an agent that an earlier manager has started.</summary>
    public IAgentRun Adopt(LeftRun left)
    {
        var action = left.Record.Action;
        var child = runtime.Processes.Adopt(left.Process!.Value, new ProcessSpec
        {
            Path = left.Record.Command[0],
            Environment = runtime.Environment.Base,
            OutputLimit = runtime.Options.OutputLimit,
        });
        _ = _secrets.TryResolve(action.ResourceId, action.Parameters, out var parameters);
        var run = new ProcessRun(child, exit => exit is { ExitStatus: null, Signal: 0 }
            ? new RunOutcome(OcfExitCode.Generic, ExecutionStatus.Unknown, string.Empty, exit.StandardOutput, exit.StandardError)
            : Judge(action, exit, MapOf(action)));
        return new VeiledRun(run, SecretVeil.Of(action.Parameters, parameters));
    }

    private static Func<int, int> MapOf(ResourceAction action) => action switch
    {
        { Agent.Standard: AgentStandard.Ocf } => OcfExitCode.Normalize,
        { Name: "monitor" or "status" } => LsbExitCode.FromStatus,
        _ => LsbExitCode.FromAction,
    };

    /// <summary>A run that has its outcome already.</summary>
    public static TaskRun Ended(RunOutcome outcome) => new(_ => Task.FromResult(outcome));

    private IAgentRun BeginOcf(BeginRun begin, IReadOnlyDictionary<string, string> parameters)
    {
        var action = begin.Action;
        if (RemoteConnection.Is(action.Agent)) return Ended(RemoteConnection.Run(action.Name));
        if (BuiltInAgents.Find(action.Agent) is { } builtIn)
        {
            var call = new BuiltInCall(runtime, action.ResourceId, action.Name, parameters)
            {
                Timeout = begin.Timeout ?? BuiltInCall.DefaultTimeout,
                IsRecurring = action.IsRecurring,
            };
            return new TaskRun(token => builtIn.RunAsync(call, token));
        }

        return runtime.Catalog.FindOcf(action.Agent) is { } path
            ? Start(begin, path, action.Name, runtime.Environment.ForOcf(action, parameters))
            : Ended(RunOutcome.Failed(
                OcfExitCode.NotInstalled,
                ExecutionStatus.NotInstalled,
                $"{action.Agent} is not installed: no {runtime.Catalog.OcfPath(action.Agent)}"));
    }

    private IAgentRun BeginLsb(BeginRun begin)
    {
        var action = begin.Action;
        return runtime.Catalog.FindLsb(action.Agent.Type) is { } path
            ? Start(
                begin,
                path,
                action.Name == "monitor" ? "status" : action.Name,
                new Dictionary<string, string>(runtime.Environment.Base, StringComparer.Ordinal))
            : Ended(RunOutcome.Failed(
                OcfExitCode.NotInstalled,
                ExecutionStatus.NotInstalled,
                $"{action.Agent} is not installed: no {runtime.Catalog.LsbPath(action.Agent.Type)}"));
    }

    private ProcessRun Start(BeginRun begin, string path, string argument, Dictionary<string, string> environment)
    {
        var action = begin.Action;
        var record = journal.Begin(begin, path, argument);
        if (record is not null) environment[RunJournal.Variable] = $"{record.Run} {action.Name} {action.ResourceId}";
        var child = runtime.Processes.Start(new ProcessSpec
        {
            Path = path,
            Arguments = [argument],
            Environment = environment,
            OutputLimit = runtime.Options.OutputLimit,
            OutlivesHost = record is not null && !action.IsRecurring,
            Yields = begin.Yields,
            Started = record is null ? null : record.Started,
        });
        return new ProcessRun(child, exit => Judge(action, exit, MapOf(action)));
    }

    private TaskRun BeginSystemd(ResourceAction action) => new(async token =>
    {
        var actions = new SystemdActions(runtime, action, token);
        if (action.Name == "start") await MissedSyncs.CatchUpAsync(runtime, action, token);
        return await actions.RunAsync();
    });

    private IAgentRun BeginService(BeginRun begin) =>
        runtime.Catalog.FindLsb(begin.Action.Agent.Type) is null ? BeginSystemd(begin.Action) : BeginLsb(begin);

    private RunOutcome Judge(ResourceAction action, ProcessExit exit, Func<int, int> map)
    {
        if (exit.SpawnError != 0) return SpawnFailure.Outcome(action.Agent, exit.SpawnError);
        if (exit.DroppedBytes > 0)
        {
            runtime.Log(
                AgentLogLevel.Warning, action.Key, $"{exit.DroppedBytes} bytes of the agent's output were over the limit and dropped");
        }

        if (exit.ExitStatus is { } status)
        {
            var reason = action.Agent.Standard == AgentStandard.Ocf ? ExitReason.Find(exit.StandardError) : string.Empty;
            if (reason.Length == 0) reason = ExitReason.Guess(action, map(status), exit);
            return new RunOutcome(map(status), ExecutionStatus.Done, reason, exit.StandardOutput, exit.StandardError);
        }

        var interrupted = exit.Signal == 0
            ? "The exit status of the resource agent was lost"
            : ExitReason.Interrupted("Resource agent", exit.Signal);
        return new RunOutcome(OcfExitCode.Generic, ExecutionStatus.Error, interrupted, exit.StandardOutput, exit.StandardError);
    }
}

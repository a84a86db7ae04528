using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Remote.Watchdog;
using Mainstay.RemoteProtocol;

namespace Mainstay.Remote;

/// <summary>
/// Answers the requests of members with this host's executor (spec/remote.md section 4). No reply waits for an agent, because Pacemaker
/// drops a connection whose reply takes 10 s.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "A semaphore holds no resource unless its wait handle is used.")]
internal sealed class ExecutorService(Executor executor, ClientList clients, SelfReset selfReset, RemoteLog log)
{
    private const int NotPermitted = -1;
    private const int NoSuchResource = -19;
    private const int BadProtocol = -71;
    private const int NotSupported = -95;

    /// <summary>Requests are handled one at a time, so that a departing client's cleanup cannot overtake a new client's order.</summary>
    private readonly SemaphoreSlim _turn = new(1);

    private readonly Dictionary<string, AgentId> _agents = new(StringComparer.Ordinal);
    private readonly long _started = Stopwatch.GetTimestamp();
    private int _lastCallId;

    /// <summary>The client that has asked for the present promise.</summary>
    private MemberClient? _promisedTo;

    /// <summary>The value of <c>PCMK_node_start_state</c>, or null.</summary>
    public string? StartState { get; init; }

    /// <summary>Ends the daemon, because the cluster counts on a watchdog that this host does not have.</summary>
    public required Action Refuse { get; init; }

    /// <summary>Serves one client until its connection ends. Whatever it sends can end only that connection.</summary>
    public async Task ServeAsync(RemoteChannel channel, CancellationToken stopping)
    {
        var client = new MemberClient(channel);
        await InTurnAsync(() =>
        {
            clients.Add(client);
            return Task.CompletedTask;
        });
        string? problem = null;
        try
        {
            while (await channel.ReceiveAsync(stopping) is { } request) await InTurnAsync(() => HandleAsync(client, request));
        }
        catch (Exception error)
        {
            problem = error.Message;
        }

        await InTurnAsync(() => clients.Remove(client) ? CancelRecurringAsync() : Task.CompletedTask);
        if (problem is null) log.Info($"{client.Name ?? "A client"} has closed its connection.");
        else if (!stopping.IsCancellationRequested) log.Warning($"The connection of {client.Name ?? "a client"} has ended: {problem}");
    }

    /// <summary>Sends every action result to all clients.</summary>
    public async Task ReportResultsAsync(CancellationToken stopping)
    {
        // A cancelled monitor is reported with its last exit code, which is passed to alert agents.
        var lastCodes = new Dictionary<string, int>(StringComparer.Ordinal);
        await foreach (var result in executor.Results.ReadAllAsync(stopping))
        {
            var isCancelled = result.Status == ExecutionStatus.Cancelled;
            var reported = isCancelled && lastCodes.Remove(result.Action.Key, out var code) ? result with { ExitCode = code } : result;
            if (result.Action.IsRecurring && !isCancelled) lastCodes[result.Action.Key] = result.ExitCode;
            selfReset.NoteResult(result);
            if (!isCancelled) log.Info($"{result.Action.Key}: exit code {result.ExitCode} {result.ExitReason}".TrimEnd());

            // The lock ensures that a result is sent after the reply that gives the action its call id.
            await InTurnAsync(() =>
            {
                clients.Notify(ExecutorMessages.Result(reported));
                return Task.CompletedTask;
            });
        }
    }

    private async Task InTurnAsync(Func<Task> work)
    {
        await _turn.WaitAsync();
        try
        {
            await work();
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>
    /// Cancels all recurring actions, because no member is left to receive a failure. The next member starts the
    /// monitors again.
    /// </summary>
    private async Task CancelRecurringAsync()
    {
        foreach (var action in await executor.GetRecurringAsync())
        {
            await executor.CancelAsync(action.ResourceId, action.Name, action.IntervalMs);
        }
    }

    private async Task HandleAsync(MemberClient client, XElement request)
    {
        _lastCallId = _lastCallId == int.MaxValue ? 1 : _lastCallId + 1;
        var operation = request.Text(ExecutorMessages.OperationName);
        var data = ExecutorMessages.DataOf(request);
        var resource = data.Text("lrmd_rsc_id") ?? "";
        if (operation == ExecutorOperations.Check)
        {
            CheckWatchdog(data.Text("lrmd_watchdog"));
            _promisedTo = client;
            return;
        }

        if (operation == ExecutorOperations.Execute)
        {
            Execute(client, request, data);
            return;
        }

        client.Reply(request, operation switch
        {
            ExecutorOperations.Hello => await WelcomeAsync(client, request),
            ExecutorOperations.Forward => Forward(client, request),
            ExecutorOperations.Info => Describe(resource),
            ExecutorOperations.Register => await RegisterAsync(resource, ExecutorMessages.ReadAgent(data)),
            ExecutorOperations.Unregister => await UnregisterAsync(resource),
            ExecutorOperations.Cancel => await CancelAsync(resource, data),
            ExecutorOperations.Recurring => await ListRecurringAsync(data.Text("lrmd_rsc_id")),
            ExecutorOperations.ExtendPromise => ExtendPromise(client, data.Count(ExecutorMessages.ResetTimeName)),
            ExecutorOperations.Poke => Announce(ExecutorOperations.Poke, resource: null),
            _ => Reply(NotSupported),
        });
    }

    private XElement Reply(int code, params object?[] content) =>
        new("lrmd_reply", new XAttribute("lrmd_rc", code), new XAttribute("lrmd_callid", _lastCallId), content);

    /// <summary>Notifies all clients of a successful request, and returns the reply.</summary>
    private XElement Announce(string operation, string? resource)
    {
        clients.Notify(new XElement(
            "lrmd_notify",
            new XAttribute("lrmd_rc", 0),
            new XAttribute("lrmd_callid", _lastCallId),
            new XAttribute(ExecutorMessages.OperationName, operation),
            WireXml.Optional("lrmd_rsc_id", resource)));
        return Reply(0);
    }

    private async Task<XElement> WelcomeAsync(MemberClient client, XElement request)
    {
        var started = await executor.GetStartedAsync();
        var running = started.Count > 0 ? string.Join(' ', started.Select(resource => resource.Id)) : null;
        var isKnown = request.Text("lrmd_protocol_version") is [>= '1' and <= '9', ..];
        if (isKnown) client.Name = request.Text("lrmd_clientname");
        if (isKnown && request.Text("lrmd_is_ipc_provider") == "true") clients.AddProvider(client);
        return Reply(
            isKnown ? 0 : BadProtocol,
            new XAttribute(ExecutorMessages.OperationName, ExecutorOperations.Hello),
            new XAttribute("lrmd_clientid", Guid.NewGuid()),
            new XAttribute("lrmd_protocol_version", "1.2"),
            new XAttribute("uptime", (long)Stopwatch.GetElapsedTime(_started).TotalSeconds),
            new XAttribute(ExecutorMessages.MainstayVersionName, RemoteDaemon.Version),
            WireXml.Optional(ExecutorMessages.RunningName, running),
            WireXml.Optional("node_start_state", StartState));
    }

    private XElement Describe(string resource) =>
        _agents.TryGetValue(resource, out var agent) ? Reply(0, [.. ExecutorMessages.Describe(resource, agent)]) : Reply(NoSuchResource);

    private XElement Forward(MemberClient client, XElement request)
    {
        if (ProxyMessage.Read(request) is { } message) client.Take(message);
        return Reply(0);
    }

    /// <summary>
    /// Arms the watchdog as requested. The cluster treats any later reply as a confirmation, so a refusal must end the
    /// connection first.
    /// </summary>
    private void CheckWatchdog(string? time)
    {
        if (selfReset.Promise(time) is not { } problem) return;
        log.Error($"The cluster counts on a watchdog of this host (stonith-watchdog-timeout), but {problem}. The daemon ends.");
        Refuse();
        throw new IOException("the daemon cannot promise to reset this host");
    }

    /// <summary>A late request of a former owner is refused, because the cluster counts on the time of the new connection.</summary>
    private XElement ExtendPromise(MemberClient client, int withinMs)
    {
        if (client != _promisedTo) return Reply(NotPermitted);
        selfReset.Extend(withinMs);
        return Reply(0);
    }

    private async Task<XElement> RegisterAsync(string resource, AgentId agent)
    {
        if (_agents.TryGetValue(resource, out var earlier) && earlier != agent) await executor.ForgetAsync(resource);
        _agents[resource] = agent;
        return Announce(ExecutorOperations.Register, resource);
    }

    private async Task<XElement> UnregisterAsync(string resource)
    {
        _agents.Remove(resource);
        await executor.ForgetAsync(resource, mayStillRun: true);
        return Announce(ExecutorOperations.Unregister, resource);
    }

    private void Execute(MemberClient client, XElement request, XElement data)
    {
        if (!_agents.TryGetValue(data.Text("lrmd_rsc_id") ?? "", out var agent))
        {
            client.Reply(request, Reply(NoSuchResource));
            return;
        }

        var action = ExecutorMessages.ReadAction(data, agent, _lastCallId);
        client.Reply(request, Reply(_lastCallId));
        if (selfReset.TryBegin(action) is not { } problem)
        {
            executor.Submit(action);
            return;
        }

        log.Warning($"{action.Key} is refused: {problem}");
        clients.Notify(ExecutorMessages.Result(new ActionResult
        {
            Action = action,
            ExitCode = OcfExitCode.Generic,
            Status = ExecutionStatus.Error,
            ExitReason = problem,
            Parameters = action.Parameters,
        }));
    }

    private async Task<XElement> CancelAsync(string resource, XElement data)
    {
        if (!_agents.ContainsKey(resource)) return Reply(NoSuchResource);
        var outcome = await executor.CancelAsync(resource, data.Text("lrmd_rsc_action") ?? "", data.Count("lrmd_rsc_interval"));
        return Reply(outcome == CancelOutcome.Unknown ? NotSupported : 0);
    }

    private async Task<XElement> ListRecurringAsync(string? resource)
    {
        var actions = (await executor.GetRecurringAsync()).Where(action => resource is null || action.ResourceId == resource);
        var lists = actions.GroupBy(action => action.ResourceId, StringComparer.Ordinal).Select(group => new XElement(
            "lrmd_rsc",
            new XAttribute("lrmd_rsc_id", group.Key),
            group.Select(action => new XElement(
                "lrmd_rsc_op",
                new XAttribute("lrmd_rsc_action", action.Name),
                new XAttribute("lrmd_rsc_interval", action.IntervalMs),
                new XAttribute("lrmd_timeout", action.TimeoutMs)))));
        return Reply(0, lists);
    }
}

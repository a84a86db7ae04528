using System.Globalization;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// Tracks the actions dispatched to this node and the history of its resources. This data survives the loss of the
/// replicated state in a merge or a ring daemon restart, but not the end of the process.
/// </summary>
/// <param name="nodeName">The name of this member.</param>
/// <param name="nodeId">The node on which the actions run: this member, or a remote node that it is connected to.</param>
internal sealed class LocalExecutor(string nodeName, uint nodeId)
{
    private const int MetadataTimeoutMs = 30_000;

    private readonly NodeRecord _own = new() { Id = nodeId, Name = nodeName };
    private readonly OrdinalMap<InFlightAction> _known = [];
    private readonly OrdinalMap<int> _callIds = [];
    private readonly SortedSet<string> _unanswered = new(StringComparer.Ordinal);

    /// <summary>Recurring actions that have been cancelled and have given no answer yet.</summary>
    private readonly SortedSet<string> _cancelled = new(StringComparer.Ordinal);

    /// <summary>Reloads on a remote node that wait for the meta-data of their agent.</summary>
    private readonly SortedSet<string> _awaitingMetadata = new(StringComparer.Ordinal);

    /// <summary>The name under which each resource's agent has announced its reload.</summary>
    private readonly OrdinalMap<string> _reloadActions = [];
    private int _lastCallId;

    /// <summary>History of this node's resources as of the results this node has seen itself.</summary>
    public OrdinalMap<ResourceHistory> History => _own.History;

    /// <summary>Actions that run and have given no result yet.</summary>
    public IEnumerable<InFlightAction> Pending => _unanswered.Select(key => _known[key]);

    /// <summary>Whether its actions run on a remote node. The state then needs to know the member that reports each result.</summary>
    public bool IsRemote { get; init; }

    /// <summary>The action with a key, while it runs or recurs; otherwise null.</summary>
    public InFlightAction? Find(string transitionKey) => _known.GetValueOrDefault(transitionKey);

    /// <summary>Makes all later call ids higher than those in a history that other members have written.</summary>
    public void ContinueAfter(OrdinalMap<ResourceHistory> histories)
    {
        foreach (var record in histories.Values.SelectMany(history => history.Entries.Values))
        {
            _lastCallId = Math.Max(_lastCallId, record.CallId);
        }
    }

    /// <summary>Takes over the history of a remote node, and the monitors that run on there (spec/remote.md section 6).</summary>
    public void Inherit(OrdinalMap<ResourceHistory> histories)
    {
        foreach (var (resource, history) in histories)
        {
            var own = new ResourceHistory { Class = history.Class, Provider = history.Provider, Type = history.Type };
            _own.History[resource] = own;
            foreach (var (id, record) in history.Entries) own.Entries[id] = record;
            foreach (var record in history.Entries.Values.Where(record => record.IntervalMs > 0))
            {
                _callIds[record.TransitionKey] = record.CallId;
                _known[record.TransitionKey] = new InFlightAction
                {
                    TransitionKey = record.TransitionKey,
                    NodeId = nodeId,
                    Key = record.Key,
                    ResourceId = resource,
                    Class = history.Class,
                    Provider = history.Provider,
                    Type = history.Type,
                    Task = record.Operation,
                    IntervalMs = record.IntervalMs,
                };
            }
        }
    }

    /// <summary>Gives an inherited monitor its parameters, which the history does not hold and the daemon repeats.</summary>
    /// <returns>The monitor; null if there is no such monitor, or if it has its parameters already.</returns>
    public InFlightAction? Complete(string transitionKey, IReadOnlyDictionary<string, string> parameters)
    {
        if (Find(transitionKey) is not { Attributes.Count: 0 } inherited) return null;
        var attributes = new SmallMap<string>();
        foreach (var (name, value) in parameters) attributes[name] = value;
        return _known[transitionKey] = inherited with { Attributes = attributes };
    }

    /// <summary>Takes over an action that this node's last manager began.</summary>
    public InFlightAction Adopt(RunAction run, long wallMs)
    {
        var attributes = new SmallMap<string>();
        foreach (var (name, value) in run.Parameters) attributes[name] = value;
        var action = new InFlightAction
        {
            TransitionKey = run.TransitionKey,
            NodeId = nodeId,
            Key = $"{run.ResourceId}_{run.Name}_{run.IntervalMs.ToString(CultureInfo.InvariantCulture)}",
            ResourceId = run.ResourceId,
            Class = run.Class,
            Provider = run.Provider,
            Type = run.Type,
            Task = run.Name,
            IntervalMs = run.IntervalMs,
            TimeoutMs = run.TimeoutMs,
            Since = wallMs / 1000,
            Attributes = attributes,
        };
        TrackAction(action);
        return action;
    }

    /// <summary>
    /// Cancels the earlier key of the same recurring action. The agent queue continues under the new key, so the
    /// earlier key would never get a result. Returns null if no result is awaited.
    /// </summary>
    public ResultCommand? Supersede(InFlightAction action, long wallMs)
    {
        if (action.IntervalMs == 0) return null;
        var earlier = _known.Values.FirstOrDefault(known =>
            known.TransitionKey != action.TransitionKey && IsRecurring(known, action.ResourceId, action.Task, action.IntervalMs));
        if (earlier is null) return null;
        var isAwaited = _unanswered.Contains(earlier.TransitionKey);
        Drop(earlier.TransitionKey);
        return isAwaited ? Cancelled(earlier.TransitionKey, action.ResourceId, action.Task, action.IntervalMs, wallMs) : null;
    }

    /// <summary>
    /// Runs a dispatched action, unless it is already running. Returns the result if it is known at once.
    /// </summary>
    public ResultCommand? Start(InFlightAction action, long wallMs, CoreOutbox outbox, ActionPatience patience = default)
    {
        if (action.Task == "cancel") return Cancel(action, wallMs, outbox);
        if (_unanswered.Contains(action.TransitionKey)) return null;
        if (action.IntervalMs == 0 && action.Task is not ("monitor" or "notify")) CancelRecurring(action.ResourceId, outbox);
        TrackAction(action);
        var order = OrderFor(action) with { Patience = patience };

        // Only the remote node's own agent can name its reload. This member may lack the agent, or have another version.
        if (IsRemote && action.Task == "reload-agent")
        {
            _awaitingMetadata.Add(action.TransitionKey);
            order = order with { Name = "meta-data", TimeoutMs = MetadataTimeoutMs, StartDelayMs = 0 };
        }

        outbox.Add(order);
        return null;
    }

    /// <summary>Returns the reload that has waited for this outcome to learn its name; null for any other outcome.</summary>
    public RunAction? ResumeReload(ActionOutcome outcome)
    {
        if (!_awaitingMetadata.Remove(outcome.TransitionKey)) return null;
        var reload = OrderFor(_known[outcome.TransitionKey]);
        return reload with { Name = outcome.ReloadAction ?? reload.Name };
    }

    /// <summary>Converts an outcome into a result command; null if the outcome is no longer relevant.</summary>
    /// <param name="outcome">The agent's result.</param>
    /// <param name="wallMs">The time.</param>
    public ResultCommand? Finish(ActionOutcome outcome, long wallMs)
    {
        if (!_known.TryGetValue(outcome.TransitionKey, out var action)) return null;
        var isFirst = _unanswered.Remove(outcome.TransitionKey);
        if (outcome.Status == 1 && !isFirst) return null;

        // The first result may have been in transit when the action was cancelled. The monitor has ended regardless.
        if (action.IntervalMs > 0 && (outcome.Status == 1 || _cancelled.Contains(outcome.TransitionKey)))
        {
            Drop(outcome.TransitionKey);
            return Cancelled(outcome.TransitionKey, action.ResourceId, action.Task, action.IntervalMs, wallMs);
        }

        if (outcome.ReloadAction is { } reloadAction) _reloadActions[action.ResourceId] = reloadAction;
        var command = new ResultCommand
        {
            Time = wallMs,
            NodeId = nodeId,
            ResourceId = action.ResourceId,
            Class = action.Class,
            Provider = action.Provider,
            Type = action.Type,
            OnFail = action.Attribute("CRM_meta_on_fail") ?? "",
            ShutdownLock = action.ShutdownLock,
            Record = Describe(action, outcome),
        };
        var history = _own.History.GetValueOrDefault(action.ResourceId);
        if (ReloadResults.NeedsProbe(action, command.Record, history))
        {
            Drop(outcome.TransitionKey);
            return Cancelled(outcome.TransitionKey, action.ResourceId, action.Task, action.IntervalMs, wallMs);
        }

        command = ReloadResults.KeepRole(command, history);
        command = ResultOrder.After(command, history);
        command = WithOldDigests(command);
        var isFailed = ReplicatedState.IsFailed(command.Record);
        ReplicatedState.ForgetDeparture(_own, command);
        ReplicatedState.Record(_own, command, isFailed);
        if (isFailed && action.IntervalMs > 0)
        {
            // The node may join with this history when the failure has expired. The monitor reports only changes, so its
            // last success would stand for ever. Without that entry the scheduler asks for a fresh result.
            ReplicatedState.RemoveRecurring(_own, action.ResourceId, action.Task, action.IntervalMs);
        }

        if (action.IntervalMs == 0) Drop(outcome.TransitionKey);
        return command;
    }

    /// <summary>Records a success for which no agent has run.</summary>
    public void Assume(ResultCommand result) => ReplicatedState.Record(_own, result, isFailed: false);

    /// <summary>Forgets an action, so that it leaves no result.</summary>
    public void Drop(string transitionKey)
    {
        _known.Remove(transitionKey);
        _callIds.Remove(transitionKey);
        _unanswered.Remove(transitionKey);
        _cancelled.Remove(transitionKey);
        _awaitingMetadata.Remove(transitionKey);
    }

    /// <summary>Forgets a resource. See <see cref="ForgetResource.MayStillRun"/>.</summary>
    public void Forget(string resource, CoreOutbox outbox, bool mayStillRun = false)
    {
        _own.History.Remove(resource);

        // A reload that was planned before a refresh still needs its name.
        if (!mayStillRun) _reloadActions.Remove(resource);
        DropAnswered(action => action.ResourceId == resource && action.IntervalMs > 0);
        outbox.Add(new ForgetResource(resource) { MayStillRun = mayStillRun });
    }

    /// <summary>Forgets the last failure of a resource.</summary>
    public void ForgetFailure(string resource) => _own.History.GetValueOrDefault(resource)?.Entries.Remove($"{resource}_last_failure_0");

    /// <summary>Saves or restores the fields.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(_own.History);
        checkpoint.Keep(_known);
        checkpoint.Keep(_callIds);
        checkpoint.Keep(_unanswered);
        checkpoint.Keep(_cancelled);
        checkpoint.Keep(_awaitingMetadata);
        checkpoint.Keep(_reloadActions);
        checkpoint.Keep(ref _lastCallId);
    }

    private RunAction OrderFor(InFlightAction action) => new()
    {
        CallId = _callIds[action.TransitionKey],
        TransitionKey = action.TransitionKey,
        ResourceId = action.ResourceId,
        Class = action.Class ?? "",
        Provider = action.Provider,
        Type = action.Type ?? "",
        Name = AgentActionOf(action),
        IntervalMs = Clamp(action.IntervalMs),
        TimeoutMs = Clamp(action.TimeoutMs),
        StartDelayMs = Clamp(action.StartDelayMs),
        Parameters = action.Attributes,
        OnFailBlock = string.Equals(action.Attribute("CRM_meta_on_fail"), "block", StringComparison.OrdinalIgnoreCase),
    };

    /// <summary>
    /// A plan always says <c>reload-agent</c>, but an OCF 1.0 agent knows only <c>reload</c>
    /// (spec/agents.md section 2). A reload is planned from a restart digest, and the name comes with the same result.
    /// </summary>
    private string AgentActionOf(InFlightAction action) =>
        action.Task == "reload-agent" ? _reloadActions.GetValueOrDefault(action.ResourceId, action.Task) : action.Task;

    /// <summary>
    /// A demote gets the new parameters, but the service goes on with the old ones. With the new digests in its history, a plan that is
    /// made between the demote and the stop would see no change, and the restart would be lost.
    /// </summary>
    private ResultCommand WithOldDigests(ResultCommand command)
    {
        var record = command.Record;
        if (record.Operation != "demote" || ReplicatedState.IsFailed(record)) return command;
        var last = _own.History.GetValueOrDefault(command.ResourceId)?.Entries.GetValueOrDefault($"{command.ResourceId}_last_0");
        if (last is not { Operation: "start" or "promote" or "monitor", Digest: not null } || last.Digest == record.Digest) return command;
        return command with
        {
            HasOldParameters = true,
            Record = record with
            {
                Digest = last.Digest,
                ForceRestart = last.ForceRestart,
                RestartDigest = last.RestartDigest,
                SecureParameters = last.SecureParameters,
                SecureDigest = last.SecureDigest,
            },
        };
    }

    private void TrackAction(InFlightAction action)
    {
        _known[action.TransitionKey] = action;
        _unanswered.Add(action.TransitionKey);
        _callIds[action.TransitionKey] = ++_lastCallId;
    }

    /// <summary>
    /// Forgets cancelled actions. An action without a result is kept, because its cancelled result must complete its
    /// synapse.
    /// </summary>
    private void DropAnswered(Func<InFlightAction, bool> isMeant)
    {
        foreach (var (key, _) in _known.Where(pair => isMeant(pair.Value)).ToList())
        {
            if (_unanswered.Contains(key)) _cancelled.Add(key);
            else Drop(key);
        }
    }

    private static int Clamp(long value) => (int)Math.Clamp(value, 0, int.MaxValue);

    private static long Number(string? text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var value) ? value : 0;

    private ResultCommand Cancel(InFlightAction action, long wallMs, CoreOutbox outbox)
    {
        var operation = action.Attribute("CRM_meta_operation") ?? "monitor";
        var interval = Number(action.Attribute("CRM_meta_interval"));
        DropAnswered(known => IsRecurring(known, action.ResourceId, operation, interval));
        outbox.Add(new CancelAction(action.ResourceId, operation, Clamp(interval)));
        return Cancelled(action.TransitionKey, action.ResourceId, operation, interval, wallMs);
    }

    /// <summary>Creates the result for a recurring action that has ended without a result of its own.</summary>
    private ResultCommand Cancelled(string transitionKey, string resource, string operation, long interval, long wallMs)
    {
        ReplicatedState.KeepFailureOvercome(_own, resource, operation, interval);
        ReplicatedState.RemoveRecurring(_own, resource, operation, interval);
        return new ResultCommand
        {
            Time = wallMs,
            NodeId = nodeId,
            ResourceId = resource,
            IsCancelled = true,
            Record = new OperationRecord
            {
                TransitionKey = transitionKey,
                Operation = operation,
                IntervalMs = interval,
                Node = IsRemote ? nodeName : "",
            },
        };
    }

    private static bool IsRecurring(InFlightAction known, string resource, string operation, long interval) =>
        known.IntervalMs > 0 && known.ResourceId == resource && known.Task == operation && known.IntervalMs == interval;

    /// <summary>Recurring actions end before anything changes the resource (spec/agents.md section 6.1).</summary>
    private void CancelRecurring(string resource, CoreOutbox outbox)
    {
        var recurring = _known.Values.Where(action => action.IntervalMs > 0 && action.ResourceId == resource).ToList();
        foreach (var action in recurring) outbox.Add(new CancelAction(resource, action.Task, Clamp(action.IntervalMs)));
        DropAnswered(recurring.Contains);
    }

    private OperationRecord Describe(InFlightAction action, ActionOutcome outcome)
    {
        var interval = action.IntervalMs;
        var isReloading = interval == 0 && outcome.RestartParameters is not null && action.Task is not ("stop" or "notify");
        var secrets = outcome.PrivateParameters is { Count: > 0 } names && names.Any(action.Attributes.ContainsKey) ? names : null;
        return new OperationRecord
        {
            Key = $"{action.ResourceId}_{action.Task}_{interval.ToString(CultureInfo.InvariantCulture)}",
            Operation = action.Task,
            IntervalMs = interval,
            TransitionKey = action.TransitionKey,
            CallId = _callIds[action.TransitionKey],
            ExitCode = outcome.ExitCode,
            Status = outcome.Status,
            ExitReason = outcome.ExitReason,
            Node = nodeName,
            LastChange = outcome.LastChange,
            ExecTimeMs = outcome.ExecTimeMs,
            QueueTimeMs = outcome.QueueTimeMs,
            MigrateSource = action.Task is "migrate_to" or "migrate_from" ? action.Attribute("CRM_meta_migrate_source") : null,
            MigrateTarget = action.Task is "migrate_to" or "migrate_from" ? action.Attribute("CRM_meta_migrate_target") : null,
            Digest = OperationDigest.All(action.Attributes, interval),
            ForceRestart = isReloading ? OperationDigest.NameList(outcome.RestartParameters ?? []) : null,
            RestartDigest = isReloading
                ? OperationDigest.Restart(
                    action.Attributes, name => outcome.RestartParameters?.Contains(name, StringComparer.Ordinal) == true)
                : null,
            SecureParameters = secrets is null ? null : OperationDigest.NameList(secrets),
            SecureDigest = secrets is null
                ? null
                : OperationDigest.Secure(action.Attributes, interval, name => secrets.Contains(name, StringComparer.Ordinal)),
        };
    }
}

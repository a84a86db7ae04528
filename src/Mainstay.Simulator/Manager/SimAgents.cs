using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager;

/// <summary>
/// Agents of one node: one action of a resource at a time, in order; recurring monitors; failures on demand. An agent goes on when its
/// manager dies, and the next manager runs nothing for that resource before it has ended (<see cref="SimCluster.IsAdopting"/>).
/// </summary>
internal sealed class SimAgents(SimCluster cluster, SimHost node)
{
    private readonly SortedDictionary<string, SimService> _services = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, RunAction> _started = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, Lane> _lanes = new(StringComparer.Ordinal);
    private int _boot;

    /// <summary>Exit code of the next action with this key (<c>RSC_ACTION</c>), once.</summary>
    public Dictionary<string, int> FailOnce { get; } = new(StringComparer.Ordinal);

    /// <summary>Exit code of every action with this key.</summary>
    public Dictionary<string, int> FailAlways { get; } = new(StringComparer.Ordinal);

    /// <summary>How long an action takes at most, where the cluster's <see cref="SimCluster.Courses"/> say nothing else.</summary>
    public int DurationMs { get; set; } = 20;

    /// <summary>What agents have done, while a log is kept.</summary>
    public List<string> History { get; } = [];

    /// <summary>Whether <see cref="History"/> is kept in a run without a log too, because a judge reads it.</summary>
    public bool KeepsHistory { get; set; }

    /// <summary>What runs on this node, or might.</summary>
    public IEnumerable<SimService> Services => _services.Values;

    /// <summary>The resources that the executor's file lists as running. That file outlives a manager.</summary>
    public List<RunningResource> Started =>
    [
        .. _started.Values.Select(action => new RunningResource(
            action.ResourceId, action.Class, action.Provider, action.Type, action.Parameters)),
    ];

    /// <summary>An agent is at work.</summary>
    public bool IsBusy => _lanes.Values.Any(lane => lane.Running is not null);

    /// <summary>An agent is at work that has begun before a time.</summary>
    public bool IsBusySince(long time) => _lanes.Values.Any(lane => lane.Running?.Began < time);

    public bool IsActive(string resource) => _services.TryGetValue(resource, out var service) && service.Life == ServiceLife.Up;

    public bool IsPromoted(string resource) => _services.TryGetValue(resource, out var service) && service.IsPromoted;

    /// <summary>The service, if there ever was one since the host started.</summary>
    public SimService? Find(string resource) => _services.GetValueOrDefault(resource);

    public SimService Service(string resource)
    {
        if (!_services.TryGetValue(resource, out var service)) _services[resource] = service = new SimService(resource, node);
        return service;
    }

    /// <summary>The service dies by itself.</summary>
    public void Crash(string resource)
    {
        if (!_services.TryGetValue(resource, out var service) || service.Life == ServiceLife.Down) return;
        cluster.Note($"CRASH {resource} on {node.Name}");
        cluster.Notify(checker => checker.Crashed(service));
        service.Die();
        Look(resource);
    }

    /// <summary>The next monitor fails although the service is well.</summary>
    public void FailMonitor(string resource)
    {
        FailOnce[resource + "_monitor"] = 1;
        Look(resource);
    }

    public void PowerOff()
    {
        _boot++;
        _services.Clear();
        _started.Clear();
        _lanes.Clear();
    }

    /// <summary>What the manager had queued goes with it; what runs goes on.</summary>
    public void ManagerGone()
    {
        cluster.Notify(checker => checker.ManagerGone(node));
        foreach (var lane in _lanes.Values)
        {
            lane.Waiting.Clear();
            foreach (var recurring in lane.Recurring) recurring.IsCancelled = true;
            lane.Recurring.Clear();
            lane.Due.Clear();
            if (!cluster.IsAdopting) lane.Running = null;
        }
    }

    /// <summary>A new manager finds what is left over, and kills what has had its time.</summary>
    public void ManagerStarted()
    {
        foreach (var lane in _lanes.Values.ToList())
        {
            if (lane.Running is { } run && IsOverdue(run)) End(lane, run, _boot);
        }
    }

    public void Submit(RunAction action)
    {
        cluster.Notify(checker => checker.Submitted(node, action));
        var lane = LaneOf(action.ResourceId);
        if (action.Name == "stop") CancelAll(lane);
        if (action.IntervalMs > 0)
        {
            AddRecurring(lane, action);
            return;
        }

        lane.Waiting.Enqueue(action);
        Next(lane);
    }

    public void Cancel(string resource, string name, int intervalMs)
    {
        if (!_lanes.TryGetValue(resource, out var lane)) return;
        var found = lane.Recurring.Find(recurring => recurring.Action.Name == name && recurring.Action.IntervalMs == intervalMs);
        if (found is not null) Cancel(lane, found);
    }

    public void Forget(string resource, bool mayStillRun = false)
    {
        if (!mayStillRun) _started.Remove(resource);
        if (_lanes.TryGetValue(resource, out var lane)) CancelAll(lane);
    }

    /// <summary>A remote daemon does this when its last client has gone.</summary>
    public void CancelMonitors()
    {
        foreach (var lane in _lanes.Values) CancelAll(lane);
    }

    /// <summary>Whether a recurring monitor runs for a service.</summary>
    public bool Watches(SimService service) => _lanes.GetValueOrDefault(service.Id)?.Recurring.Count > 0;

    private Lane LaneOf(string resource)
    {
        if (!_lanes.TryGetValue(resource, out var lane)) _lanes[resource] = lane = new Lane(resource);
        return lane;
    }

    private void CancelAll(Lane lane)
    {
        foreach (var recurring in lane.Recurring.ToList()) Cancel(lane, recurring);
    }

    private void Cancel(Lane lane, Recurring recurring)
    {
        recurring.IsCancelled = true;
        lane.Recurring.Remove(recurring);
        lane.Due.Remove(recurring);
        var run = node.Run;
        cluster.At(1, () => Report(run, recurring.Action, exitCode: 0, status: 1));
    }

    private void Next(Lane lane)
    {
        if (lane.Running is not null) return;
        if (lane.Waiting.TryDequeue(out var action))
        {
            Begin(lane, action);
            return;
        }

        if (lane.Due.Count == 0) return;
        var due = lane.Due[0];
        lane.Due.RemoveAt(0);
        Monitor(lane, due);
        Next(lane);
    }

    private void Begin(Lane lane, RunAction action)
    {
        var run = new AgentRun(node, action, cluster.Now, CourseOf(action));
        lane.Running = run;
        cluster.Notify(checker => checker.Begun(run));
        Touch(run);
        if (action.Name == "start") _started[action.ResourceId] = action;
        var boot = _boot;
        var duration = action.StartDelayMs + run.Course.DurationMs;
        if (run.Course.Hangs || (action.TimeoutMs > 0 && duration > action.TimeoutMs + action.StartDelayMs))
        {
            cluster.At(action.StartDelayMs + Math.Max(1, action.TimeoutMs), () => Expire(lane, run, boot));
            return;
        }

        cluster.At(duration, () => Finish(lane, run, boot));
    }

    private AgentCourse CourseOf(RunAction action)
    {
        var key = $"{action.ResourceId}_{action.Name}";
        var duration = cluster.Random.Between((DurationMs / 2) + 1, DurationMs);
        if (!SimAgentType.Of(action.Type).Announces(action.Name))
        {
            cluster.Violate("agent-actions", $"{node.Name} calls the unannounced {action.Name} of {action.ResourceId}");
            return new AgentCourse(duration, SimAgentType.Unimplemented, Hangs: false);
        }

        if (FailOnce.Remove(key, out var once)) return new AgentCourse(duration, once, Hangs: false);
        if (FailAlways.TryGetValue(key, out var always)) return new AgentCourse(duration, always, Hangs: false);
        return cluster.Courses?.Draw(node, action) ?? new AgentCourse(duration, ExitCode: 0, Hangs: false);
    }

    private void Finish(Lane lane, AgentRun run, int boot)
    {
        if (_boot != boot) return;
        if (node.IsPaused)
        {
            node.WhenResumed(() => Finish(lane, run, boot));
            return;
        }

        End(lane, run, boot);
    }

    /// <summary>The time is over: whoever manages the node kills the agent. Without a manager it goes on until there is one.</summary>
    private void Expire(Lane lane, AgentRun run, int boot)
    {
        if (_boot != boot) return;
        if (node.IsPaused)
        {
            node.WhenResumed(() => Expire(lane, run, boot));
            return;
        }

        if (!node.IsRunning && cluster.IsAdopting && lane.Running == run) return;
        End(lane, run, boot);
    }

    private bool IsOverdue(AgentRun run) =>
        run.Action.TimeoutMs > 0 && cluster.Now >= run.Began + run.Action.StartDelayMs + run.Action.TimeoutMs;

    private void End(Lane lane, AgentRun run, int boot)
    {
        if (_boot != boot) return;
        if (run.Action.Name == "start") Service(run.Action.ResourceId).IsStarting = false;
        run.IsTimedOut = run.Course.Hangs || IsOverdue(run);
        run.ExitCode = run.IsTimedOut ? 1 : run.Course.ExitCode != 0 ? Refuse(run) : Do(run);
        run.ExitCode = Misjudge(run.Action) ?? run.ExitCode;
        if ((run.Action.Name, run.ExitCode) is ("stop", 0) or ("monitor", 7)) _started.Remove(run.Action.ResourceId);
        var isRunning = (run.Action.Name, run.ExitCode) is ("start" or "monitor" or "migrate_from", 0 or 8);
        if (isRunning) _started[run.Action.ResourceId] = run.Action;
        if (cluster.IsLogging || KeepsHistory) History.Add($"{run.Action.Name} {run.Action.ResourceId}");
        cluster.Note(
            $"AGENT {run.Action.ResourceId} {run.Action.Name} on {node.Name}: {run.ExitCode}{(run.IsTimedOut ? " (killed)" : "")}");
        cluster.Notify(checker => checker.Ended(run));
        if (lane.Running == run) lane.Running = null;
        if (node.Run == run.ManagerRun) Report(run.ManagerRun, run.Action, run.ExitCode, run.IsTimedOut ? 2 : 0);
        Look(run.Action.ResourceId);
        if (lane.Running is null) Next(lane);
    }

    /// <summary>What an executor with a broken rule reports of a service that can never run; null: the truth.</summary>
    private int? Misjudge(RunAction action) => (cluster.Mutation, action.Name) switch
    {
        _ when cluster.Courses?.Hopeless.ContainsKey(action.ResourceId) != true => null,
        (ManagerMutation.ImpossibleUnitFailsToStop, "stop") => 1,
        (ManagerMutation.SkippedStartSucceeds, "start") => 0,
        _ => null,
    };

    /// <summary>What an action changes as soon as it begins, whatever comes of it.</summary>
    private void Touch(AgentRun run)
    {
        var service = Service(run.Action.ResourceId);
        switch (run.Action.Name)
        {
            case "start" when service.Life == ServiceLife.Down:
                service.Life = ServiceLife.Half;
                service.IsStarting = true;
                break;
            case "promote": service.MayBePromoted = service.Life != ServiceLife.Down; break;
            default: break;
        }

        cluster.Scores?.Begun(run);
    }

    /// <summary>Who finds that it cannot run here at all (not installed, not configured, not permitted) has begun nothing.</summary>
    private int Refuse(AgentRun run)
    {
        if (run.Action.Name == "start" && run.Course.ExitCode is >= 2 and <= 6) Service(run.Action.ResourceId).Die();
        return run.Course.ExitCode;
    }

    /// <summary>What a successful action leaves behind. Returns its exit code.</summary>
    private int Do(AgentRun run)
    {
        var service = Service(run.Action.ResourceId);
        switch (run.Action.Name)
        {
            case "start":
                service.Life = ServiceLife.Up;
                return 0;
            case "stop":
                service.Die();
                return 0;
            case "monitor":
                return service.Health;
            case "promote":
                if (service.Life != ServiceLife.Up) return 7;
                service.IsPromoted = true;
                return 0;
            case "demote":
                if (service.Life != ServiceLife.Up) return 7;
                service.IsPromoted = false;
                service.MayBePromoted = false;
                return 0;
            case "migrate_to":
                return Migrate(service, run.Action.Parameters.GetValueOrDefault("CRM_meta_migrate_target"));
            case "migrate_from":
                return service.Life == ServiceLife.Up ? 0 : 7;
            case "notify" or "meta-data" or "reload" or "reload-agent":
                return 0;
            default:
                return SimAgentType.Unimplemented;
        }
    }

    /// <summary>The service goes on on the other node, without a break.</summary>
    private int Migrate(SimService service, string? target)
    {
        var there = cluster.FindHost(target);
        if (service.Life != ServiceLife.Up || there is not { IsPowered: true, IsPaused: false }) return 1;
        service.Die();
        there.Agents.Service(service.Id).Life = ServiceLife.Up;
        there.Agents.Look(service.Id);
        return 0;
    }

    private void AddRecurring(Lane lane, RunAction action)
    {
        // The same action once more takes the old one's place and reports anew (spec/agents.md section 6.1).
        lane.Recurring.RemoveAll(old =>
        {
            old.IsCancelled |= old.Action.Name == action.Name && old.Action.IntervalMs == action.IntervalMs;
            return old.IsCancelled;
        });
        var recurring = new Recurring(action) { LastRun = cluster.Now - action.IntervalMs };
        lane.Recurring.Add(recurring);
        Schedule(lane, recurring);
    }

    /// <summary>
    /// Something has changed: the monitors will see it at their next turn. Turns at which nothing has changed would tell nothing and are
    /// left out, which makes years affordable.
    /// </summary>
    public void Look(string resource)
    {
        if (!_lanes.TryGetValue(resource, out var lane)) return;
        foreach (var recurring in lane.Recurring) Schedule(lane, recurring);
    }

    private void Schedule(Lane lane, Recurring recurring)
    {
        if (recurring.IsScheduled) return;
        recurring.IsScheduled = true;
        var interval = recurring.Action.IntervalMs;
        var turns = Math.Max(1, (cluster.Now - recurring.LastRun + interval - 1) / interval);
        cluster.At(recurring.LastRun + (turns * interval) - cluster.Now, () => Turn(lane, recurring));
    }

    private void Turn(Lane lane, Recurring recurring)
    {
        if (recurring.IsCancelled) return;
        if (node.IsPaused)
        {
            node.WhenResumed(() => Turn(lane, recurring));
            return;
        }

        if (lane.Running is not null)
        {
            lane.Due.Add(recurring);
            return;
        }

        Monitor(lane, recurring);
    }

    private void Monitor(Lane lane, Recurring recurring)
    {
        recurring.IsScheduled = false;
        recurring.LastRun = cluster.Now;
        var isForced = FailOnce.Remove(lane.Resource + "_monitor", out var code);
        if (!isForced && !FailAlways.TryGetValue(lane.Resource + "_monitor", out code)) code = Service(lane.Resource).Health;
        cluster.Scores?.Repeat(node, recurring.Action);
        if (isForced) Schedule(lane, recurring);
        if (recurring.LastCode == code) return;
        recurring.LastCode = code;
        cluster.Notify(checker => checker.Monitored(node, recurring.Action, code));
        Report(node.Run, recurring.Action, code, 0);
    }

    private void Report(int run, RunAction action, int exitCode, int status) => node.Report(run, action, new ActionOutcome
    {
        TransitionKey = action.TransitionKey,
        ExitCode = exitCode,
        Status = status,
        LastChange = node.WallMs / 1000,
        ExecTimeMs = 1,
        ReloadAction = SimAgentType.Of(action.Type).ReloadAction,
        RestartParameters = cluster.Mutation == ManagerMutation.ReloadRestarts ? null : SimAgentType.Of(action.Type).RestartParameters,
    });

    /// <summary>Everything about one resource on the node, in its order.</summary>
    private sealed class Lane(string resource)
    {
        public string Resource { get; } = resource;

        public Queue<RunAction> Waiting { get; } = new();

        public AgentRun? Running { get; set; }

        public List<Recurring> Recurring { get; } = [];

        /// <summary>Recurring actions whose turn came while another action ran.</summary>
        public List<Recurring> Due { get; } = [];
    }

    private sealed class Recurring(RunAction action)
    {
        public RunAction Action { get; } = action;

        public int? LastCode { get; set; }

        public long LastRun { get; set; }

        public bool IsScheduled { get; set; }

        public bool IsCancelled { get; set; }
    }
}

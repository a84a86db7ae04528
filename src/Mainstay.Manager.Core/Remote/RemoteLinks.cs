namespace Mainstay.Manager.Core;

/// <summary>
/// Implements the connection resources of this member, for which no agent runs (spec/remote.md section 5). The shell
/// does only the I/O. All decisions and deadlines are here, so the simulator and the flight recorder cover them.
/// </summary>
internal sealed partial class RemoteLinks(IRemoteContext context)
{
    private const int RetryPauseMs = 1000;

    /// <summary>No further attempt to connect begins with less time than this left.</summary>
    private const int AttemptMinMs = 3000;

    private const int DefaultTimeoutMs = 20_000;

    /// <summary>
    /// How long to wait for a daemon to return. By then the cluster's own recheck has tried to connect.
    /// </summary>
    private const int DaemonWaitMs = 900_000;

    /// <summary>A timer that fires later than this shows that the manager was busy, and may not have read an answer yet.</summary>
    private const int LateMs = 200;

    private const int ExtensionMs = 2000;

    private static readonly string[] s_restartParameters = ["port", "server", "addr"];

    private readonly OrdinalMap<RemoteLink> _links = [];

    /// <summary>The executor for the node of each open connection.</summary>
    private readonly OrdinalMap<LocalExecutor> _executors = [];

    private readonly SortedSet<(long DueMs, string Node)> _deadlines = new(Comparer<(long DueMs, string Node)>.Create(Compare));
    private long _lastSession;

    public long DeadlineMs => _deadlines.Count == 0 ? long.MaxValue : _deadlines.Min.DueMs;

    private long NowMs => context.Now.MonotonicMs;

    /// <summary>Whether this member is a node's owner, or tries to be.</summary>
    public bool Has(string node) => _links.GetValueOrDefault(node) is { Phase: not LinkPhase.StandingIn };

    /// <summary>Runs an action of a connection resource.</summary>
    public void Run(RunAction action, CoreOutbox outbox)
    {
        var link = _links.GetValueOrDefault(action.ResourceId);
        switch (action.Name)
        {
            case "start" or "migrate_from":
                Open(action, outbox);
                break;
            case "stop":
                Stop(action, link, outbox);
                break;
            case "monitor" when action.IntervalMs > 0:
                Watch(action, link, outbox);
                break;
            case "monitor" when link is { Phase: LinkPhase.HandedOver }:
                // After this answer no plan stops the connection here, so it must end now.
                Drop(link, outbox);
                context.Finish(Outcome(action.TransitionKey, RemoteResults.Inactive), ConnectionChange.HandedOver, facts: null, outbox);
                break;
            case "monitor":
                var isHeld = link?.Phase is LinkPhase.Open or LinkPhase.HandingOver;
                context.Finish(Outcome(action.TransitionKey, isHeld ? RemoteResults.Success : RemoteResults.Inactive), outbox);
                break;
            case "migrate_to":
                ExpectTakeover(action.ResourceId, withinMs: 0);
                WatchHandOver(action, link);
                context.Finish(Outcome(action.TransitionKey, RemoteResults.Success), outbox);
                break;
            case "reload" or "reload-agent":
                context.Finish(Outcome(action.TransitionKey, RemoteResults.Success), outbox);
                break;
            default:
                context.Finish(Outcome(action.TransitionKey, RemoteResults.Unimplemented), outbox);
                break;
        }
    }

    /// <summary>Ends monitors of a resource, if it is a connection. An interval of null stands for all.</summary>
    public void CancelMonitors(string resource, int? intervalMs, CoreOutbox outbox)
    {
        if (!_links.TryGetValue(resource, out var link)) return;
        var planned = link.Monitors.Where(monitor => monitor.IsPlanned);
        foreach (var monitor in planned.Where(monitor => intervalMs is null || monitor.IntervalMs == intervalMs).ToList())
        {
            link.Monitors.Remove(monitor);
            context.Finish(Outcome(monitor.TransitionKey, RemoteResults.Cancelled), outbox);
        }

        Schedule(link);
    }

    /// <summary>
    /// Handles a connection event from the shell. Events of a session that the core has closed are ignored.
    /// </summary>
    public void Take(RemoteInput input, CoreOutbox outbox)
    {
        if (!_links.TryGetValue(input.Session.Node, out var link) || link.Session != input.Session) return;
        switch (input)
        {
            case RemoteOpenedInput opened when link.Phase == LinkPhase.Connecting:
                TakeOpened(link, opened, outbox);
                break;
            case RemoteClosedInput closed when link.Phase == LinkPhase.Connecting:
                TakeFailedAttempt(link, closed, outbox);
                break;
            case RemoteClosedInput when link.Phase == LinkPhase.StandingIn:
                link.RetryMs = NowMs + StandInRetryMs;
                Schedule(link);
                break;
            case RemoteClosedInput closed when link.IsConnected:
                TakeLoss(link, closed.Reason, outbox);
                break;
            case RemoteSignalInput { Signal: RemoteSignal.Alive } when link.Phase == LinkPhase.AwaitingDaemon:
                Remove(link, outbox);
                SendCommand(new RemoteBackCommand(link.Session.Node), outbox);
                break;
            case RemoteSignalInput signal when link.IsConnected:
                TakeSignal(link, signal.Signal, outbox);
                break;
            case RemoteResultInput result when link.IsConnected:
                TakeResult(link, result, outbox);
                break;
            default:
                break;
        }
    }

    /// <summary>Handles every deadline that has passed.</summary>
    public void PassTime(CoreOutbox outbox)
    {
        while (DeadlineMs <= NowMs)
        {
            var link = _links[_deadlines.Min.Node];
            switch (link.Phase)
            {
                case LinkPhase.Pausing: Connect(link, outbox); break;
                case LinkPhase.Connecting: FailStart(link, RemoteResults.Unreachable(link), outbox); break;
                case LinkPhase.AwaitingDaemon: Remove(link, outbox); break;
                case LinkPhase.StandingIn: DialAsStandIn(link, outbox); break;
                default: RunMonitors(link, outbox); break;
            }
        }
    }

    /// <summary>Closes the connection to a node that is fenced, or is to reset itself. Its monitors fail.</summary>
    /// <param name="node">The node.</param>
    /// <param name="stopsAttempts">Whether an attempt to connect fails too.</param>
    /// <param name="outbox">Receives the outputs.</param>
    public void Sever(string node, bool stopsAttempts, CoreOutbox outbox)
    {
        if (!_links.TryGetValue(node, out var link)) return;
        if (link.IsConnected) Fail(link, RemoteResults.Fenced, outbox);
        else if (link.Phase == LinkPhase.StandingIn) Remove(link, outbox);
        else if (stopsAttempts && link.Phase != LinkPhase.AwaitingDaemon) FailStart(link, RemoteResults.Fenced, outbox);
    }

    /// <summary>Saves or restores the connections.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(ref _lastSession);
        checkpoint.Keep(ref _announcement);
        checkpoint.Keep(_links);
        foreach (var (node, link) in _links)
        {
            if (link.ListedMs is { } dueMs) _deadlines.Add((dueMs, node));
            if (!link.IsConnected) continue;
            if (checkpoint.IsRestoring) _executors[node] = NewExecutor(link.NodeId);
            _executors[node].Keep(checkpoint.Of($"{nameof(_executors)}.{node}"));
        }
    }

    private static int Compare((long DueMs, string Node) left, (long DueMs, string Node) right) =>
        left.DueMs != right.DueMs ? left.DueMs.CompareTo(right.DueMs) : string.CompareOrdinal(left.Node, right.Node);

    private static int TimeoutOf(RunAction action) => action.TimeoutMs > 0 ? action.TimeoutMs : DefaultTimeoutMs;

    private void Open(RunAction start, CoreOutbox outbox)
    {
        if (_links.TryGetValue(start.ResourceId, out var earlier)) Drop(earlier, outbox);
        var link = new RemoteLink { Start = start, LimitMs = NowMs + TimeoutOf(start) };
        if (link.Container is null && context.State is { } state)
        {
            link.SelfResetMs = RemoteResets.PromiseMs(state, start.ResourceId, start.Parameters);
        }

        // An earlier announcement does not cover this connection, whose result replaces the recorded time.
        _announcement = null;
        _links[start.ResourceId] = link;
        Connect(link, outbox);
    }

    private void Connect(RemoteLink link, CoreOutbox outbox)
    {
        link.Session = new RemoteSession(link.Start.ResourceId, ++_lastSession);
        link.Phase = LinkPhase.Connecting;
        Schedule(link);
        outbox.Add(new OpenRemote(link.Session, link.Server, link.Port, link.Container is null ? link.SelfResetMs : null));
    }

    private void TakeFailedAttempt(RemoteLink link, RemoteClosedInput closed, CoreOutbox outbox)
    {
        link.Problem = closed.Reason;
        if (closed.IsRefusal)
        {
            FailStart(link, RemoteResults.Refused(closed.Reason), outbox);
        }
        else if (link.LimitMs - NowMs <= AttemptMinMs)
        {
            FailStart(link, RemoteResults.Unreachable(link), outbox);
        }
        else
        {
            link.Phase = LinkPhase.Pausing;
            link.RetryMs = NowMs + RetryPauseMs;
            Schedule(link);
        }
    }

    private void FailStart(RemoteLink link, RemoteResult result, CoreOutbox outbox)
    {
        Remove(link, outbox);
        context.Finish(Outcome(link.Start.TransitionKey, result), outbox);
    }

    private void TakeOpened(RemoteLink link, RemoteOpenedInput opened, CoreOutbox outbox)
    {
        var node = link.Session.Node;
        var isTakeover = link.Start.Name == "migrate_from";
        link.Phase = LinkPhase.Open;
        link.Facts = new ConnectionFacts(link.Container, opened.Daemon, link.SelfResetMs);
        link.NodeId = context.State!.RemoteIdOf(node);
        Schedule(link);

        var executor = _executors[node] = NewExecutor(link.NodeId);
        if (context.State.FindRemote(node) is { } record)
        {
            executor.ContinueAfter(record.History);
            if (isTakeover) executor.Inherit(record.History);
        }

        var change = isTakeover ? ConnectionChange.TakenOver : ConnectionChange.Opened;
        context.Finish(Outcome(link.Start.TransitionKey, RemoteResults.Success), change, link.Facts, outbox, opened.Running);
    }

    private void Stop(RunAction stop, RemoteLink? link, CoreOutbox outbox)
    {
        if (link is not null) Drop(link, outbox);

        // The connection belongs to a lost successor. Reporting its end would erase the node's attributes, such as promotion scores.
        // The state ignores such a report too, but not during an exchange or beside an earlier release.
        var remote = context.State?.FindRemote(stop.ResourceId)?.Remote;
        if (link is { IsConnected: true } && remote is { OwnerLostAt: not null } && remote.LastOwner != context.Identity.NodeId)
        {
            context.Finish(Outcome(stop.TransitionKey, RemoteResults.Success), outbox);
            return;
        }

        var change = link switch
        {
            { Shutdown: ShutdownAnswer.Declined } => ConnectionChange.Released,
            { Phase: LinkPhase.HandedOver } => ConnectionChange.HandedOver,
            _ => ConnectionChange.Closed,
        };
        context.Finish(Outcome(stop.TransitionKey, RemoteResults.Success), change, facts: null, outbox);
        if (change != ConnectionChange.Closed) return;

        // The connection may have ended before its stop. The node still stays offline until its daemon is seen again.
        var isLeaving = link?.Shutdown == ShutdownAnswer.Accepted || context.State?.FindRemote(stop.ResourceId)?.IsShuttingDown == true;
        if (isLeaving) AwaitDaemon(stop, outbox);
    }

    private void AwaitDaemon(RunAction stop, CoreOutbox outbox)
    {
        var link = new RemoteLink
        {
            Start = stop,
            Session = new RemoteSession(stop.ResourceId, ++_lastSession),
            Phase = LinkPhase.AwaitingDaemon,
            LimitMs = NowMs + DaemonWaitMs,
        };
        _links[stop.ResourceId] = link;
        Schedule(link);
        outbox.Add(new AwaitRemote(link.Session, link.Server, link.Port));
    }

    private void Watch(RunAction action, RemoteLink? link, CoreOutbox outbox)
    {
        if (link is null || !IsHeld(link))
        {
            context.Finish(Outcome(action.TransitionKey, RemoteResults.Lost("this member has no connection")), outbox);
            return;
        }

        // A migration that was given up ends with the monitor of the old owner being started again.
        link.Phase = LinkPhase.Open;
        link.Monitors.RemoveAll(monitor => monitor.IntervalMs == action.IntervalMs || !monitor.IsPlanned);
        link.Monitors.Add(new LinkMonitor
        {
            TransitionKey = action.TransitionKey,
            IntervalMs = action.IntervalMs,
            TimeoutMs = TimeoutOf(action),
            DueMs = NowMs + action.StartDelayMs,
        });
        RunMonitors(link, outbox);
    }

    private void RunMonitors(RemoteLink link, CoreOutbox outbox)
    {
        foreach (var monitor in link.Monitors.FindAll(monitor => monitor.DueMs <= NowMs))
        {
            if (!monitor.AwaitsAnswer)
            {
                monitor.AwaitsAnswer = true;
                monitor.IsExtended = false;
                monitor.DueMs = NowMs + monitor.TimeoutMs;
                outbox.Add(new PokeRemote(link.Session));
            }
            else if (!monitor.IsPlanned && IsInMaintenance(link))
            {
                // A maintenance ends the monitors, so the node may be silent.
                monitor.DueMs = NowMs + monitor.TimeoutMs;
            }
            else if (NowMs - monitor.DueMs > LateMs && !monitor.IsExtended)
            {
                monitor.IsExtended = true;
                monitor.DueMs = NowMs + ExtensionMs;
            }
            else
            {
                Fail(link, RemoteResults.Silent, outbox);
                return;
            }
        }

        Schedule(link);
    }

    private void TakeSignal(RemoteLink link, RemoteSignal signal, CoreOutbox outbox)
    {
        switch (signal)
        {
            case RemoteSignal.Alive:
                TakeAnswer(link, outbox);
                break;
            case RemoteSignal.NewClient when link.Phase == LinkPhase.Open && (NowMs < link.TakeoverUntilMs || ExpectsStandIn(link)):
                break;
            case RemoteSignal.NewClient when link.Phase == LinkPhase.Open:
                Fail(link, RemoteResults.Lost("another client has connected to its daemon"), outbox);
                break;
            case RemoteSignal.NewClient:
                link.Phase = LinkPhase.HandedOver;
                break;
            case RemoteSignal.ShutdownRequest when IsHeld(link):
                AnswerShutdown(link, outbox);
                break;
            default:
                break;
        }
    }

    private void TakeAnswer(RemoteLink link, CoreOutbox outbox)
    {
        foreach (var monitor in link.Monitors.Where(monitor => monitor.AwaitsAnswer))
        {
            monitor.AwaitsAnswer = false;
            monitor.DueMs = NowMs + monitor.IntervalMs;
            if (monitor is { IsPlanned: true, HasSucceeded: false })
            {
                context.Finish(Outcome(monitor.TransitionKey, RemoteResults.Success), outbox);
            }

            monitor.HasSucceeded = true;
        }

        Schedule(link);
    }

    private bool IsInMaintenance(RemoteLink link) => context.State?.FindRemote(link.Session.Node)?.Remote?.IsInMaintenance == true;

    private void TakeLoss(RemoteLink link, string reason, CoreOutbox outbox)
    {
        if (!IsHeld(link))
        {
            Drop(link, outbox);
            return;
        }

        if (link.Shutdown != ShutdownAnswer.Declined && !IsInMaintenance(link))
        {
            Fail(link, RemoteResults.Lost(reason), outbox);
            return;
        }

        // In maintenance the daemon may be stopped. The history then shows a stop, so that the node is not fenced
        // later.
        context.RunUnplanned(UnplannedStop(link), outbox);
    }

    /// <summary>Closes an unusable connection, and fails its monitors and pending actions.</summary>
    private void Fail(RemoteLink link, RemoteResult result, CoreOutbox outbox)
    {
        foreach (var monitor in link.Monitors.Where(monitor => monitor.IsPlanned))
        {
            context.Finish(Outcome(monitor.TransitionKey, result), outbox);
        }

        Drop(link, outbox);
        var node = link.Session.Node;
        var text = Message.Of("event-connection-lost", $"The connection to {node:node} has ended: {result.Reason:reason}");
        outbox.Add(new Trace(TraceTopic.Node, text, node) { Level = TraceLevel.Warning });
        SendCommand(new ConnectionLostCommand(node, context.Identity.NodeId), outbox);
    }

    /// <summary>
    /// Closes a connection, and fails its pending actions because their results can no longer arrive.
    /// </summary>
    private void Drop(RemoteLink link, CoreOutbox outbox)
    {
        if (_executors.Remove(link.Session.Node, out var executor))
        {
            foreach (var action in executor.Pending.ToList())
            {
                FailUnanswered(executor, action, RemoteResults.Dropped, outbox);
            }

            context.StopObserving(link.NodeId);
        }

        Remove(link, outbox);
    }

    private void Remove(RemoteLink link, CoreOutbox outbox)
    {
        Unschedule(link);
        link.Monitors.Clear();
        _links.Remove(link.Session.Node);
        outbox.Add(new CloseRemote(link.Session));
    }

    private void Schedule(RemoteLink link)
    {
        Unschedule(link);
        link.ListedMs = link.NextDueMs;
        if (link.ListedMs is { } dueMs) _deadlines.Add((dueMs, link.Session.Node));
    }

    private void Unschedule(RemoteLink link)
    {
        if (link.ListedMs is { } dueMs) _deadlines.Remove((dueMs, link.Session.Node));
        link.ListedMs = null;
    }

    /// <summary>
    /// Sends a command if the ring is connected. Otherwise this member's next hello carries the information.
    /// </summary>
    private void SendCommand(Command command, CoreOutbox outbox)
    {
        if (context.Mode != ReplicaMode.Disconnected) context.Send(command with { Time = context.Now.WallMs }, outbox);
    }

    private ActionOutcome Outcome(string transitionKey, RemoteResult result) => new()
    {
        TransitionKey = transitionKey,
        ExitCode = result.ExitCode,
        Status = result.Status,
        ExitReason = result.Reason,
        LastChange = context.Now.EpochSeconds,
        RestartParameters = s_restartParameters,
    };
}

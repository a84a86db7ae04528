using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager;

/// <summary>One session of a member with a remote daemon: the manager's shell at one end, and TCP in between.</summary>
internal sealed class SimConnection(SimCluster cluster, SimNode member, SimRemoteHost host, RemoteSession session)
{
    private const int DialLimitMs = 10_000;
    private const int KnockPeriodMs = 2000;

    private readonly int _memberRun = member.Run;
    private readonly int _memberBoot = member.Boot;
    private readonly Queue<Action> _toDaemon = new();
    private readonly Queue<Action> _toMember = new();

    /// <summary>The actions of this member that can still have a result, by their transition keys.</summary>
    private readonly SortedDictionary<string, RunAction> _ordered = new(StringComparer.Ordinal);

    private int _hostBoot;
    private bool _isEstablished;
    private bool _isMoving;
    private bool _hasAnsweredShutdown;
    private bool _isAborted;

    public SimNode Member => member;

    /// <summary>The member has not closed its end.</summary>
    public bool IsHeld { get; private set; } = true;

    public bool IsUsable => IsHeld && !host.IsCutFrom(member);

    private bool IsMemberAlive => member.IsPowered && member.Boot == _memberBoot;

    private bool IsHostAlive => host.IsPowered && host.Boot == _hostBoot;

    private bool IsReachable => host.IsPowered && !host.IsCutFrom(member);

    /// <summary>Makes one attempt to connect.</summary>
    public void Open(int watchdogMs)
    {
        var limit = cluster.Now + DialLimitMs;
        cluster.At(cluster.Random.Between(2, 30), () => Dial(watchdogMs, limit));
    }

    /// <summary>Tells the core when the port accepts connections. There is no handshake.</summary>
    public void AwaitListener() => cluster.At(KnockPeriodMs, () =>
    {
        if (!IsHeld) return;
        if (IsReachable && host.IsListening) Tell(new RemoteSignalInput(session, RemoteSignal.Alive));
        else AwaitListener();
    });

    /// <summary>The member closes its end. If it has lost its power, the daemon hears nothing and the connection lingers there.</summary>
    public void Close()
    {
        if (!IsHeld) return;
        IsHeld = false;
        if (!_isEstablished) return;
        cluster.Notify(checker => checker.ManagerGone(host));
        host.ReviewContact();

        // The shell resets a connection with undelivered orders. A cut swallows that reset too.
        _isAborted = _toDaemon.Count > 0 && host.IsCutFrom(member) && !_hasAnsweredShutdown;
        if (_isAborted) _toDaemon.Clear();
        else Request(() => host.Drop(this));
    }

    public void CloseFromDaemon() => Answer(() => End("the daemon has closed the connection"));

    public void Poke() => Request(() => Signal(RemoteSignal.Alive));

    public void ExtendPromise(int watchdogMs) => Request(() => host.ExtendPromise(this, watchdogMs));

    public void AnswerShutdown(bool isAccepted)
    {
        _hasAnsweredShutdown = true;
        Request(() => host.TakeShutdownAnswer(isAccepted));
    }

    public void Signal(RemoteSignal signal) => Answer(() => Tell(new RemoteSignalInput(session, signal)));

    public void Order(CoreOutput order)
    {
        switch (order)
        {
            case RunAction run: Submit(run); break;
            case CancelAction cancel: Request(() => host.Agents.Cancel(cancel.ResourceId, cancel.Name, cancel.IntervalMs)); break;
            case ForgetResource forget: Forget(forget.ResourceId); break;
            default: throw new InvalidOperationException($"unknown order {order}");
        }
    }

    public void Report(RunAction action, ActionOutcome outcome) => Answer(() =>
    {
        var isOwn = _ordered.ContainsKey(action.TransitionKey);
        if (action.IntervalMs == 0 || outcome.Status == 1) _ordered.Remove(action.TransitionKey);
        if (!isOwn && cluster.Mutation == ManagerMutation.InheritedMonitorsIgnored) return;
        Tell(new RemoteResultInput(session, outcome, isOwn ? null : action.Parameters));
    });

    private void Submit(RunAction action)
    {
        var replaced = _ordered.Values.FirstOrDefault(earlier =>
            earlier.IntervalMs > 0 && earlier.IntervalMs == action.IntervalMs && earlier.ResourceId == action.ResourceId);
        if (replaced is not null) _ordered.Remove(replaced.TransitionKey);
        _ordered[action.TransitionKey] = action;
        Request(() => host.Agents.Submit(action));
    }

    /// <summary>The shell cancels its own monitors, and unregisters the resource only if none of its other actions is under way.</summary>
    private void Forget(string resource)
    {
        var actions = _ordered.Values.Where(action => action.ResourceId == resource).ToList();
        foreach (var action in actions.Where(action => action.IntervalMs > 0))
        {
            Request(() => host.Agents.Cancel(resource, action.Name, action.IntervalMs));
        }

        if (actions.TrueForAll(action => action.IntervalMs > 0)) Request(() => host.Agents.Forget(resource, mayStillRun: true));
    }

    private void Dial(int watchdogMs, long limit)
    {
        if (!IsHeld) return;
        if (!IsReachable)
        {
            if (cluster.Now < limit) cluster.At(1000, () => Dial(watchdogMs, limit));
            else End("the port does not answer");
            return;
        }

        if (!host.IsListening)
        {
            End("connection refused");
            return;
        }

        _hostBoot = host.Boot;
        if (host.Accept(this, watchdogMs) is not { } facts)
        {
            End("the host has no watchdog", isRefusal: true);
            return;
        }

        _isEstablished = true;
        cluster.Note($"CONNECTED {host.Name} to {member.Name}");
        var running = host.Agents.Started.ConvertAll(resource => resource.Id);
        Answer(() => Tell(new RemoteOpenedInput(session, facts) { Running = running.Count > 0 ? running : null }));
    }

    private void End(string reason, bool isRefusal = false)
    {
        Tell(new RemoteClosedInput(session, reason, isRefusal));
        Close();
    }

    private void Tell(RemoteInput input)
    {
        if (IsHeld) member.Input(_memberRun, input);
    }

    private void Request(Action arrival) => Send(_toDaemon, arrival);

    private void Answer(Action arrival) => Send(_toMember, arrival);

    private void Send(Queue<Action> direction, Action arrival)
    {
        direction.Enqueue(arrival);
        if (_isMoving) return;
        _isMoving = true;
        cluster.At(cluster.Random.Between(1, 3), Move);
    }

    private void Move()
    {
        // A host that has lost its power repeats nothing that it has sent.
        if (!IsMemberAlive) _toDaemon.Clear();
        if (!IsHostAlive) _toMember.Clear();
        if (host.IsCutFrom(member))
        {
            host.AfterCut(Move);
            return;
        }

        _isMoving = false;
        for (var left = _toMember.Count; left > 0; left--) ReachMember(_toMember.Dequeue());
        for (var left = _toDaemon.Count; left > 0; left--) ReachDaemon(_toDaemon.Dequeue());
    }

    /// <summary>A host that has booted since, or has aborted the connection, answers a packet with a reset.</summary>
    private void ReachMember(Action arrival)
    {
        if (IsMemberAlive && !_isAborted) arrival();
        else if (member.IsPowered) host.Drop(this);
    }

    private void ReachDaemon(Action arrival)
    {
        if (host.Knows(this)) arrival();
        else if (host.IsPowered && !IsHostAlive) End("connection reset by peer");
    }
}

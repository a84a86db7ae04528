using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager;

/// <summary>A remote host or a guest, and its daemon (spec/remote.md sections 4, 6, 8 and 12).</summary>
internal sealed class SimRemoteHost(SimCluster cluster, uint id, string name) : SimHost(cluster, id, name)
{
    private const int ShutdownPatienceMs = 20_000;
    private const int LostOwnerMs = 120_000;
    private const int QuestionPeriodMs = 500;

    private readonly List<SimConnection> _clients = [];
    private readonly HashSet<uint> _cutFrom = [];
    private readonly List<Action> _afterCut = [];
    private bool _isDaemonRunning;
    private bool _isShuttingDown;
    private bool _isShutdownAccepted;
    private bool _asksForQuorum;
    private long _startedAt;
    private long? _resetAt;
    private SimConnection? _promisedTo;

    /// <summary>The resource that runs this guest; null for a remote host.</summary>
    public string? Machine { get; init; }

    /// <summary>The member on which the guest runs; null while it has no power, and for a remote host.</summary>
    public SimNode? Carrier { get; set; }

    /// <summary>Daemons before Pacemaker 2.1.6 do not tell their uptime.</summary>
    public bool TellsUptime { get; init; } = true;

    public bool HasWatchdog { get; init; }

    /// <summary>The time within which the daemon has promised to reset the host; 0 for none.</summary>
    public int PromisedMs { get; private set; }

    /// <summary>The longest time that any of its daemons has promised.</summary>
    public int LongestPromiseMs { get; private set; }

    public override bool IsRunning => IsPowered && _isDaemonRunning;

    public override bool IsDownInTime => HasWatchdog;

    public bool IsListening => IsRunning && !_isShuttingDown;

    /// <summary>The members that hold a connection which both ends know.</summary>
    public List<SimNode> Owners => [.. _clients.Where(client => client.IsHeld).Select(client => client.Member)];

    public bool IsCutFrom(SimNode member) => _cutFrom.Contains(member.Id);

    public override void PowerOn(int managerStartMs)
    {
        if (IsPowered) return;
        Cluster.Note($"POWER ON {Name}");
        IsPowered = true;
        Boot++;
        Cluster.Notify(checker => checker.PoweredOn(this));
        var boot = Boot;
        Cluster.At(managerStartMs, () =>
        {
            if (Boot == boot) StartDaemon();
        });
    }

    /// <summary>A host without power closes nothing, so its clients hear nothing of it.</summary>
    public override void PowerOff(bool isMissed = true)
    {
        if (!IsPowered) return;
        Cluster.Note($"POWER OFF {Name}");
        Cluster.Notify(checker => checker.PoweredOff(this));
        IsPowered = false;
        _isDaemonRunning = false;
        PromisedMs = 0;
        _resetAt = null;
        _clients.Clear();
        Agents.PowerOff();
    }

    public void StartDaemon()
    {
        if (!IsPowered || _isDaemonRunning) return;
        Cluster.Note($"START {Name}");
        Run++;
        _isDaemonRunning = true;
        _isShuttingDown = false;
        _isShutdownAccepted = false;
        _startedAt = Cluster.Now;
        Agents.ManagerStarted();
    }

    /// <summary>The daemon ends at once. Its connections are closed, and the resources stay.</summary>
    public void EndDaemon()
    {
        if (!IsRunning) return;
        Cluster.Note($"DAEMON ENDS {Name}");
        _isDaemonRunning = false;
        _clients.ForEach(client => client.CloseFromDaemon());
        _clients.Clear();
        Agents.ManagerGone();
        ReviewContact();
    }

    /// <summary>The daemon has asked the cluster to stop its resources.</summary>
    public bool IsShuttingDown => _isShuttingDown;

    /// <summary>The daemon is asked to end, and asks the cluster to stop its resources first.</summary>
    public void StopDaemon()
    {
        if (!IsListening) return;
        Cluster.Note($"SHUT DOWN {Name}");
        if (_clients.Count == 0)
        {
            EndDaemon();
            return;
        }

        _isShuttingDown = true;
        _clients[^1].Signal(RemoteSignal.ShutdownRequest);
        var run = Run;
        Cluster.At(ShutdownPatienceMs, () =>
        {
            if (Run == run && !_isShutdownAccepted) EndDaemon();
        });
    }

    public void TakeShutdownAnswer(bool isAccepted)
    {
        _isShutdownAccepted = isAccepted;
        if (isAccepted)
        {
            EndIfOwnerIsLost(Run);
            return;
        }

        // The cluster has released the host, which goes on with its resources.
        PromisedMs = 0;
        EndDaemon();
    }

    /// <summary>Somebody with the key completes a handshake. The daemon tells its clients, and closes none of them.</summary>
    public void Handshake()
    {
        if (!IsListening) return;
        foreach (var client in _clients) client.Signal(RemoteSignal.NewClient);
    }

    /// <summary>Takes a new client. It returns null if the daemon has ended instead, because it cannot keep the promise.</summary>
    public RemoteDaemonFacts? Accept(SimConnection client, int watchdogMs)
    {
        Handshake();
        if (watchdogMs > 0 && !HasWatchdog)
        {
            EndDaemon();
            return null;
        }

        _clients.Add(client);
        _promisedTo = client;
        PromisedMs = watchdogMs;
        LongestPromiseMs = Math.Max(LongestPromiseMs, watchdogMs);
        ReviewContact();
        return new RemoteDaemonFacts("sim") { UptimeSeconds = TellsUptime ? (Cluster.Now - _startedAt) / 1000 : null };
    }

    /// <summary>Only the client that has asked for a promise can extend it.</summary>
    public void ExtendPromise(SimConnection client, int watchdogMs)
    {
        if (client != _promisedTo || PromisedMs == 0 || watchdogMs <= PromisedMs) return;
        Cluster.Note($"PROMISE of {Name} is {watchdogMs}");
        _resetAt += watchdogMs - PromisedMs;
        PromisedMs = watchdogMs;
        LongestPromiseMs = Math.Max(LongestPromiseMs, watchdogMs);
        if (_resetAt is { } resetAt) Cluster.At(resetAt - Cluster.Now, ResetIfDue);
    }

    public bool Knows(SimConnection client) => _clients.Contains(client);

    /// <summary>The daemon has learned that a client is gone.</summary>
    public void Drop(SimConnection client)
    {
        if (!_clients.Remove(client)) return;
        if (_clients.Count == 0) Agents.CancelMonitors();

        // Like mainstay-remote, a daemon that stops does not wait for the lingering connection of a lost member.
        if (_isShuttingDown && !_clients.Exists(other => other.IsHeld)) EndDaemon();
    }

    /// <summary>Every client gets every result, whoever has ordered the action.</summary>
    public override void Report(int run, RunAction action, ActionOutcome outcome)
    {
        if (!IsRunning || Run != run) return;
        foreach (var client in _clients) client.Report(action, outcome);
    }

    public override SimNode? FindToolServer() => _clients.Count > 0 && _clients[^1].IsUsable ? _clients[^1].Member : null;

    /// <summary>No packet passes between this host and the members.</summary>
    public void Cut(IEnumerable<SimNode> members)
    {
        _cutFrom.UnionWith(members.Select(member => member.Id));
        Cluster.Note($"CUT {Name} from {string.Join(' ', _cutFrom.Order())}");
        ReviewContact();
    }

    /// <summary>The network works again, and TCP delivers what has waited.</summary>
    public void Mend()
    {
        if (_cutFrom.Count == 0) return;
        Cluster.Note($"MEND {Name}");
        _cutFrom.Clear();
        _afterCut.ForEach(action => Cluster.At(0, action));
        _afterCut.Clear();
        ReviewContact();
    }

    public void AfterCut(Action action) => _afterCut.Add(action);

    /// <summary>A host that has lost the cluster resets itself at the last moment that its promise allows.</summary>
    public void ReviewContact()
    {
        if (PromisedMs == 0 || _clients.Exists(IsContact))
        {
            _resetAt = null;
            return;
        }

        if (_resetAt is not null) return;
        _resetAt = Cluster.Now + PromisedMs;
        Cluster.At(PromisedMs, ResetIfDue);
    }

    /// <summary>From now on, a connection counts as contact only while its member answers that it has quorum.</summary>
    public void KeepAskingForQuorum()
    {
        _asksForQuorum = true;
        ReviewContact();
        Cluster.At(QuestionPeriodMs, KeepAskingForQuorum);
    }

    /// <summary>A daemon that stops gives up an owner whose host is silent. The restart that has waited for it then goes on.</summary>
    private void EndIfOwnerIsLost(int run) => Cluster.At(LostOwnerMs, () =>
    {
        if (Run != run || !IsRunning) return;
        if (Owners.Count > 0)
        {
            EndIfOwnerIsLost(run);
            return;
        }

        EndDaemon();
        StartDaemon();
    });

    private bool IsContact(SimConnection client)
    {
        if (!client.IsUsable || !_asksForQuorum) return client.IsUsable;
        return client.Member is { IsRunning: true, IsHung: false, IsPaused: false, Core.Mode: ReplicaMode.Member } member
            && member.Core.State is { Data.Quorum.IsQuorate: true };
    }

    private void ResetIfDue()
    {
        if (_resetAt != Cluster.Now) return;
        _resetAt = null;
        if (!Agents.IsBusy && Agents.Services.All(service => service.Life == ServiceLife.Down)) return;
        Cluster.Note($"{Name} resets itself");
        Cluster.Notify(checker => checker.Resetting(this));
        Cluster.Notify(checker => checker.Confirmed(this));
        PowerOff();
        if (RestartsAfterFencing) Cluster.At(Cluster.Random.Between(200, 599), () => PowerOn(managerStartMs: 0));
    }
}

using Mainstay.Leases;

namespace Mainstay.Simulator.Manager;

/// <summary>
/// The renewals of a simulated cluster. Each ring daemon has the real <see cref="LeaseNode"/>, and the arbiter has the
/// real <see cref="LeaseVoter"/>. Their datagrams pass whenever the network does, also while no ring works.
/// </summary>
internal sealed class SimLeases(SimCluster cluster)
{
    private readonly Dictionary<SimNode, Daemon> _daemons = [];
    private readonly Dictionary<SimNode, IReadOnlyDictionary<uint, long>> _files = [];
    private readonly LeaseOutbox _outbox = new();
    private LeaseVoter _arbiter = new(LeaseOrder.Arbiter, nonce: 1, TimeSpan.Zero);
    private ulong _lastNonce = 1;

    /// <summary>The voters that take no part, like Corosync's daemons.</summary>
    public HashSet<uint> Mute { get; } = [];

    /// <summary>Whether a datagram passes between two voters. Null stands for the network that the ring has.</summary>
    public Func<uint, uint, bool>? Passes { get; set; }

    /// <summary>The time that a datagram takes.</summary>
    public int DelayMs { get; set; } = 1;

    /// <summary>The renewals in the file of a node's ring daemon, which outlives that daemon.</summary>
    public IReadOnlyDictionary<uint, long> RenewalsOf(SimNode node) =>
        _daemons.GetValueOrDefault(node)?.Core.Renewals ?? _files.GetValueOrDefault(node) ?? new SortedList<uint, long>();

    /// <summary>A node's ring daemon starts.</summary>
    public void Start(SimNode node)
    {
        var now = TimeOf(node);
        var started = cluster.Mutation == ManagerMutation.GrantsForgotten ? now - TimeSpan.FromHours(1) : now;
        var daemon = new Daemon(node, new LeaseNode(node.Id, ++_lastNonce, started));
        if (_files.GetValueOrDefault(node) is { } renewals) daemon.Core.Resume(now, [.. renewals.Keys], renewals);
        _daemons[node] = daemon;
        EndTurn(daemon);
    }

    /// <summary>A node's ring daemon has ended, perhaps with its host.</summary>
    public void Stop(SimNode node)
    {
        if (_daemons.Remove(node, out var daemon)) _files[node] = daemon.Core.Renewals;
        if (!node.IsPowered) _files.Remove(node);
    }

    /// <summary>The arbiter starts again with no memory.</summary>
    public void RestartArbiter() => _arbiter = new LeaseVoter(LeaseOrder.Arbiter, ++_lastNonce, TimeSpan.FromMilliseconds(cluster.Now));

    /// <summary>Takes a manager's order. The result is null if its ring daemon does not run or takes no part.</summary>
    public LeaseReport? Order(SimNode node, LeaseOrder order)
    {
        if (Mute.Contains(node.Id) || !_daemons.TryGetValue(node, out var daemon)) return null;
        Prepare(daemon).HandleOrder(TimeOf(node), order, _outbox);
        EndTurn(daemon);
        var report = daemon.Core.Report(TimeOf(node));
        if (cluster.Mutation != ManagerMutation.SilencesAssumed) return report;
        var endless = order.Refused.ToDictionary(id => id, _ => (long)int.MaxValue);
        return new LeaseReport([.. report.Answers.Select(answer => answer with { SilentMs = endless })]);
    }

    private static TimeSpan TimeOf(SimNode node) => TimeSpan.FromMilliseconds(node.Time.MonotonicMs);

    private LeaseNode Prepare(Daemon daemon)
    {
        var (members, isQuorate) = cluster.Ring.InstalledOn(daemon.Node);
        daemon.Core.SetRing(members, isQuorate);
        return daemon.Core;
    }

    private void Run(Daemon daemon, Action<LeaseNode> step)
    {
        if (_daemons.GetValueOrDefault(daemon.Node) != daemon) return;
        if (daemon.Node.IsPaused)
        {
            daemon.Node.WhenResumed(() => Run(daemon, step));
            return;
        }

        step(Prepare(daemon));
        EndTurn(daemon);
    }

    private void EndTurn(Daemon daemon)
    {
        var node = daemon.Node;
        Send(node.Id);
        var deadline = daemon.Core.NextDeadline;
        if (deadline >= daemon.WakeAt) return;
        daemon.WakeAt = deadline;
        var ownMs = Math.Max(0, (long)(deadline - TimeOf(node)).TotalMilliseconds);
        cluster.At((ownMs * 100 / node.ClockPercent) + 1, () => Run(daemon, core =>
        {
            if (daemon.WakeAt != deadline) return;
            daemon.WakeAt = TimeSpan.MaxValue;
            core.HandleTimeout(TimeOf(node), _outbox);
        }));
    }

    private void Send(uint from)
    {
        for (var index = 0; index < _outbox.Count; index++)
        {
            var (to, bytes) = _outbox[index];
            if (!Reaches(from, to)) continue;
            var datagram = bytes.ToArray();
            cluster.At(DelayMs, () => Receive(from, to, datagram));
        }

        _outbox.Clear();
    }

    private void Receive(uint from, uint to, byte[] datagram)
    {
        if (to == LeaseOrder.Arbiter)
        {
            var holders = cluster.Nodes.FindAll(cluster.Ring.HasDeviceVote);
            var members = holders.SelectMany(holder => cluster.Ring.InstalledOn(holder).Members).Distinct();
            _arbiter.SetRing(members, isQuorate: holders.Count > 0);
            _arbiter.HandleDatagram(TimeSpan.FromMilliseconds(cluster.Now), from, datagram, _outbox);
            Send(to);
        }
        else if (_daemons.TryGetValue(NodeOf(to), out var daemon))
        {
            Run(daemon, core => core.HandleDatagram(TimeOf(daemon.Node), from, datagram, _outbox));
        }
    }

    private bool Reaches(uint from, uint to)
    {
        if (Mute.Contains(from) || Mute.Contains(to) || to > cluster.Nodes.Count) return false;
        if (Passes is { } passes) return passes(from, to);
        if (from == LeaseOrder.Arbiter) return cluster.Ring.ReachesArbiter(NodeOf(to));
        return to == LeaseOrder.Arbiter ? cluster.Ring.ReachesArbiter(NodeOf(from)) : cluster.Ring.Reaches(NodeOf(from), NodeOf(to));
    }

    private SimNode NodeOf(uint id) => cluster.Nodes[(int)id - 1];

    private sealed class Daemon(SimNode node, LeaseNode core)
    {
        public SimNode Node { get; } = node;

        public LeaseNode Core { get; } = core;

        public TimeSpan WakeAt { get; set; } = TimeSpan.MaxValue;
    }
}

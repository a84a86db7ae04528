using System.Runtime.CompilerServices;
using Mainstay.Manager.Core;
using Mainstay.Simulator.Excusing;
using Mainstay.Simulator.Manager.Checkers;

namespace Mainstay.Simulator.Manager;

/// <summary>
/// Manager cores of a whole cluster over an agreed-order ring, in virtual time, from one seed: power, processes, partitions, disks, agents
/// and fence devices are simulated. What really runs where is known here, and checkers watch it.
/// </summary>
internal sealed class SimCluster
{
    private const int LogMax = 20_000;
    private const uint FirstRemoteId = 1001;

    private readonly EventQueue<Action> _events = new();
    private readonly ReplicaChecker _replicas;
    private readonly List<ManagerChecker> _checkers = [];
    private readonly Dictionary<string, SimRemoteHost> _remotesByName = new(StringComparer.Ordinal);

    public SimCluster(int nodes, string configuration, int seed = 1, ITransitionPlanner? planner = null)
    {
        Random = new Prng((ulong)seed, stream: 0);
        Planner = planner ?? new RealPlanner();
        Ring = new ModelRing(this);
        _replicas = new ReplicaChecker(this);
        Devices = new SimDevices(this);
        for (var id = 1; id <= nodes; id++)
        {
            Nodes.Add(new SimNode(this, (uint)id) { Disk = new StoredConfiguration(0, configuration) });
        }

        Directory = [.. Nodes.Select(node => new ListedNode(node.Id, node.Name, 1))];
        Add(new OwnershipChecker());
        Add(new ActionChecker());
        Add(new FencingUnderWayChecker());
        Add(new UnfencingChecker());
    }

    /// <summary>Pace of the ring, of processes and disks.</summary>
    public Prng Random { get; }

    public ITransitionPlanner Planner { get; }

    /// <summary>Opens the file for the recording of a manager that starts; null: nothing is recorded.</summary>
    public Func<SimNode, Stream>? Recording { get; set; }

    /// <summary>Milliseconds since the beginning.</summary>
    public long Now => _events.Now;

    public List<SimNode> Nodes { get; } = [];

    /// <summary>Remote hosts and guests.</summary>
    public List<SimRemoteHost> Remotes { get; } = [];

    /// <summary>Members, remote hosts and guests.</summary>
    public IEnumerable<SimHost> Hosts => Nodes.Concat<SimHost>(Remotes);

    /// <summary>The model of the ring, unless it is replaced before the cluster is equipped and started.</summary>
    public SimRing Ring { get; set; }

    /// <summary>Virtual time, for parts that other simulators use too.</summary>
    public EventQueue<Action> Events => _events;

    /// <summary>Option <c>two_node</c> of the ring: each of two nodes has quorum alone.</summary>
    public bool IsTwoNode { get; init; }

    /// <summary>Whether the ring has just got longer timeouts, so that the managers may not have stored the new promises.</summary>
    public bool IsRaisingTimeouts { get; set; }

    /// <summary>Option <c>wait_for_all</c> of the ring's model. On the real ring, <c>two_node</c> implies it.</summary>
    public bool WaitsForAll { get; init; }

    public SimDevices Devices { get; }

    /// <summary>What agents do; null: what each node's <see cref="SimAgents"/> say.</summary>
    public AgentCourses? Courses { get; set; }

    /// <summary>What agents of promotable resources tell their managers.</summary>
    public PromotionScores? Scores { get; set; }

    /// <summary>Resources that may run on several nodes: clones.</summary>
    public HashSet<string> Shared { get; } = new(StringComparer.Ordinal);

    /// <summary>What is wrong on purpose.</summary>
    public ManagerMutation Mutation { get; set; }

    /// <summary>The protocol of the managers. That of release 0.2.0 let a node that was declared fenced rejoin.</summary>
    public int Protocol => Mutation == ManagerMutation.FencedNodeRejoins ? HelloCommand.RollCallProtocol : HelloCommand.CurrentProtocol;

    /// <summary>A new manager waits for the agents that an earlier one began.</summary>
    public bool IsAdopting => Mutation != ManagerMutation.AgentsNotAdopted;

    /// <summary>Whether <see cref="Log"/> is kept.</summary>
    public bool IsLogging { get; set; } = true;

    /// <summary>How long a manager gathers inputs before it acts on them. With 0 it acts on each at once.</summary>
    public int TurnMs { get; init; }

    /// <summary>Gets every line of the log as it comes.</summary>
    public TextWriter? Trace { get; set; }

    /// <summary>The latest lines of the log.</summary>
    public List<string> Log { get; } = [];

    /// <summary>What is wrong.</summary>
    public List<string> Violations { get; } = [];

    /// <summary>What the checkers have let pass.</summary>
    public ExcuseCounts Excused { get; } = new();

    /// <summary>Events handled.</summary>
    public long EventCount { get; private set; }

    public CoreTime Time => new(Now, 1_800_000_000_000 + Now);

    public SimNode this[int id] => Nodes[id - 1];

    public IReadOnlyList<ListedNode> Directory { get; set; }

    public T Add<T>(T checker)
        where T : ManagerChecker
    {
        checker.Join(this);
        _checkers.Add(checker);
        return checker;
    }

    /// <summary>Returns the one recorder of a kind that several checkers use, and adds it if it is missing.</summary>
    public T Share<T>()
        where T : ManagerChecker, new() => _checkers.OfType<T>().FirstOrDefault() ?? Add(new T());

    /// <summary>Adds a remote host or a guest, which is made with its number.</summary>
    public SimRemoteHost AddRemote(Func<uint, SimRemoteHost> make)
    {
        var host = make(FirstRemoteId + (uint)Remotes.Count);
        Remotes.Add(host);
        _remotesByName[host.Name] = host;
        return host;
    }

    public SimHost? FindHost(string? name) =>
        Nodes.Find(node => node.Name == name) ?? (SimHost?)_remotesByName.GetValueOrDefault(name ?? "");

    public void Notify(Action<ManagerChecker> happened)
    {
        foreach (var checker in _checkers) happened(checker);
    }

    /// <summary>A guarantee is broken.</summary>
    public void Violate(string rule, string text)
    {
        Note($"VIOLATION {rule}: {text}");
        Violations.Add($"{rule}: {text} at {Now}");
    }

    /// <summary>A harm has happened, and an excuse lets it pass. The caller sees to it that one event is counted once.</summary>
    public void LetPass(Excuse excuse, string harm)
    {
        Note($"EXCUSED {excuse.Name}: {harm}");
        Excused.Add(excuse);
    }

    /// <summary>Something happens that the cluster has to do something about.</summary>
    /// <param name="subject">The host or the resource that it concerns; null for the whole cluster.</param>
    public void Disturb(string? subject = null) => Notify(checker => checker.Disturbed(subject));

    public void At(long delayMs, Action action) => _events.Schedule(Now + delayMs, action);

    public void Note(string text) => Note($"{text}");

    public void Note([InterpolatedStringHandlerArgument("")] NoteText text)
    {
        if (!IsLogging) return;
        var line = $"{Now,7} {text.ToStringAndClear()}";
        Trace?.WriteLine(line);
        Log.Add(line);
        if (Log.Count > LogMax) Log.RemoveRange(0, LogMax / 2);
    }

    public void StartAll()
    {
        foreach (var node in Nodes) node.PowerOn();
        foreach (var host in Remotes.Where(host => host.Machine is null)) host.PowerOn(managerStartMs: 0);
    }

    /// <summary>Runs until the time has passed.</summary>
    public void RunFor(long ms)
    {
        var end = Now + ms;
        while (Step(end))
        {
        }
    }

    /// <summary>Runs until the condition holds; fails after the limit.</summary>
    public void RunUntil(Func<bool> condition, string what, long limitMs = 30_000)
    {
        if (!TryRunUntil(condition, limitMs))
        {
            throw new InvalidOperationException($"After {limitMs} simulated ms there is still not: {what}\n{Tail()}");
        }
    }

    /// <summary>Runs until the condition holds; false: it did not within the limit.</summary>
    public bool TryRunUntil(Func<bool> condition, long limitMs)
    {
        var end = Now + limitMs;
        while (!condition())
        {
            if (!Step(end)) return condition();
        }

        return true;
    }

    /// <summary>Every running member agrees that the cluster is idle.</summary>
    public bool IsIdle() =>
        Nodes.Exists(node => node.IsRunning) && Nodes.TrueForAll(node => !node.IsRunning || node.Core.GetStatus().IsIdle);

    /// <summary>Runs until every running member agrees that the cluster is idle.</summary>
    public void RunUntilIdle(long limitMs = 60_000) => RunUntil(IsIdle, "idle", limitMs);

    /// <summary>The end of the log, as shown with a failure.</summary>
    public string Tail()
    {
        var lines = int.TryParse(Environment.GetEnvironmentVariable("MAINSTAY_LOG_LINES"), out var asked) ? asked : 120;
        return string.Join('\n', Log.TakeLast(lines)) + "\n" + string.Join('\n', Violations);
    }

    /// <summary>Nodes on which the resource runs, by ground truth.</summary>
    public List<string> Where(string resource) => [.. Hosts.Where(node => node.Agents.IsActive(resource)).Select(node => node.Name)];

    /// <summary>Compares the replicas as they are now.</summary>
    public void CheckReplicas() => _replicas.Compare();

    private bool Step(long limit)
    {
        if (!_events.TryTake(limit, out var action)) return false;
        EventCount++;
        action!();
        return true;
    }
}

using Mainstay.Api;
using Mainstay.Operations.Notifications;

namespace Mainstay.Cli.Tests.Notifications;

/// <summary>
/// Nodes that run the real <see cref="Notifier"/> in virtual time, as their node agents would. All that they store or
/// exchange goes through JSON.
/// </summary>
internal sealed class VirtualCluster
{
    public const long Second = 1000;
    public const long Minute = 60 * Second;
    public const long Hour = 60 * Minute;
    private const long Start = 1_800_000_000_000;

    // The first node of each partition is its coordinator.
    private readonly List<VirtualNode> _seniority = [];

    public VirtualCluster(int size = 3)
    {
        for (var number = 1; number <= size; number++) AddNode();
        Run(2 * Minute);
    }

    public long Now { get; private set; } = Start;

    public List<VirtualNode> Nodes { get; } = [];

    public List<Destination> Destinations { get; } = [new("mail", DestinationKind.Mail, Start)];

    public Dictionary<string, ServiceVerdict> Services { get; } = new() { ["web"] = Verdict("web") };

    public List<HealthFinding> Findings { get; } = [];

    /// <summary>Says why a destination does not take a message from a node.</summary>
    public Func<string, Destination, Notification?, DeliveryProblem?> Refusal { get; set; } = (_, _, _) => null;

    public List<(long Time, string Node, string Destination, Notification? Message)> Received { get; } = [];

    public int Calls { get; private set; }

    public int DiskWrites { get; private set; }

    public List<string> Titles => [.. Mails.SelectMany(message => message.Items).Select(item => item.Title)];

    public List<Notification> Mails => [.. Received.Where(one => one.Destination == "mail").Select(one => one.Message!)];

    public VirtualNode this[string name] => Nodes.Single(node => node.Name == name);

    public static ServiceVerdict Verdict(
        string name, VerdictAnswer runs = VerdictAnswer.Yes, VerdictAnswer survives = VerdictAnswer.Yes, BlockerKind? cause = null)
    {
        var way = new WayOut(WayOutKind.Command, Message.Verbatim($"End the {cause}."), $"mainstay end {cause}");
        return new ServiceVerdict(name, [name], new(runs, Message.Verbatim($"runs: {runs}")), new(survives, Message.Verbatim($"survives: {survives}")))
        {
            Blockers = cause is { } kind ? [new Blocker(kind, Message.Verbatim($"The cause is {cause}."), [way])] : [],
        };
    }

    public VirtualNode AddNode()
    {
        var node = new VirtualNode(this, $"n{Nodes.Count + 1}");
        Nodes.Add(node);
        _seniority.Add(node);
        return node;
    }

    public void Run(long duration)
    {
        for (var end = Now + duration; Now < end; Now += Second)
        {
            foreach (var node in Nodes.Where(node => node is { IsOn: true, HasAgent: true } && node.Due <= Now)) node.RunRound();
        }
    }

    /// <summary>Cuts the power. The others record an open incident.</summary>
    public void PowerOff(string name)
    {
        var lost = this[name];
        lost.IsOn = false;
        lost.LoseMemory();
        _seniority.Remove(lost);
        Record(IncidentKinds.NodeLost, name, Nodes.Where(node => node.Side == lost.Side));
    }

    public void PowerOn(string name)
    {
        this[name].IsOn = true;
        this[name].Side = 0;
        _seniority.Add(this[name]);
    }

    /// <summary>Cuts nodes off. Each side records the loss of the other.</summary>
    public void Split(params string[] minority)
    {
        foreach (var name in minority) this[name].Side = 1;
        foreach (var lost in Nodes) Record(IncidentKinds.NodeLost, lost.Name, Nodes.Where(node => node.Side != lost.Side));
    }

    public void Heal()
    {
        foreach (var node in Nodes.Where(node => node.Side == 1))
        {
            node.LoseSight();
            _seniority.Remove(node);
            PowerOn(node.Name);
        }
    }

    public void Fail(string resource = "web") => Record(IncidentKinds.ResourceFailed, "n2", Nodes, resource);

    /// <summary>Adds a fencing to the latest incident, as the tracker does after a failed stop.</summary>
    public void Fence(string target, string outcome = "succeeded")
    {
        foreach (var node in Nodes.Where(node => node.IsOn))
        {
            var attempt = new IncidentFencing(node.Now, node.Now, outcome, Message.Of("event", $"Fencing of {target:node}"));
            node.Incidents[^1] = node.Incidents[^1] with { Fencing = [.. node.Incidents[^1].Fencing, attempt] };
            node.Wake();
        }
    }

    /// <summary>Ends the open incidents of the nodes that have quorum.</summary>
    public void Recover()
    {
        foreach (var node in Nodes.Where(node => node.IsOn && node.ReadPartition()!.HasQuorum)) node.End(IncidentStates.Recovered);
    }

    /// <summary>What each node knows, for the message of a failed test.</summary>
    public override string ToString() => string.Join('\n', Nodes.Select(node =>
        $"{node.Name} {string.Join(',', node.ReadPartition()!.Online)} due in {node.Due - Now}: "
        + $"{node.Ledger.WaitingFor(Destinations[0]).Count} wait, {node.Ledger.FailureOf(Destinations[0])}, "
        + $"open: {string.Join(',', node.Ledger.Topics.Where(topic => topic.IsOpen).Select(topic => topic.Subject))}"));

    private void Record(string kind, string failed, IEnumerable<VirtualNode> observers, string resource = "web")
    {
        foreach (var node in observers.Where(node => node.IsOn))
        {
            var cause = Message.Of("event", $"{resource:resource} has a problem");
            var outage = new ServiceOutage(resource, IsPromoted: false, failed, node.Now, To: null, DurationMs: null);
            node.Incidents.Add(new IncidentView(kind, IncidentStates.Open, failed, cause, node.Now, null, [], [outage], []));
            node.Wake();
        }
    }

    internal sealed class VirtualNode(VirtualCluster cluster, string name) : INotifierHost
    {
        private readonly Dictionary<string, string> _inbox = [];
        private string? _state;
        private string? _disk;
        private long _lastRound;

        public string Name => name;

        public bool IsOn { get; set; } = true;

        /// <summary>False for a node agent that is stopped, or of release 0.4.0.</summary>
        public bool HasAgent { get; set; } = true;

        /// <summary>The agent answers, but its tool does not finish a round.</summary>
        public bool IsToolBroken { get; set; }

        public int Side { get; set; }

        public long SkewMs { get; set; }

        public long Due { get; private set; }

        /// <summary>The power fails at this step of the next rounds that do more than look. The steps count down.</summary>
        public int? DiesAtStep { get; set; }

        public List<IncidentView> Incidents { get; } = [];

        public long Now => cluster.Now + SkewMs;

        public IReadOnlyList<Destination> Destinations => cluster.Destinations;

        public NotificationLedger Ledger => Load().Ledger;

        public void RunRound()
        {
            _lastRound = cluster.Now;
            try
            {
                Due = cluster.Now + (IsToolBroken ? Minute : Math.Max(3 * Second, new Notifier(this).Run()));
            }
            catch (OperationCanceledException)
            {
                cluster.PowerOff(name);
            }
        }

        public void Wake() => Due = Math.Min(Due, Math.Max(cluster.Now + (2 * Second), _lastRound + (3 * Second)));

        public void LoseMemory()
        {
            _state = null;
            _inbox.Clear();
            Due = 0;
            LoseSight();
        }

        public void LoseSight() => End(IncidentStates.Unknown);

        public void End(string state)
        {
            foreach (var (index, incident) in Incidents.Index().Where(entry => entry.Item.State == IncidentStates.Open).ToList())
            {
                var outages = incident.Outages.Select(outage => outage with { To = "n3", DurationMs = Now - outage.Began });
                Incidents[index] = incident with { State = state, Outages = [.. outages] };
                Wake();
            }
        }

        public OwnPartition? ReadPartition()
        {
            List<string> online = [.. cluster._seniority.Where(node => node.Side == Side).Select(node => node.Name)];
            var absent = cluster.Nodes.Select(node => node.Name).Except(online);
            return new OwnPartition("shop", name, 2 * online.Count > cluster.Nodes.Count, online[0], online, [.. absent]);
        }

        public ClusterNews? ReadNews(long since)
        {
            var health = new HealthReport(HealthSeverity.Ok, cluster.Findings, [], null)
            {
                Runs = new Conclusion(VerdictAnswer.Yes, Message.Verbatim("All services run.")),
                Services = [.. cluster.Services.Values],
            };
            return new ClusterNews(IncidentSeries.Fold(Incidents.Where(incident => incident.Detected >= since).Reverse()), health);
        }

        public NotifierState Load()
        {
            var state = NotificationJson.TryRead<NotifierState>(_state) ?? NotifierState.Empty;
            var others = _inbox.Values.Append(_disk).Select(NotificationJson.TryRead<NotificationLedger>);
            return state with { Ledger = others.Aggregate(state.Ledger, (sofar, other) => sofar.Merge(other)) };
        }

        public void Save(NotifierState state)
        {
            var ledger = NotificationJson.Write(state.Ledger);
            if (ledger != _disk) Step();
            if (ledger != _disk) cluster.DiskWrites++;
            _state = NotificationJson.Write(state);
            _disk = ledger;
        }

        public IReadOnlyList<PeerState> Exchange(IReadOnlyList<string> nodes, NotificationLedger ledger)
        {
            var answers = new List<PeerState>();
            foreach (var peer in nodes.Select(node => cluster[node]))
            {
                Step();
                cluster.Calls++;
                if (!peer.HasAgent) continue;
                peer._inbox[name] = NotificationJson.Write(ledger);
                if (NotificationJson.TryRead<NotifierState>(peer._state) is { } state) answers.Add(new PeerState(peer.Name, peer.Now, state));
            }

            return answers;
        }

        public IReadOnlyList<DeliveryProblem?> Deliver(IReadOnlyList<(Destination Destination, Notification? Message)> deliveries) =>
            [.. deliveries.Select(delivery => Deliver(delivery.Destination, delivery.Message))];

        private DeliveryProblem? Deliver(Destination destination, Notification? message)
        {
            Step();
            var problem = cluster.Refusal(name, destination, message);
            if (problem is null) cluster.Received.Add((cluster.Now, name, destination.Name, message));
            return problem;
        }

        private void Step()
        {
            if (DiesAtStep-- == 0) throw new OperationCanceledException();
        }
    }
}

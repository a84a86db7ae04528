using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Client;
using Mainstay.Hosts.Calls;
using Mainstay.Incidents;
using Mainstay.Operations.Health;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Notifications.Channels;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Notifications;

/// <summary>This node in the running cluster. It only reads from the manager, so it cannot cause or delay a plan.</summary>
public sealed class LiveNotifierHost : INotifierHost
{
    private static readonly TimeSpan s_callTimeout = TimeSpan.FromSeconds(5);

    private readonly OperationContext _context;
    private readonly HostSession _session;
    private readonly LedgerStore _store;
    private readonly ManagerReading _manager;

    // A member that does not answer costs its timeout only once in a round.
    private readonly HashSet<string> _silent = new(StringComparer.Ordinal);

    private LiveNotifierHost(HostSession session)
    {
        _context = session.Context;
        _session = session;
        _store = new LedgerStore(session.Paths);
        _manager = new ManagerReading(_context, isBrief: true);
        Destinations = new DestinationStore(_context).Read();
    }

    /// <inheritdoc/>
    public long Now => _context.Now.ToUnixTimeMilliseconds();

    /// <inheritdoc/>
    public IReadOnlyList<Destination> Destinations { get; }

    /// <summary>Runs one round, and returns the time until the next one is due.</summary>
    public static TimeSpan RunRound(OperationContext context)
    {
        using var session = new HostSession(context, new HostOptions { RequestTimeout = s_callTimeout });
        using var alone = HostFile.Lock(new NotificationFiles(session.Paths).State);
        return TimeSpan.FromMilliseconds(new Notifier(new LiveNotifierHost(session)).Run());
    }

    /// <inheritdoc/>
    public OwnPartition? ReadPartition()
    {
        if (TryAsk(() => _manager.Status) is not { Replica: "member" } status) return null;
        var nodes = status.Nodes.ToLookup(node => node.Online || node.Name == status.Node, node => node.Name);
        var cluster = _session.Paths.ReadConf()?.ClusterName ?? status.ClusterName;
        return new OwnPartition(cluster, status.Node, status.HaveQuorum, status.Coordinator, [.. nodes[true]], [.. nodes[false]]);
    }

    /// <inheritdoc/>
    public ClusterNews? ReadNews(long since)
    {
        if (TryAsk(() => ClusterFacts.ReadLive(_context, isBrief: true, _manager)) is not { } cluster) return null;
        var news = new ClusterNews(ReadIncidents(since), ClusterHealth.Read(_context, cluster));
        var mask = new Lazy<Func<string, string>>(() => MaskOf(cluster.Cib.Xml, news));
        return news with
        {
            ServiceOf = id => ResourceStatus.Find(cluster.State, id) is [var found, ..] ? ResourceFamily.TopOf(found).Id : id,
            Fencing = [.. cluster.Fencing.Select(ViewOf)],
            Hide = text => mask.Value(text),
        };
    }

    /// <inheritdoc/>
    public NotifierState Load() => _store.Load();

    /// <inheritdoc/>
    public void Save(NotifierState state)
    {
        if (_store.Save(state) is not { } problem) return;
        _context.Emit(Report.Warning("notify-not-stored", $"a reboot of this node may repeat or lose notifications: {problem:reason}"));
    }

    /// <inheritdoc/>
    public IReadOnlyList<PeerState> Exchange(IReadOnlyList<string> nodes, NotificationLedger ledger)
    {
        var offer = new LedgerOffer(_session.Paths.ReadConf()?.ClusterName ?? "", _manager.Status.Node, NotificationJson.Write(ledger));
        var call = OwnCalls.Notifications.With(offer);
        var answers = Peers.Each(nodes.Except(_silent, StringComparer.Ordinal), node => _session.Peers.AskIfKnown(node, call));
        _silent.UnionWith(answers.Where(answer => answer.Value is null).Select(answer => answer.Name));
        return
        [
            .. from answer in answers
               let state = NotificationJson.TryRead<NotifierState>(answer.Value?.State)
               where state is { Ledger.Format: NotificationJson.Format }
               select new PeerState(answer.Name, answer.Value!.Now, state),
        ];
    }

    /// <inheritdoc/>
    public IReadOnlyList<DeliveryProblem?> Deliver(IReadOnlyList<(Destination Destination, Notification? Message)> deliveries)
    {
        var problems = Courier.DeliverAll(deliveries, _context.Clock);
        foreach (var ((destination, message), problem) in deliveries.Zip(problems))
        {
            if (problem is not null)
            {
                _context.Emit(Report.Warning(
                    "notify-not-delivered", $"the delivery to '{destination.Name:id}' has failed: {problem.Reason:reason}"));
            }
            else if (message is not null)
            {
                _context.Emit(Report.Info("notify-delivered", $"Notified '{destination.Name:id}': {message.Title:title}"));
            }
        }

        return problems;
    }

    /// <summary>Masks the texts that are made from the news.</summary>
    internal static Func<string, string> MaskOf(XDocument cib, ClusterNews news)
    {
        var incidents = new IncidentList(Cluster: "", Node: "", Since: 0, news.Incidents, Reports: []);
        return TextMasks.ForTextsFrom(cib, [ContractJson.Write(incidents), ContractJson.Write(news.Health)]);
    }

    private static T? TryAsk<T>(Func<T> ask)
        where T : class
    {
        try
        {
            return ask();
        }
        catch (CommandFailure failure) when (failure.ExitCode == NativeExit.Disconnected)
        {
            return null;
        }
    }

    private static FencingView ViewOf(FencingEvent entry) => new(
        Moment: "", entry.Target, entry.Action, entry.State, entry.Client, entry.Delegate, entry.Device, entry.ExitReason,
        entry.Requested * 1000, entry.Completed * 1000);

    // The verdicts are still told if the store of incidents cannot be read.
    private List<IncidentView> ReadIncidents(long since)
    {
        try
        {
            var selection = new IncidentSelection(since, long.MaxValue, HasPlacements: false);
            var book = IncidentFile.Read(_session.Paths.StateDir, selection: selection);
            return IncidentSeries.Fold(book.Incidents.Reverse());
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            _context.Emit(Report.Warning("notify-incidents-unreadable", $"no incident can be reported: {error.Message:reason}"));
            return [];
        }
    }
}

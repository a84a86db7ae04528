using Mainstay.Api;
using Mainstay.Operations.Notifications.Topics;

namespace Mainstay.Operations.Notifications;

/// <summary>
/// One round of a node. Each partition has one writer: the first member whose rounds run. It compares the cluster with
/// the ledger, queues a message for the difference, and gives the ledger to the others before it delivers. A successor
/// therefore finds either the message or the difference. After a failed delivery, the members try in turn.
/// </summary>
/// <param name="host">The node. The class has no other input, so it is deterministic.</param>
public sealed class Notifier(INotifierHost host)
{
    /// <summary>The pause between the rounds of an idle node.</summary>
    public const long IdlePauseMs = 60_000;

    // A member that has finished no round for this long is passed over.
    private const long SilenceMaxMs = 3 * IdlePauseMs;
    private const long RetryPauseMs = 30_000;
    private const long SlowRetryPauseMs = 120_000;
    private const long QuickRetriesMs = 600_000;
    private const long TurnMaxMs = 300_000;
    private const long BeatPauseMs = 50_000;
    private const long MutenessMaxMs = 300_000;

    // DingTalk and WeCom block a robot that sends more than 20 messages in a minute.
    private const int BurstMax = 5;

    private NotifierState _state = NotifierState.Empty;
    private NotificationLedger _ledger = NotificationLedger.Empty;
    private List<string> _order = [];
    private List<string>? _able;
    private string _node = "";
    private long _pause = IdlePauseMs;

    /// <summary>Runs the round, and returns the milliseconds until the next one is due.</summary>
    public long Run()
    {
        _state = host.Load();
        _ledger = _state.Ledger.Trim(host.Now);
        var sightings = IsRecent(_state, host.Now) ? _state.Sightings : NotifierState.Empty.Sightings;
        _state = _state with { Sightings = NotifierState.Empty.Sightings };
        if (host.Destinations.Count == 0 || host.ReadPartition() is not { } partition)
        {
            Save();
            return IdlePauseMs;
        }

        // The coordinator has been a member for the longest time, so it has seen the most.
        _node = partition.Node;
        _order = [.. partition.Online.OrderBy(node => node != partition.Coordinator).ThenBy(node => node, StringComparer.Ordinal)];
        var isWriter = !_order.TakeWhile(node => node != _node).Any(node => Exchange([node]).Count > 0);
        if (isWriter) Write(partition, sightings);
        Deliver(isWriter);
        if (isWriter && partition.HasQuorum && !IsMute()) Beat();
        _state = _state with { LastRound = host.Now };
        Save();
        return _pause;
    }

    private static bool IsRecent(NotifierState state, long now) => state.LastRound is { } last && Math.Abs(now - last) < SilenceMaxMs;

    private void Save() => host.Save(_state with { Ledger = _ledger });

    /// <summary>Returns the members whose rounds run.</summary>
    private List<string> Exchange(List<string> nodes)
    {
        var peers = host.Exchange(nodes, _ledger);
        foreach (var peer in peers) _ledger = _ledger.Merge(peer.State.Ledger).Trim(host.Now);
        return [.. peers.Where(peer => IsRecent(peer.State, peer.Now)).Select(peer => peer.Node)];
    }

    private void ExchangeWithAll()
    {
        var others = Exchange(_order.FindAll(node => node != _node));
        _able = _order.FindAll(node => node == _node || others.Contains(node, StringComparer.Ordinal));
    }

    private void Publish()
    {
        Save();
        ExchangeWithAll();
    }

    private void Write(OwnPartition partition, IReadOnlyDictionary<string, long> sightings)
    {
        var firstAdded = host.Destinations.Min(destination => destination.Added);
        if (host.ReadNews(IncidentTopics.WindowStart(_ledger, host.Now)) is not { } news) return;
        var topics = Compare();

        // Another member may have told it, and that is worth a question only if there is something to tell.
        if (topics.Changes.Count > 0)
        {
            ExchangeWithAll();
            topics = Compare();
        }

        _state = _state with { Sightings = topics.Sightings };
        _pause = Math.Min(_pause, topics.NextLookMs);
        if (topics.Changes.Count == 0) return;
        _ledger = _ledger.Merge(new NotificationLedger(topics.Changes, Queue(partition, topics.Items, news), [])).Trim(host.Now);
        Publish();

        TopicBook Compare()
        {
            var book = new TopicBook(_ledger.Topics, sightings, host.Now);
            QuorumTopics.Compare(book, partition, news);

            // A partition without quorum sees the healthy nodes as lost, and their services as down.
            if (!partition.HasQuorum) return book;
            new IncidentTopics(book, partition, news).Compare(firstAdded);
            new VerdictTopics(book, news.Health).Compare();
            return book;
        }
    }

    private List<QueuedMessage> Queue(OwnPartition partition, List<NewsItem> items, ClusterNews news)
    {
        List<string> names = [.. host.Destinations.Where(one => one.Kind != DestinationKind.Heartbeat).Select(one => one.Name)];
        if (items.Count == 0 || names.Count == 0) return [];
        var message = Notification.Of(partition.Cluster, _node, host.Now, items, news.Hide);
        return [new QueuedMessage(message.Id, message.Time, names, message)];
    }

    private void Deliver(bool isWriter)
    {
        if (!host.Destinations.Any(one => _ledger.WaitingFor(one).Count > 0 && (isWriter || _ledger.BlockageOf(one) is not null))) return;
        if (_able is null) ExchangeWithAll();
        var queues = host.Destinations.Where(destination => IsDue(destination, isWriter))
            .ToDictionary(destination => destination, destination => new Queue<Notification>(_ledger.DueFor(destination, host.Now)));
        var problems = new Dictionary<Destination, DeliveryProblem>();
        for (var count = 0; count < BurstMax && queues.Values.Any(queue => queue.Count > 0); count++)
        {
            List<(Destination Destination, Notification? Message)> batch =
                [.. queues.Where(pair => pair.Value.Count > 0).Select(pair => (pair.Key, (Notification?)pair.Value.Dequeue()))];
            foreach (var ((destination, message), problem) in batch.Zip(host.Deliver(batch)))
            {
                if (problem is not null) problems[destination] = problem;
                var last = problems.GetValueOrDefault(destination);
                _ledger = _ledger.WithOutcome(destination, _node, host.Now, last?.Reason, last?.Fate == MessageFate.PartlyDelivered);
                if (problem is null or { Fate: MessageFate.PartlyDelivered })
                {
                    _ledger = _ledger.WithDelivered(message!, destination);
                    continue;
                }

                if (problem.Fate == MessageFate.Unconfirmed) _ledger = _ledger.WithUnconfirmed(message!, destination, host.Now);

                // A message that a filter refuses must not hold up the later ones.
                var next = queues[destination].TakeLast(problem.Fate == MessageFate.ContentRefused ? BurstMax - count - 1 : 0);
                queues[destination] = new Queue<Notification>(next);
            }

            Publish();
        }

        if (host.Destinations.Any(destination => _ledger.WaitingFor(destination).Count > 0)) _pause = Math.Min(_pause, RetryPauseMs);
    }

    // Only one member has the turn at a time, so a server that comes back gets each message once.
    private bool IsDue(Destination destination, bool isWriter)
    {
        if (_ledger.BlockageOf(destination) is not { } failure) return isWriter;
        var next = _able![(_able.IndexOf(failure.Node) + 1) % _able.Count];
        var pause = failure.Time - failure.Since < QuickRetriesMs ? RetryPauseMs : SlowRetryPauseMs;
        var waited = Math.Abs(host.Now - failure.Time);

        // Members that disagree about who answers may each leave the turn to another.
        return next == _node ? waited >= pause : isWriter && waited >= TurnMaxMs;
    }

    // Only the silence of the heartbeat can then tell that something has happened.
    private bool IsMute()
    {
        var destinations = host.Destinations.Where(one => one.Kind != DestinationKind.Heartbeat).ToList();
        return destinations.Count > 0 && destinations.TrueForAll(IsStuck);

        bool IsStuck(Destination destination) => _ledger.BlockageOf(destination) is { } failure
            && _ledger.WaitingFor(destination) is [var oldest, ..]
            && host.Now - Math.Max(failure.Since, oldest.Time) >= MutenessMaxMs;
    }

    private void Beat()
    {
        List<(Destination Destination, Notification? Message)> beats =
            [.. host.Destinations.Where(one => one.Kind == DestinationKind.Heartbeat).Select(one => (one, (Notification?)null))];
        if (beats.Count == 0) return;
        var elapsed = Math.Abs(host.Now - _state.LastBeat);
        if (elapsed < BeatPauseMs)
        {
            _pause = Math.Min(_pause, IdlePauseMs - elapsed);
            return;
        }

        _state = _state with { LastBeat = host.Now };
        foreach (var (beat, problem) in beats.Zip(host.Deliver(beats)))
        {
            _ledger = _ledger.WithOutcome(beat.Destination, _node, host.Now, problem?.Reason);
        }
    }
}

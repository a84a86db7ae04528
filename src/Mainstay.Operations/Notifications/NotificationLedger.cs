using Mainstay.Api;

namespace Mainstay.Operations.Notifications;

/// <summary>The last word about one subject.</summary>
/// <param name="Kind">What it is about.</param>
/// <param name="Subject">The node, resource or service.</param>
public sealed record ToldTopic(TopicKind Kind, string Subject)
{
    /// <summary>Of two versions, that with the greater revision wins.</summary>
    public long Revision { get; init; }

    /// <summary>When the last message about it was written.</summary>
    public long Time { get; init; }

    /// <summary>The title of that message.</summary>
    public string? Title { get; init; }

    /// <summary>Whether its end is still to be told.</summary>
    public bool IsOpen { get; init; }

    /// <summary>How often the problem has come back soon after its end, or has changed its cause.</summary>
    public int Relapses { get; init; }

    /// <summary>For an incident, the node by whose clock <see cref="Detected"/> is.</summary>
    public string? Observer { get; init; }

    /// <summary>For an incident, the time of the latest failure that needs no message any more.</summary>
    public long Detected { get; init; }

    /// <summary>For an incident, the count of failures in the last message.</summary>
    public int Count { get; init; }

    /// <summary>For a verdict, the answer that was told.</summary>
    public VerdictAnswer Answer { get; init; }

    /// <summary>For an outage, the root cause that was told.</summary>
    public BlockerKind? Cause { get; init; }
}

/// <summary>A message, with the destinations that have not got it. Afterwards its id remains, so that it is not sent again.</summary>
public sealed record QueuedMessage(string Id, long Time, IReadOnlyList<string> Waiting, Notification? Content)
{
    /// <summary>The destinations that may have got it without saying so.</summary>
    public IReadOnlyList<UnconfirmedAttempts> Unconfirmed { get; set; } = [];
}

/// <summary>How often a message was sent to a destination without a confirmation, and when last.</summary>
public sealed record UnconfirmedAttempts(string Destination, int Count, long Time);

/// <summary>How the last delivery to a destination has ended.</summary>
public sealed record DeliveryState(string Destination, long Revision, FailedDelivery? Failure)
{
    /// <summary>Whether some recipients have got the message in spite of the failure.</summary>
    public bool IsPartial { get; init; }
}

/// <summary>
/// What the cluster has told, and what waits to be delivered. Every member has a copy. Copies can be merged in any order
/// and any number of times, so they need neither quorum nor a lock.
/// </summary>
public sealed record NotificationLedger(
    IReadOnlyList<ToldTopic> Topics, IReadOnlyList<QueuedMessage> Messages, IReadOnlyList<DeliveryState> Deliveries)
{
    /// <summary>The most messages that wait. A further one displaces the oldest.</summary>
    public const int WaitingMax = 50;

    private const long MessageLifetimeMs = 3 * TimeSpan.MillisecondsPerDay;

    // A node that was off for less than this does not bring back a problem that has ended.
    private const long TopicLifetimeMs = 30 * TimeSpan.MillisecondsPerDay;

    // A server that hangs looks like one that answers late. These pauses outlast the first, and spare the second.
    private static readonly int[] s_repeatPausesInMinutes = [1, 5, 15, 45, 120];

    /// <summary>The ledger of a new cluster.</summary>
    public static NotificationLedger Empty { get; } = new([], [], []);

    /// <summary>The version of the stored form.</summary>
    public int Format { get; set; } = NotificationJson.Format;

    /// <summary>What either ledger knows.</summary>
    public NotificationLedger Merge(NotificationLedger? other)
    {
        if (other is not { Format: NotificationJson.Format }) return this;
        var topics = Topics.Concat(other.Topics)
            .GroupBy(topic => (topic.Kind, topic.Subject), (_, versions) => Latest(versions, topic => topic.Revision))
            .OrderBy(topic => topic.Kind)
            .ThenBy(topic => topic.Subject, StringComparer.Ordinal);
        var messages = Messages.Concat(other.Messages)
            .GroupBy(message => message.Id, (_, copies) => copies.Aggregate(Intersect), StringComparer.Ordinal)
            .OrderBy(message => message.Time)
            .ThenBy(message => message.Id, StringComparer.Ordinal);
        var deliveries = Deliveries.Concat(other.Deliveries)
            .GroupBy(state => state.Destination, (_, versions) => Latest(versions, state => state.Revision), StringComparer.Ordinal)
            .OrderBy(state => state.Destination, StringComparer.Ordinal);
        return new NotificationLedger([.. topics], [.. messages], [.. deliveries]);
    }

    /// <summary>The ledger without what is too old, and with a limited number of waiting messages.</summary>
    public NotificationLedger Trim(long now)
    {
        var recent = Messages.Where(message => now - message.Time < MessageLifetimeMs).ToList();
        var displaced = recent.Where(message => message.Waiting.Count > 0).SkipLast(WaitingMax).ToHashSet();
        return new NotificationLedger(
            [.. Topics.Where(topic => topic.IsOpen || now - topic.Revision < TopicLifetimeMs)],
            recent.ConvertAll(message => displaced.Contains(message) ? WithWaiting(message, []) : message),
            [.. Deliveries.Where(state => state.Failure is not null || now - state.Revision < TopicLifetimeMs)]);
    }

    /// <summary>The messages that a destination has not got, the oldest first.</summary>
    public List<Notification> WaitingFor(Destination destination) =>
    [
        .. Messages.Where(message => message.Waiting.Contains(destination.Name, StringComparer.Ordinal))
            .Select(message => message.Content)
            .OfType<Notification>(),
    ];

    /// <summary>The waiting messages that may be sent now. After a failure, those that may have arrived pause, and come last.</summary>
    public List<Notification> DueFor(Destination destination, long now)
    {
        if (BlockageOf(destination) is null) return WaitingFor(destination);
        return
        [
            .. from message in WaitingFor(destination)
               let attempts = AttemptsOf(message, destination)
               where attempts is null || Math.Abs(now - attempts.Time) >= PauseAfter(attempts)
               orderby attempts is not null
               select message,
        ];
    }

    /// <summary>The last attempt, if it has failed for all recipients.</summary>
    public FailedDelivery? BlockageOf(Destination destination) =>
        StateOf(destination) is { IsPartial: true } ? null : FailureOf(destination);

    /// <summary>The last attempt, if it has failed with the present settings.</summary>
    public FailedDelivery? FailureOf(Destination destination) =>
        StateOf(destination)?.Failure is { } failure && failure.Time >= destination.Added ? failure : null;

    /// <summary>Notes that a destination has got a message.</summary>
    public NotificationLedger WithDelivered(Notification content, Destination destination) => this with
    {
        Messages =
        [
            .. Messages.Select(message => message.Id == content.Id || IsSuperseded(message, content, destination)
                ? WithWaiting(message, [.. message.Waiting.Where(name => name != destination.Name)])
                : message),
        ],
    };

    /// <summary>Notes that a destination may have got a message. After the last repeat, the message waits no longer.</summary>
    public NotificationLedger WithUnconfirmed(Notification content, Destination destination, long now)
    {
        var count = AttemptsOf(content, destination)?.Count + 1 ?? 1;
        if (count > s_repeatPausesInMinutes.Length) return WithDelivered(content, destination);
        var noted = Messages.Where(message => message.Id == content.Id)
            .Select(message => message with { Unconfirmed = [new UnconfirmedAttempts(destination.Name, count, now)] });
        return Merge(Empty with { Messages = [.. noted] });
    }

    /// <summary>Notes how an attempt has ended. A success has no reason.</summary>
    public NotificationLedger WithOutcome(Destination destination, string node, long now, Message? reason, bool isPartial = false)
    {
        var earlier = StateOf(destination);
        if (reason is null && earlier?.Failure is null) return this;
        var failure = reason is null ? null : new FailedDelivery(node, FailureOf(destination)?.Since ?? now, now, reason);
        var state = new DeliveryState(destination.Name, Math.Max(now, earlier?.Revision + 1 ?? 0), failure) { IsPartial = isPartial };
        return Merge(Empty with { Deliveries = [state] });
    }

    // Of two versions of the same millisecond, all members have to choose the same.
    private static T Latest<T>(IEnumerable<T> versions, Func<T, long> revisionOf) =>
        versions.Distinct().OrderBy(revisionOf).ThenBy(version => $"{version}", StringComparer.Ordinal).Last();

    private static QueuedMessage Intersect(QueuedMessage one, QueuedMessage other)
    {
        var unconfirmed = one.Unconfirmed.Concat(other.Unconfirmed)
            .GroupBy(attempts => attempts.Destination, (_, versions) => Latest(versions, version => version.Count), StringComparer.Ordinal)
            .OrderBy(attempts => attempts.Destination, StringComparer.Ordinal);
        return WithWaiting(one with { Unconfirmed = [.. unconfirmed] }, [.. one.Waiting.Intersect(other.Waiting, StringComparer.Ordinal)]);
    }

    private static long PauseAfter(UnconfirmedAttempts attempts) =>
        s_repeatPausesInMinutes.ElementAtOrDefault(attempts.Count - 1) * TimeSpan.MillisecondsPerMinute;

    // A message that may have arrived is overtaken. Its repeat must not end a later alarm, or raise one that has ended.
    private static bool IsSuperseded(QueuedMessage message, Notification later, Destination destination) =>
        message.Time < later.Time
        && message.Unconfirmed.Any(attempts => attempts.Destination == destination.Name)
        && message.Content?.Items.All(item => later.Items.Any(other => other.Kind == item.Kind && other.Subject == item.Subject)) == true;

    private static QueuedMessage WithWaiting(QueuedMessage message, IReadOnlyList<string> waiting) =>
        message with { Waiting = waiting, Content = waiting.Count > 0 ? message.Content : null };

    private UnconfirmedAttempts? AttemptsOf(Notification content, Destination destination) => Messages
        .Where(message => message.Id == content.Id)
        .SelectMany(message => message.Unconfirmed)
        .FirstOrDefault(attempts => attempts.Destination == destination.Name);

    private DeliveryState? StateOf(Destination destination) => Deliveries.FirstOrDefault(state => state.Destination == destination.Name);
}

using Mainstay.Api;

namespace Mainstay.Operations.Notifications;

/// <summary>The partition as the manager of this node sees it.</summary>
/// <param name="Cluster">The name of the cluster.</param>
/// <param name="Node">This node.</param>
/// <param name="HasQuorum">Whether the partition has quorum.</param>
/// <param name="Coordinator">Its coordinator.</param>
/// <param name="Online">Its members.</param>
/// <param name="Absent">The other nodes of the cluster.</param>
public sealed record OwnPartition(
    string Cluster, string Node, bool HasQuorum, string? Coordinator, IReadOnlyList<string> Online, IReadOnlyList<string> Absent);

/// <summary>What there is to tell about.</summary>
/// <param name="Incidents">The incidents that this node has recorded, the newest first.</param>
/// <param name="Health">The health of the cluster.</param>
public sealed record ClusterNews(IReadOnlyList<IncidentView> Incidents, HealthReport Health)
{
    /// <summary>The outermost resource around a primitive.</summary>
    public Func<string, string> ServiceOf { get; init; } = resource => resource;

    /// <summary>The fencing history.</summary>
    public IReadOnlyList<FencingView> Fencing { get; init; } = [];

    /// <summary>Masks the secrets in a text.</summary>
    public Func<string, string> Hide { get; init; } = text => text;
}

/// <summary>The answer of another member.</summary>
/// <param name="Node">The member.</param>
/// <param name="Now">Its clock.</param>
/// <param name="State">Its state.</param>
public sealed record PeerState(string Node, long Now, NotifierState State);

/// <summary>Why a destination has not taken a message.</summary>
/// <param name="Reason">The reason, without secrets.</param>
/// <param name="Fate">What has become of the message.</param>
public sealed record DeliveryProblem(Message Reason, MessageFate Fate = MessageFate.NotTaken);

/// <summary>What has become of a message whose delivery has failed.</summary>
public enum MessageFate
{
    /// <summary>It has not arrived, and no other would.</summary>
    NotTaken,

    /// <summary>The destination has refused just this message, so the next may pass.</summary>
    ContentRefused,

    /// <summary>It was sent, but not confirmed. Another attempt may be a duplicate.</summary>
    Unconfirmed,

    /// <summary>Only some of the recipients have got it.</summary>
    PartlyDelivered,
}

/// <summary>All that a <see cref="Notifier"/> sees and does. Tests provide a whole cluster in virtual time.</summary>
public interface INotifierHost
{
    /// <summary>The time, in milliseconds since 1970.</summary>
    long Now { get; }

    /// <summary>The destinations.</summary>
    IReadOnlyList<Destination> Destinations { get; }

    /// <summary>Reads the partition. It is null while this node is no member.</summary>
    OwnPartition? ReadPartition();

    /// <summary>Reads the health, and the incidents since a time. The result is null if the manager does not answer.</summary>
    ClusterNews? ReadNews(long since);

    /// <summary>Reads this node's state, with the ledgers that others have sent.</summary>
    NotifierState Load();

    /// <summary>Stores this node's state.</summary>
    void Save(NotifierState state);

    /// <summary>Sends a ledger to members, and returns the states of those that have one.</summary>
    IReadOnlyList<PeerState> Exchange(IReadOnlyList<string> nodes, NotificationLedger ledger);

    /// <summary>Serves several destinations at once. A heartbeat has no message, and a success no problem.</summary>
    IReadOnlyList<DeliveryProblem?> Deliver(IReadOnlyList<(Destination Destination, Notification? Message)> deliveries);
}

using System.Text.Json.Serialization;

namespace Mainstay.Manager.Core;

/// <summary>
/// Something the core is told, as data: with the <see cref="CoreTime"/> it comes at, an input is all that a step of <see
/// cref="ManagerCore.Handle"/> depends on beside the core's own state. So a sequence of them can be kept and replayed.
/// </summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "t")]
[JsonDerivedType(typeof(UnreadableInput), "unreadable")]
[JsonDerivedType(typeof(MembershipInput), "membership")]
[JsonDerivedType(typeof(QuorumInput), "quorum")]
[JsonDerivedType(typeof(NodeListInput), "nodes")]
[JsonDerivedType(typeof(DisconnectedInput), "disconnected")]
[JsonDerivedType(typeof(StoredInput), "stored")]
[JsonDerivedType(typeof(ActionResultInput), "result")]
[JsonDerivedType(typeof(AdoptedInput), "adopted")]
[JsonDerivedType(typeof(FenceOffersInput), "offers")]
[JsonDerivedType(typeof(FenceResultInput), "fenced")]
[JsonDerivedType(typeof(RequestInput), "request")]
[JsonDerivedType(typeof(InheritedInput), "inherited")]
[JsonDerivedType(typeof(WatchdogInput), "watchdog")]
[JsonDerivedType(typeof(RingTimingsInput), "timings")]
[JsonDerivedType(typeof(PromisesLoadedInput), "promises")]
[JsonDerivedType(typeof(PromisesStoredInput), "promised")]
[JsonDerivedType(typeof(RemoteOpenedInput), "remote-opened")]
[JsonDerivedType(typeof(RemoteClosedInput), "remote-closed")]
[JsonDerivedType(typeof(RemoteSignalInput), "remote-signal")]
[JsonDerivedType(typeof(RemoteResultInput), "remote-result")]
public abstract record CoreInput;

/// <summary>See <see cref="ManagerCore.HandleMessage"/>.</summary>
/// <param name="Sender">Node id.</param>
/// <param name="Payload">The bytes as sent; nobody changes them afterwards.</param>
public sealed record MessageInput(uint Sender, ReadOnlyMemory<byte> Payload) : CoreInput;

/// <summary>See <see cref="ManagerCore.HandleMembership"/>.</summary>
/// <param name="Members">Node ids after the change, ascending.</param>
/// <param name="Joined">Node ids that came.</param>
/// <param name="Left">Who went, and why.</param>
public sealed record MembershipInput(IReadOnlyList<uint> Members, IReadOnlyList<uint> Joined, IReadOnlyList<Departure> Left) : CoreInput;

/// <summary>See <see cref="ManagerCore.HandleQuorum"/>.</summary>
public sealed record QuorumInput(RingQuorum Quorum) : CoreInput;

/// <summary>See <see cref="ManagerCore.HandleNodeList"/>.</summary>
public sealed record NodeListInput(IReadOnlyList<ListedNode> Nodes) : CoreInput;

/// <summary>See <see cref="ManagerCore.HandleDisconnected"/>.</summary>
public sealed record DisconnectedInput(string Reason) : CoreInput;

/// <summary>See <see cref="ManagerCore.HandleStored"/>.</summary>
/// <param name="Ticket">The write, as given with <see cref="StoreRevision"/>.</param>
/// <param name="Error">Why it is not on disk; null where it is.</param>
public sealed record StoredInput(long Ticket, string? Error) : CoreInput;

/// <summary>See <see cref="ManagerCore.HandleActionResult"/>.</summary>
public sealed record ActionResultInput(ActionOutcome Outcome) : CoreInput;

/// <summary>See <see cref="ManagerCore.HandleAdopted"/>.</summary>
public sealed record AdoptedInput(IReadOnlyList<RunAction> Actions) : CoreInput;

/// <summary>See <see cref="ManagerCore.HandleFenceOffers"/>.</summary>
public sealed record FenceOffersInput(string FenceId, IReadOnlyList<DeviceOffer> Offers) : CoreInput;

/// <summary>See <see cref="ManagerCore.HandleFenceResult"/>.</summary>
public sealed record FenceResultInput(string FenceId, int Attempt, DeviceOutcome Outcome) : CoreInput;

/// <summary>See <see cref="ManagerCore.HandleRequest"/>.</summary>
public sealed record RequestInput(Request Request) : CoreInput;

/// <summary>See <see cref="ManagerCore.HandleTimeout"/>.</summary>
public sealed record TimeoutInput : CoreInput;

/// <summary>See <see cref="ManagerCore.Settle"/>.</summary>
public sealed record SettleInput : CoreInput;

/// <summary>Before the first membership: this node's attributes as the manager had them that this one replaces.</summary>
public sealed record InheritedInput(IReadOnlyList<AttributeView> Attributes) : CoreInput;

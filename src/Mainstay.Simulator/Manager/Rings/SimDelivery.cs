using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager;

/// <summary>What the ring hands to a manager, in its order.</summary>
internal abstract record SimDelivery;

/// <summary>A multicast.</summary>
internal sealed record SimMessage(long Order, uint Sender, byte[] Payload) : SimDelivery;

/// <summary>The group has changed.</summary>
internal sealed record SimMembership(List<uint> Members, List<uint> Joined, List<Departure> Left) : SimDelivery;

/// <summary>The ring's membership or quorum has changed.</summary>
internal sealed record SimQuorum(RingQuorum Quorum) : SimDelivery;

using System.Net;

namespace Mainstay.Agents.Addresses;

/// <summary>The addresses that the ring uses.</summary>
/// <param name="Own">The addresses of this node. No resource may treat them as its own.</param>
/// <param name="All">The addresses of all nodes. No resource may add them.</param>
public sealed record NodeAddresses(IReadOnlyList<IPAddress> Own, IReadOnlyList<IPAddress> All);

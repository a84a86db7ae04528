using System.Net;

namespace Mainstay.Agents.Addresses;

/// <summary>The addresses that the ring uses.</summary>
/// <param name="Own">Those of this node. No resource may take one of them for its own.</param>
/// <param name="All">Those of all nodes. No resource may add one of them.</param>
public sealed record NodeAddresses(IReadOnlyList<IPAddress> Own, IReadOnlyList<IPAddress> All);

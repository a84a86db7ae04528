using Mainstay.Operations.Cluster;

namespace Mainstay.Operations.Guided;

/// <summary>What <c>cluster add</c> and <c>cluster replace</c> are asked for.</summary>
/// <param name="Node">The host that comes.</param>
/// <param name="Replaced">The node that goes, or null.</param>
/// <param name="Access">How the host is introduced.</param>
/// <param name="Fencing">The host's plug or board, and its password. It is null if the fence devices are to stay as they are.</param>
public sealed record NodeWish(NewNode Node, string? Replaced, HostAccess Access, FencingWish? Fencing);

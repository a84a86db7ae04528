using Mainstay.Totem;

namespace Mainstay.Ring.Core;

/// <summary>A ring with its members.</summary>
/// <param name="Ring">The ring id.</param>
/// <param name="Members">The node ids, ascending.</param>
/// <param name="Lost">
/// The nodes that have left since the process groups were last synchronised. Some may be back already.
/// </param>
public sealed record RingMembers(RingId Ring, IReadOnlyList<uint> Members, IReadOnlyList<uint> Lost)
{
    /// <summary>The state before the first ring.</summary>
    public static RingMembers None { get; } = new(default, [], []);
}

using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// Keeps two nodes that have lost sight of each other from fencing each other at the same time. The node with the
/// higher id waits first. Ids decide because they are the one fact on which both sides are certain to agree. Only volumes
/// come before them: the primary of a volume wins, because its services then keep running.
/// </summary>
public static class TwoNodeDelay
{
    /// <summary>
    /// The delay. It is longer than a power switch needs to act, but short enough for a waiting failover.
    /// </summary>
    public const int DelayMs = 5000;

    /// <summary>
    /// Whether the administrator has configured a delay. Any such delay, even 0, replaces the automatic delay.
    /// </summary>
    public static bool IsReplaced(CibDocument configuration)
    {
        var properties = configuration.Section("crm_config")?.Descendants("nvpair") ?? [];
        if (properties.Any(pair => pair.Value("name") == "priority-fencing-delay")) return true;
        return EffectiveResource.Primitives(configuration.Section("resources"))
            .Where(primitive => primitive.IsFenceDevice)
            .SelectMany(device => device.Settings(EffectiveResource.ParameterSet))
            .Any(parameter => parameter.Name is "pcmk_delay_base" or "pcmk_delay_max" or "delay");
    }

    /// <summary>How long the coordinator waits before it fences the target; 0 if there is no fence race.</summary>
    /// <param name="state">The cluster.</param>
    /// <param name="target">The node to fence.</param>
    /// <param name="delayMs">The length of the delay.</param>
    /// <param name="volumeLead">See <see cref="Scheduler.VolumeLead"/>.</param>
    internal static int For(ReplicatedState state, string target, int delayMs = DelayMs, int volumeLead = 0)
    {
        if (state.Directory.Count != 2) return 0;
        var peer = state.Directory.Values
            .FirstOrDefault(node => node.Name.Equals(target, StringComparison.OrdinalIgnoreCase));
        if (peer is null || peer.NodeId == state.Coordinator) return 0;
        var shouldPeerWin = volumeLead == 0 ? peer.NodeId < state.Coordinator : volumeLead > 0;
        return shouldPeerWin && CanFenceBack(state, peer) && !IsReplaced(state.Configuration) ? delayMs : 0;
    }

    /// <summary>
    /// Whether the peer could fence this node. A quorum device or tie breaker leaves the other side without quorum, so
    /// that it cannot.
    /// </summary>
    private static bool CanFenceBack(ReplicatedState state, ListedNode peer)
    {
        var quorum = state.Data.Quorum;
        if (quorum.RingMembers.Contains(peer.NodeId)) return false;
        return peer.Votes >= quorum.Needed || state.TimelessOptions.Choice("no-quorum-policy") == "ignore";
    }
}

using System.Globalization;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>Where a planned action goes.</summary>
/// <param name="NodeId">The node on which its agent runs.</param>
/// <param name="RouterId">The member that passes it on, if that node is a remote one; otherwise null.</param>
internal readonly record struct ActionRoute(uint NodeId, uint? RouterId)
{
    /// <summary>The member that gets the action.</summary>
    public uint Member => RouterId ?? NodeId;

    /// <summary>Finds the route; null if no member can take the action.</summary>
    public static ActionRoute? Of(GraphAction action, ReplicatedState state, bool runsRemotes)
    {
        if (action.RouterNode is null && MemberId(action) is { } id) return state.IsMember(id) ? new ActionRoute(id, RouterId: null) : null;
        if (!runsRemotes || action.NodeName is not { } name) return null;

        // The connection may have moved since the plan was made. A router without a connection reports that as a failure.
        var owner = state.FindRemote(name)?.Remote?.Owner ?? 0;
        var router = owner != 0 ? owner : state.FindNode(action.RouterNode)?.Id ?? 0;
        return state.Data.MemberOrder.Contains(router) ? new ActionRoute(state.RemoteIdOf(name), router) : null;
    }

    /// <summary>The id of the ring node that an action is for; null for a remote or guest node.</summary>
    public static uint? MemberId(GraphAction action) =>
        uint.TryParse(action.NodeId, NumberStyles.None, CultureInfo.InvariantCulture, out var id) ? id : null;
}

namespace Mainstay.Manager.Core;

/// <content>The members that may keep a remote node's watchdog fed without owning its connection.</content>
internal sealed partial class ReplicatedState
{
    /// <summary>A member has left, was fenced or has joined. Only the first leaves a connection that nobody can close.</summary>
    private void NoteLostStandIn(uint member)
    {
        var isLost = Data.AllSpeakRelease5 && Data.Nodes.GetValueOrDefault(member) is { IsMember: false, IsExpectedDown: false };
        foreach (var remote in RemoteNodes.Select(node => node.Remote!))
        {
            // The member may have missed the end of the maintenance.
            if (isLost && remote is { IsUp: true, Owner: 0, IsInMaintenance: not null, Facts.SelfResetMs: > 0 })
            {
                (remote.LostStandIns ??= []).Add(member);
            }
            else if (remote.LostStandIns?.Remove(member) == true && remote.LostStandIns.Count == 0)
            {
                remote.LostStandIns = null;
            }
        }
    }
}

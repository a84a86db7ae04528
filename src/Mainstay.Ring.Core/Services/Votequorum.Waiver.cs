using Mainstay.Ring.Core.Configuration;
using Mainstay.Ring.Core.Messages;

namespace Mainstay.Ring.Core.Services;

/// <content>
/// The waiver of the quorum device, which Corosync does not have. A device's votes always count as expected, so no number of
/// expected votes gives quorum to nodes that have no more votes than the device. An administrator can therefore waive the device.
/// The node that was told so holds the waiver, and its flag applies it to all members.
/// </content>
internal sealed partial class Votequorum
{
    private bool HoldsWaiver => _self.Flags.HasFlag(VoteFlags.DeviceWaived);

    private bool IsDeviceWaived => Members().Any(node => node.Flags.HasFlag(VoteFlags.DeviceWaived));

    /// <summary>Whether the members could have quorum only through the device, and some of them lack its vote.</summary>
    private bool NeedsWaiver =>
        Members().Sum(node => node.Votes) <= DeviceVotes && !Members().All(node => node.Flags.HasFlag(VoteFlags.DeviceCastsVote));

    /// <summary>
    /// Lets the expected votes be lowered to those of the members, or ends that. The waiver also ends by itself as soon as the
    /// members do not need it.
    /// </summary>
    public void WaiveDevice(bool isWaived)
    {
        if (isWaived == HoldsWaiver || (isWaived && !NeedsWaiver)) return;
        SetWaiver(isWaived);
        Recalculate(false, false);
        SendNodeInfo();
    }

    private bool TryEndWaiver()
    {
        if (!HoldsWaiver || NeedsWaiver) return false;
        SetWaiver(false);
        return true;
    }

    private void SetWaiver(bool isWaived)
    {
        _self.Flags = isWaived ? _self.Flags | VoteFlags.DeviceWaived : _self.Flags & ~VoteFlags.DeviceWaived;
        Log.Enqueue(isWaived
            ? (LogPriority.Warning, "the votes of the quorum device are not expected for now, on request")
            : (LogPriority.Notice, "the votes of the quorum device are expected again"));
    }
}

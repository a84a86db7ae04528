using Mainstay.Agents.Fencing;
using Mainstay.Manager.Core;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Local;

/// <summary>
/// Logs the delay that a fence device adds, so that a fencing that waits does not look like one that hangs.
/// </summary>
internal static class FencingDelayLog
{
    /// <summary>
    /// Logs the wait before this run of the device, if there is one. The core has logged its own delay already.
    /// </summary>
    public static void Write(ILogger logger, RunFence fence, DeviceConfiguration device)
    {
        // A negative delay switches off the device's delays too, and an unfencing never waits.
        if (fence.DelayMs < 0 || fence.Action is not ("off" or "reboot")) return;
        var (least, most) =
            FenceDevice.Parse(device.Id, device.Agent, device.Parameters, warnings: []).DelayFor(fence.Target);
        if (most == TimeSpan.Zero) return;
        if (least == most) logger.FencingWaits(fence.Action, fence.Target, most.TotalSeconds, device.Id);
        else logger.FencingWaitsAtRandom(fence.Action, fence.Target, least.TotalSeconds, most.TotalSeconds, device.Id);
    }
}

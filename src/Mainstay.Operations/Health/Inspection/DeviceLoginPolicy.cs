namespace Mainstay.Operations.Health.Inspection;

/// <summary>
/// Keeps the checks of all nodes together from locking the account on a fence device. vCenter, for example, locks an
/// account after five refused logins in three minutes.
/// </summary>
internal static class DeviceLoginPolicy
{
    private static readonly TimeSpan s_distance = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan s_firstPause = TimeSpan.FromHours(1);

    /// <summary>How long a node waits after a failed check. The pause doubles with each refused login.</summary>
    public static TimeSpan PauseAfter(DeviceCheck failed, TimeSpan longest)
    {
        var pause = s_firstPause * (1 << Math.Clamp(failed.RefusedLogins - 1, 0, 10));
        return pause < longest ? pause : longest;
    }

    /// <summary>The newest check of each device, if its login has failed and no other node's has just worked.</summary>
    public static IEnumerable<DeviceCheck> Refusals(IEnumerable<DeviceCheck> checks) => checks
        .GroupBy(check => check.Device, StringComparer.Ordinal)
        .Select(device => (Newest: device.MaxBy(check => check.Time)!, All: device))
        .Where(device => device.Newest.RefusedLogins > 0)
        .Where(device => !device.All.Any(check => check.RefusedLogins == 0 && device.Newest.Time - check.Time < RoundMs))
        .Select(device => device.Newest);

    /// <summary>The devices to which no further node may log in now. A check on request gets a second opinion.</summary>
    public static List<string> Spared(IEnumerable<DeviceCheck> checks, long now, bool isRequested = false) =>
    [
        .. checks.GroupBy(check => check.Device, StringComparer.Ordinal)
            .Select(device => device.Where(check => Math.Abs(now - check.Time) < s_distance.TotalMilliseconds).ToList())
            .Where(recent => IsAtRisk(recent) && (!isRequested || recent.Count > 1))
            .Select(recent => recent[0].Device),
    ];

    private static long RoundMs => (long)s_distance.TotalMilliseconds / 2;

    // A login that has just worked shows that the password is right, unless two others have failed.
    private static bool IsAtRisk(List<DeviceCheck> recent) =>
        recent.Count(check => check.RefusedLogins > 0) is var refused && (refused >= 2 || (refused == 1 && recent.Count == 1));
}

using static Mainstay.Hosts.Calls.CallKind;
using static Mainstay.Hosts.Trust.RoutePermission;

namespace Mainstay.Hosts.Calls;

/// <summary>
/// Calls about the host's watchdog. The manager's program does the work, so both judge a device alike.
/// </summary>
internal sealed class WatchdogCalls(LocalHost host)
{
    public CallKind[] All() =>
    [
        Reading(OwnCalls.Watchdog, Read, _ => Run("status")),

        // A wrong word lets a resource run twice, and a test resets the host.
        Changing(OwnCalls.TrustWatchdog, Full, _ => Run("trust")),
        Changing(OwnCalls.ForgetWatchdog, Full, _ => Run("forget")),
        Changing(OwnCalls.TestWatchdog, Full, _ => Run("test")),
    ];

    private string Run(string task)
    {
        var paths = host.Paths;
        string[] options = ["--watchdog-task", task, "--run-dir", paths.RunDir, "--state-dir", paths.StateDir];
        var result = HostProgram.Run(host.Manager.Name, options, paths);
        if (result.Code == 0) return result.Output;
        throw new HostException(MessageJson.Read(result.Output, result.Error.Trim()));
    }
}

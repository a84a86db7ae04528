using System.Globalization;
using Mainstay.Api;
using Mainstay.Hosts.Trust;

namespace Mainstay.Hosts.Calls;

/// <summary>The call that returns the present figures of this host. It is cheap enough for a page to repeat.</summary>
internal static class VitalsCall
{
    public static CallKind Kind(LocalHost host) =>
        CallKind.Reading(OwnCalls.Vitals, RoutePermission.Full, _ => Read(host));

    private static HostVitals Read(LocalHost host)
    {
        List<HostService> daemons = [host.Ring, host.Manager];
        if (host.Paths.ReadConf()?.Device is not null) daemons.Add(host.Qdevice);
        if (host.Sbd.IsEnabled) daemons.Add(host.Sbd);
        var average = HostFile.ReadText("/proc/loadavg")?.Split(' ')[0];
        return new HostVitals(
            typeof(VitalsCall).Assembly.GetName().Version!.ToString(3),
            UptimeMs: Environment.TickCount64,
            double.TryParse(average, CultureInfo.InvariantCulture, out var load) ? load : null,
            Environment.ProcessorCount,
            daemons.ConvertAll(daemon => new DaemonView(daemon.Name, daemon.IsRunning)));
    }
}

using Mainstay.Cli.Text.Hosts;
using Mainstay.Hosts;
using Mainstay.Operations.Fencing;

namespace Mainstay.Cli.Commands.Crm.Cluster;

/// <summary><c>sbd</c>, and the stage of that name (docs/operations/fencing.md).</summary>
internal static class SbdLevel
{
    /// <summary>The commands of the level.</summary>
    public static CrmCommand[] All() =>
    [
        new("status", "", "Show whether sbd is installed, enabled and running on each node",
            CrmEffect.Reads, Example: "status", Status, 0, 0),
        new("configure", "show",
            "Print the settings of sbd"
            + "\nUse 'cluster init sbd' to create them.",
            CrmEffect.Reads, Example: "configure show", ShowSettings, 1),
        new("purge", "",
            "Switch off fencing by watchdogs and sbd"
            + "\nThe cluster then needs another fence device to recover from the loss of a node.",
            CrmEffect.ChangesHosts, Example: "purge", Purge, 0, 0),
    ];

    /// <summary>
    /// Prepares disks and hosts, and gives the definitions that make the cluster count on them; none where SBD is not wanted.
    /// </summary>
    public static string[][] Prepare(CrmShell shell, GivenOptions given, Questions questions, bool isWanted)
    {
        var typed = given.All("sbd-device").ToList();
        if (typed.Count == 0 && !given.Has("enable-sbd"))
        {
            if (!isWanted && !questions.Wish("Do you wish to use SBD?")) return [];
            typed.Add(
                questions.Text("Path to storage device (e.g. /dev/disk/by-id/...), or \"none\" for diskless sbd", null, "-s DEVICE or -S"));
        }

        shell.RefuseDuringRoutine();
        var disks = typed.Where(word => word != "none").SelectMany(word => word.Split(';', StringSplitOptions.RemoveEmptyEntries)).ToList();
        if (disks.Count > 0)
        {
            questions.Insist($"All data on {string.Join(", ", disks)} will be destroyed! Are you sure?");
            shell.Context.Out.Write(SbdProgram.Format(disks, timeouts: []));
        }

        using var hosts = shell.OpenHosts("cluster init sbd");
        var hardware = new SbdHardware([.. given.All("watchdog")], disks);
        new SbdSetup(hosts).Enable(hardware, new Dictionary<string, string>(StringComparer.Ordinal));

        // Twice the watchdog's time, and for a disk also sbd's wait for a message, with some to spare.
        return disks.Count == 0
            ? [["property", "stonith-enabled=true", "stonith-watchdog-timeout=10", "stonith-timeout=60"]]
            : [["primitive", "stonith-sbd", "stonith:fence_sbd", "devices=" + string.Join(',', disks), "pcmk_delay_max=30"],
                ["property", "stonith-enabled=true", "stonith-timeout=83"]];
    }

    /// <summary>
    /// A running cluster may count on watchdogs only after a restart, which is not done under services.
    /// </summary>
    public static void Activate(CrmShell shell, Action configure)
    {
        if (new LocalHost(shell.Paths).Ring.IsRunning && HasActiveResources(shell))
        {
            throw CommandFailure.Of(
                "crm-sbd-needs-restart",
                "To start SBD, need to restart cluster service, and resources are running: stop them, and repeat "
                + "this command");
        }

        HostWork.RestartAll(shell);
        configure();
    }

    private static bool HasActiveResources(CrmShell shell) =>
        shell.Active(CibTree.Resources(shell.Draft.Cib).Select(resource => resource.Id())).Count > 0;

    private static void Status(CrmShell shell, string[] args) => shell.OnHosts(
        "stonith sbd status",
        hosts => SbdText.PrintStatus(shell.Context, new SbdInspection(hosts), showsHeaders: false));

    private static void ShowSettings(CrmShell shell, string[] args)
    {
        if (args is not ["show"]) throw new UsageMistake(Message.Of("crm-expected-show", "Expected show"));
        shell.OnHosts(
            "stonith sbd config",
            hosts => shell.Context.Out.Write(SbdText.Settings(new SbdInspection(hosts).ReadSettings())));
    }

    private static void Purge(CrmShell shell, string[] args) =>
        shell.OnHosts("stonith sbd disable", hosts => new SbdSetup(hosts).Disable());
}

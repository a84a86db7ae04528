using System.Globalization;
using Mainstay.Platform.Watchdog;

namespace Mainstay.Manager.Watchdog;

/// <summary>Detects sbd on this host. If sbd runs, it feeds the watchdog.</summary>
internal static class SbdDaemon
{
    private const string PidFile = "/run/sbd.pid";
    private const string PostponedMark = "/run/mainstay/sbd-postponed";
    private const string Units = "/etc/systemd/system";

    private static bool? s_isPostponed;

    public static bool IsRunning => ProcessId is not null;

    /// <summary>Whether sbd starts with the cluster. The watchdog must then be left to it.</summary>
    public static bool IsEnabled => Directory.Exists(Units)
        && Directory.EnumerateDirectories(Units).Any(folder => LeadsToFile(Path.Combine(folder, "sbd.service")));

    /// <summary>Whether systemd has left sbd out because this manager replaces one that ran without it.</summary>
    /// <remarks>The first answer is kept, because the unit removes the mark when the manager counts as started.</remarks>
    public static bool IsPostponed => s_isPostponed ??= File.Exists(PostponedMark);

    private static int? ProcessId
    {
        get
        {
            // Most hosts have no sbd, and an exception every two seconds is costly.
            if (!File.Exists(PidFile)) return null;
            try
            {
                var text = File.ReadAllText(PidFile).Trim();
                if (!int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var id)) return null;
                return IsSbd(id) ? id : null;
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                return null;
            }
        }
    }

    /// <summary>
    /// Whether a process belongs to an sbd with disks. An sbd without disks would reset the node whenever the manager
    /// restarts, once it had heard of the manager.
    /// </summary>
    /// <exception cref="IOException">The process has ended, or sbd's settings cannot be read.</exception>
    public static bool IsWatcherOfDisks(uint processId) => IsSbd(processId) && WatchdogSettings.NamesSbdDisks();

    /// <summary>Finds out whether sbd is missing.</summary>
    /// <exception cref="IOException">The units or the settings cannot be read.</exception>
    public static SbdAbsence Look()
    {
        if (IsRunning || !IsEnabled) return SbdAbsence.None;
        return WatchdogSettings.NamesSbdDisks() ? SbdAbsence.WithDisks : SbdAbsence.WithoutDisks;
    }

    /// <summary>The removal of sbd's package can leave its links behind.</summary>
    private static bool LeadsToFile(string path) =>
        File.Exists(path) && File.ResolveLinkTarget(path, returnFinalTarget: true) is not { Exists: false };

    private static bool IsSbd(long processId) =>
        File.ReadAllText($"/proc/{processId.ToString(CultureInfo.InvariantCulture)}/comm").Trim() == "sbd";
}

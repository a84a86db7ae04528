using Mainstay.Volumes.Agent;
using Mainstay.Volumes.Drbd;

namespace Mainstay.Volumes.Keeping;

/// <summary>
/// Disconnects secondaries in order when their host shuts down. In a maintenance, the cluster does not stop them. The primary would
/// then lose its peer with the network, and stay frozen for as long as it has no manager.
/// </summary>
internal static class HostShutdown
{
    private const string Unit = "mainstay-volumes.service";

    /// <summary>Leaves a unit that systemd stops after the manager, and before the network.</summary>
    public static void Register()
    {
        if (!Directory.Exists("/run/systemd/system") || File.Exists($"/run/systemd/transient/{Unit}")) return;
        KeeperTool.Run(KeeperTool.Prepare(
            "systemd-run", "--quiet", "--no-block", $"--unit={Unit}", "--description=Mainstay volumes (disconnection at shutdown)",
            "--property=RemainAfterExit=yes", "--property=After=network.target", "--property=Before=mainstay-manager.service",
            $"--property=ExecStop=-{Environment.ProcessPath} leave", "true"));
    }

    public static int Leave()
    {
        var folders = Directory.Exists(LocalVolume.RunRoot) ? Directory.GetDirectories(LocalVolume.RunRoot) : [];
        foreach (var name in folders.Select(Path.GetFileName).Where(KeeperNames.IsValid))
        {
            var journal = new KeeperJournal(VolumeNames.LogTag(name!), password: null);
            var failure = journal.FailureOf(() => Leave(new LocalVolume(name!)));
            if (failure is not null) journal.Write($"The copy stays connected: {failure}");
        }

        return 0;
    }

    /// <summary>A primary without a disk needs this copy for as long as it lasts.</summary>
    private static void Leave(LocalVolume volume)
    {
        var drbd = new DrbdTool(volume);
        if (drbd.Status().ToFacts() is not { IsPeerPrimary: true, PeerDisk: DiskState.UpToDate }) return;
        new VolumeKeeperClient(volume, VolumeQuestion.OfAgent()).Kill();
        drbd.Down();
    }
}

namespace Mainstay.Volumes.Drbd;

/// <summary>Runs DRBD's tools for one volume. They read only the volume's own file, so a mistake in /etc/drbd.d does no harm.</summary>
internal sealed class DrbdTool(LocalVolume volume)
{
    private const int NoteAttempts = 4;

    /// <summary>New meta-data for a large disk, or the reading of its bitmap, takes long.</summary>
    private static readonly TimeSpan s_diskLimit = TimeSpan.FromMinutes(10);

    public static bool IsInstalled => KeeperTool.Exists("drbdadm") && KeeperTool.Exists("drbdsetup");

    /// <summary>
    /// A node that never had the module or the tools must not be fenced for a failed stop. But if the tools were removed while the
    /// kernel has the device, the stop must fail: the other node could not take over otherwise.
    /// </summary>
    private bool MayHaveResources => DrbdModule.Version is not null && (IsInstalled || HasDevice);

    private bool HasDevice => volume.ReadSettings() is { } settings && Directory.Exists($"/sys/block/drbd{settings.Minor}");

    /// <summary>Runs <c>drbdadm COMMAND</c> on the resource.</summary>
    public string Adm(params string[] command)
    {
        var limit = command[0] is "create-md" or "attach" or "resize" ? s_diskLimit : (TimeSpan?)null;
        return KeeperTool.Run(KeeperTool.Prepare(["drbdadm", "-c", volume.DrbdFile, .. command, volume.Resource]), limit: limit);
    }

    /// <summary>Notes where the meta-data lies. The tool gives up soon if the keeper or a command uses the device at that moment.</summary>
    public void NotePlaceOfMetaData()
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                Adm("check-resize");
                return;
            }
            catch (KeeperException) when (attempt < NoteAttempts)
            {
                // The last attempt reports the cause.
            }
        }
    }

    /// <summary>Runs <c>drbdsetup</c>, which needs no file.</summary>
    public static string Setup(params string[] arguments) => KeeperTool.Run(KeeperTool.Prepare(["drbdsetup", .. arguments]));

    /// <summary>The present state. A resource that DRBD does not know has no disk and no connection.</summary>
    public DrbdStatus Status() =>
        DrbdStatus.Parse(MayHaveResources ? Setup("events2", "--now", "--statistics", volume.Resource) : "");

    /// <summary>Disconnects in order, so that a primary goes on without a pause, and removes the resource.</summary>
    public void Down()
    {
        if (MayHaveResources) Setup("down", volume.Resource);
    }
}

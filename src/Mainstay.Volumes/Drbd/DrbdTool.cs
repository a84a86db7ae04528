namespace Mainstay.Volumes.Drbd;

/// <summary>Runs DRBD's tools for one volume. They read only the volume's own file, so a mistake in /etc/drbd.d does no harm.</summary>
internal sealed class DrbdTool(LocalVolume volume)
{
    /// <summary>New meta-data for a large disk, or the reading of its bitmap, takes long.</summary>
    private static readonly TimeSpan s_diskLimit = TimeSpan.FromMinutes(10);

    public static bool IsInstalled => KeeperTool.Exists("drbdadm") && KeeperTool.Exists("drbdsetup");

    /// <summary>Without the module or the tools, no resource was set up. A stop must then succeed, or the node would be fenced.</summary>
    private static bool MayHaveResources => DrbdModule.Version is not null && IsInstalled;

    /// <summary>Runs <c>drbdadm COMMAND</c> on the resource.</summary>
    public string Adm(params string[] command)
    {
        var limit = command[0] is "create-md" or "attach" or "resize" ? s_diskLimit : (TimeSpan?)null;
        return KeeperTool.Run(KeeperTool.Prepare(["drbdadm", "-c", volume.DrbdFile, .. command, volume.Resource]), limit: limit);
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

namespace Mainstay.Operations.Takeover;

/// <summary>The running ring daemon of a node, and the files with which the next one would start.</summary>
/// <param name="Conf">The node's corosync.conf.</param>
/// <param name="Map">What the running daemon tells <c>corosync-cmapctl</c>.</param>
public sealed record RunningRing(CorosyncConf Conf, RunningRingMap Map)
{
    /// <summary>The version of the Corosync that runs, or that the way back would install. It is null if that is unknown.</summary>
    public Version? Corosync { get; init; }

    /// <summary>The version of the Corosync on the disk, or null.</summary>
    public Version? InstalledCorosync { get; init; }

    /// <summary>A digest of the key file, or null if there is no such file.</summary>
    public string? KeyDigest { get; init; }

    /// <summary>The size of the key file in bytes.</summary>
    public int KeySize { get; init; }

    /// <summary>Whether the key file has been touched since the daemon started.</summary>
    public bool IsKeyNewer { get; init; }

    /// <summary>The file for Corosync 2 that an earlier takeover has kept, or null.</summary>
    public CorosyncConf? KeptConf { get; init; }
}

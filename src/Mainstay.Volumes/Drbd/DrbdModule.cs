namespace Mainstay.Volumes.Drbd;

/// <summary>DRBD's module in the running kernel. The version of the tools says nothing about it.</summary>
internal static class DrbdModule
{
    private const string VersionFile = "/sys/module/drbd/version";

    /// <summary>The version, such as 8.4.11; null if the module is not loaded.</summary>
    public static string? Version => File.Exists(VersionFile) ? File.ReadAllText(VersionFile).Trim() : null;

    public static bool IsNine => Version is ['9', ..];

    /// <summary>Loads the module if necessary, and returns its version.</summary>
    /// <exception cref="KeeperException">The kernel lacks or refuses it.</exception>
    public static string? Load()
    {
        if (Version is null) KeeperTool.Run(KeeperTool.Prepare("modprobe", "drbd"));
        return Version;
    }
}

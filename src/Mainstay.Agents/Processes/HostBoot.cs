namespace Mainstay.Agents.Processes;

/// <summary>Tells one boot of this host from another.</summary>
public static class HostBoot
{
    private const string BootIdFile = "/proc/sys/kernel/random/boot_id";

    /// <summary>
    /// Returns a text that changes with each boot, or null if it cannot be read. It includes the start of the first process,
    /// because a host that is a container boots without a new kernel.
    /// </summary>
    public static string? Identify() =>
        ReadKernelId() is { } kernel && ProcessTable.Identify(1) is { } init ? $"{kernel}/{init.StartTime}" : null;

    internal static string? ReadKernelId() => File.Exists(BootIdFile) ? File.ReadAllText(BootIdFile).Trim() : null;
}

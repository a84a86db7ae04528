using System.Text;

namespace Mainstay.Operations.Hosts;

/// <summary>Tells a process from a later one with the same id, also across a reboot.</summary>
internal static class ProcessBirth
{
    // In /proc/PID/stat, counted from the field after the program's name.
    private const int StartTimeField = 19;

    /// <summary>The birth of a process on this host, or null if it does not run.</summary>
    public static string? OfLocal(int process) => Of(process, path =>
        Peers.Try(path, HostFile.Read).Value is { } content ? Encoding.UTF8.GetString(content) : null);

    /// <summary>The birth of a process, or null if it does not run.</summary>
    /// <param name="process">Its id.</param>
    /// <param name="readFile">Reads a file of its host, and returns null for one that is missing.</param>
    public static string? Of(int process, Func<string, string?> readFile)
    {
        if (readFile($"/proc/{process}/stat") is not { } status) return null;
        var fields = status[(status.LastIndexOf(')') + 2)..].Split(' ');
        var isZombie = fields[0] == "Z";
        if (isZombie || readFile("/proc/sys/kernel/random/boot_id") is not { } boot) return null;
        return $"{boot.Trim()}/{fields[StartTimeField]}";
    }
}

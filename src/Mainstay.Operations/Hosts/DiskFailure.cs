namespace Mainstay.Operations.Hosts;

/// <summary>Chooses the advice for a failed write. Hosts report such a failure in the words of the C library.</summary>
internal static class DiskFailure
{
    /// <summary>Whether the disk or the quota is full.</summary>
    public static bool IsLackOfSpace(string reason) => Mentions(reason, "No space left") || Mentions(reason, "quota exceeded");

    /// <summary>The command that shows the cause. The kernel logs I/O errors, and why a file system became read-only.</summary>
    public static string CommandFor(string reason, string folders)
    {
        if (IsLackOfSpace(reason)) return $"df -h {folders}";
        return Mentions(reason, "denied") ? $"ls -la {folders}" : "journalctl -k -p warning";
    }

    private static bool Mentions(string reason, string words) => reason.Contains(words, StringComparison.OrdinalIgnoreCase);
}

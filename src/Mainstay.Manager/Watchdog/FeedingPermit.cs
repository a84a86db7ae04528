using System.Globalization;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Mainstay.Manager.Watchdog;

/// <summary>
/// The deadline for feeding the watchdog. It is kept in a file that outlives the manager, because a process that takes
/// over the device must respect it. Times refer to the host's monotonic clock, which all processes share.
/// </summary>
/// <param name="UntilMs">The latest time at which the watchdog may be fed.</param>
/// <param name="IsIdle">Whether nothing was running on this node.</param>
internal readonly record struct FeedingPermit(long UntilMs, bool IsIdle)
{
    private const int Size = 32;

    /// <summary>Reads the permit. Returns null if the file is missing or cannot be parsed.</summary>
    public static FeedingPermit? Read(string path)
    {
        if (!File.Exists(path)) return null;
        var words = File.ReadAllText(path).Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        return words is [var until, var idle] && long.TryParse(until, NumberStyles.None, CultureInfo.InvariantCulture, out var ms)
            ? new FeedingPermit(ms, idle == "idle")
            : null;
    }

    /// <summary>Writes it in one piece of fixed size, so that a reader never finds half of it.</summary>
    public void Write(SafeFileHandle file)
    {
        var text = $"{Math.Max(0, UntilMs).ToString(CultureInfo.InvariantCulture)} {(IsIdle ? "idle" : "busy")}";
        RandomAccess.Write(file, Encoding.ASCII.GetBytes(text.PadRight(Size - 1) + "\n"), 0);
    }
}

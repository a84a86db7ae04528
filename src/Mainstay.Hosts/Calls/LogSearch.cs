using Mainstay.Api;

namespace Mainstay.Hosts.Calls;

/// <summary>Selects lines of the daemons' logs.</summary>
/// <param name="Words">The words that a line must all contain, separated by blanks.</param>
/// <param name="From">The earliest time, in milliseconds since 1970.</param>
/// <param name="To">The latest time.</param>
/// <param name="Severity">The lowest severity.</param>
public sealed record LogSearch(string Words, long? From = null, long? To = null, string? Severity = null)
{
    /// <summary>Whether a line has the time and the severity. What a line does not state cannot exclude it.</summary>
    public bool Admits(LogEntry line)
    {
        if (line.Time < From || line.Time > To) return false;
        return (Severity, line.Severity) is not (("warning" or "error", "info") or ("error", "warning"));
    }
}

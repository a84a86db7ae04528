namespace Mainstay.Databases.Local;

/// <summary>The system's log, as far as it belongs to one database.</summary>
internal sealed class DatabaseJournal(LocalDatabase database) : KeeperJournal(database.LogTag, database.Password)
{
    private static readonly string[] s_graveMarks = ["FATAL:", "PANIC:", "[ERROR]"];
    private static readonly string[] s_routineLines = ["the database system is", "administrator command", "Aborting"];

    public static bool IsAvailable => Path.Exists("/run/systemd/journal/stdout");

    /// <summary>The server's grave errors since a moment, without their prefixes.</summary>
    public List<string> ErrorsSince(DateTimeOffset moment)
    {
        if (!IsAvailable) return [];
        string[] command = ["journalctl", "-q", "-o", "cat", "-n", "50", "-t", database.LogTag, $"--since=@{moment.ToUnixTimeSeconds()}"];
        try
        {
            return GraveErrors(KeeperTool.Run(KeeperTool.Prepare(command), limit: TimeSpan.FromSeconds(1)).Split('\n'));
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            return [];
        }
    }

    /// <summary>The grave errors among some lines of the server's log, without their prefixes.</summary>
    public List<string> GraveErrors(IEnumerable<string> lines) =>
    [
        .. from line in lines
           where !s_routineLines.Any(words => line.Contains(words, StringComparison.Ordinal))
           let parts = line.Split(s_graveMarks, 2, StringSplitOptions.TrimEntries)
           where parts.Length == 2 && !line.StartsWith("keeper:", StringComparison.Ordinal)
           select KeeperException.Mask(parts[1], database.Password),
    ];
}

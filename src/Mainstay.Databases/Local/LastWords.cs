namespace Mainstay.Databases.Local;

/// <summary>Finds a server's own reason for its end. It lies in the journal, unless the server has a log file.</summary>
internal static class LastWords
{
    private static readonly string[] s_startMarks = ["starting as process", "Starting MariaDB", "starting PostgreSQL"];

    /// <summary>Returns an empty text if the server has logged no grave error since a moment.</summary>
    public static string Since(LocalDatabase database, DateTimeOffset moment)
    {
        var journal = new DatabaseJournal(database);
        if (journal.ErrorsSince(moment) is [var first, ..]) return first;
        try
        {
            if (LogFile(database) is not { } file || !(FileStatus.Find(file)?.Modified >= moment.AddSeconds(-1))) return "";
            var tail = KeeperTool.Run(database.User.Prepare("tail", "-n", "50", "--", file), limit: TimeSpan.FromSeconds(1)).Split('\n');
            var start = Array.FindLastIndex(tail, line => s_startMarks.Any(mark => line.Contains(mark, StringComparison.Ordinal)));
            var errors = journal.GraveErrors(tail.Skip(start));

            // PostgreSQL also calls the end of a session fatal. The others name the cause first, and then its consequences.
            return database.Server.Engine == DatabaseEngine.PostgreSQL ? errors.LastOrDefault("") : errors.FirstOrDefault("");
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            return "";
        }
    }

    private static string? LogFile(LocalDatabase database)
    {
        const string Plain = "stderr ";
        if (database.Server.Engine != DatabaseEngine.PostgreSQL) return new MySqlFiles(database).ErrorLog;
        var list = database.InData("current_logfiles");
        var lines = File.Exists(list) ? database.User.ReadFile(list).Split('\n') : [];
        return Array.Find(lines, line => line.StartsWith(Plain, StringComparison.Ordinal)) is { } found
            ? Path.Combine(database.Server.DataFolder, found[Plain.Length..])
            : null;
    }
}

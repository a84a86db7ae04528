using System.Net.Sockets;
using System.Text;

namespace Mainstay.Databases.Local;

/// <summary>The system's log, as far as it belongs to one database.</summary>
internal sealed class DatabaseJournal(LocalDatabase database)
{
    private const int DaemonNotice = 29;

    private static readonly string[] s_graveMarks = ["FATAL:", "PANIC:", "[ERROR]"];
    private static readonly string[] s_routineLines = ["the database system is", "administrator command", "Aborting"];

    public static bool IsAvailable => Path.Exists("/run/systemd/journal/stdout");

    /// <summary>Logs a line. It is dropped if the log is missing or busy, because a keeper must never wait for that.</summary>
    public void Write(string text)
    {
        try
        {
            using var socket = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified) { Blocking = false };
            var line = $"<{DaemonNotice}>{database.LogTag}: keeper: {DatabaseException.Mask(text, database.Password)}";
            socket.SendTo(Encoding.UTF8.GetBytes(line), new UnixDomainSocketEndPoint("/dev/log"));
        }
        catch (SocketException)
        {
            // The report has the same facts.
        }
    }

    /// <summary>The server's grave errors since a moment, without their prefixes.</summary>
    public List<string> ErrorsSince(DateTimeOffset moment)
    {
        if (!IsAvailable) return [];
        string[] command = ["journalctl", "-q", "-o", "cat", "-n", "50", "-t", database.LogTag, $"--since=@{moment.ToUnixTimeSeconds()}"];
        try
        {
            return GraveErrors(ServerTool.Run(ServerTool.Prepare(command), limit: TimeSpan.FromSeconds(1)).Split('\n'));
        }
        catch (Exception error) when (DatabaseException.IsExpected(error))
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
           select DatabaseException.Mask(parts[1], database.Password),
    ];
}

namespace Mainstay.Web.Summaries;

/// <summary>A message with all nodes that have logged it. Equal rows are normal, so this is no record.</summary>
public sealed class LogRow(LogEntry line)
{
    // Each node logs an event by its own clock, and the journal has only whole seconds.
    private const long SameEventMs = 1000;

    private readonly SortedSet<string> _nodes = new(StringComparer.Ordinal) { line.Node };

    public long Time => line.Time ?? 0;

    public string Nodes => string.Join(", ", _nodes);

    public string Daemon => line.Daemon;

    public string Severity => line.Severity ?? "";

    public string Text => line.Body ?? line.Text;

    /// <summary>Joins the lines that different nodes have logged at once. One node's repetitions stay.</summary>
    public static List<LogRow> Of(IEnumerable<LogEntry> lines)
    {
        var rows = new List<LogRow>();
        foreach (var entry in lines)
        {
            var row = new LogRow(entry);
            var twin = rows.Find(earlier => earlier.IsSameEvent(row) && !earlier._nodes.Contains(entry.Node));
            if (twin is null) rows.Add(row);
            else twin._nodes.Add(entry.Node);
        }

        return rows;
    }

    private bool IsSameEvent(LogRow other) => Math.Abs(Time - other.Time) <= SameEventMs
        && (Daemon, Severity, Text) == (other.Daemon, other.Severity, other.Text);
}

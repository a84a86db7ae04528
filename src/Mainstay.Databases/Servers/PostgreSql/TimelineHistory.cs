using System.Globalization;

namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>The history of a timeline. It turns a location in the log into a position that can be compared across promotions.</summary>
internal sealed class TimelineHistory
{
    private readonly List<LogRange> _spans = [];

    /// <summary>Reads the text of a history file. The first timeline has none.</summary>
    public TimelineHistory(string system, uint timeline, string text)
    {
        Timeline = timeline;
        var start = 0UL;
        foreach (var line in text.Split('\n'))
        {
            if (line.Split('\t') is not [var number, var location, ..] || !uint.TryParse(number, out var parent)) continue;
            var end = ParseLocation(location);
            Add(parent, end);
            start = end;
        }

        Add(timeline, ulong.MaxValue);

        // The first origin names the database, so that no position contains that of another database.
        void Add(uint number, ulong end) =>
            _spans.Add(new LogRange(start == 0 ? $"{number}@{system}" : $"{number}@{start:X}", start + 1, end));
    }

    public uint Timeline { get; }

    public static string FileName(uint timeline) => $"pg_wal/{timeline:X8}.history";

    /// <summary>Reads a location such as <c>0/3000148</c>. An empty text gives 0.</summary>
    public static ulong ParseLocation(string text) => text.Split('/') is [var high, var low] ? (Hex(high) << 32) | Hex(low) : 0;

    public static bool IsSegment(string name) => name.Length == 24 && name.All(char.IsAsciiHexDigit);

    public static uint TimelineOfSegment(string name) => (uint)Hex(name[..8]);

    /// <summary>The location at which a segment of the log begins.</summary>
    public static ulong StartOfSegment(string name, ulong segmentBytes) => (Hex(name[8..16]) << 32) + (Hex(name[16..]) * segmentBytes);

    public LogPosition At(ulong location) => new(_spans.Select(span => span with { Last = Math.Min(span.Last, location) }));

    /// <summary>The location at which this history has left a timeline, or 0 if it never was on it.</summary>
    public ulong EndOf(uint timeline) => SpanOf(timeline).Last;

    /// <summary>The first location of a timeline, or 0 if this history never was on it.</summary>
    public ulong StartOf(uint timeline) => SpanOf(timeline).First;

    private LogRange SpanOf(uint timeline) => _spans.Find(span => span.Origin.StartsWith($"{timeline}@", StringComparison.Ordinal));

    private static ulong Hex(string text) => ulong.Parse(text, NumberStyles.HexNumber, CultureInfo.InvariantCulture);
}

using System.Globalization;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>Converts between positions and the global transaction ids of both servers.</summary>
internal static class GtidText
{
    private const StringSplitOptions Tidy = StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries;

    /// <summary>Reads MySQL's <c>uuid:1-5:7:tag:1</c>. The variable <c>gtid_owned</c> appends <c>#thread</c> to each number.</summary>
    public static LogPosition ParseMySql(string text) => new(text.Split(',', Tidy).SelectMany(RangesOfServer));

    /// <summary>Reads MariaDB's <c>domain-server-number</c>. A server that has one has all earlier ones of that origin.</summary>
    public static LogPosition ParseMariaDb(string text) => new(
        from gtid in text.Split(',', Tidy)
        let dash = gtid.LastIndexOf('-')
        select new LogRange(gtid[..dash], 1, Number(gtid[(dash + 1)..])));

    /// <summary>The value for <c>gtid_binlog_state</c>. The newest transaction of each domain has to come last.</summary>
    public static string MariaDbState(LogPosition position) => Join(position.Ranges.OrderBy(range => range.Last));

    /// <summary>The value for <c>gtid_slave_pos</c>, which is the newest transaction of each domain.</summary>
    public static string MariaDbPosition(LogPosition position) =>
        Join(position.Ranges.OrderByDescending(range => range.Last).DistinctBy(DomainOf, StringComparer.Ordinal));

    /// <summary>The value for MySQL's <c>gtid_purged</c>.</summary>
    public static string MySqlSet(LogPosition position) =>
        string.Join(',', position.Ranges.Select(range => $"{range.Origin}:{range.First}-{range.Last}"));

    private static string DomainOf(LogRange range) => range.Origin.Split('-')[0];

    private static string Join(IEnumerable<LogRange> ranges) => string.Join(',', ranges.Select(range => $"{range.Origin}-{range.Last}"));

    private static ulong Number(string text) => ulong.Parse(text, CultureInfo.InvariantCulture);

    private static IEnumerable<LogRange> RangesOfServer(string text)
    {
        var parts = text.Split(':');
        var origin = parts[0];
        foreach (var part in parts.Skip(1))
        {
            var bounds = part.Split('#')[0].Split('-');
            if (char.IsAsciiDigit(part[0])) yield return new LogRange(origin, Number(bounds[0]), Number(bounds[^1]));
            else origin = $"{parts[0]}:{part}";
        }
    }
}

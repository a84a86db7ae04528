using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Mainstay.Databases.Core;

/// <summary>Consecutive changes of one origin, which is a timeline of PostgreSQL or a server of MySQL or MariaDB.</summary>
public readonly record struct LogRange(string Origin, ulong First, ulong Last);

/// <summary>The set of changes that a server has. Two servers have diverged if neither position contains the other.</summary>
[JsonConverter(typeof(LogPositionConverter))]
public sealed class LogPosition
{
    private readonly List<LogRange> _ranges = [];

    /// <summary>Sorts and merges the ranges, and drops the empty ones.</summary>
    public LogPosition(IEnumerable<LogRange> ranges)
    {
        var sorted = ranges.Where(range => range.First <= range.Last)
            .OrderBy(range => range.Origin, StringComparer.Ordinal)
            .ThenBy(range => range.First);
        foreach (var range in sorted)
        {
            if (_ranges is [.., var last] && last.Origin == range.Origin && range.First <= last.Last + 1)
            {
                _ranges[^1] = last with { Last = Math.Max(last.Last, range.Last) };
            }
            else
            {
                _ranges.Add(range);
            }
        }
    }

    /// <summary>The position before the first change.</summary>
    public static LogPosition Empty { get; } = new([]);

    /// <summary>The ranges, ordered by origin and number.</summary>
    public IReadOnlyList<LogRange> Ranges => _ranges;

    /// <summary>The number of changes: bytes of the log in PostgreSQL, and transactions otherwise.</summary>
    public ulong Count => _ranges.Aggregate(0UL, (sum, range) => sum + range.Last - range.First + 1);

    /// <summary>Reads the text of <see cref="ToString"/>.</summary>
    /// <exception cref="FormatException">The text is no position.</exception>
    public static LogPosition Parse(string text) => new(text.Split(',', StringSplitOptions.RemoveEmptyEntries).Select(ParseRange));

    /// <summary>Whether this position has every change of another.</summary>
    public bool Contains(LogPosition other)
    {
        var index = 0;
        foreach (var range in other._ranges)
        {
            while (index < _ranges.Count && !Covers(_ranges[index], range)) index++;
            if (index == _ranges.Count) return false;
        }

        return true;
    }

    /// <summary>The changes of both positions.</summary>
    public LogPosition Union(LogPosition other) => new([.. _ranges, .. other._ranges]);

    /// <summary>Whether this position has changes of each origin that another has.</summary>
    public bool KnowsOriginsOf(LogPosition other) => other._ranges.TrueForAll(range => _ranges.Exists(own => own.Origin == range.Origin));

    /// <inheritdoc/>
    public override string ToString() =>
        string.Join(
            ',', _ranges.Select(range => string.Create(CultureInfo.InvariantCulture, $"{range.Origin} {range.First} {range.Last}")));

    private static bool Covers(LogRange outer, LogRange inner) =>
        outer.First <= inner.First && inner.Last <= outer.Last && outer.Origin == inner.Origin;

    private static LogRange ParseRange(string text) =>
        text.Split(' ') is [var origin, var from, var to] && ulong.TryParse(from, out var first) && ulong.TryParse(to, out var last)
            ? new LogRange(origin, first, last)
            : throw new FormatException($"'{text}' is no range of a log");
}

/// <summary>Writes a position as one string.</summary>
public sealed class LogPositionConverter : JsonConverter<LogPosition>
{
    /// <inheritdoc/>
    public override LogPosition Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        LogPosition.Parse(reader.GetString() ?? "");

    /// <inheritdoc/>
    public override void Write(Utf8JsonWriter writer, LogPosition value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.ToString());
}

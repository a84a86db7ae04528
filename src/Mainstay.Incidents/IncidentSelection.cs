using System.Buffers.Text;

namespace Mainstay.Incidents;

/// <summary>
/// The entries that a reader needs. It tells them from the bytes of a line, because decoding takes most of the time.
/// JSON escapes the quotes inside a text, so no text can look like a member. A line of an unknown form is decoded.
/// </summary>
/// <param name="From">The earliest detection of an incident.</param>
/// <param name="To">The latest one.</param>
/// <param name="HasPlacements">Whether the reader needs the time line.</param>
public sealed record IncidentSelection(long From, long To, bool HasPlacements)
{
    /// <summary>All entries.</summary>
    public static IncidentSelection All { get; } = new(long.MinValue, long.MaxValue, HasPlacements: true);

    /// <summary>The time line, without any incident.</summary>
    public static IncidentSelection Placements { get; } = new(long.MaxValue, long.MinValue, HasPlacements: true);

    /// <summary>Whether an entry has to be decoded.</summary>
    internal bool Includes(ReadOnlySpan<byte> json)
    {
        if (HasContent(json, "\"placement\":"u8) || HasContent(json, "\"services\":"u8)) return HasPlacements;
        if (!HasContent(json, "\"incident\":"u8) || NumberOf(json, "\"detected\":"u8) is not { } detected) return true;
        return detected >= From && detected <= To;
    }

    /// <summary>Whether an entry is a coverage. An idle manager writes hundreds of them each day.</summary>
    internal static bool IsCoverage(ReadOnlySpan<byte> json) => HasContent(json, "\"coverage\":"u8);

    /// <summary>Whether a coverage differs from an earlier one only by a later observation.</summary>
    internal static bool Renews(ReadOnlySpan<byte> later, ReadOnlySpan<byte> earlier)
    {
        var lastSeen = "\"lastSeen\":"u8;
        return NumberOf(later, lastSeen) >= NumberOf(earlier, lastSeen)
            && later[ContentStart(later)..later.IndexOf(lastSeen)]
                .SequenceEqual(earlier[ContentStart(earlier)..earlier.IndexOf(lastSeen)]);
    }

    private static int ContentStart(ReadOnlySpan<byte> json) => json[1..].IndexOf((byte)'{') + 1;

    private static bool HasContent(ReadOnlySpan<byte> json, ReadOnlySpan<byte> member) => json[..ContentStart(json)].EndsWith(member);

    private static long? NumberOf(ReadOnlySpan<byte> json, ReadOnlySpan<byte> member)
    {
        var index = json.IndexOf(member);
        return index >= 0 && Utf8Parser.TryParse(json[(index + member.Length)..], out long number, out _) ? number : null;
    }
}

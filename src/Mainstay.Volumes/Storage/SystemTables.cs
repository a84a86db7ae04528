using System.Text.RegularExpressions;

namespace Mainstay.Volumes.Storage;

/// <summary>Reads tables whose fields are separated by blanks, such as /etc/fstab.</summary>
internal static partial class SystemTables
{
    [GeneratedRegex(@"\\[0-3][0-7]{2}", RegexOptions.CultureInvariant)]
    private static partial Regex OctalEscape { get; }

    /// <summary>The fields of each line that is no comment. A missing file has no lines.</summary>
    public static List<string[]> Rows(string file) =>
    [
        .. (File.Exists(file) ? File.ReadAllLines(file) : [])
            .Select(line => line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries))
            .Where(fields => fields is [not ['#', ..], ..])
            .Select(fields => Array.ConvertAll(fields, Unescape)),
    ];

    /// <summary>The path of a device that a table names, perhaps as <c>PARTUUID=...</c>.</summary>
    public static string DeviceOf(string field) => field.Replace("\"", "", StringComparison.Ordinal).Split('=', 2) switch
    {
        [var tag and ("UUID" or "LABEL" or "PARTUUID" or "PARTLABEL" or "ID"), var value] =>
            $"/dev/disk/by-{tag.ToLowerInvariant()}/{value}",
        _ => field,
    };

    private static string Unescape(string field) => OctalEscape.Replace(field, match => $"{(char)Convert.ToByte(match.Value[1..], 8)}");
}

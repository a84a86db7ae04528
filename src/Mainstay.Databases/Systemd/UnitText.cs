using System.Text;
using System.Text.RegularExpressions;

namespace Mainstay.Databases.Systemd;

/// <summary>Reads the quoting of systemd's lists, and the files that give a server its environment.</summary>
internal static partial class UnitText
{
    [GeneratedRegex("""(?:"(?:\\.|[^"\\])*"|\\.|[^ \\])+""")]
    private static partial Regex Word { get; }

    [GeneratedRegex("""\\(?:x(?<hex>[0-7][0-9a-fA-F])|(?<one>.))|["]""")]
    private static partial Regex Escape { get; }

    /// <summary>A comment, or an assignment. Quotes count only at the beginning of a value, and may span lines.</summary>
    [GeneratedRegex(
        """^[ \t]*(?:[#;][^\n]*|(?<name>\w+)[ \t]*=[ \t]*(?<quoted>'[^']*'|"(?:\\.|[^"\\])*")*(?<plain>(?:\\.|[^\\\n])*))""",
        RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex Assignment { get; }

    [GeneratedRegex("""\\(?:\n|(?<one>["\\`$]))""")]
    private static partial Regex QuotedEscape { get; }

    [GeneratedRegex("""\\(?:\n|(?<one>.))""")]
    private static partial Regex PlainEscape { get; }

    [GeneratedRegex(
        """^[ \t]*(?<name>\w+)[ \t]*[= \t][ \t]*(?:'(?<value>(?:''|\\.|[^'\\\n])*)'|(?<value>[^\s#']+))""", RegexOptions.Multiline)]
    private static partial Regex Setting { get; }

    [GeneratedRegex("""['\\](?<one>.)""")]
    private static partial Regex SettingEscape { get; }

    [GeneratedRegex(@"(?<number>[0-9.]+)(?<unit>min|ms|us|s)")]
    private static partial Regex TimePart { get; }

    /// <summary>The items of a list in the output of <c>systemctl show</c>.</summary>
    public static List<string> Words(string text) => [.. Word.Matches(text).Select(word => Escape.Replace(word.Value, Unescape))];

    /// <summary>The variables of a file that <c>EnvironmentFile=</c> names.</summary>
    public static IEnumerable<(string Name, string Value)> Variables(string text) =>
        from line in Assignment.Matches(text)
        where line.Groups["name"].Success
        select (line.Groups["name"].Value, ValueOf(line));

    /// <summary>The variables of the file <c>environment</c> that Debian has beside <c>postgresql.conf</c>.</summary>
    public static IEnumerable<(string Name, string Value)> DebianVariables(string text) =>
        Setting.Matches(text).Select(line => (line.Groups["name"].Value, SettingEscape.Replace(line.Groups["value"].Value, "${one}")));

    /// <summary>The seconds of a text such as <c>1s 500ms</c>. It is 0 for <c>infinity</c>.</summary>
    public static double Seconds(string text) => TimePart.Matches(text).Sum(part =>
        double.Parse(part.Groups["number"].Value) * part.Groups["unit"].Value switch { "min" => 60, "s" => 1, "ms" => 1e-3, _ => 1e-6 });

    private static string Unescape(Match escape) => escape.Groups["hex"].Success
        ? Encoding.ASCII.GetString(Convert.FromHexString(escape.Groups["hex"].Value))
        : escape.Groups["one"].Value switch { "n" => "\n", "t" => "\t", "r" => "\r", var other => other };

    private static string ValueOf(Match line)
    {
        var quoted = line.Groups["quoted"].Captures
            .Select(part => part.Value[0] == '"' ? QuotedEscape.Replace(part.Value[1..^1], "${one}") : part.Value[1..^1]);
        return string.Concat(quoted) + PlainEscape.Replace(line.Groups["plain"].Value.TrimEnd(), "${one}");
    }
}

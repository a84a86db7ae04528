using System.Text.RegularExpressions;

namespace Mainstay.Lab.Tests.Tutorials;

/// <summary>Compares the output that a page shows with what a command has printed.</summary>
internal static class ShownOutput
{
    private const string AnyLines = "...";

    // These parts differ from run to run. They are replaced on both sides, in this order.
    private static readonly (string Pattern, string Replacement)[] s_variableParts =
    [
        (@"\w{3} \w{3} +\d+ \d\d:\d\d:\d\d \d{4}", "TIME"),
        (@"\b(\d{4}-\d\d-\d\d )?\d\d:\d\d(:\d\d)?", "TIME"),
        (@"(?<=invitation=|sha256:)\S+", "SECRET"),
        (@"(?<=│ \w+):\d+ ", ":INSTANCE "),

        // The manager that asks for a fencing is the coordinator. Of nodes that start together, any can become that.
        (@"(?<=mainstay-manager on )\w+", "COORDINATOR"),

        // .NET switches the mode of a terminal's keypad, which the reader does not see.
        (@"\e\[\?1h\e=", ""),

        // The width of a table's columns follows the text in them.
        ("─+", "─"),
        (@"\s+", " "),
    ];

    /// <summary>Whether all lines agree. A shown line "..." stands for any lines, and empty lines do not count.</summary>
    public static bool Matches(string shown, string printed)
    {
        var pattern = string.Concat(Lines(shown).Select(line => line == AnyLines ? "(.*\n)*" : Regex.Escape(line) + "\n"));
        var text = string.Concat(Lines(printed).Select(line => line + "\n"));
        return Regex.IsMatch(text, $@"\A{pattern}\z");
    }

    private static IEnumerable<string> Lines(string text) =>
        text.Split('\n').Select(line => WithoutVariableParts(line).Trim()).Where(line => line.Length > 0);

    private static string WithoutVariableParts(string line) =>
        s_variableParts.Aggregate(line, (text, part) => Regex.Replace(text, part.Pattern, part.Replacement));
}

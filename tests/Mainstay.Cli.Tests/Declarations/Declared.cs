using System.Text.RegularExpressions;
using Mainstay.Cli.Commands.Pcs;
using Mainstay.Cli.Commands.Programs;
using Mainstay.Cli.Tools;
using Mainstay.Cli.Tools.Declarations;

namespace Mainstay.Cli.Tests.Declarations;

/// <summary>The declarations, and what their tests share.</summary>
internal static partial class Declared
{
    public static List<PcsCommand> Pcs { get; } = [.. PcsCommandTable.Topics.SelectMany(topic => topic.Table())];

    public static List<CommandDeclaration> All { get; } = [.. Pcs, .. ProgramTable.All];

    /// <summary>Splits a line as a shell does, for words that are plain or in double quotes.</summary>
    public static string[] Split(string line) => [.. Word().Matches(line).Select(word => word.Value.Replace("\"", ""))];

    /// <summary>Runs a line without an environment.</summary>
    public static (int Code, string Text) Run(string program, IReadOnlyList<string> args, params object[] standIns)
    {
        using var text = new StringWriter();
        var code = ToolRegistry.Run(Context(program, text, standIns), args);
        return (code, text.ToString());
    }

    /// <summary>A context that writes both streams to one place.</summary>
    public static ToolContext Context(string program, TextWriter text, params object[] standIns) =>
        new(program, text, text, TextReader.Null, static _ => null, TerminalFacts.Plain) { StandIns = standIns };

    /// <summary>The long options that a text names.</summary>
    public static SortedSet<string> OptionsIn(string text) =>
        new(LongOption().Matches(text).Select(option => option.Value), StringComparer.Ordinal);

    public static void AssertNone(IEnumerable<string> problems)
    {
        var text = string.Join('\n', problems);
        Assert.True(text.Length == 0, text);
    }

    [GeneratedRegex("""(?:"[^"]*"|[^\s"])+""")]
    private static partial Regex Word();

    [GeneratedRegex("--[a-z][a-z_-]*")]
    private static partial Regex LongOption();
}

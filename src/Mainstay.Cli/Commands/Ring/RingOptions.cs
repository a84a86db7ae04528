using System.Globalization;

namespace Mainstay.Cli.Commands.Ring;

/// <summary>The arguments of <c>mainstay ring</c>.</summary>
/// <param name="Command">status, listen, send, expected, reload or help.</param>
/// <param name="Operands">Group and texts, or the votes.</param>
/// <param name="Socket"><c>--socket</c>.</param>
/// <param name="IsJson"><c>--output-format json</c>.</param>
/// <param name="Count"><c>--count</c>: messages to wait for; 0 is without end.</param>
/// <param name="Repeat"><c>--repeat</c>: how often each text is sent.</param>
internal sealed record RingOptions(string Command, IReadOnlyList<string> Operands, string? Socket, bool IsJson, int Count, int Repeat)
{
    /// <summary>Reads the arguments; <paramref name="problem"/> says what is wrong.</summary>
    public static RingOptions? TryParse(IReadOnlyList<string> args, out string problem)
    {
        Option[] known =
            [Option.Flag("help"), Option.Valued("socket"), Option.Valued("output-format"), Option.Valued("count"), Option.Valued("repeat")];
        var given = OptionReader.Read(known, args, new TextsDialect());
        if (given.Has("help")) return Build(["help"], given, out problem);
        problem = given.Error ?? "";
        return given.Error is null ? Build(given.Rest, given, out problem) : null;
    }

    private static RingOptions? Build(List<string> words, GivenOptions options, out string problem)
    {
        var command = words.Count > 0 ? words[0] : "status";
        string[] operands = [.. words.Skip(1)];
        var count = Number(options, "count", 0);
        var repeat = Number(options, "repeat", 1);
        problem = (command, operands.Length) switch
        {
            ("status" or "reload" or "help", 0) => string.Empty,
            ("status" or "reload" or "help", _) => $"{command} takes no operand",
            ("listen", 1) => string.Empty,
            ("listen", _) => "listen takes one group",
            ("send", >= 2) => string.Empty,
            ("send", _) => "send takes a group and at least one text",
            ("expected", 1) when uint.TryParse(operands[0], NumberStyles.None, CultureInfo.InvariantCulture, out _) => string.Empty,
            ("expected", _) => "expected takes a number of votes",
            _ => $"unknown command {command}",
        };
        if (problem.Length == 0 && options["output-format"] is not (null or "text" or "json" or "json-pretty"))
        {
            problem = $"the output format {options["output-format"]} is not one of text, json";
        }

        if (problem.Length == 0 && (count < 0 || repeat < 1)) problem = "--count and --repeat take a positive number";
        return problem.Length > 0
            ? null
            : new RingOptions(
                command,
                operands,
                options["socket"],
                options["output-format"] is not (null or "text"),
                count,
                repeat);
    }

    private static int Number(GivenOptions options, string name, int fallback)
    {
        if (options[name] is not { } text) return fallback;
        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var value) ? value : -1;
    }

    /// <summary>What is sent may begin with a dash.</summary>
    private sealed class TextsDialect : OptionDialect
    {
        public override bool IsOperand(string word) => true;
    }
}

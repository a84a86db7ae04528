using Mainstay.Cli.Commands.Programs;
using Mainstay.Cli.Text.Manual;

namespace Mainstay.Cli.Api;

/// <summary>The command line of a command that looks into the past.</summary>
/// <param name="Word">The name of the command.</param>
/// <param name="OperandsMax">How many operands it takes.</param>
/// <param name="Options">Its options, besides those for help and the output format.</param>
internal sealed record HistoryArguments(string Word, int OperandsMax, Option[] Options)
{
    /// <summary>Whether the caller has asked for JSON.</summary>
    public static bool WantsJson(GivenOptions given) => given["output-format"] == "json";

    /// <summary>Reads the arguments, runs the command, and prints its failure.</summary>
    public int Run(ToolContext context, IReadOnlyList<string> args, Func<GivenOptions, int> command)
    {
        var given = OptionReader.Read([.. Options, Option.Valued("output-format"), new('h', "help")], args);
        if (given.Has("help"))
        {
            context.Out.Write(HelpPage.For("mainstay", ProgramTable.Group(Word), [Word]));
            return 0;
        }

        if (Mistake(given) is not { } mistake) return ReportText.Guard(context, () => command(given));
        context.Emit(mistake);
        return NativeExit.Usage;
    }

    private Report? Mistake(GivenOptions given)
    {
        if (given.Mistake is { } mistake) return mistake;
        if (given.Rest.Where((word, index) => index >= OperandsMax || word.Length == 0).FirstOrDefault() is { } operand)
        {
            return Report.Error(
                "history-operand-unexpected",
                $"the argument '{operand:value}' is not expected: see 'mainstay {Word:command} --help'");
        }

        var format = given["output-format"];
        if (format is null or "text" or "json") return null;
        return Report.Error("history-format-unknown", $"'{format:value}' is not an output format: give text or json");
    }
}

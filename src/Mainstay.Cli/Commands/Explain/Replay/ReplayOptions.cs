using Mainstay.Cib;

namespace Mainstay.Cli.Commands.Explain.Replay;

/// <summary>The arguments of <c>mainstay replay</c>.</summary>
internal sealed record ReplayOptions
{
    /// <summary>Where recordings are looked for.</summary>
    public string Directory { get; init; } = "";

    /// <summary>Steps before are replayed but not shown; milliseconds since 1970.</summary>
    public long From { get; init; } = long.MinValue;

    /// <summary>Where the replay ends; milliseconds since 1970.</summary>
    public long To { get; init; } = long.MaxValue;

    /// <summary>Names of the nodes wanted; empty: all.</summary>
    public IReadOnlyList<string> Nodes { get; init; } = [];

    /// <summary>The resource whose reasons are asked for, or null.</summary>
    public string? Why { get; init; }

    /// <summary>Whether every input is shown, with all that the node did about it.</summary>
    public bool IsVerbose { get; init; }

    /// <summary>Whether there is one JSON object a line.</summary>
    public bool IsJson { get; init; }

    /// <summary>Whether to wait for the Enter key after each line.</summary>
    public bool IsStepwise { get; init; }

    /// <summary>Whether help is asked for.</summary>
    public bool Help { get; init; }

    /// <summary>Reads the arguments; null with a problem if they are wrong.</summary>
    /// <param name="args">The arguments.</param>
    /// <param name="clock">The present, for times without a date.</param>
    /// <param name="problem">What is wrong.</param>
    public static ReplayOptions? Parse(IReadOnlyList<string> args, DateTimeOffset clock, out Message? problem)
    {
        Option[] known =
        [
            Option.Valued("from"), Option.Valued("to"), Option.Valued("node"), Option.Valued("why"),
            Option.Flag("verbose", 'v'), Option.Flag("json"), Option.Flag("step"), Option.Flag("help", 'h'),
        ];
        var given = OptionReader.Read(known, args, new ExplainDialect());
        problem = given.Error is { } error ? Message.Verbatim(error) : OperandProblem(given.Rest);
        var options = new ReplayOptions
        {
            Directory = given.Rest.FirstOrDefault(""),
            From = given["from"] is { } first ? Time(first, clock, ref problem) : long.MinValue,
            To = given["to"] is { } last ? Time(last, clock, ref problem) : long.MaxValue,
            Nodes = [.. given.All("node").SelectMany(names => names.Split(','))],
            Why = given["why"],
            IsVerbose = given.Has("verbose"),
            IsJson = given.Has("json"),
            IsStepwise = given.Has("step"),
            Help = given.Has("help"),
        };
        return problem is null || options.Help ? options : null;
    }

    private static Message? OperandProblem(IReadOnlyList<string> operands) => operands switch
    {
        [] or [""] => Message.Of(
            "replay-directory-required", "say where the recording is: a manager's state directory, or any above"),
        [_, var second, ..] => Message.Of("replay-directory-extra", $"'{second:value}' is one directory too many"),
        _ => null,
    };

    private static long Time(string? text, DateTimeOffset clock, ref Message? problem)
    {
        var now = new CibDateTime(clock.ToUnixTimeSeconds(), (int)clock.Offset.TotalSeconds);
        if (CibDateTime.TryParse(text, now, out var time)) return time.EpochSeconds * 1000;
        problem = Message.Of(
            "replay-time-invalid",
            $"'{text:value}' is no time: give hh:mm:ss (today), YYYY-MM-DD hh:mm:ss or another ISO 8601 form");
        return 0;
    }
}

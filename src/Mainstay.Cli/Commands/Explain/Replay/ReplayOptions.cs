using Mainstay.Cib;
using Mainstay.Operations.Explain.Replay;

namespace Mainstay.Cli.Commands.Explain.Replay;

/// <summary>The arguments of <c>mainstay replay</c>.</summary>
internal sealed record ReplayOptions(ReplayRequest Request)
{
    private static readonly Option[] s_known =
    [
        Option.Valued("from"),
        Option.Valued("to"),
        Option.Valued("node"),
        Option.Valued("why"),
        Option.Flag("verbose", 'v'),
        Option.Flag("json"),
        Option.Flag("step"),
        Option.Flag("help", 'h'),
    ];

    /// <summary>Whether each line is a JSON object.</summary>
    public bool IsJson { get; init; }

    /// <summary>Whether the tool waits for the Enter key after each step.</summary>
    public bool IsStepwise { get; init; }

    /// <summary>Whether help is asked for.</summary>
    public bool Help { get; init; }

    /// <summary>Reads the arguments. Returns null and a problem if they are wrong.</summary>
    /// <param name="args">The arguments.</param>
    /// <param name="clock">The present, for times without a date.</param>
    /// <param name="problem">What is wrong.</param>
    public static ReplayOptions? Parse(IReadOnlyList<string> args, DateTimeOffset clock, out Message? problem)
    {
        var given = OptionReader.Read(s_known, args, new ExplainDialect());
        problem = given.Mistake?.Message ?? OperandProblem(given.Rest);
        var from = ParseTime(given["from"], beginning: null, clock, ref problem);
        var request = new ReplayRequest(given.Rest.FirstOrDefault(""))
        {
            From = from,
            To = ParseTime(given["to"], from, clock, ref problem),
            Nodes = [.. given.All("node").SelectMany(names => names.Split(','))],
            Why = given["why"],
            IsVerbose = given.Has("verbose"),
        };
        var options = new ReplayOptions(request)
        {
            IsJson = given.Has("json"),
            IsStepwise = given.Has("step"),
            Help = given.Has("help"),
        };
        return problem is null || options.Help ? options : null;
    }

    private static Message? OperandProblem(IReadOnlyList<string> operands) => operands switch
    {
        [] or [""] => Message.Of(
            "replay-directory-required", "give the directory of the recording: a manager's state directory, or a directory above it"),
        [_, var second, ..] => Message.Of("replay-directory-extra", $"unexpected argument '{second:value}': give only one directory"),
        _ => null,
    };

    private static DateTimeOffset? ParseTime(string? text, DateTimeOffset? beginning, DateTimeOffset clock, ref Message? problem)
    {
        if (text is null) return null;
        var now = new CibDateTime(clock.ToUnixTimeSeconds(), (int)clock.Offset.TotalSeconds);
        if (CibDateTime.TryParse(text, now, out var time))
        {
            // A date of the CIB can lie outside the years 1 to 9999.
            var earliest = DateTimeOffset.MinValue.ToUnixTimeSeconds();
            var latest = DateTimeOffset.MaxValue.ToUnixTimeSeconds();
            return DateTimeOffset.FromUnixTimeSeconds(Math.Clamp(time.EpochSeconds, earliest, latest));
        }

        if (MomentText.TryParse(text, clock) is not null) return MomentText.ParseEnd(text, beginning, clock);
        problem = Message.Of(
            "replay-time-invalid",
            $"'{text:value}' is not a valid time: give hh:mm:ss (today), YYYY-MM-DD hh:mm:ss or another ISO 8601 form");
        return null;
    }
}

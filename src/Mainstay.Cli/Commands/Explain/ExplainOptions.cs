using Mainstay.Operations.Explain;

namespace Mainstay.Cli.Commands.Explain;

/// <summary>The arguments of <c>mainstay explain</c>.</summary>
internal sealed record ExplainOptions(ExplainRequest Request)
{
    private static readonly Option[] s_known =
    [
        Option.Flag("help", 'h'),
        Option.Valued("file", 'f'),
        Option.Valued("set-datetime", 't'),
        Option.Valued("output-format"),
        Option.Flag("no-changes"),
        Option.Flag("no-changes").Alias("no-suggestions"),
    ];

    /// <summary>The CIB file that the arguments name.</summary>
    public string? File => Request.File;

    /// <summary>Whether the answer is JSON.</summary>
    public bool IsJson { get; init; }

    /// <summary>Whether help is asked for.</summary>
    public bool Help { get; init; }

    /// <summary>Reads the arguments. Returns null and the first problem if they are wrong.</summary>
    public static ExplainOptions? Parse(IReadOnlyList<string> args, out Message? problem)
    {
        var given = OptionReader.Read(s_known, args, new ExplainDialect());
        var format = given["output-format"] ?? "text";
        problem = given.Mistake?.Message;
        if (format is not ("text" or "json"))
        {
            problem ??= Message.Of("explain-format-invalid", $"--output-format is text or json, not '{format:value}'");
        }

        var circumstances = new ExplainRequest
        {
            File = given["file"],
            Date = given["set-datetime"],
            TriesChanges = !given.Has("no-changes"),
        };
        if (given.Has("help")) return new ExplainOptions(circumstances) { Help = true };
        if (problem is not null) return null;
        if (WithSubject(circumstances, given.Rest) is { } request)
        {
            return new ExplainOptions(request) { IsJson = format == "json" };
        }

        problem = SubjectProblem(given.Rest);
        return null;
    }

    private static ExplainRequest? WithSubject(ExplainRequest request, List<string> words) => words switch
    {
        ["action", _, ..] => request with { Subject = ExplainSubject.Action, Name = string.Join(' ', words.Skip(1)) },
        ["node", var node] => request with { Subject = ExplainSubject.Node, Name = node },
        ["resource", var resource] => request with { Name = resource },
        ["resource", var resource, "on", var node] => request with { Name = resource, OnNode = node },
        [var resource] => request with { Name = resource },
        [var resource, "on", var node] => request with { Name = resource, OnNode = node },
        _ => null,
    };

    private static Message SubjectProblem(List<string> words) => words.Count == 0
        ? Message.Of("explain-subject-missing", "name what to explain: a resource, 'action ACTION' or 'node NODE'")
        : Message.Of(
            "explain-subject-invalid",
            $"'{string.Join(' ', words):words}' is not 'RESOURCE', 'RESOURCE on NODE', 'action ACTION' or "
            + $"'node NODE'");
}

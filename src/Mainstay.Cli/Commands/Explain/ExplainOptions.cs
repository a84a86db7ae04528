namespace Mainstay.Cli.Commands.Explain;

/// <summary>What is asked about.</summary>
internal enum ExplainSubject
{
    /// <summary>A resource.</summary>
    Resource,

    /// <summary>An action, by its key or in words.</summary>
    Action,

    /// <summary>A node.</summary>
    Node,
}

/// <summary>The arguments of <c>mainstay explain</c>.</summary>
internal sealed record ExplainOptions
{
    /// <summary>What is asked about.</summary>
    public ExplainSubject Subject { get; init; }

    /// <summary>The resource, action or node as typed.</summary>
    public string Name { get; init; } = "";

    /// <summary>The node of <c>RESOURCE on NODE</c>, or null.</summary>
    public string? OnNode { get; init; }

    /// <summary>A CIB file, or null: what <c>CIB_file</c> names, or the running cluster.</summary>
    public string? File { get; init; }

    /// <summary>The time to take as the present, or null.</summary>
    public string? Date { get; init; }

    /// <summary>Whether the answer is JSON.</summary>
    public bool IsJson { get; init; }

    /// <summary>Whether other configurations are tried to say what would have to change.</summary>
    public bool TriesChanges { get; init; } = true;

    /// <summary>Whether help is asked for.</summary>
    public bool Help { get; init; }

    /// <summary>Reads the arguments; null with a problem if they are wrong.</summary>
    public static ExplainOptions? Parse(IReadOnlyList<string> args, out Message? problem)
    {
        Option[] known =
        [
            Option.Flag("help", 'h'), Option.Valued("file", 'f'), Option.Valued("set-datetime", 't'), Option.Valued("output-format"),
            Option.Flag("no-changes"),
        ];
        var given = OptionReader.Read(known, args, new ExplainDialect());
        var format = given["output-format"] ?? "text";
        problem = given.Mistake?.Message;
        if (format is not ("text" or "json"))
        {
            problem ??= Message.Of("explain-format-invalid", $"--output-format is text or json, not '{format:value}'");
        }

        var options = new ExplainOptions
        {
            Help = given.Has("help"),
            File = given["file"],
            Date = given["set-datetime"],
            IsJson = format == "json",
            TriesChanges = !given.Has("no-changes"),
        };
        if (options.Help) return options;
        return problem is null ? WithSubject(options, given.Rest, out problem) : null;
    }

    private static ExplainOptions? WithSubject(ExplainOptions options, List<string> words, out Message? problem)
    {
        problem = null;
        switch (words)
        {
            case ["action", _, ..]:
                return options with { Subject = ExplainSubject.Action, Name = string.Join(' ', words.Skip(1)) };
            case ["node", var node]:
                return options with { Subject = ExplainSubject.Node, Name = node };
            case ["resource", var resource]:
                return options with { Name = resource };
            case ["resource", var resource, "on", var node]:
                return options with { Name = resource, OnNode = node };
            case [var resource]:
                return options with { Name = resource };
            case [var resource, "on", var node]:
                return options with { Name = resource, OnNode = node };
            case []:
                problem = Message.Of(
                    "explain-subject-missing", "say what to explain: a resource, 'action ACTION' or 'node NODE'");
                return null;
            default:
                problem = Message.Of(
                    "explain-subject-invalid",
                    $"'{string.Join(' ', words):words}' is not 'RESOURCE', 'RESOURCE on NODE', 'action ACTION' or "
                    + $"'node NODE'");
                return null;
        }
    }
}

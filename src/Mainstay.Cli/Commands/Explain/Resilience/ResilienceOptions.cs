using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Explain.Resilience;

/// <summary>The arguments of <c>mainstay check resilience</c>.</summary>
internal sealed class ResilienceOptions
{
    /// <summary>A CIB file; the running cluster (or <c>CIB_file</c>) where none is named.</summary>
    public string? File { get; private set; }

    /// <summary>Whether every pair of nodes is played through too.</summary>
    public bool Pairs { get; private set; }

    /// <summary>Particular sets of nodes instead of every single one.</summary>
    public List<IReadOnlyList<string>> Sets { get; } = [];

    /// <summary>What is assumed of quorum.</summary>
    public QuorumAssumption Quorum { get; private set; }

    /// <summary>Whether JSON is printed.</summary>
    public bool IsJson { get; private set; }

    /// <summary>Whether harmless scenarios are listed one by one too.</summary>
    public bool Full { get; private set; }

    /// <summary>Whether only the usage is wanted.</summary>
    public bool Help { get; private set; }

    /// <summary>Reads the arguments; a message instead of options if they are wrong.</summary>
    public static ResilienceOptions? Parse(IReadOnlyList<string> args, out Message? problem)
    {
        Option[] known =
        [
            Option.Valued("file", 'f'), Option.Flag("full"), Option.Flag("help", 'h'), Option.Valued("lose"),
            Option.Valued("output-format"), Option.Flag("pairs"), Option.Valued("quorum"),
        ];
        var given = OptionReader.ReadWithoutOperands(known, args);
        var options = new ResilienceOptions { Help = given.Has("help"), Pairs = given.Has("pairs"), Full = given.Has("full") };
        problem = null;
        foreach (var (name, value) in given.Given) problem ??= options.Apply(name, value);
        problem ??= given.Mistake?.Message;
        return problem is null ? options : null;
    }

    private Message? Apply(string name, string value)
    {
        switch (name)
        {
            case "file":
                File = value;
                return null;
            case "lose":
                Sets.Add(value.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries));
                return null;
            case "output-format":
                IsJson = value == "json";
                if (value is "text" or "json") return null;
                return Message.Of("resilience-format-invalid", $"'{value:value}' is no output format: text or json");
            case "quorum":
                QuorumAssumption? quorum = value switch
                {
                    "majority" => QuorumAssumption.Majority,
                    "kept" => QuorumAssumption.Kept,
                    "lost" => QuorumAssumption.Lost,
                    _ => null,
                };
                Quorum = quorum ?? QuorumAssumption.Majority;
                if (quorum is not null) return null;
                return Message.Of(
                    "resilience-quorum-invalid",
                    $"'{value:value}' is no assumption about quorum: majority, kept or lost");
            default:
                return null;
        }
    }
}

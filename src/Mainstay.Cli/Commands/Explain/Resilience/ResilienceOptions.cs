using Mainstay.Operations.Explain.Resilience;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Explain.Resilience;

/// <summary>The arguments of <c>mainstay check resilience</c>.</summary>
internal sealed class ResilienceOptions
{
    private static readonly Option[] s_known =
    [
        Option.Valued("file", 'f'),
        Option.Flag("full"),
        Option.Flag("help", 'h'),
        Option.Valued("lose"),
        Option.Valued("output-format"),
        Option.Flag("pairs"),
        Option.Valued("quorum"),
    ];

    /// <summary>What is to be checked.</summary>
    public required ResilienceRequest Request { get; init; }

    /// <summary>The CIB file that the arguments name.</summary>
    public string? File => Request.File;

    /// <summary>Whether JSON is printed.</summary>
    public bool IsJson { get; private init; }

    /// <summary>Whether harmless losses are listed with their details too.</summary>
    public bool Full { get; private init; }

    /// <summary>Whether only the usage is wanted.</summary>
    public bool Help { get; private init; }

    /// <summary>Reads the arguments. Returns null and the first problem if they are wrong.</summary>
    public static ResilienceOptions? Parse(IReadOnlyList<string> args, out Message? problem)
    {
        var given = OptionReader.ReadWithoutOperands(s_known, args);
        problem = given.Given.Select(ValueProblem).OfType<Message>().FirstOrDefault() ?? given.Mistake?.Message;
        if (problem is not null) return null;
        return new ResilienceOptions
        {
            Request = new ResilienceRequest
            {
                File = given["file"],
                IncludesPairs = given.Has("pairs"),
                Losses = [.. given.All("lose").Select(NodeList)],
                Quorum = ParseQuorum(given["quorum"]) ?? QuorumAssumption.Majority,
            },
            IsJson = given["output-format"] == "json",
            Full = given.Has("full"),
            Help = given.Has("help"),
        };
    }

    private static string[] NodeList(string text) =>
        text.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    private static QuorumAssumption? ParseQuorum(string? word) => word switch
    {
        "majority" => QuorumAssumption.Majority,
        "kept" => QuorumAssumption.Kept,
        "lost" => QuorumAssumption.Lost,
        _ => null,
    };

    private static Message? ValueProblem(GivenOption option) => option.Name switch
    {
        "output-format" when option.Value is not ("text" or "json") =>
            Message.Of("resilience-format-invalid", $"'{option.Value:value}' is not an output format: use text or json"),
        "quorum" when ParseQuorum(option.Value) is null => Message.Of(
            "resilience-quorum-invalid",
            $"'{option.Value:value}' is not a quorum assumption: use majority, kept or lost"),
        _ => null,
    };
}

using System.Globalization;
using Mainstay.CommandLine;

namespace Mainstay.Simulator.CommandLine;

/// <summary>What the command lines of all simulators have in common: which seeds run, how many side by side, and how it is told.</summary>
internal abstract record CampaignOptions
{
    private const int JobsMax = 1024;

    public ulong Seed { get; init; } = 1;

    public ulong Count { get; init; }

    public int Jobs { get; init; } = Environment.ProcessorCount;

    public bool Trace { get; init; }

    public bool Coverage { get; init; }

    public bool Json { get; init; }

    public bool Progress { get; init; }

    public bool Help { get; init; }

    /// <summary>Seeds where neither a seed nor a count is given.</summary>
    protected abstract ulong DefaultCount { get; }

    /// <summary>Names of the options that <see cref="Take"/> knows.</summary>
    protected abstract IReadOnlyList<string> OwnOptions { get; }

    /// <summary>Takes an argument of its own with its value; null where it knows none such, or the value is wrong.</summary>
    protected abstract CampaignOptions? Take(string name, string value);

    /// <summary>Reads the arguments.</summary>
    /// <returns>The options, or <see langword="null"/> with a problem.</returns>
    protected static T? Parse<T>(T defaults, IReadOnlyList<string> args, out string problem)
        where T : CampaignOptions
    {
        string[] flags = ["trace", "coverage", "json", "progress"], valued = ["seed", "count", "jobs", .. defaults.OwnOptions];
        var given = OptionReader.ReadWithoutOperands(
            [Option.Flag("help", 'h'), .. flags.Select(name => Option.Flag(name)), .. valued.Select(name => Option.Valued(name))], args);
        problem = given.Error ?? "";
        CampaignOptions? options = defaults with { Count = given.Has("seed") ? 1 : defaults.DefaultCount };
        foreach (var (name, value) in given.Given)
        {
            options = options.TakeCommon(name, ParseNumber(value)) ?? options.Take(name, value);
            if (options is not null) continue;
            problem = $"--{name} cannot be '{value}'";
            break;
        }

        return problem.Length == 0 ? (T?)options : null;
    }

    protected static ulong? ParseNumber(string text) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    private CampaignOptions? TakeCommon(string name, ulong? number) => name switch
    {
        "seed" when number is { } seed => this with { Seed = seed },
        "count" when number is { } count => this with { Count = count },
        "jobs" when number is >= 1 and <= JobsMax => this with { Jobs = (int)number.Value },
        "trace" => this with { Trace = true, Jobs = 1 },
        "coverage" => this with { Coverage = true },
        "json" => this with { Json = true },
        "progress" => this with { Progress = true },
        "help" => this with { Help = true },
        _ => null,
    };
}

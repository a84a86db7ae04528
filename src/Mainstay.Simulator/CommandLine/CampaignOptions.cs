using System.Globalization;
using Mainstay.CommandLine;

namespace Mainstay.Simulator.CommandLine;

/// <summary>What the command lines of all simulators have in common: which seeds run, how many side by side, and how it is told.</summary>
internal abstract record CampaignOptions
{
    private const int JobsMax = 1024;

    public ulong Seed { get; init; } = 1;

    /// <summary>Whether <see cref="Seed"/> was drawn at random.</summary>
    public bool IsSeedDrawn { get; init; }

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

    /// <summary>Prints a drawn seed before the first run, so that a campaign that hangs or is killed can still be repeated.</summary>
    public void AnnounceSeed(Terminal terminal)
    {
        if (IsSeedDrawn && !Help) terminal.Error.WriteLine($"first seed {Seed}, drawn at random");
    }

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
        CampaignOptions? options = defaults;
        foreach (var (name, value) in given.Given)
        {
            options = options.TakeCommon(name, value) ?? options.Take(name, value);
            if (options is not null) continue;
            problem = $"--{name} cannot be '{value}'";
            break;
        }

        if (options is null || problem.Length > 0) return null;
        if (given.Has("count")) return (T)options;
        var isOneRun = given.Has("seed") && !options.IsSeedDrawn;
        return (T)(options with { Count = isOneRun ? 1 : defaults.DefaultCount });
    }

    protected static ulong? ParseNumber(string text) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    private CampaignOptions? TakeCommon(string name, string value) => name switch
    {
        "seed" when value == "random" => this with { Seed = RandomSeeds.Draw(), IsSeedDrawn = true },
        "seed" when ParseNumber(value) is { } seed => this with { Seed = seed, IsSeedDrawn = false },
        "count" when ParseNumber(value) is { } count => this with { Count = count },
        "jobs" when ParseNumber(value) is >= 1 and <= JobsMax and var jobs => this with { Jobs = (int)jobs },
        "trace" => this with { Trace = true, Jobs = 1 },
        "coverage" => this with { Coverage = true },
        "json" => this with { Json = true },
        "progress" => this with { Progress = true },
        "help" => this with { Help = true },
        _ => null,
    };
}

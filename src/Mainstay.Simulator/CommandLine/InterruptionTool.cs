using Mainstay.Simulator.Interruptions;

namespace Mainstay.Simulator.CommandLine;

/// <summary><c>mainstay-sim interruptions</c>.</summary>
internal sealed record InterruptionTool(string Pattern = "", ulong Sample = 1, int? Protocol = null) : CampaignOptions
{
    private const int ExitViolation = 2;
    private const int ExitUsage = 64;

    private const string Usage = """
        usage: mainstay-sim interruptions [--only=PATTERN] [--sample=N] [--seed=N|random] [--jobs=N] [--protocol=N] [--trace] [--json]

        Interrupts each operation of a small cluster at each of its messages, and checks what really runs.
        A case is named OPERATION/HOSTS/FENCING/DISCOVERY/MOMENT/INTERRUPTION, such as move/member/device/never/order-stop/refresh.
          --only=PATTERN  Plays the cases that match. Each part may have '*', or choices with commas. An empty part matches all.
          --sample=N      Plays one in N cases. The seed says which.
          --seed=N        Sets the pace of the ring, the disks and the agents (1).
          --protocol=N    Lets the managers speak the protocol of an earlier release. That of 0.4.0 is 6.
          --trace         Prints one line for each event.
          --json          Prints the report as JSON, with the names of all failed cases.
        The exit code is 2 if a rule was violated.
        """;

    protected override ulong DefaultCount => 1;

    protected override IReadOnlyList<string> OwnOptions => ["only", "sample", "protocol"];

    public static int Run(Terminal terminal, IReadOnlyList<string> args)
    {
        var options = Parse(new InterruptionTool(), args, out var problem);
        if (options is not { Count: 1, Coverage: false, Progress: false })
        {
            terminal.Error.WriteLine($"{problem}\n{Usage}".Trim());
            return ExitUsage;
        }

        options.AnnounceSeed(terminal);
        if (!options.Help) return options.Search(terminal);
        terminal.Out.WriteLine(Usage);
        return 0;
    }

    protected override CampaignOptions? Take(string name, string value) => name switch
    {
        "only" when value.Split('/').Length <= CaseWords.Dimensions.Count => this with { Pattern = value },
        "sample" when ParseNumber(value) is >= 1 and var sample => this with { Sample = sample },
        "protocol" when ParseNumber(value) is >= 1 and <= Mainstay.Manager.Core.HelloCommand.CurrentProtocol and var protocol =>
            this with { Protocol = (int)protocol },
        _ => null,
    };

    private int Search(Terminal terminal)
    {
        var settings = new EnumerationSettings
        {
            Pattern = Pattern,
            Sample = Sample,
            Seed = Seed,
            Jobs = Trace ? 1 : Jobs,
            Protocol = Protocol,
            Trace = Trace ? terminal.Out : null,
        };
        var cases = InterruptionSearch.List(settings, terminal.Cancellation);
        if (cases.Count == 0)
        {
            terminal.Error.WriteLine($"mainstay-sim: no case matches '{Pattern}'. Use a shorter pattern or a smaller --sample.");
            return ExitUsage;
        }

        var report = new InterruptionReport(cases.Count, InterruptionSearch.Play(cases, settings, terminal.Cancellation), settings);
        if (Json) report.WriteJson(terminal.Out);
        else report.WriteText(terminal.Out);
        return report.Failures.Count == 0 ? 0 : ExitViolation;
    }
}

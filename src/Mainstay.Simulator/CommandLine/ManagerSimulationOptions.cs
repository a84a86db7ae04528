using System.Globalization;
using Mainstay.Simulator.Manager;

namespace Mainstay.Simulator.CommandLine;

/// <summary>The command line of <c>mainstay sim</c>.</summary>
internal sealed record ManagerSimulationOptions : CampaignOptions
{
    public const string Usage =
        """
        usage: mainstay sim [--profile storm|endurance|failover|self-fencing|remote|combined] [--nodes N] [--time T] [--seed N]
                            [--count N] [--jobs N] [--coverage] [--json] [--progress] [--trace] [--record DIR] [--ring model|real]
                            [--bursts PERCENT]

        Runs whole clusters in one process under virtual time: the managers as they are, with simulated ring, agents, fence devices,
        disks and people, under faults. Checks that no service ever runs twice, that everything runs again, and what else is promised.

          --profile P        storm: minutes of everything at once, then calm (default)
                             endurance: a week of faults, recovery and hours of calm
                             failover: one failover after the other
                             self-fencing: watchdog drivers, a quorum device and reloads of the ring
                             remote: services on remote nodes and guests, whose hosts, daemons and owners fail
                             combined: each seed switches features and kinds of fault on or off
          --nodes N          number of nodes, 1 to 32 (default: drawn)
          --time T           virtual time of each run, as 90s, 10m, 12h or 30d (default: the profile's)
          --ring R           model: a model of the ring's order and membership
                             real: the ring's real core, with short losses of carrier
                             (default: real for a tenth of the seeds from 2^32 on, except in endurance)
          --bursts PERCENT   the share of faults that another follows within 50 ms, 0 to 90 (default 0)
          --seed N           first seed (default 1)
          --seed random      draw a new first seed, and print it on standard error
          --count N          number of seeds (default 1 with --seed N, else 100)
          --jobs N           runs side by side (default: the processors of this machine)
          --coverage         also print how many faults of each kind there were
          --json             print everything as one JSON document
          --progress         report on standard error once a minute
          --trace            print what happens, one line per event (one job)
          --record DIR       keep what every manager was told and did, for 'mainstay replay DIR/seed-N': of the runs that fail,
                             with --trace of all
        """;

    private const int NodesMax = 32;
    private const int BurstPercentMax = 90;
    private const int RealRingEvery = 10;

    public ManagerProfile Profile { get; init; } = ManagerProfile.Storm;

    /// <summary>0: drawn.</summary>
    public int Nodes { get; init; }

    /// <summary>Zero: the profile's.</summary>
    public TimeSpan Time { get; init; }

    /// <summary>Null: the seed decides.</summary>
    public bool? HasRealRing { get; init; }

    public int BurstPercent { get; init; }

    /// <summary>Where recordings go; empty: there are none.</summary>
    public string Record { get; init; } = "";

    /// <summary>Reads the arguments.</summary>
    /// <returns>The options, or <see langword="null"/> with a problem.</returns>
    public static ManagerSimulationOptions? Parse(IReadOnlyList<string> args, out string problem) =>
        Parse(new ManagerSimulationOptions(), args, out problem);

    protected override ulong DefaultCount => 100;

    protected override IReadOnlyList<string> OwnOptions => ["record", "profile", "nodes", "time", "ring", "bursts"];

    protected override CampaignOptions? Take(string name, string value) => name switch
    {
        "record" when value.Length > 0 => this with { Record = value },
        "profile" when ParseProfile(value) is { } profile => this with { Profile = profile },
        "nodes" when ParseNumber(value) is >= 1 and <= NodesMax and var nodes => this with { Nodes = (int)nodes },
        "ring" when value is "model" or "real" => this with { HasRealRing = value == "real" },
        "bursts" when ParseNumber(value) is <= BurstPercentMax and var share => this with { BurstPercent = (int)share },
        "time" when ParseTime(value) is { } time => this with { Time = time },
        _ => null,
    };

    /// <summary>The scenario of a seed.</summary>
    public ManagerScenario Draw(ulong seed)
    {
        // Published seeds keep their histories. A week of circulating tokens would take as long as a hundred other runs.
        var isRealBySeed = seed >= RandomSeeds.Least && new Prng(seed, stream: 22).Below(RealRingEvery) == 0;
        var hasRealRing = HasRealRing ?? (isRealBySeed && Profile != ManagerProfile.Endurance);
        var scenario = ManagerScenario.Draw(seed, Profile, Nodes, Time);
        return scenario with { HasRealRing = hasRealRing, BurstPercent = BurstPercent };
    }

    /// <summary>The command that repeats one run, readably.</summary>
    public string ReplayCommand(ulong seed)
    {
        var nodes = Nodes > 0 ? string.Create(CultureInfo.InvariantCulture, $" --nodes {Nodes}") : "";
        var time = Time > TimeSpan.Zero ? string.Create(CultureInfo.InvariantCulture, $" --time {(long)Time.TotalSeconds}s") : "";
        var ring = HasRealRing switch { true => " --ring real", false => " --ring model", null => "" };
        var bursts = BurstPercent > 0 ? string.Create(CultureInfo.InvariantCulture, $" --bursts {BurstPercent}") : "";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"mainstay sim --profile {Name(Profile)}{nodes}{time}{ring}{bursts} --seed {seed} --trace");
    }

    public static string Name(ManagerProfile profile) => profile switch
    {
        ManagerProfile.Endurance => "endurance",
        ManagerProfile.Failover => "failover",
        ManagerProfile.SelfFencing => "self-fencing",
        ManagerProfile.Remote => "remote",
        ManagerProfile.Combined => "combined",
        _ => "storm",
    };

    private static ManagerProfile? ParseProfile(string name) => name switch
    {
        "storm" => ManagerProfile.Storm,
        "endurance" => ManagerProfile.Endurance,
        "failover" => ManagerProfile.Failover,
        "self-fencing" => ManagerProfile.SelfFencing,
        "remote" => ManagerProfile.Remote,
        "combined" => ManagerProfile.Combined,
        _ => null,
    };

    private static TimeSpan? ParseTime(string text)
    {
        if (text.Length < 2 || ParseNumber(text[..^1]) is not { } number || number is 0 or > 1_000_000) return null;
        return text[^1] switch
        {
            's' => TimeSpan.FromSeconds(number),
            'm' => TimeSpan.FromMinutes(number),
            'h' => TimeSpan.FromHours(number),
            'd' => TimeSpan.FromDays(number),
            _ => null,
        };
    }
}

using Mainstay.Simulator.Ring;

namespace Mainstay.Simulator.CommandLine;

/// <summary>The command line of <c>mainstay ring-sim</c>.</summary>
internal sealed record RingSimulationOptions : CampaignOptions
{
    public const string Usage =
        """
        usage: mainstay ring-sim [--profile storm|endurance|accelerated|half-dead] [--transport plain|knet]
                                 [--seed N] [--count N] [--jobs N] [--coverage] [--json] [--progress] [--trace]
               mainstay ring-sim --fuzz-decoders N [--seed N] [--jobs N] [--captures DIR]

        Runs whole rings in one process under virtual time and checks every guarantee of the ring protocol.

          --profile P        storm: seconds of short timers and endless trouble (default)
                             endurance: tens of minutes with the timers of real clusters
                             accelerated: storm, with the token passed before the last messages
                             half-dead: one node stalls, flaps or hears nobody; the others must get on
          --transport T      plain: the ring's datagrams as they are (default)
                             knet: through the knet layer of every node, on one to eight links
          --seed N           first seed (default 1)
          --seed random      draw a new first seed, and print it on standard error
          --count N          number of seeds (default 1 with --seed N, else 1000)
          --jobs N           runs side by side (default: the processors of this machine)
          --coverage         also print faults, states x inputs, rules and rare paths that were reached
          --json             print everything as one JSON document
          --progress         report on standard error once a minute
          --trace            print what happens, one line per event (one job)
          --fuzz-decoders N  feed N mutated and random packets to every decoder instead
          --captures DIR     mutate the UDP payloads of the pcap files in DIR too
        """;

    public RingProfile Profile { get; init; } = RingProfile.Storm;

    public SimTransport Transport { get; init; }

    /// <summary>Packets for the decoders; 0 = simulate rings.</summary>
    public ulong FuzzCount { get; init; }

    /// <summary>Folder with packets to mutate.</summary>
    public string? Captures { get; init; }

    /// <summary>Reads the arguments.</summary>
    /// <returns>The options, or <see langword="null"/> with a problem.</returns>
    public static RingSimulationOptions? Parse(IReadOnlyList<string> args, out string problem) =>
        Parse(new RingSimulationOptions(), args, out problem);

    protected override ulong DefaultCount => 1000;

    protected override IReadOnlyList<string> OwnOptions => ["profile", "transport", "captures", "fuzz-decoders"];

    protected override CampaignOptions? Take(string name, string value) => (name, value) switch
    {
        ("profile", "storm") => this with { Profile = RingProfile.Storm },
        ("profile", "endurance") => this with { Profile = RingProfile.Endurance },
        ("profile", "accelerated") => this with { Profile = RingProfile.Accelerated },
        ("profile", "half-dead") => this with { Profile = RingProfile.HalfDead },
        ("transport", "plain") => this with { Transport = SimTransport.Plain },
        ("transport", "knet") => this with { Transport = SimTransport.Knet },
        ("captures", _) when Directory.Exists(value) => this with { Captures = value },
        ("fuzz-decoders", _) when ParseNumber(value) is >= 1 and var packets => this with { FuzzCount = packets },
        _ => null,
    };
}

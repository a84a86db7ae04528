using System.Text.RegularExpressions;
using Mainstay.Simulator;
using Mainstay.Simulator.Manager;
using Mainstay.Testing;

namespace Mainstay.Manager.Core.Tests;

/// <summary>The profile <c>combined</c>: its features take effect, and its rule against needless interruptions can fail.</summary>
public sealed class CombinedSimulationTests
{
    private const int SeedsMax = 20;

    public static TheoryData<string> Features => [.. Enum.GetNames<CombinedFeature>()];

    [Fact]
    public void Seeds_switch_every_pair_of_features_on_and_off()
    {
        var setups = Enumerable.Range(1, 200).Select(seed => Draw((ulong)seed).Combined!).ToList();
        var features = Enum.GetValues<CombinedFeature>();
        foreach (var first in features)
        {
            foreach (var second in features.Where(feature => feature != first))
            {
                CombinedFeature[] pair = [first, second];
                var areExclusive = pair.Contains(CombinedFeature.TwoNode) && pair.Contains(CombinedFeature.QuorumDevice);
                Assert.Equal(areExclusive ? 3 : 4, setups.Select(setup => (setup.Has(first), setup.Has(second))).Distinct().Count());
            }
        }
    }

    [Fact]
    public void A_run_says_what_is_switched_on()
    {
        var scenario = With(1, CombinedFeature.Bundles, CombinedFeature.Templates) with { Faults = [ManagerFault.ServiceCrash] };

        var result = Run(1, scenario with { Length = TimeSpan.FromSeconds(30) });

        Assert.Equal($"{scenario.Nodes} nodes; features: Bundles Templates; faults: ServiceCrash", result.SwitchedOn);
        Assert.EndsWith(result.SwitchedOn, result.Log[0], StringComparison.Ordinal);
        Assert.Empty(result.Violations);
    }

    [Theory]
    [MemberData(nameof(Features))]
    [Suite(Suite.Long)]
    public void A_feature_takes_effect(string name)
    {
        var feature = Enum.Parse<CombinedFeature>(name);
        var missing = EffectsOf(feature);
        for (ulong seed = 1; seed <= SeedsMax && missing.Count > 0; seed++)
        {
            // A template shows when a change of its parameter reloads a second service.
            var scenario = feature == CombinedFeature.Templates ? With(seed, feature, CombinedFeature.Reloads) : With(seed, feature);
            var result = Run(seed, scenario);
            Assert.Empty(result.Violations);
            var log = string.Join('\n', result.Log);
            missing.RemoveAll(effect => Regex.IsMatch(log, effect));
        }

        Assert.Empty(missing);
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.StickinessIgnored), ManagerFault.PowerLoss, "SM", "migrate_to of vm")]
    [InlineData(nameof(ManagerMutation.ReloadRestarts), ManagerFault.AgentReload, "S", "stop of db")]
    [InlineData(nameof(ManagerMutation.InterleaveIgnored), ManagerFault.ServiceCrash, "SC", "stop of app")]
    [InlineData(nameof(ManagerMutation.KilledManagerNotAwaited), ManagerFault.ManagerKill, "S", "is fenced")]
    [Suite(Suite.Long)]
    public void The_checker_finds_a_needless_interruption(string mutation, ManagerFault fault, string services, string expected)
    {
        for (ulong seed = 1; seed <= SeedsMax; seed++)
        {
            var scenario = With(seed, CombinedFeature.Reloads) with { Faults = [fault], Services = services };
            var broken = Run(seed, scenario with { Mutation = Enum.Parse<ManagerMutation>(mutation) });
            if (!broken.Violations.Any(violation => Regex.IsMatch(violation, $"^NEED-1.*{expected}"))) continue;
            Assert.Empty(Run(seed, scenario).Violations);
            return;
        }

        Assert.Fail($"{mutation} has not broken NEED-1 in {SeedsMax} runs");
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.FencingRaceNotAwaited), ManagerFault.ChangesInSplit, "CIB-1")]
    [InlineData(nameof(ManagerMutation.RunningResourcesNotInherited), ManagerFault.DeletionAtRestart, "DEL-1")]
    [Suite(Suite.Long)]
    public void The_checkers_find_a_change_that_has_no_effect(string mutation, ManagerFault fault, string rule)
    {
        for (ulong seed = 1; seed <= SeedsMax; seed++)
        {
            var scenario = With(seed, CombinedFeature.TwoNode, CombinedFeature.Deletions) with { Faults = [fault] };
            var broken = Run(seed, scenario with { Mutation = Enum.Parse<ManagerMutation>(mutation) });
            if (!broken.Violations.Any(violation => violation.StartsWith(rule, StringComparison.Ordinal))) continue;
            Assert.Empty(Run(seed, scenario).Violations);
            return;
        }

        Assert.Fail($"{mutation} has not broken {rule} in {SeedsMax} runs");
    }

    [Theory]
    [InlineData(1034UL)] // A reload follows the move of a connection.
    [InlineData(2187UL)] // A start that was held back without quorum meets the merge of the ring.
    [InlineData(2201UL)] // The only possible owner of a remote node restarts.
    [InlineData(2298UL)] // A guest dies while its probes are pending.
    [InlineData(3044UL)] // A member with a fast clock waits for the reset of a remote node.
    [InlineData(3181UL)] // A node has just stopped in order, unseen by the manager that now has quorum.
    [InlineData(3303UL)] // A plan is made while the machine of a guest is stopped on the source of its migration.
    [InlineData(3508561830765259UL)] // A member that has lost its connections to another one joins again unfenced.
    [InlineData(2197973601499669UL, true)] // The owner of a remote node loses power while the daemon stops.
    [InlineData(2197973601499738UL, true)] // The source of a finished migration joins again after the target's manager has restarted.
    [InlineData(2197973601499771UL, true)] // A probe times out on a rebooted node in a frozen partition.
    [InlineData(2197973601500292UL)] // A guest asks to shut down while all ring daemons restart.
    [InlineData(2197973601500152UL)] // A member that has joined beside a hanging manager starts a connection.
    [Suite(Suite.Long)]
    public void Seeds_that_have_found_bugs_are_sound(ulong seed, bool hasRealRing = false)
    {
        // These seeds need the runs that they have without the features TwoNode and Deletions.
        var scenario = CombinedSetup.Draw(new Prng(seed, stream: 1), nodes: 0, TimeSpan.Zero) with { HasRealRing = hasRealRing };

        Assert.Empty(Run(seed, scenario).Violations);
    }

    /// <summary>Patterns for the log that show how the managers or the hosts have reacted to a feature.</summary>
    private static List<string> EffectsOf(CombinedFeature feature) => feature switch
    {
        CombinedFeature.Watchdogs => ["WATCHDOG resets node"],
        CombinedFeature.SbdDisks => ["SBD resets node", "PILL .*: written", "PILL .*: not written"],
        CombinedFeature.QuorumDevice => [@"^.* 2 nodes(?s:.*)DEVICE fence reboot", "ARBITER lost"],
        CombinedFeature.FencingLevels => ["REFUSED fence", "DEVICE strip-a off", "DEVICE strip-b on"],
        CombinedFeature.RemoteNodes => ["remote1-svc start on remote1: 0", "DEVICE fence reboot remote1"],
        CombinedFeature.Guests => ["POWER OFF guest1(?s:.*)guest1-svc start on guest1: 0"],
        CombinedFeature.Bundles => ["POWER OFF box-1(?s:.*)boxed start on box-1: 0", "boxed promote on box-", "AGENT box-ip-.* start"],
        CombinedFeature.Reloads => ["RELOAD token", "AGENT db reload"],
        CombinedFeature.Templates => [@"AGENT (?!db)\w+ reload"],
        CombinedFeature.SteppingClocks => [@"CLOCK of (node\d) is -\d+(?s:.*)CRASH (\w+) on \1(?s:.*)AGENT \2 start"],
        CombinedFeature.FailingDisks => ["no space left on device", "DISK HANGS", "DISK DAMAGED"],
        CombinedFeature.RolledBackDisks => ["keeps a fork"],
        CombinedFeature.StoppedManagers => [@"(?s)ends \(0\)((?!START).)*ends \(0\)((?!START).)*CibChanged"],
        CombinedFeature.TwoNode => ["node2 .* is not acknowledged yet(?s:.*)DEVICE fence reboot node2"],
        CombinedFeature.Deletions => ["CHANGE extra =  through(?s:.*)AGENT extra stop"],
        CombinedFeature.Unprobed => [@"^(?!(?s:.*)AGENT db monitor on node\d: 7)(?s:.*)AGENT db monitor on node\d: 0"],
        _ => throw new ArgumentOutOfRangeException(nameof(feature), feature, "name the effects of this feature"),
    };

    private static ManagerScenario Draw(ulong seed) => ManagerScenario.Draw(seed, ManagerProfile.Combined, nodes: 0, TimeSpan.Zero);

    private static ManagerScenario With(ulong seed, params CombinedFeature[] features) =>
        CombinedSetup.Draw(new Prng(seed, stream: 1), nodes: 0, TimeSpan.Zero, features);

    private static ManagerSimulationResult Run(ulong seed, ManagerScenario scenario)
    {
        var result = ManagerSimulation.Run(seed, scenario, trace: null, isLogging: true);
        TestContext.Current.TestOutputHelper?.WriteLine($"seed {seed}: {result.Excused}");
        return result;
    }
}

using System.Reflection;
using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;
using Mainstay.Testing;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A recording can begin in the middle of a manager's life: the recorder keeps the last inputs, not the first.</summary>
public sealed class CheckpointTests
{
    private const BindingFlags Own = BindingFlags.Instance | BindingFlags.NonPublic;

    /// <summary>In the start itself, worked out anew when needed, or empty wherever a recording begins.</summary>
    private const string NotSaved = """
        _identity _directory _planner _stored _inputCount Protocol Release _replica
        _options _optionsOf _optionsAt _areOptionsTimeless _ownDigestOf _versionOf _engine._families _engine._familiesOf _engine._size
        _effects _unsentResults _asking _round _call _backlog _postponed _codec._partial
        _engine._run _engine._givenUp _engine._held _engine._byTransitionKey _engine._byFencing _engine._notified
        _executor.IsRemote _remotes._deadlines _remotes._executors
        _isIdleStep _limits _engine._changes _engine._attributes _engine._busy
        """;

    /// <summary>The names that recordings have. A later release finds its fields by them.</summary>
    private const string StoredNames = """
        MessagesDropped Mode _absent _alertSource _askedAt _attributeWaits _boots _bootstrapped _codec _deadlines
        _declaredFenced _delayedUntilMs _digestNonce _digestRound _echo _engine _exchangeCount _executor _feeding
        _eventAges _failureAges _lastRuns
        _fenceDeadlines _fencedMembers _fencePauses _group _heard _heldBack _heldBackWithoutQuorum
        _idleWaiters _isAgreeing _isCondemned _isLapsed
        _isPromiseNew _isQuorumOld _isReceiving _isUnsure _isWatchdogLeft _isWatchdogWanted _lastCoordinator
        _lostManagers _managersDueMs _needsAnswerSoon _now _observed _observedNodes _owedSince _owesAnswer _ownAttributes _ownDigest
        _planRetryMs _promise _promises _protocols _pulseAt _pulses _quorumSinceMs _registered _reportedMembership
        _reportedQuorum _remoteResets _remotes _requests _returned _ringPauseHeldUntilMs _ringPauseMs _ringQuorum _selfFencing
        _silentSinceHit _state _storageError _storeGoal _storeTicket _storing _timers _timings _undelivered _watchdog
        _watchdogOption _race _withheld _urgent _hasUrgentChange _ownCopies _copies _deviceRuns _waitBoard
        _end _hasUnprobedServices _hasWithdrawn _knowsPromises
        _deliveredAtMs _graceDueMs _isTickUnderWay
        _declaredAt _witnessed _outlived _hasInheritedServices _quorumLostAtMs _mayHaveHadRival _mayHaveArrival
        _newsAtMs _poll _choice _expectedSinceMs _leftRing _refused
        """;

    /// <summary>The parts of the core whose fields are stored without a prefix.</summary>
    private static readonly Type[] s_unprefixed =
    [
        typeof(RollCall), typeof(StateExchange), typeof(DigestCheck), typeof(SelfFencer), typeof(WatchdogLease),
        typeof(PromiseMaker), typeof(WatchdogFeeding), typeof(ResetWaits), typeof(FencingDeclarations), typeof(ActionDeadlines),
        typeof(ManagerGrace),
    ];

    private static readonly Dictionary<string, string> s_storedAs = new(StringComparer.Ordinal)
    {
        ["_nonceCount"] = "_exchangeCount",
        ["_waits"] = "_selfFencing",
    };

    private readonly List<MemoryStream> _recordings = [];

    [Theory]
    [InlineData(1UL)]
    [InlineData(2UL)]
    [InlineData(3UL)]
    [Suite(Suite.Long)]
    public void A_core_made_from_a_checkpoint_goes_on_as_the_recorded_one_did(ulong seed)
    {
        var scenario = ManagerScenario.Draw(seed, ManagerProfile.Storm, nodes: 3, TimeSpan.FromMinutes(3)) with
        {
            Faults = [.. Enum.GetValues<ManagerFault>().Where(fault => fault != ManagerFault.Scheduler)],
            FaultPeriodMs = 3000,
        };
        _ = ManagerSimulation.Run(seed, scenario, trace: null, isLogging: false, (_, _) => Open());
        Assert.InRange(_recordings.Sum(ReplayWithCheckpoints), 100, int.MaxValue);
    }

    [Fact]
    [Suite(Suite.Long)]
    public void So_does_one_that_feeds_a_watchdog_and_dampens_an_attribute()
    {
        const string Option = "<nvpair id=\"o-w\" name=\"stonith-watchdog-timeout\" value=\"-1\"/>";
        var cluster = new SimCluster(3, Configurations.Standard(3, Option)) { Recording = _ => Open() };
        cluster.Nodes.ForEach(node => node.Watchdog.Device.TimeoutMs = 5000);
        cluster.Devices.Mood = DeviceMood.Fails;
        cluster.StartAll();
        cluster.RunFor(10_000);
        cluster[2].Request(id => new SetAttribute(id, new AttributeChange { Name = "x", Value = "1" }, DampeningMs: 6000));
        cluster.Ring.Reconfigure(node => node.Id == 1 ? 1 : 0);
        cluster.RunFor(40_000);
        cluster.Nodes.ForEach(node => node.EndRecording());
        Assert.InRange(_recordings.Sum(ReplayWithCheckpoints), 100, int.MaxValue);
    }

    [Fact]
    [Suite(Suite.Long)]
    public void So_does_one_that_is_connected_to_remote_nodes_and_guests()
    {
        var scenario = ManagerScenario.Draw(1, ManagerProfile.Remote, nodes: 3, TimeSpan.FromMinutes(2)) with
        {
            Faults = [ManagerFault.RemotePowerLoss, ManagerFault.DaemonStop, ManagerFault.Standby, ManagerFault.ServiceCrash],
            FaultPeriodMs = 3000,
            EpisodeMs = 60_000,
            Remote = new RemoteSetup { Remotes = 1, Guests = 1, Singles = 2 },
        };
        _ = ManagerSimulation.Run(1, scenario, trace: null, isLogging: false, (_, _) => Open());
        Assert.InRange(_recordings.Sum(ReplayWithCheckpoints), 100, int.MaxValue);
    }

    [Fact]
    public void No_field_of_the_core_is_forgotten()
    {
        var saved = SavedNames();
        var missing = FieldsOf(typeof(ManagerCore)).Where(name => !saved.Any(key => (key + ".").StartsWith(name + ".", StringComparison.Ordinal)));
        Assert.Equal(NotSaved.Split(' ', '\n').Order(StringComparer.Ordinal), missing.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Fields_keep_their_stored_names() => Assert.Equal(
        StoredNames.Split(' ', '\n').Order(StringComparer.Ordinal),
        SavedNames().Select(key => key.Split('.')[0]).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));

    private static List<string> SavedNames()
    {
        var cluster = new SimCluster(1, Configurations.Standard(1));
        cluster.StartAll();
        cluster.RunUntilIdle();
        return [.. cluster[1].Core.TryDescribeStart(cluster.Time)!.Fields!.Keys];
    }

    private static IEnumerable<string> FieldsOf(Type type) => type.GetFields(Own).SelectMany(PathsOf);

    private static IEnumerable<string> PathsOf(FieldInfo member)
    {
        // The compiler names the parameters of a primary constructor like this. They come from the part's owner.
        if (member.Name.EndsWith(">P", StringComparison.Ordinal)) return [];
        if (s_unprefixed.Contains(member.FieldType)) return FieldsOf(member.FieldType);
        var name = member.Name.TrimStart('<').Split('>')[0];
        var storedAs = s_unprefixed.Contains(member.DeclaringType) || member.DeclaringType == typeof(ManagerCore)
            ? s_storedAs.GetValueOrDefault(name, name)
            : name;
        if (member.FieldType.GetMethod("Keep") is null) return [storedAs];
        return FieldsOf(member.FieldType).Select(inner => $"{name}.{inner}");
    }

    /// <summary>Replaces the core by its own checkpoint, through a file, again and again; returns how often.</summary>
    private static int ReplayWithCheckpoints(MemoryStream recording)
    {
        var reader = FlightReader.TryOpen(new MemoryStream(recording.ToArray()), out _)!;
        var (replay, count) = (new FlightReplay(reader.Start, new RealPlanner()), 0);
        foreach (var step in reader.ReadSteps())
        {
            Assert.Null(replay.Replay(step).Difference);
            if (replay.InputCount < 5 || ((ManagerCore)replay.Views).TryDescribeStart(step.Now) is not { } start) continue;
            var file = new MemoryStream();
            new FlightWriter(file, start).Dispose();
            replay = new FlightReplay(FlightReader.TryOpen(new MemoryStream(file.ToArray()), out _)!.Start, new RealPlanner());
            count++;
        }

        return count;
    }

    private MemoryStream Open()
    {
        _recordings.Add(new MemoryStream());
        return _recordings[^1];
    }
}

using Mainstay.Cib.Secrets;
using Mainstay.Cli.Text.Metrics;
using Mainstay.Hosts;
using Mainstay.Operations.Health;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Ring.Client;

namespace Mainstay.Cli.Commands.Pcs.Metrics;

/// <summary>
/// <c>metrics</c>: one reading of this node. It is wanted most when something is down, so each source is asked on its own and for a
/// limited time, and one that fails is a value and not an error.
/// </summary>
internal sealed class Scrape(PcsSession session)
{
    // Prometheus waits ten seconds.
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(5);
    private readonly ToolContext _context = session.Context;
    private readonly ManagerReading _manager = new(session.Context, isBrief: false);

    /// <summary>Prints the values; the reasons of failures go to standard error.</summary>
    public int Run()
    {
        using var end = new CancellationTokenSource();
        var reading = Sources(end.Token).Select(source => ReadAsync(source.Name, source.Collect));
        var readings = Task.WhenAll(reading).GetAwaiter().GetResult();

        // Otherwise every scrape would leave one more program that hangs.
        end.Cancel();
        var own = new MetricSet();
        own.Family(MetricCatalog.BuildInfo)
            .Add(1, session.Paths.Name, ProductVersion.Text);
        var successes = own.Family(MetricCatalog.ScrapeSuccess);
        var durations = own.Family(MetricCatalog.ScrapeDurationSeconds);
        foreach (var (name, _, problem, took) in readings)
        {
            successes.Add(problem is null, name);
            durations.Add(took.TotalSeconds, name);
            if (problem is not null)
            {
                session.Emit(Report.Warning("metrics-source-failed", $"no values of {name:source}: {problem:reason}"));
            }
        }

        MetricSet.Print(session.Out, readings.Select(reading => reading.Values).Append(own));
        return 0;
    }

    private static HostProgram Limited(string program, string[] words, CancellationToken end) =>
        HostProgram.Run(program, words, limit: s_limit, cancellation: end);

    private void AddResources(MetricSet set)
    {
        var snapshot = session.IsLive
            ? ReadLiveSnapshot()
            : SnapshotSource.Read(_context, session.Options.CibFile, _context.Now, withConstraints: false, hidesSecrets: true);
        ResourceMetrics.Collect(set, snapshot, _context.Now);
    }

    private ClusterSnapshot ReadLiveSnapshot()
    {
        var cib = SecretMask.WithoutSecretAttributes(_manager.ParseCib().Xml);
        return ClusterSnapshot.Read(
            cib, _context.Now.ToUnixTimeSeconds(), isLive: true, _manager.Fencing, _manager.Status, withConstraints: false);
    }

    private IEnumerable<(string Name, Action<MetricSet> Collect)> Sources(CancellationToken end)
    {
        yield return ("pacemaker", AddResources);
        if (!session.IsLive) yield break;
        yield return ("manager", AddManager);
        yield return ("health", AddHealth);
        yield return ("corosync", set =>
            RingMetrics.CollectAsync(set, LocalRing.SocketPath(_context, null), _context.Cancellation).GetAwaiter().GetResult());
        if (File.Exists(session.Paths.SbdConf) && HostProgram.Find("sbd") is not null) yield return ("sbd", set => AddSbd(set, end));
        if (HostProgram.Find("drbdsetup") is not null) yield return ("drbd", set => AddDrbd(set, end));
    }

    private async Task<(string Name, MetricSet Values, string? Problem, TimeSpan Took)> ReadAsync(string name, Action<MetricSet> collect)
    {
        var (set, start, clock) = (new MetricSet(), _context.Clock.GetTimestamp(), _context.Clock);
        try
        {
            await Task.Factory.StartNew(() => collect(set), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)
                .WaitAsync(s_limit, clock, CancellationToken.None);
            return (name, set, null, clock.GetElapsedTime(start));
        }
        catch (Exception error) when (error is CommandFailure or HostException or RingException or TimeoutException or IOException
            or UnauthorizedAccessException)
        {
            var problem = error is TimeoutException ? $"no answer in {s_limit.TotalSeconds} s" : error.Message;
            return (name, new MetricSet(), problem, clock.GetElapsedTime(start));
        }
    }

    private void AddManager(MetricSet set)
    {
        var status = _manager.Status;
        set.Family(MetricCatalog.ManagerJoined).Add(status.Replica == "member");
        set.Family(MetricCatalog.StorageFailed).Add(status.StorageError is not null);
        set.Family(MetricCatalog.PlanningFailures).Add(status.PlanningProblem?.Failures ?? 0);
        set.Family(MetricCatalog.TransitionRunning).Add(status.Transition.IsRunning);
        set.Family(MetricCatalog.PendingActions).Add(status.Transition.PendingActions.Count);
        IncidentMetrics.Collect(set, session.Paths.StateDir, _context.Now.ToUnixTimeMilliseconds());
    }

    private void AddHealth(MetricSet set)
    {
        var report = ClusterHealth.Read(_context, _manager);
        HealthMetrics.Collect(set, report);
        VerdictMetrics.Collect(set, report, LearnSecrets);
    }

    private SecretMask LearnSecrets()
    {
        var secrets = new SecretMask();
        try
        {
            // A manager that hangs has failed this question already, and must not get another.
            _ = _manager.Status;
            secrets.Learn(_manager.ParseCib().Xml);
        }
        catch (CommandFailure)
        {
            // The emergency is then about the manager, and quotes no agent.
        }

        return secrets;
    }

    private void AddSbd(MetricSet set, CancellationToken end)
    {
        var disks = AgentSettings.Assignments(HostFile.ReadText(session.Paths.SbdConf) ?? "")
            .LastOrDefault(pair => pair.Key == "SBD_DEVICE").Value ?? "";

        // At once: a dead disk takes its time.
        StorageMetrics.AddSbd(set, Peers.All(
            disks.Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries),
            disk => (disk, Limited("sbd", ["-d", disk, "dump"], end))));
    }

    private static void AddDrbd(MetricSet set, CancellationToken end)
    {
        // DRBD 8.4 has no 'status --json'. Without the module, which only /proc shows, there is nothing to measure.
        var events = Limited("drbdsetup", ["events2", "--now", "--statistics", "all"], end);
        if (events.Code != 0 && !File.Exists("/proc/drbd")) return;
        var marks = new DirectoryInfo("/var/run/drbd/splitbrain");
        StorageMetrics.AddDrbd(
            set,
            events.OrFail("drbdsetup"),
            marks.Exists ? marks.GetFiles().Select(file => file.Name).Order(StringComparer.Ordinal) : []);
    }
}

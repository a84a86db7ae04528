using Mainstay.Api;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Health.Rules;
using Mainstay.Operations.Health.Verdicts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Quorum;
using Mainstay.Operations.ServiceFiles;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Health;

/// <summary>Gathers the facts for <see cref="HealthRules"/>. Every tool gets the cluster's health here.</summary>
public static class ClusterHealth
{
    private static readonly TimeSpan s_turnTimeout = TimeSpan.FromSeconds(45);

    /// <summary>Inspects all members now, and simulates the loss of each node.</summary>
    public static HealthReport Check(OperationContext context, DeviceCheckScope devices = DeviceCheckScope.Due) =>
        OfRunningCluster(context, () =>
        {
            var cluster = ClusterFacts.ReadLive(context, isBrief: false);
            if (cluster.IsSeenFromRemoteNode) return HealthRules.Evaluate(cluster, HealthMemory.Empty);
            return Judge(context, cluster, Survey(context, cluster, devices));
        });

    /// <summary>Like <see cref="Check"/>, but a recent survey of the same situation will do, also another member's.</summary>
    public static HealthReport Refresh(OperationContext context) => OfRunningCluster(context, () =>
    {
        var cluster = ClusterFacts.ReadLive(context, isBrief: true);
        if (cluster.IsSeenFromRemoteNode || cluster.IsLimitedByAcls) return Check(context);
        var paths = HostPaths.Of(context.Environment);
        var sharing = SurveySharing.Of(context, cluster);
        var known = HealthMemory.Load(paths).Survey;
        if (sharing.KeepIfRecent(known) is { } recent) return Judge(context, cluster, recent);

        using var turn = TryAwaitTurn(paths);
        var latest = HealthMemory.Load(paths).Survey;
        if (latest?.Situation == cluster.Situation && latest.Time != known?.Time) return Judge(context, cluster, latest);
        if (sharing.Fetch(latest) is not { } shared) return Check(context);
        return Judge(context, cluster, shared with { LastRuns = LastRun.ReadAll(paths, cluster.Time) });
    });

    /// <summary>Judges the present state together with the last survey. It asks no other host, and omits facts that hold.</summary>
    public static HealthReport Read(OperationContext context, ManagerReading? manager = null) =>
        OfRunningCluster(context, () => Read(context, ClusterFacts.ReadLive(context, isBrief: true, manager)));

    /// <inheritdoc cref="Read(OperationContext, ManagerReading)"/>
    public static HealthReport Read(OperationContext context, ClusterFacts cluster) =>
        Conclusions.Shorten(HealthRules.Evaluate(cluster, MemoryFor(context, cluster)));

    /// <summary>Judges a CIB file. Its hosts are unknown, so the verdict is never ok.</summary>
    public static HealthReport OfFile(OperationContext context, string? file)
    {
        var input = PlanningInput.Load(context, file, date: null);
        var cluster = new ClusterFacts(input.Document, input.Options.Now * 1000);
        return HealthRules.Evaluate(cluster, HealthMemory.Empty with { Survey = HealthSurvey.Of(cluster, hosts: []) });
    }

    /// <summary>The facts for a prediction. The members inspect their hosts now.</summary>
    /// <exception cref="CommandFailure">The manager does not answer.</exception>
    public static LiveFacts KnownFacts(OperationContext context, DeviceCheckScope devices = DeviceCheckScope.None)
    {
        var cluster = ClusterFacts.ReadLive(context, isBrief: true);
        var hosts = Inspect(context, cluster, devices);
        return ReadinessSurvey.Of(context, cluster).Run(cluster, hosts).AddTo(PredictionFacts.Of(cluster, hosts), cluster);
    }

    /// <summary>The starts that would fail, or that are in doubt. Only the readiness of the nodes is checked.</summary>
    /// <exception cref="CommandFailure">The manager does not answer.</exception>
    public static LiveFacts ReadinessFacts(OperationContext context)
    {
        var cluster = ClusterFacts.ReadLive(context, isBrief: true);
        return ReadinessSurvey.Of(context, cluster).Run(cluster, hosts: []).AddTo(new LiveFacts(), cluster);
    }

    private static HealthSurvey Survey(OperationContext context, ClusterFacts cluster, DeviceCheckScope devices)
    {
        // A host that is off takes the whole time limit, so the missing nodes are asked beside the inspections.
        var missing = cluster.IsLimitedByAcls ? [] : cluster.MissingFromRing;
        var asking = Task.Run(() => OutsideMember.Find(context, missing));
        var hosts = Inspect(context, cluster, devices);
        var files = new FileSurvey(context);
        var reachable = hosts.Where(host => host.Inspection is not null).Select(host => host.Node).ToList();
        var online = cluster.Members.ConvertAll(node => node.Name);

        // The facts fill their caches as they are read, so only this thread may use them.
        var services = cluster.IsLimitedByAcls ? [] : FileService.AllOf(cluster);
        var comparing = Task.Run(() => files.Run(services, online, reachable));
        var readiness = ReadinessSurvey.Of(context, cluster, includesHosts: true).Run(cluster, hosts);

        // A service that has moved meanwhile looks like a second copy, and seems to hold its own port.
        if (readiness.Issues.Any(
                issue => issue.Kind is ReadinessIssueKind.Stray or ReadinessIssueKind.Defect or ReadinessIssueKind.AddressConflict)
            && ClusterFacts.ReadLive(context, isBrief: true) is var later
            && later.Status!.Transition.Id != cluster.Status!.Transition.Id)
        {
            readiness = ReadinessSurvey.Of(context, later, includesHosts: true).Run(later, hosts);
        }

        var lastRuns = cluster.IsLimitedByAcls ? [] : LastRun.ReadAll(HostPaths.Of(context.Environment), cluster.Time);
        var outside = asking.GetAwaiter().GetResult();
        var compared = comparing.GetAwaiter().GetResult();
        readiness = readiness with { Issues = [.. readiness.Issues.Where(issue => !files.Settles(issue))] };
        return HealthSurvey.Of(cluster, hosts, readiness) with
        {
            LastRuns = lastRuns,
            Outside = outside.Count > 0 ? outside : null,
            Files = compared,
        };
    }

    private static HealthReport OfRunningCluster(OperationContext context, Func<HealthReport> judge)
    {
        try
        {
            return judge();
        }
        catch (CommandFailure failure) when (failure.ExitCode == NativeExit.Disconnected)
        {
            var causes = failure.Reports.SelectMany(report => report.Message.Arguments);
            var isDenied = causes.Any(cause => cause.Message?.Code == "manager-socket-denied");
            if (isDenied) return HealthRules.OfFailedCheck(failure.Reason);
            var host = new LocalHost(HostPaths.Of(context.Environment));
            var lacksCluster = causes.Any(cause => cause.Message?.Code == "host-without-cluster");
            if (lacksCluster) return HealthRules.OfHostWithoutCluster(host.Paths.Name);
            return host.IsRemoteHost
                ? HealthRules.OfDetachedRemoteNode(host.Paths.Name, failure.Reason, isDaemonDown: !host.Remote.IsAnswering)
                : SilentManagerRule.Find(host) ?? HealthRules.OfStoppedNode(host.Paths.Name, failure.Reason);
        }
    }

    internal static List<InspectedHost> Inspect(OperationContext context, ClusterFacts cluster, DeviceCheckScope devices)
    {
        if (cluster.IsSeenFromRemoteNode) return Uninspected(HealthRules.NeedsMember);

        // An inspection names resources and devices that the access control lists may hide.
        if (cluster.IsLimitedByAcls) return Uninspected(HealthRules.HiddenByAcls);
        return new MemberInspections(context, cluster).Collect(devices);

        List<InspectedHost> Uninspected(Message reason) =>
            cluster.Members.ConvertAll(node => new InspectedHost(node.Name, Inspection: null, reason, SkewMs: 0));
    }

    // Members that ask at the same time get the same survey. A full folder or a hanging survey must not stop this one.
    private static IDisposable? TryAwaitTurn(HostPaths paths)
    {
        try
        {
            return HostFile.Lock(paths.HealthFile + ".refresh", s_turnTimeout);
        }
        catch (HostException)
        {
            return null;
        }
    }

    private static HealthMemory MemoryFor(OperationContext context, ClusterFacts cluster) =>
        cluster.Status is null || cluster.IsLimitedByAcls
            ? HealthMemory.Empty
            : HealthMemory.Load(HostPaths.Of(context.Environment));

    private static HealthReport Judge(OperationContext context, ClusterFacts cluster, HealthSurvey survey)
    {
        var memory = MemoryFor(context, cluster) with { Survey = survey };
        var report = HealthRules.Evaluate(cluster, memory);

        // A report with an outdated survey lacks findings that may still hold, so it must not end their times.
        if (cluster.IsLimitedByAcls || survey.Situation != cluster.Situation) return report;

        memory = memory.With(report, cluster.Time);
        try
        {
            memory.Save(HostPaths.Of(context.Environment), context.Now.ToUnixTimeMilliseconds());
        }
        catch (HostException failure)
        {
            context.Emit(Report.Warning(
                "health-not-stored", $"other tools will not see the result of this check: {failure.Detail:reason}"));
        }

        return report with { Findings = [.. report.Findings.Select(memory.Date)] };
    }
}

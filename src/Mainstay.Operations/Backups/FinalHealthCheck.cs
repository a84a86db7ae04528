using Mainstay.Api;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Rules;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Backups;

/// <summary>Reports the health of a cluster whose nodes have just started.</summary>
internal static class FinalHealthCheck
{
    /// <summary>Waits for the services, and reports all findings.</summary>
    /// <exception cref="CommandFailure">The cluster does not settle, or its health is critical.</exception>
    public static void Run(OperationContext context, HostSession session, TimeSpan limit)
    {
        var steps = new RepeatableSteps(session, Message.Of(
            "restore-unhealthy", "The files are in place and the nodes have joined. Go on with 'mainstay health'"));
        steps.Take(Message.Of("restore-step-health", "Waiting for the services, and checking the health"), () =>
        {
            var health = AwaitSettled(context, ClusterJoin.MergeTime(session.ReadRing()), limit);
            foreach (var finding in health.Findings.Where(finding => finding.Severity > HealthSeverity.Notice))
            {
                session.Emit(new Report(ReportSeverity.Warning, finding.Summary));
            }

            var word = health.Verdict.ToString().ToLowerInvariant();
            var verdict = Message.Of("restore-health", $"Health: {word:verdict}");

            // A backup that was made during a maintenance comes back in maintenance, and starts nothing.
            var critical = health.Findings.Where(finding => finding.Severity == HealthSeverity.Critical);
            if (critical.Any(finding => !ServiceRules.IsLeftDown(finding, health.Findings)))
            {
                throw new CommandFailure(new Report(ReportSeverity.Error, verdict));
            }

            session.Emit(new Report(ReportSeverity.Info, verdict));
        });
    }

    // Further links and the arbiter's vote come a few seconds after the membership.
    private static HealthReport AwaitSettled(OperationContext context, TimeSpan grace, TimeSpan limit)
    {
        HealthReport? health = null;
        Waiter.Uninterrupted.Until(grace, () =>
        {
            ClusterSettling.Wait(context, limit);
            health = ClusterHealth.Check(context);
            return health.Verdict is HealthSeverity.Ok or HealthSeverity.Warning
                && !health.Findings.Any(finding => finding.Area is HealthArea.Link or HealthArea.QuorumDevice);
        });
        return health!;
    }
}

using Mainstay.Api;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Records;
using static Mainstay.Api.HealthSeverity;
using TrialRecord = Mainstay.Cib.TrialRecord;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Finds work that has stopped half way. It may have run unattended, so that nobody saw its error.</summary>
internal static class UnfinishedWorkRules
{
    /// <summary>The code of rolling work or a drill that has stopped.</summary>
    public const string RoutineStopped = "routine-stopped";

    public static IEnumerable<HealthFinding> Find(ClusterFacts cluster, IReadOnlyList<InspectedHost> hosts)
    {
        if (ProblemOfRoutine(cluster, hosts) is { } problem)
        {
            var summary = Message.Of("health-routine-stopped", "Rolling work or a drill has stopped before its end.");
            yield return new HealthFinding(RoutineStopped, Warning, HealthArea.Cluster, summary)
            {
                Evidence = [problem],
                Command = "mainstay cluster rolling status",
            };
        }

        foreach (var finding in OfProtections(cluster)) yield return finding;
        foreach (var trial in TrialRecord.All(cluster.Cib.PackedRoot).Where(trial => trial.IsOverdue(cluster.Time)))
        {
            var summary = Message.Of(
                "health-trial-overdue",
                $"The change after revision {trial.Revision:revision} was not confirmed, and is not rolled back yet.");
            yield return new HealthFinding("rollback-overdue", Warning, HealthArea.Cluster, summary)
            {
                Subject = trial.Revision,
                Command = "journalctl -p warning -u mainstay-manager",
            };
        }
    }

    /// <summary>The process that should be driving a routine now, or null.</summary>
    public static RoutineDriver? DriverOf(ClusterFacts cluster)
    {
        try
        {
            return RoutineStore.Read(cluster.Cib.Xml)?.Driver;
        }
        catch (CommandFailure)
        {
            // A damaged record is a finding of its own.
            return null;
        }
    }

    /// <summary>Whether a drill is fencing a node right now, or waits for its boot.</summary>
    public static bool IsDrilling(ClusterFacts cluster, IReadOnlyList<InspectedHost> hosts, string node) =>
        ProblemOfRoutine(cluster, hosts) is null
        && RoutineStore.Read(cluster.Cib.Xml) is { State: RoutineState.Running } record
        && record.Step is RoutineStep.Fence or RoutineStep.Boot or RoutineStep.Crash
        && record.Node == node;

    private static IEnumerable<HealthFinding> OfProtections(ClusterFacts cluster)
    {
        var constraints = (cluster.Cib.Section("constraints")?.Elements() ?? []).Select(CibTree.Id).ToHashSet(StringComparer.Ordinal);
        foreach (var group in cluster.Cib.Section("resources")?.Elements("group") ?? [])
        {
            if (UnfinishedProtection.FinishingCommand(group, constraints) is not { } command) continue;
            var summary = Message.Of(
                "health-protection-unfinished",
                $"'protect' or 'unprotect' has not finished with {group.Id():group}, so the service cannot fail over.");
            yield return new HealthFinding("protection-unfinished", Warning, HealthArea.Service, summary)
            {
                Resource = group.Id(),
                Command = command,
            };
        }
    }

    private static Message? ProblemOfRoutine(ClusterFacts cluster, IReadOnlyList<InspectedHost> hosts)
    {
        try
        {
            var record = RoutineStore.Read(cluster.Cib.Xml);
            if (record is { State: RoutineState.Running, Driver.Node: var driver }
                && !cluster.Members.Exists(node => node.Name == driver))
            {
                return Message.Of("problem-node-offline", $"{driver:node} is offline.");
            }

            if (record?.Driver is { } process && hosts.Any(host => host.Inspection?.DeadDriver == process))
            {
                return Message.Of(
                    "routine-driver-dead",
                    $"Process {process.Process:process} on {process.Node:node} did the work, and no longer runs.");
            }

            return record is { State: RoutineState.Stopped } ? Message.Verbatim(record.Problem ?? "") : null;
        }
        catch (CommandFailure failure)
        {
            return failure.Reason;
        }
    }
}

using Mainstay.Api;
using Mainstay.Databases.Core;
using Mainstay.Operations.Databases;
using static Mainstay.Api.HealthSeverity;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Finds the faults of replicated databases. Their instances count as running while they recover, copy or wait.</summary>
internal static class DatabaseRules
{
    public const string Waits = "database-waits";
    public const string Blocked = "database-blocked";
    public const string Electing = "database-electing";

    private const string Unchecked = "database-unchecked";

    private static readonly Dictionary<ConcernKind, string> s_sideCodes = new()
    {
        [ConcernKind.ServesDifferently] = "database-serves-differently",
        [ConcernKind.Archive] = "database-archive",
        [ConcernKind.Slot] = "database-slot",
        [ConcernKind.Layout] = "database-layout",
        [ConcernKind.KeptData] = "database-kept-data",
        [ConcernKind.Access] = "database-standby-writable",
    };

    /// <summary>The findings of the keepers' surveys that name no loss of commits.</summary>
    public static IEnumerable<string> SideFindings => s_sideCodes.Values.Append(Unchecked);

    public static IEnumerable<HealthFinding> Find(ClusterFacts cluster) =>
        cluster.Databases.SelectMany(facts => Find(cluster, facts).Concat(OfSurveys(facts)));

    /// <summary>A node whose copy could not take over is not ready, whatever the check of its files has found.</summary>
    public static ReadinessView Correct(ReadinessView entry, IReadOnlyList<DatabaseView> databases)
    {
        var copies = databases.Where(database => database.Name == entry.Resource).SelectMany(database => database.Copies);
        return copies.Any(copy => copy.Node == entry.Node && IsTroubled(copy)) ? entry with { State = ReadinessState.NotReady } : entry;
    }

    /// <summary>A node that is offline or in standby has a finding of its own.</summary>
    private static bool IsTroubled(DatabaseCopyView copy) =>
        copy.Problem is not null || !(DatabaseWait.IsReady(copy) || copy.Activity is CopyActivity.Offline or CopyActivity.Stopped);

    /// <summary>A survey that has failed makes the verdict unknown, which has a finding of its own.</summary>
    private static IEnumerable<HealthFinding> OfSurveys(DatabaseFacts facts) =>
        from node in facts.Nodes
        from concern in node.Report?.Survey?.Concerns ?? []
        where concern.Kind != ConcernKind.Unwatched
        let name = facts.Database.Name
        let summary = Message.Of("database-copy-state", $"{name:resource} on {node.Name:node}: {concern.Text:reason}.")
        select new HealthFinding(CodeOf(concern.Kind), Warning, HealthArea.Service, summary)
        {
            Resource = name,
            Node = node.Name,
            Subject = concern.Text.Code,
            Command = HealthRules.Command("mainstay database status", name),
        };

    private static string CodeOf(ConcernKind kind) => s_sideCodes.GetValueOrDefault(kind, "database-may-lose-commits");

    private static IEnumerable<HealthFinding> Find(ClusterFacts cluster, DatabaseFacts facts)
    {
        var view = facts.View();
        var (code, severity) = view.Condition switch
        {
            DatabaseCondition.Unknown => ("database-unknown", Unknown),
            DatabaseCondition.Degraded => ("database-degraded", Warning),
            DatabaseCondition.Blocked => (Blocked, Critical),
            DatabaseCondition.Electing => (Electing, Warning),
            DatabaseCondition.Waiting => (Waits, cluster.IsBusy ? Warning : Critical),
            DatabaseCondition.Protected when facts.Record!.IsAsynchronous => ("database-asynchronous", Notice),
            DatabaseCondition.Protected when view.LosesNoCommit is null => (Unchecked, Unknown),
            _ => (null, Ok),
        };
        var status = HealthRules.Command("mainstay database status", view.Name);
        if (code is not null)
        {
            yield return Finding(code, severity, view.Verdict, status) with { Resource = facts.Database.Service, Subject = view.Name };
        }

        foreach (var mistake in facts.Database.Mistakes)
        {
            var summary = Message.Of("health-database-parameter", $"{view.Name:resource} ignores a parameter: {mistake:reason}.");
            var command = HealthRules.Command("mainstay resource config", view.Name);
            yield return Finding("database-parameter", Warning, summary, command) with { Subject = mistake.Text };
        }

        var journal = HealthRules.Command("journalctl -t", $"mainstay-database-{view.Name}");
        foreach (var copy in view.Copies.Where(IsTroubled))
        {
            var needsDecision = copy.Activity == CopyActivity.Held && view.Primary is not null;
            var command = needsDecision ? HealthRules.Command("mainstay database rebuild", view.Name, copy.Node) : status;
            var copyCode = needsDecision ? "database-copy-held" : "database-copy-unready";
            var finding = Finding(copyCode, Warning, DatabaseVerdict.Describe(view.Name, copy), command);
            yield return finding with { Node = copy.Node, Command = copy.Activity == CopyActivity.Failing ? journal : command };
        }

        foreach (var copy in view.Copies.Where(copy => copy.Crashes > 0))
        {
            var summary = Message.Of(
                "health-database-crashed", $"The server of {view.Name:resource} on {copy.Node:node} has crashed in the last ten minutes.");
            yield return Finding("database-crashed", Warning, summary, journal) with { Node = copy.Node };
        }

        foreach (var copy in view.Copies.Where(copy => copy.PendingRestart is not null))
        {
            var summary = Message.Of(
                "health-database-pending", $"{view.Name:resource} needs a restart on {copy.Node:node}: {copy.PendingRestart!:reason}.");
            var restart = HealthRules.Command("mainstay database restart", view.Name);
            yield return Finding("database-restart-pending", Notice, summary, restart) with { Node = copy.Node };
        }

        HealthFinding Finding(string kind, HealthSeverity grade, Message summary, string command) =>
            new(kind, grade, HealthArea.Service, summary) { Resource = view.Name, Command = command };
    }
}

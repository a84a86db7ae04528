using Mainstay.Api;
using Mainstay.Operations.Health.Rules;

namespace Mainstay.Operations.Routines;

/// <summary>A reason not to go on.</summary>
/// <param name="Key">The name under which an administrator can accept it; null if nobody can.</param>
/// <param name="Reason">What is wrong.</param>
public sealed record Surprise(string? Key, Message Reason)
{
    /// <summary>A routine has this among its accepted keys if all nodes could check their services when it began.</summary>
    public const string ServicesCheckedKey = "services-checked";

    // Release 0.3.0 does not look for these. They appear during the upgrade from it, although nothing has changed.
    private static readonly string[] s_ofServiceChecks =
    [
        "service-starts-at-boot", "service-unordered", "service-unmonitored", "timeout-too-short", "would-not-rejoin",
        "alert-unusable", "alert-fails", "startup-fencing-off", "heuristic-fences-alone", "fencing-timeout-too-short",
        "node-fails-often", "planning-slow", "inodes-low",
    ];

    // The work itself can take the mail server away, and an upgraded node finds blind monitors that were there all along.
    // It also finds local data for the first time, and a new package brings other files to one node after the other.
    // Likewise, a new keeper finds what was there all along, and a new server has other libraries than the old ones.
    private static readonly string[] s_unrelated =
    [
        UnfinishedWorkRules.RoutineStopped, "notification-fails", VerdictRules.Unwatched,
        FileRules.Differ, FileRules.LocalData, FileRules.NotKnown, .. DatabaseRules.SideFindings,
    ];

    // An upgrade causes these on its way, and a restart cures them.
    private static readonly string[] s_ofUpgrade = ["daemon-outdated", "version-differs", "agent-differs"];

    /// <summary>Whether it only earns a warning if it is there before the routine begins.</summary>
    public bool IsMinor { get; init; }

    /// <summary>Whether it is normal during an upgrade. It then only keeps unattended work from beginning.</summary>
    public bool IsOfUpgrade { get; init; }

    /// <summary>Whether it only counts as new in a routine with the <see cref="ServicesCheckedKey"/>.</summary>
    public bool NeedsBaseline { get; init; }

    /// <summary>The node that must not get services back while this holds, or null.</summary>
    public string? UnfitNode { get; init; }

    /// <summary>The health findings that count. A finding that gets worse has a new key.</summary>
    public static IReadOnlyList<Surprise> Of(IReadOnlyList<HealthFinding> findings) =>
    [
        .. findings
            .Where(finding => finding.Severity >= HealthSeverity.Warning)
            .Where(finding => !s_unrelated.Contains(finding.Code, StringComparer.Ordinal))
            .Select(finding => new Surprise($"{finding.Key}/{finding.Severity}", Describe(finding))
            {
                // Only another drill can end the finding of a failed one.
                IsMinor = finding.Severity != HealthSeverity.Critical
                    || finding.Code == ProofRules.DrillFailed
                    || ServiceRules.IsLeftDown(finding, findings),
                UnfitNode = finding.Code is ReadinessRules.NotReady or "agent-missing" ? finding.Node : null,
                NeedsBaseline = s_ofServiceChecks.Contains(finding.Code, StringComparer.Ordinal),
                IsOfUpgrade = s_ofUpgrade.Contains(finding.Code, StringComparer.Ordinal) || IsOfOldAgents(finding),
            }),
    ];

    // These doubts go from node to node with the services, so they would seem new after each turn.
    private static bool IsOfOldAgents(HealthFinding finding) =>
        finding is { Severity: HealthSeverity.Unknown, Evidence.Count: > 0 } && finding.Evidence.All(BlamesOldAgent);

    private static bool BlamesOldAgent(Message reason) => reason.Code == "health-agent-too-old"
        || reason.Arguments.Any(argument => argument.Message is { } cause && BlamesOldAgent(cause));

    private static Message Describe(HealthFinding finding) =>
        Message.Of("routine-health-finding", $"'mainstay health' reports \"{finding.Summary:finding}\"");
}

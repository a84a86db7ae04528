using System.Xml.Linq;
using Mainstay.Configuration.Edits;

namespace Mainstay.Configuration.Checks;

/// <summary>The checks that every tool runs on a changed configuration before it writes it.</summary>
public static class ConfigurationChecks
{
    /// <summary>Checks what a draft adds to a configuration or changes in it. The schema is not checked here.</summary>
    /// <param name="before">The CIB that the draft began as. With null, all objects are checked.</param>
    /// <param name="draft">The CIB as it is to be.</param>
    /// <param name="host">The agents and programs of this host.</param>
    /// <param name="policy">What the tool does about each code.</param>
    /// <returns>Errors and warnings. The argument <c>id</c> names the object, unless the report is about a missing one.</returns>
    public static IReadOnlyList<Report> Check(XDocument? before, XDocument draft, HostFacts host, CheckPolicy policy)
    {
        var next = new CheckedCib(draft, host);
        var previous = before is null ? null : new CheckedCib(before, host);
        var changes = ObjectChange.Between(previous, next, policy);
        var lenient = policy.WarningsOnly();
        var agentChanges = changes.Where(change => change.ConcernsAgent).ToHashSet();
        var reports = new List<Report>();
        foreach (var change in changes)
        {
            Run(change, SettingChecks.Check);
            Run(change, ReferenceChecks.Check);
            if (agentChanges.Contains(change)) Run(change, AgentChecks.Check);
            var counterpart = previous?.Counterpart(change.Element);
            reports.AddRange(policy.Judge(PropertyChecks.CheckReadOnly(counterpart, change.Element)));
            reports.AddRange(policy.Judge(PropertyChecks.CheckOverridden(counterpart, change.Element)));
        }

        reports.AddRange(policy.Judge(CheckUniqueness(previous, next, changes.Where(agentChanges.Contains))));
        reports.AddRange(policy.Judge(WholeChecks.Check(previous, next)));
        if (before is not null && SharedSettings.CheckChange(before, draft) is { } shared) reports.AddRange(policy.Judge([shared]));
        reports.AddRange(policy.Judge(new WishChecks(host.Clock.GetLocalNow()).Check(draft)));
        return [.. reports.DistinctBy(report => (report, report.Message.ValueOf("id")))];

        void Run(ObjectChange change, Func<CheckedCib, XElement, IEnumerable<Report>> check)
        {
            var found = check(next, change.Element).ToList();
            if (found.Count == 0) return;
            var oldFindings = change.Old is null ? [] : check(previous!, change.Old);
            var known = oldFindings.Select(FindingIdentity.Of).ToHashSet(StringComparer.Ordinal);
            foreach (var finding in found)
            {
                var named = finding.With("id", change.Element.Text("id"));
                if (!known.Contains(FindingIdentity.Of(finding)))
                {
                    var isTolerated = change.IsOfMembers && policy.ToleratesCloneMembers;
                    reports.AddRange((isTolerated ? lenient : policy).Judge([named]));
                }
                else if (policy.RepeatsOldFindings && change.IsOptionSet)
                {
                    reports.AddRange(lenient.Judge([named]));
                }
            }
        }
    }

    /// <summary>
    /// The errors about the nodes and devices that the fencing levels name and the configuration lacks.
    /// </summary>
    public static IEnumerable<Report> CheckLevels(XDocument cib, HostFacts host) =>
        CibTree.FindSection(cib, "fencing-topology") is { } levels
            ? ReferenceChecks.Check(new CheckedCib(cib, host), levels)
            : [];

    // Each finding names all users of its value, so one finding for each of them would take quadratic time.
    private static IEnumerable<Report> CheckUniqueness(
        CheckedCib? previous, CheckedCib next, IEnumerable<ObjectChange> changes)
    {
        var reported = new HashSet<string>(StringComparer.Ordinal);
        foreach (var change in changes)
        {
            foreach (var shared in SharedValue.Of(next, change.Element))
            {
                var isOld = change.Old is not null
                    && SharedValue.Of(previous!, change.Old).Any(old => old.Key == shared.Key);
                if (!isOld && reported.Add(shared.Key)) yield return shared.ToFinding(change.Element);
            }
        }
    }
}

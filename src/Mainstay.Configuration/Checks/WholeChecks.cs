using System.Xml.Linq;
using Mainstay.Configuration.Edits;
using DoubtfulSettings = Mainstay.Cib.DoubtfulSettings;
using KnownNodes = Mainstay.Cib.KnownNodes;

namespace Mainstay.Configuration.Checks;

/// <summary>
/// The checks that look at the configuration as a whole. A change to one object can make another one wrong, as a new
/// member of a group can close a loop of orderings.
/// </summary>
internal static class WholeChecks
{
    /// <summary>The findings that the draft has and the configuration before it had not.</summary>
    public static IEnumerable<Report> Check(CheckedCib? previous, CheckedCib next)
    {
        var found = Find(next);
        if (previous is null) return found;
        if (found.Count > 0)
        {
            var known = Find(previous).Select(finding => finding.Message).ToHashSet();
            found.RemoveAll(finding => known.Contains(finding.Message));
        }

        var before = CibTree.FindSection(previous.Document, "resources");
        var resources = CibTree.FindSection(next.Document, "resources");
        return found.Concat(CheckNewNodes(previous, next))
            .Concat(ClaimChecks.CheckNew(before, resources, next.Host))
            .Concat(NewAddressChecks.Check(before, resources, next.Host));
    }

    private static List<Report> Find(CheckedCib cib)
    {
        // SettingChecks has its own finding about utilization.
        var problems = DoubtfulSettings.Find(cib.Document.Root)
            .Where(problem => problem.Cause?.Code != "utilization-not-integer").ToList();
        var owners = (problems.Count == 0 ? [] : cib.Objects)
            .SelectMany(
                owner => CheckedCib.OwnChildren(owner).DescendantsAndSelf().Where(CibTree.OwnsId),
                (owner, part) => (Part: part.Id(), Owner: owner.Text("id")))
            .ToLookup(entry => entry.Part, entry => entry.Owner, StringComparer.Ordinal);
        return
        [
            .. problems.Select(problem => SettingChecks.ToFinding(problem)
                .With("id", owners[problem.Id ?? ""].FirstOrDefault() ?? problem.Id)),
            .. DuplicateChecks.Check(cib.Document),
            .. ClaimChecks.Check(CibTree.FindSection(cib.Document, "resources")),
            .. AddressChecks.FindStrays(cib.Document),
        ];
    }

    /// <summary>
    /// A cluster enters its nodes itself. It takes any other entry for a node that is lost, and tries to fence it.
    /// </summary>
    private static IEnumerable<Report> CheckNewNodes(CheckedCib previous, CheckedCib next)
    {
        // A file that no cluster has written may just be incomplete.
        var states = previous.Document.Root!.Elements("status").Elements("node_state").ToList();
        if (states.Count == 0 || previous.NodeNames.Count == 0) yield break;

        var known = states.Attributes("uname").Select(name => name.Value).Concat(previous.NodeNames)
            .ToHashSet(StringComparer.Ordinal);
        var oldNodes = new KnownNodes(CibTree.Configuration(previous.Document));
        var newNodes = new KnownNodes(CibTree.Configuration(next.Document));
        foreach (var node in CibTree.Nodes(next.Document).Where(IsMember))
        {
            if (node.Text("uname") is not { } name || known.Contains(name) || newNodes.IsRemote(name)) continue;
            var hint = oldNodes.Resembling(name) is { } meant
                ? Message.Of("did-you-mean", $" (did you mean '{meant:word}'?)")
                : null;
            yield return Report.Error(
                "node-not-found",
                $"the cluster has no node '{name:id}'{hint:hint}: it would treat the new entry as a lost node, which has to be fenced",
                ReportCategory.NotFound);
        }
    }

    private static bool IsMember(XElement node) => node.Text("type") is not ("remote" or "ping");
}

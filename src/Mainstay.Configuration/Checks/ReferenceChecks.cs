using System.Xml.Linq;
using Mainstay.Configuration.Edits;

namespace Mainstay.Configuration.Checks;

/// <summary>Checks that what constraints, fencing levels and alerts name exists.</summary>
internal static class ReferenceChecks
{
    // A fencing level names self-fencing by this word, which needs no resource (docs/operations/fencing.md).
    private const string WatchdogDevice = "watchdog";

    private static readonly string[] s_scoreWords = ["inf", "infinity", "mandatory", "advisory"];

    public static IEnumerable<Report> Check(CheckedCib cib, XElement element)
    {
        if (element.Parent!.Name == "constraints")
        {
            return [.. CheckResources(cib, element), .. CheckNodes(cib, element), .. CheckScores(element)];
        }

        if (element.Name == "fencing-topology") return CheckLevels(cib, element);
        return element.Name == "alert" ? CheckAlert(element) : [];
    }

    private static IEnumerable<Report> CheckResources(CheckedCib cib, XElement constraint)
    {
        foreach (var id in CibTree.ResourceReferences(constraint).Select(reference => reference.Value))
        {
            if (cib.Find(id) is not { } resource)
            {
                yield return Report.Error(
                    "resource-not-found",
                    $"{constraint.Id():constraint}: resource {id:id} does not exist{cib.Hint(id):hint}",
                    ReportCategory.NotFound);
            }
            else if (resource.Ancestors().FirstOrDefault(CibTree.IsClone) is { } clone)
            {
                yield return Report.Error(
                    "constraint-inside-clone",
                    $"{constraint.Id():id}: resource {id:resource} is inside the clone {clone.Id():clone}: name "
                    + $"the clone");
            }
            else if (constraint.Name == "rsc_colocation" && resource.Parent!.Name == "group")
            {
                yield return Report.Error(
                    "constraint-inside-group",
                    $"{constraint.Id():id}: resource {id:resource} is grouped, constraints should apply to the "
                    + $"group");
            }
        }
    }

    private static IEnumerable<Report> CheckNodes(CheckedCib cib, XElement constraint)
    {
        if (constraint.Text("node") is { } node && !cib.IsNode(node))
        {
            var hint = Suggestion.ForNode(node, cib.NodeNames);
            var finding = Report.Error(
                "constraint-node-unknown",
                $"{constraint.Id():constraint}: the cluster has no node '{node:node}'{hint:hint}",
                ReportCategory.NotFound);
            yield return finding.With("id", node);
        }

        // A file without nodes cannot tell which names are wrong.
        if (cib.NodeNames.Count == 0) yield break;
        var tests = constraint.Descendants("expression")
            .Where(test => test.Text("attribute") == "#uname" && test.Text("value-source") is null);
        foreach (var name in tests.Attributes("value").Select(value => value.Value).Where(name => !cib.IsNode(name)))
        {
            yield return Report.Error(
                "rule-node-unknown",
                $"{constraint.Id():id}: a rule names the node '{name:node}', which the cluster does not "
                + $"have{Suggestion.ForNode(name, cib.NodeNames):hint}");
        }
    }

    // A word in the place of a score is taken as the name of a node attribute.
    private static IEnumerable<Report> CheckScores(XElement constraint)
    {
        foreach (var word in constraint.Descendants("rule").Attributes("score-attribute")
            .Select(attribute => attribute.Value))
        {
            var unsigned = word.TrimStart('+', '-');
            if (unsigned == word && Suggestion.Nearest(word, s_scoreWords) is null) continue;
            var meant = word.StartsWith('-') ? "-inf" : "inf";
            yield return Report.Error(
                "score-misspelt",
                $"{constraint.Id():id}: '{word:value}' is not a valid score and is taken as the name of a node attribute (did you mean "
                + $"'{meant:word}'?)");
        }
    }

    private static IEnumerable<Report> CheckLevels(CheckedCib cib, XElement topology)
    {
        foreach (var level in topology.Elements("fencing-level"))
        {
            if (level.Text("target") is not { } node || cib.IsNode(node)) continue;
            yield return Report.Error(
                "level-node-unknown",
                $"Node '{node:id}' of fencing level '{level.Id():level}' does not appear to exist in "
                + $"configuration{Suggestion.ForNode(node, cib.NodeNames):hint}",
                ReportCategory.NotFound);
        }

        foreach (var level in topology.Elements("fencing-level"))
        {
            foreach (var id in CibTree.LevelDevices(level))
            {
                if (cib.Find(id) is not { } device)
                {
                    if (id == WatchdogDevice) continue;
                    yield return Report.Error(
                        "level-device-not-found",
                        $"Stonith resource '{id:id}' of fencing level '{level.Id():level}' does not "
                        + $"exist{cib.Hint(id, CibTree.IsFenceDevice):hint}",
                        ReportCategory.NotFound);
                }
                else if (!CibTree.IsFenceDevice(device))
                {
                    yield return Report.Error(
                        "level-device-not-fencing",
                        $"'{id:id}' of fencing level '{level.Id():level}' is not a fence device",
                        ReportCategory.NotFound);
                }
            }
        }
    }

    private static IEnumerable<Report> CheckAlert(XElement alert)
    {
        if (alert.Text("path") is not { } path || HostFacts.IsProgram(path)) yield break;
        yield return Report.Error(
            "alert-program-missing",
            $"alert {alert.Id():id}: this host has no executable file '{path:path}': install the program on "
            + $"every node");
    }
}

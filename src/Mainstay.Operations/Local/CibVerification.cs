using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Local;

/// <summary>What is wrong with a configuration: its schema, the values of its options, and what makes it useless.</summary>
public static class CibVerification
{
    /// <summary>Checks a document.</summary>
    /// <param name="document">The document.</param>
    /// <param name="now">The time, for rules.</param>
    /// <param name="needsFencing">Whether it is an error that fencing is on and has no device.</param>
    /// <returns>Errors and warnings.</returns>
    public static IReadOnlyList<CibProblem> Check(CibDocument document, DateTimeOffset now, bool needsFencing = true)
    {
        var problems = new List<CibProblem>(CibValidator.Validate(document));
        if (problems.Exists(problem => problem.Severity == CibSeverity.Error))
        {
            return problems;
        }

        var upgraded = CibUpgrade.Upgrade(document);
        problems.AddRange(upgraded.Problems);
        var planned = Planner.Plan(
            upgraded.Document, new PlannerOptions { Now = now.ToUnixTimeSeconds(), LocalOffsetSeconds = (int)now.Offset.TotalSeconds });
        var options = ClusterOptions.Read(
            upgraded.Document, new CibDateTime(now.ToUnixTimeSeconds(), (int)now.Offset.TotalSeconds), problems);
        if (needsFencing) CheckFencing(upgraded.Document, options, planned.State, problems);
        CheckPromotable(upgraded.Document, problems);
        problems.AddRange(IneffectiveSettings.Find(upgraded.Document.Root));

        // The scheduler may report what was reported already: options are read once more, a clone is refused once more.
        problems.AddRange(planned.State.Problems
            .Where(found => problems.TrueForAll(known => known.Line != found.Line || known.Id != found.Id)
            && found.Element != "clone").Distinct().ToList());
        return problems;
    }

    private static void CheckFencing(CibDocument document, ClusterOptionValues options, ClusterState state, List<CibProblem> problems)
    {
        var resources = document.Section("resources");
        var hasDevice = EffectiveResource.Primitives(resources).Any(primitive => primitive.IsFenceDevice);
        if (!options.Boolean("fencing-enabled") || hasDevice || options.Boolean("have-watchdog"))
        {
            return;
        }

        problems.Add(CibProblem.Error(Message.Of(
            "verify-no-fence-device",
            "Resource start-up disabled since no fencing resources have been defined. "
            + "Either configure some or disable fencing with the fencing-enabled option. "
            + "NOTE: Clusters with shared data need fencing to ensure data integrity.")));
        foreach (var node in state.Nodes.Where(node => node.Unclean))
        {
            var cause = Message.Of("verify-node-unfenceable", $"Node {node.Name:node} is unclean but cannot be fenced");
            problems.Add(CibProblem.Of(CibSeverity.Warning, cause));
        }
    }

    private static void CheckPromotable(CibDocument document, List<CibProblem> problems)
    {
        foreach (var clone in document.Section("resources")?.Elements("clone") ?? [])
        {
            var primitive = clone.Descendants("primitive").FirstOrDefault();
            var standard = primitive?.Effective().Class;
            if (CibTree.IsPromotable(clone) && standard is not (null or "ocf"))
            {
                problems.Add(CibProblem.Error(Message.Of(
                    "verify-class-not-promotable",
                    $"Resource {primitive!.Id():resource}:0 is of type {standard:standard} "
                    + $"and therefore cannot be used as a promotable clone resource")));
                problems.Add(CibProblem.Error(Message.Of(
                    "verify-clone-ignored",
                    $"Ignoring <{clone.Name.LocalName:element}> resource '{clone.Id():id}' "
                    + $"because configuration is invalid")));
            }
        }
    }
}

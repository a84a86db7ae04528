using Mainstay.Web.Summaries;

namespace Mainstay.Web.Forms;

/// <summary>Moving, banning, renaming and deleting resources.</summary>
public sealed class ResourceForms(Words words, ClusterView state) : FormKit(words, state)
{
    /// <summary>The first word of the commands for a resource.</summary>
    public static string GroupOf(ResourceView resource) => resource.Kind == "fence-device" ? "stonith" : "resource";

    /// <summary>The collection that has a resource; null for a bundle, which has none.</summary>
    public static DefinitionKind? KindOf(ResourceView resource) => resource.Kind switch
    {
        "primitive" => DefinitionKind.Resource,
        "fence-device" => DefinitionKind.FenceDevice,
        "group" => DefinitionKind.Group,
        "clone" or "promotable" => DefinitionKind.Clone,
        _ => null,
    };

    /// <summary>A move leaves no constraint behind, unless the resource would go back without one; then the preview says so.</summary>
    public ChangeForm Move(ResourceView resource)
    {
        var isPromotion = resource.Kind == "promotable";
        ChangeRequest By(string command, FormValues values)
        {
            var step = ChangeStep.Of(command, resource.Id, values["node"]);
            return ChangeForm.Steps(isPromotion ? step.With("promoted") : step);
        }

        var targets = State.Nodes.Where(node => node is { State: "online", IsStandby: false }).Select(node => node.Name)
            .Except(isPromotion ? resource.Promoted : resource.Nodes, StringComparer.Ordinal).ToList();
        return new ChangeForm(
            $"{T("Move")}: {resource.Id}", _ => [Node() with { Choices = targets }], values => By("resource move", values))
        {
            Instead = (values, preview) => preview.Reports.Any(report => report.Code == "would-return")
                ? By("resource move-with-constraint", values)
                : null,
        }.With(("node", targets.FirstOrDefault()));
    }

    public ChangeForm Ban(ResourceView resource)
    {
        var lifetime = new FormField("lifetime", T("For how long"))
        {
            Choices = ["", "PT5M", "PT30M", "PT2H", "P1D"],
            Named = choice => choice switch
            {
                "PT5M" => T("{0} minutes", 5),
                "PT30M" => T("{0} minutes", 30),
                "PT2H" => T("{0} hours", 2),
                "P1D" => T("{0} hours", 24),
                _ => T("until you clear it"),
            },
        };
        return new ChangeForm(
            $"{T("Ban")}: {resource.Id}",
            _ => [Node(), lifetime],
            values => ChangeForm.Step("resource ban", [resource.Id, values["node"], .. values.Pairs("lifetime")]))
        {
            CanCollect = true,
        }.With(("node", resource.Nodes.ElementAtOrDefault(0)));
    }

    public ChangeForm Rename(ResourceView resource) => new ChangeForm(
        $"{T("Rename")}: {resource.Id}",
        _ => [Name()],
        values => ChangeForm.Step("crm", "configure", "rename", resource.Id, values.Word("id")))
    {
        Introduction = T("Stop the resource first. The constraints follow the new name."),
    }.With(("id", resource.Id));

    /// <summary>The same verb for several resources.</summary>
    public ChangeForm Command(string title, string verb, IReadOnlyList<ResourceView> resources)
    {
        var steps = resources.Select(resource => ChangeStep.Of($"{GroupOf(resource)} {verb}", resource.Id));
        var ids = resources.Select(resource => resource.Id).ToList();
        var form = ChangeForm.Of($"{title}: {Words.Names(ids)}", [.. steps]) with
        {
            IsDangerous = verb is "delete" or "disable",
            CanCollect = verb is "enable" or "disable" or "manage" or "unmanage" or "clear",
        };
        return verb == "cleanup" ? form.Risking(RiskOfCleanUp(ids)) : form;
    }

    /// <summary>The risk of forgetting a failed stop; null if none of the resources has one.</summary>
    public DataRisk? RiskOfCleanUp(IEnumerable<string> resources)
    {
        var stops = State.Health?.Findings.Where(IsFailedStop).Select(finding => finding.Resource).ToList() ?? [];
        if (stops.Count == 0) return null;
        var tree = new ResourceTree(State.Resources);
        var unstopped = resources.Where(HasFailedStop).ToList();
        return unstopped.Count == 0 ? null : RiskOfSecondCopy(unstopped);

        bool HasFailedStop(string id) => tree.Find(id) is { } found && tree.PrimitivesOf(found).Any(part => stops.Contains(part.Id));

        static bool IsFailedStop(HealthFinding finding) =>
            finding is { Code: "operation-failed", Subject: { } key } && key.EndsWith("_stop_0", StringComparison.Ordinal);
    }

    public DataRisk RiskOfSecondCopy(IReadOnlyList<string> unstopped) =>
        new(T("A stop of {0} has failed. Stop it by hand first, or it can run twice.", Words.Names(unstopped)), _ => unstopped);

    /// <summary>Moves the value of a parameter out of the configuration.</summary>
    public ChangeForm KeepSecret(string resource, IReadOnlyList<string> parameters) => new ChangeForm(
        $"{T("Keep a value as a secret")}: {resource}",
        _ => [new("parameter", T("Parameter"), IsRequired: true) { Choices = parameters }],
        values => ChangeForm.Step("cibsecret", "stash", resource, values["parameter"]))
    {
        Scope = ApiScopes.Hosts,
        Introduction = T("The value moves from the configuration to a file on each member, which only root can read."),
        Warning = T("The resource may restart. Earlier versions of the configuration still have the value."),
        Outline = values => new(T("The configuration will no longer have the value of {0}.", values["parameter"])),
    }.With(("parameter", parameters is [var first, ..] ? first : null));

    public ChangeForm Delete(IReadOnlyList<ResourceView> resources)
    {
        // A member goes with its group or clone, and would be missing at its own turn.
        var ids = resources.Select(resource => resource.Id).ToHashSet(StringComparer.Ordinal);
        var parents = State.Resources.DistinctBy(resource => resource.Id, StringComparer.Ordinal)
            .ToDictionary(resource => resource.Id, resource => resource.Parent, StringComparer.Ordinal);
        bool GoesWithParent(string id) => parents.GetValueOrDefault(id) is { } parent && (ids.Contains(parent) || GoesWithParent(parent));
        var outermost = resources.Where(resource => !GoesWithParent(resource.Id)).ToList();
        if (outermost.Exists(resource => KindOf(resource) is null)) return Command(T("Delete"), "delete", outermost);
        var edits = outermost.ConvertAll(resource => ObjectEdit.Delete(KindOf(resource)!.Value, resource.Id));
        return ChangeForm.Of($"{T("Delete")}: {Words.Names(outermost.Select(resource => resource.Id))}", edits);
    }

    /// <summary>Removes a group or a clone, and keeps its members.</summary>
    public static ChangeForm Dissolve(string title, ResourceView container) => ChangeForm.Of(
        $"{title}: {container.Id}", [ObjectEdit.Delete(KindOf(container)!.Value, container.Id) with { KeepMembers = true }]);
}

namespace Mainstay.Web.Forms;

/// <summary>Making, changing and moving resources.</summary>
public sealed class ResourceForms(Words words, ClusterView state) : FormKit(words, state)
{
    /// <summary>The first word of the commands for a resource.</summary>
    public static string GroupOf(ResourceView resource) => resource.Kind == "fence-device" ? "stonith" : "resource";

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

    public ChangeForm Ban(ResourceView resource) => new ChangeForm(
        $"{T("Ban")}: {resource.Id}",
        _ => [Node(), new("lifetime", T("For how long"), Help: T(
            "PT30M means 30 minutes. If you leave it empty, the constraint stays until you clear it."))],
        values => ChangeForm.Step("resource ban", [resource.Id, values["node"], .. values.Pairs("lifetime")]))
        .With(("node", resource.Nodes.ElementAtOrDefault(0)));

    public ChangeForm Create() => new ChangeForm(
        T("Add a resource"),
        values =>
        [
            Name(),
            Choice("kind", T("Kind"), "primitive", "clone", "promotable"),
            .. values["kind"] != "primitive" ? Array.Empty<FormField>()
                : [new("group", T("Group")) { Suggestions = State.Resources.Where(one => one.Kind == "group").Select(one => one.Id) }],
            new("agent", T("Agent"), IsRequired: true, Kind: FieldKind.Agent),
        ],
        values =>
        {
            var (id, kind) = (values.Word("id"), values["kind"]);
            return ChangeForm.Steps(
            [
                ChangeStep.Of("resource create", [id, values.Word("agent"), .. values.GivenParameters]),
                .. kind != "primitive" ? [ChangeStep.Of("resource " + kind, id)]
                    : values.Words("group").Select(group => ChangeStep.Of("resource group add", group, id)),
            ]);
        })
    {
        Agent = values => values.Word("agent"),
        FileName = "resource.crm",
    }.With(("kind", "primitive"));

    /// <summary>Only what is changed is sent, so a masked secret stays what it is.</summary>
    public ChangeForm Parameters(ResourceView resource, ConfiguredObject definition) => new ChangeForm(
        $"{T("Parameters")}: {resource.Id}",
        _ => [PairLines("meta", T("Meta attributes to set"))],
        values => ChangeForm.Steps(new[]
        {
            ChangeStep.Of($"{GroupOf(resource)} update", [resource.Id, .. values.ChangedParameters]),
            ChangeStep.Of($"{GroupOf(resource)} meta", [resource.Id, .. values.Lines("meta")]),
        }.Where(step => step.Arguments!.Count > 1)))
    {
        Agent = resource.Agent is { } agent ? _ => agent : null,
    }.With(definition.Parameters.Select(pair => (FormValues.Parameter + pair.Key, (string?)pair.Value)));
}

namespace Mainstay.Web.Forms;

/// <summary>The editor of constraints. The fields are called like the attributes.</summary>
public sealed class ConstraintForms(Words words, ClusterView state) : FormKit(words, state)
{
    public static readonly string[] Kinds = ["location", "colocation", "order", "rsc_ticket"];

    public ChangeForm Create() => new ChangeForm(
        T("Add a constraint"),
        values => Fields(values["type"]).Prepend(new("id", T("Name")))
            .Prepend(Choice("type", T("Kind"), "location", "rule", "colocation", "order", "rsc_ticket")),
        values => ChangeForm.Steps(Step(values))).With(("type", "location"), ("score", "INFINITY"));

    /// <summary>A constraint that has more than the fields can say is edited as text: nothing of it is lost.</summary>
    public ChangeForm Edit(ConfiguredObject constraint)
    {
        var (title, rule) = ($"{T("Edit")}: {constraint.Id}", constraint.Parts is [{ Kind: "rule" } only] ? only.Attributes : null);
        var type = rule is null ? constraint.Kind : "rule";
        var values = constraint.Attributes.Concat((rule?.AsEnumerable() ?? []).Where(pair => pair.Key is not ("id" or "boolean-op")))
            .ToList();
        var fields = Fields(type).Select(field => field.Name).Append("id");
        if (constraint.Parts.Count != (rule is null ? 0 : 1) || values.ExceptBy(fields, pair => pair.Key, StringComparer.Ordinal).Any()
            || constraint.Text.Contains('{', StringComparison.Ordinal) || constraint.Text.Contains("xml ", StringComparison.Ordinal))
        {
            return ChangeForm.OfText(Words, title, constraint.Text);
        }

        return new ChangeForm(title, _ => Fields(type), given =>
            ChangeForm.Steps(ChangeStep.Of("constraint delete", constraint.Id), Step(given)))
            .With(values.Select(pair => (pair.Key, (string?)pair.Value)).Append(("type", type)));
    }

    private static ChangeStep Step(FormValues values)
    {
        var (resource, id) = (values.Word("rsc"), values.Word("id"));
        return values["type"] switch
        {
            "location" => ChangeStep.Of(
                "constraint location add",
                [id.Length > 0 ? id : $"location-{resource}-{values["node"]}", resource, values["node"], .. values.Pairs("score")]),
            "rule" => ChangeStep.Of(
                "constraint location",
                [resource, "rule", .. values.Pairs("id").Select(pair => "constraint-" + pair), .. values.Pairs("score", "role"),
                    values["expression"]]),
            "colocation" => ChangeStep.Of(
                "constraint colocation add",
                [.. values.Words("rsc-role"), resource, "with", .. values.Words("with-rsc-role"), values.Word("with-rsc"),
                    .. values.Pairs("score", "id")]),
            "order" => ChangeStep.Of(
                "constraint order",
                [
                    values.Words("first-action").FirstOrDefault("start"), values.Word("first"), "then", .. values.Words("then-action"),
                    values.Word("then"),
                    .. values.Pairs("kind", "symmetrical", "id"),
                ]),
            _ => ChangeStep.Of("constraint ticket add", [values.Word("ticket"), resource, .. values.Pairs("loss-policy", "id")]),
        };
    }

    private IEnumerable<FormField> Fields(string type)
    {
        var resource = Resource("rsc", T("Resource"));
        var score = new FormField("score", T("Score"), true, T(
            "INFINITY means must, -INFINITY means never, and a number is a preference."));
        FormField Role(string name, string label) => Choice(name, label, "", "Promoted", "Unpromoted");
        FormField Action(string name, string label) => Choice(name, label, "", "start", "stop", "promote", "demote");
        return type switch
        {
            "location" => [resource, Node(), score],
            "rule" => [resource, new("expression", T("Rule"), true, "#uname eq node1 or pingd gt 0", FieldKind.Rule), score,
                Role("role", T("Role"))],
            "colocation" =>
                [resource, Role("rsc-role", T("Role")), Resource("with-rsc", T("Runs with")),
                    Role("with-rsc-role", T("Role of the other resource")), score],
            "order" =>
            [
                Resource("first", T("First")), Action("first-action", T("First action")), Resource("then", T("Then")),
                Action("then-action", T("Following action")), Choice("kind", T("Strictness"), "", "Mandatory", "Optional", "Serialize"),
                Choice("symmetrical", T("Stops in reverse order"), "", "true", "false"),
            ],
            _ => [resource, new("ticket", T("Ticket"), true),
                Choice("loss-policy", T("When the ticket is lost"), "", "stop", "demote", "fence", "freeze")],
        };
    }
}

namespace Mainstay.Web.Forms;

/// <summary>Properties, alerts and access control lists.</summary>
public sealed class SettingForms(Words words, ClusterView state) : FormKit(words, state)
{
    public ChangeForm Option(string command, SettingView option) => new ChangeForm(
        $"{T("Edit")}: {option.Name}",
        _ =>
        [
            new("value", option.Name, Help: $"{T(option.Help)} {T("Leave it empty to use the default.")}")
            {
                Choices = option.Type == "boolean" ? ["", "true", "false"] : option.Choices.Count > 0 ? option.Choices.Prepend("") : null,
            },
        ],
        values => ChangeForm.Step(command, $"{option.Name}={values.Word("value")}")).With(("value", option.Value));

    public ChangeForm Alert() => new(
        T("Add an alert"),
        _ =>
        [
            Name(), new("path", T("Program"), true, T("The program must be installed on all nodes.")),
            new("value", T("Recipient")), PairLines("options", T("Parameters")),
        ],
        values => ChangeForm.Steps(
        [
            ChangeStep.Of("alert create",
                [.. values.Pairs("id", "path"), .. values.Lines("options") is { Length: > 0 } pairs ? pairs.Prepend("options") : []]),
            .. values.Pairs("value").Select(recipient => ChangeStep.Of("alert recipient add", values.Word("id"), recipient)),
        ]));

    public ChangeForm Recipient(string alert) => new(
        $"{T("Add a recipient")}: {alert}",
        _ => [new("value", T("Recipient"), true)],
        values => ChangeForm.Step("alert recipient add", [alert, .. values.Pairs("value")]));

    /// <summary>A permission of a role, which is made if it is new.</summary>
    public ChangeForm Permission(IReadOnlyList<string> roles) => new ChangeForm(
        T("Add a permission"),
        _ =>
        [
            new("role", T("Role"), true) { Suggestions = roles }, Choice("right", T("Right"), "read", "write", "deny"),
            new("what", T("What"), true, T("An id, or an XPath such as /cib.")),
        ],
        values => ChangeForm.Step(
            roles.Contains(values.Word("role"), StringComparer.Ordinal) ? "acl permission add" : "acl role create",
            values.Word("role"), values["right"], values.Word("what").StartsWith('/') ? "xpath" : "id", values.Word("what")))
        .With(("right", "read"));

    public ChangeForm Holder(IReadOnlyList<string> roles, IReadOnlyList<ConfiguredObject> holders) => new ChangeForm(
        T("Assign a role"),
        _ => [Choice("kind", T("Kind"), "user", "group"), Name(), new("role", T("Role"), true) { Choices = roles }],
        values => holders.Any(one => one.Id == values.Word("id") && one.Kind == "acl_group" == (values["kind"] == "group"))
            ? ChangeForm.Step("acl role assign", values["role"], "to", values["kind"], values.Word("id"))
            : ChangeForm.Step($"acl {values["kind"]} create", values.Word("id"), values["role"])).With(("kind", "user"));
}

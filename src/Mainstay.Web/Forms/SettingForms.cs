namespace Mainstay.Web.Forms;

/// <summary>Properties, alerts and access control lists.</summary>
public sealed class SettingForms(Words words, ClusterView state) : FormKit(words, state)
{
    public ChangeForm Option(string command, SettingView option) => new ChangeForm(
        $"{T("Edit")}: {option.Name}",
        _ => [FormField.Of(option, "value", Words) with { Help = $"{T(option.Help)} {T("Leave it empty to use the default.")}" }],
        values => ChangeForm.Step(command, $"{option.Name}={values.Word("value")}"))
    {
        Act = T("Save {0}", option.Name),
        CanCollect = true,
    }.With(("value", option.Value));

    /// <summary>The decision to live with a finding for some time.</summary>
    public ChangeForm Accept(HealthFinding finding) => new ChangeForm(
        T("Accept the finding"),
        _ =>
        [
            new("reason", T("Reason"), IsRequired: true),
            new("until", T("Until"), IsRequired: true, T("Give a date as YYYY-MM-DD, or days such as 30d.")),
        ],
        values => ChangeForm.Steps(
            ChangeStep.Of("health accept", finding.Key, values.Word("reason")).With("until", values.Word("until"))))
    {
        Introduction = Words.Of(finding.Summary),
        Warning = T("The cause remains. The verdict, previews and rolling work will ignore it."),
    }.With(("until", "30d"));

    /// <summary>An alert. It has no id if it is new.</summary>
    public ChangeForm Alert(AlertDefinition alert)
    {
        var recipients = alert.Recipients?.Select(recipient => new FormValues { Origin = recipient }.With(("value", recipient.Value)));
        return new ChangeForm(
            TitleOf(alert.Id, T("Add an alert")),
            _ =>
            [
                .. NameIfNew(alert.Id),
                new("path", T("Program"), IsRequired: true, T("The program must be installed on all nodes.")),
                FormField.List("recipients", T("Recipients"), _ => [new("value", T("Recipient"), IsRequired: true)]),
                PairList("parameters", T("Parameters")),
                PairList("meta", T("Meta attributes")),
            ],
            values => ChangeForm.Edits(Put(DefinitionKind.Alert, alert.Id, values, alert with
            {
                Path = values.Word("path"),
                Recipients = values.Items("recipients", RecipientOf),
                Parameters = values.Map("parameters"),
                Meta = values.Map("meta"),
            })))
        {
            Initial = new FormValues().With(("path", alert.Path))
                .WithRows("recipients", recipients)
                .WithMap("parameters", alert.Parameters)
                .WithMap("meta", alert.Meta),
            Sections = [new("") { Needs = values => [new(HostNeedKind.Path, values.Word("path"))] }],
            CanCollect = true,
        };
    }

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

    private static RecipientDefinition RecipientOf(FormValues row) =>
        (row.Origin as RecipientDefinition ?? new RecipientDefinition("")) with { Value = row["value"] };
}

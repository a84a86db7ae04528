namespace Mainstay.Web.Forms;

/// <summary>The editors of primitives and fence devices.</summary>
/// <param name="words">The visitor's language.</param>
/// <param name="state">The cluster.</param>
/// <param name="metaOptions">The meta attributes that have a help.</param>
public sealed class PrimitiveForms(Words words, ClusterView state, IReadOnlyList<SettingView> metaOptions) : FormKit(words, state)
{
    private const int OperationsTab = 1;
    private const int MetaTab = 2;
    private const int UtilizationTab = 3;
    private static readonly string[] s_actions = ["monitor", "start", "stop", "promote", "demote", "notify", "migrate_to", "migrate_from"];

    private FormSection[] Tabs => [new(T("Parameters")), new(T("Operations")), new(T("Meta attributes")), new(T("Utilization"))];

    /// <summary>A new resource, which may begin as the copy of another.</summary>
    /// <param name="original">The resource to copy.</param>
    /// <param name="groups">The groups that it can join.</param>
    public ChangeForm Create(ResourceDefinition? original, IReadOnlyList<string> groups)
    {
        var model = original ?? new ResourceDefinition();
        var agent = new FormField("agent", T("Agent"), IsRequired: true, T("For example IPaddr2, or systemd:nginx."), FieldKind.Agent);
        var group = new FormField("group", T("Group"), Help: T("The resource joins this group as its last member."))
        {
            Suggestions = groups,
        };
        return new ChangeForm(
            T("Add a resource"),
            values =>
            [
                Name(),
                Choice("kind", T("Kind"), "primitive", "clone", "promotable"),
                .. values["kind"] == "primitive" ? [group] : Array.Empty<FormField>(),
                .. model.Template is null ? [agent] : Array.Empty<FormField>(),
                .. Details(hasUtilization: true),
            ],
            values => Creation(model, values))
        {
            Initial = ValuesOf(model).With(("kind", "primitive"), ("agent", model.Agent)),
            Sections = Tabs,
            Agent = values => values.Word("agent"),
            AgentChosen = (values, chosen) =>
            {
                if (chosen.Name != model.Agent) values.WithRows("operations", Advised(chosen).Select(RowOf));
            },
            CanCollect = true,
            Warning = model.Agent == "ocf:heartbeat:Filesystem"
                ? T("Give the copy another device. Two resources could mount the same one on two nodes, and destroy its data.")
                : null,
            FileName = "resource.crm",
        };
    }

    public ChangeForm Edit(ResourceDefinition resource) => new(
        $"{T("Edit")}: {resource.Id}",
        _ => Details(hasUtilization: true),
        values => ChangeForm.Edits(Put(DefinitionKind.Resource, resource.Id, values, Read(resource, values))))
    {
        Initial = ValuesOf(resource),
        Sections = Tabs,
        Agent = (resource.Agent ?? InheritedAgent(resource)) is { } agent ? _ => agent : null,
        SharesParameters = resource.Template is not null,
        CanCollect = true,
    };

    /// <summary>A resource template. It has no id if it is new.</summary>
    public ChangeForm Template(ResourceDefinition template)
    {
        var agent = new FormField("agent", T("Agent"), IsRequired: true, Kind: FieldKind.Agent);
        FormField[] identity = template.Id is null ? [Name(), agent] : [];
        return new ChangeForm(
            TitleOf(template.Id, T("Add a template")),
            _ => [.. identity, .. Details(hasUtilization: true)],
            values => ChangeForm.Edits(
                Put(DefinitionKind.Template, template.Id, values, NewDefinition(template, values))))
        {
            Initial = ValuesOf(template).With(("agent", template.Agent)),
            Sections = Tabs,
            Agent = values => values.Word("agent"),
            AgentChosen = (values, chosen) =>
            {
                if (template.Id is null) values.WithRows("operations", Advised(chosen).Select(RowOf));
            },
            SharesParameters = true,
            CanCollect = true,
        };
    }

    public ChangeForm Edit(FenceDeviceDefinition device)
    {
        var resource = new ResourceDefinition(
            device.Agent, device.Parameters, device.Meta, device.Operations, Description: device.Description);
        return new ChangeForm($"{T("Edit")}: {device.Id}", _ => Details(hasUtilization: false), values =>
        {
            var read = Read(resource, values);
            var edited = new FenceDeviceDefinition(
                device.Agent, read.Parameters, read.Meta, read.Operations, device.Template, read.Description);
            return ChangeForm.Edits(Put(DefinitionKind.FenceDevice, device.Id, values, edited));
        })
        {
            Initial = ValuesOf(resource),
            Sections = Tabs[..UtilizationTab],
            Agent = device.Agent is { } agent ? _ => "stonith:" + agent : null,
            CanCollect = true,
        };
    }

    private static ChangeRequest Creation(ResourceDefinition model, FormValues values)
    {
        var resource = NewDefinition(model, values) with { Id = values.Word("id"), Version = null };
        var creation = Put(DefinitionKind.Resource, presentId: null, values, resource);
        if (values["kind"] == "primitive") return ChangeForm.Edits(creation with { Group = values.Optional("group") });

        var clone = new CloneDefinition(resource) { Promotable = values["kind"] == "promotable" };
        var cloning = Put(DefinitionKind.Clone, resource.Id + "-clone", values, clone);
        return ChangeForm.Edits(creation, cloning with { IsNew = true, KeepMembers = true });
    }

    private static ResourceDefinition NewDefinition(ResourceDefinition model, FormValues values) =>
        Read(model, values) with { Agent = model.Template is null ? values.Agent?.Name ?? values.Word("agent") : null };

    // The cluster tells the monitors of a resource apart by their intervals, but some agents advise the same for two roles.
    private static IEnumerable<OperationDefinition> Advised(AgentView agent)
    {
        var taken = new HashSet<string>(StringComparer.Ordinal);
        foreach (var advice in agent.Operations)
        {
            var interval = advice.Name == "monitor" ? advice.Interval ?? "60s" : null;
            while (int.TryParse(interval?.TrimEnd('s'), out var seconds) && !taken.Add($"{seconds}")) interval = $"{seconds + 1}s";
            DefinedRole? role = advice.Role is null ? null : Enum.Parse<DefinedRole>(advice.Role, ignoreCase: true);
            yield return new OperationDefinition(advice.Name, interval, advice.Timeout, role);
        }
    }

    private static FormValues ValuesOf(ResourceDefinition resource) => new FormValues()
        .With(("description", resource.Description))
        .WithParameters(resource.Parameters)
        .WithRows("operations", resource.Operations?.Select(RowOf))
        .WithMap("meta", resource.Meta)
        .WithMap("utilization", resource.Utilization);

    private static FormValues RowOf(OperationDefinition operation) => new FormValues { Origin = operation }.With(
        ("name", operation.Name),
        ("interval", operation.Interval),
        ("timeout", operation.Timeout),
        ("role", FormValues.TextOf(operation.Role)),
        ("on-fail", FormValues.TextOf(operation.OnFail)),
        ("enabled", FormValues.TextOf(operation.Enabled)));

    // An emptied field removes its parameter. A parameter that was empty before stays as it is.
    private static ResourceDefinition Read(ResourceDefinition resource, FormValues values) => resource with
    {
        Parameters = values.Parameters
            .Where(pair => pair.Value.Length > 0 || resource.Parameters?.GetValueOrDefault(pair.Key) == "")
            .ToDictionary(StringComparer.Ordinal),
        Operations = values.Items("operations", OperationOf),
        Meta = values.Map("meta"),
        Utilization = values.Map("utilization"),
        Description = values["description"].Length > 0 ? values["description"] : null,
    };

    private static OperationDefinition OperationOf(FormValues row) => (row.Origin as OperationDefinition ?? new("")) with
    {
        Name = row.Word("name"),
        Interval = row.Optional("interval"),
        Timeout = row.Optional("timeout"),
        Role = row.Member<DefinedRole>("role"),
        OnFail = row.Member<FailureResponse>("on-fail"),
        Enabled = row.Flag("enabled"),
    };

    private string? InheritedAgent(ResourceDefinition resource) =>
        State.Resources.FirstOrDefault(known => known.Id == resource.Id)?.Agent;

    private IEnumerable<FormField> Details(bool hasUtilization)
    {
        FormField[] operation =
        [
            new("name", T("Action"), IsRequired: true) { Suggestions = s_actions },
            new("interval", T("Interval")) { Placeholder = "0s" },
            new("timeout", T("Timeout")),
            Choice<DefinedRole>("role", T("Role")),
            Choice<FailureResponse>("on-fail", T("On failure")),
            YesOrNo("enabled", T("Enabled")),
        ];
        var operations = FormField.List("operations", T("Operations"), _ => operation) with
        {
            Help = T("The cluster notices a failure only if the resource has a monitor with an interval."),
        };
        var utilization = PairList("utilization", T("Utilization")) with
        {
            Help = T("The capacity that the resource needs on its node, such as cpu or memory."),
        };
        return
        [
            .. In(OperationsTab, operations),
            .. In(MetaTab, PairList("meta", T("Meta attributes"), metaOptions), new("description", T("Description"))),
            .. hasUtilization ? In(UtilizationTab, utilization) : [],
        ];
    }
}

namespace Mainstay.Web.Forms;

/// <summary>The editors of constraints. A definition without an id is a new constraint.</summary>
public sealed class ConstraintForms(Words words, ClusterView state) : FormKit(words, state)
{
    public static readonly string[] Kinds = ["location", "colocation", "order", "rsc_ticket"];

    private FormField Score =>
        new("score", T("Score"), Help: T("INFINITY means must, -INFINITY means never, and a number is a preference."))
        {
            Suggestions = ["INFINITY", "-INFINITY", "100"],
        };

    /// <summary>The collection of a constraint.</summary>
    public static DefinitionKind KindOf(ConfiguredObject constraint) => constraint.Kind switch
    {
        "location" => DefinitionKind.Location,
        "colocation" => DefinitionKind.Colocation,
        "order" => DefinitionKind.Order,
        _ => DefinitionKind.TicketDependency,
    };

    /// <summary>A new constraint of any kind.</summary>
    public ChangeForm Create(string? resource = null)
    {
        var forms = new Dictionary<string, ChangeForm>(StringComparer.Ordinal)
        {
            ["location"] = Edit(new LocationDefinition()),
            ["colocation"] = Edit(new ColocationDefinition()),
            ["order"] = Edit(new OrderDefinition()),
            ["rsc_ticket"] = Edit(new TicketDependencyDefinition("")),
        };
        return new ChangeForm(
            T("Add a constraint"),
            values => forms[values["type"]].Fields(values).Prepend(Choice("type", T("Kind"), Kinds)),
            values => forms[values["type"]].Change(values))
        {
            Rule = values => forms[values["type"]].Rule?.Invoke(values) ?? "",
            CanCollect = true,
        }.With(("type", "location"), ("score", "INFINITY"), ("resource", resource));
    }

    public ChangeForm Edit(LocationDefinition location)
    {
        var initial = Subjects(location.Resource, location.Sets, location.Role, location.Score).With(
            ("subjects", location.ResourcePattern is null ? null : "pattern"),
            ("pattern", location.ResourcePattern),
            ("where", location.Rule is null ? null : "rule"),
            ("node", location.Node),
            ("discovery", FormValues.TextOf(location.ResourceDiscovery)));
        if (location.Rule is { } rule) RuleFields.Fill(initial, rule);
        var form = Form(DefinitionKind.Location, location, initial, LocationFields, values =>
        {
            var hasRule = values["where"] == "rule";
            return new LocationDefinition(
                Single(values, "resource"),
                values["subjects"] == "pattern" ? values.Word("pattern") : null,
                SetsOf(values),
                hasRule ? null : values.Optional("node"),
                hasRule ? RuleFields.Read(values) : null,
                values.Optional("score"),
                hasRule && values.Optional("score") is null ? location.ScoreAttribute : null,
                values.Member<DefinedRole>("role"),
                values.Member<ProbePolicy>("discovery"));
        });
        return form with { Rule = values => values["where"] == "rule" ? RuleFields.Expression(RuleFields.Read(values)) : "" };
    }

    public ChangeForm Edit(ColocationDefinition colocation)
    {
        var initial = Subjects(colocation.Resource, colocation.Sets, colocation.Role, colocation.Score).With(
            ("other", colocation.WithResource),
            ("other-role", FormValues.TextOf(colocation.WithRole)),
            ("attribute", colocation.NodeAttribute));
        FormField[] pair =
        [
            Resource("resource", T("Resource")),
            Choice<DefinedRole>("role", T("Role")),
            Resource("other", T("Runs with")),
            Choice<DefinedRole>("other-role", T("Role of the other resource")),
            new("attribute", T("Node attribute"), Help: T("With an attribute, all nodes that have the same value count as one place.")),
        ];
        return Form(
            DefinitionKind.Colocation,
            colocation,
            initial,
            values => [.. SubjectFields(values, pair), Score with { IsRequired = colocation.Id is null }],
            values => HasSets(values)
                ? new ColocationDefinition(Sets: SetsOf(values), Score: values.Optional("score"))
                : new ColocationDefinition(
                    values.Word("resource"),
                    values.Word("other"),
                    Score: values.Optional("score"),
                    Role: values.Member<DefinedRole>("role"),
                    WithRole: values.Member<DefinedRole>("other-role"),
                    NodeAttribute: values.Optional("attribute")));
    }

    public ChangeForm Edit(OrderDefinition order)
    {
        var initial = Subjects(order.First, order.Sets, role: null, score: null).With(
            ("other", order.Then),
            ("action", FormValues.TextOf(order.FirstAction)),
            ("other-action", FormValues.TextOf(order.ThenAction)),
            ("strictness", FormValues.TextOf(order.Kind)),
            ("symmetrical", FormValues.TextOf(order.Symmetrical)));
        FormField[] pair =
        [
            Resource("resource", T("First")),
            Choice<OrderedAction>("action", T("First action")),
            Resource("other", T("Then")),
            Choice<OrderedAction>("other-action", T("Following action")),
        ];
        return Form(
            DefinitionKind.Order,
            order,
            initial,
            values =>
            [
                .. SubjectFields(values, pair, isOrder: true),
                Choice<OrderStrength>("strictness", T("Strictness")),
                YesOrNo("symmetrical", T("Stops in reverse order")),
            ],
            values => new OrderDefinition(
                Single(values, "resource"),
                Single(values, "other"),
                SetsOf(values),
                HasSets(values) ? null : values.Member<OrderedAction>("action"),
                HasSets(values) ? null : values.Member<OrderedAction>("other-action"),
                values.Member<OrderStrength>("strictness"),
                values.Flag("symmetrical")));
    }

    public ChangeForm Edit(TicketDependencyDefinition dependency)
    {
        var initial = Subjects(dependency.Resource, dependency.Sets, dependency.Role, score: null)
            .With(("ticket", dependency.Ticket), ("loss", FormValues.TextOf(dependency.LossPolicy)));
        return Form(
            DefinitionKind.TicketDependency,
            dependency,
            initial,
            values =>
            [
                .. SubjectFields(values, [Resource("resource", T("Resource")), Choice<DefinedRole>("role", T("Role"))]),
                new("ticket", T("Ticket"), IsRequired: true) { Suggestions = State.Tickets.Select(ticket => ticket.Name) },
                Choice<TicketLossResponse>("loss", T("When the ticket is lost")),
            ],
            values => new TicketDependencyDefinition(
                values.Word("ticket"),
                Single(values, "resource"),
                SetsOf(values),
                HasSets(values) ? null : values.Member<DefinedRole>("role"),
                values.Member<TicketLossResponse>("loss")));
    }

    /// <summary>Grants or revokes a ticket at this site.</summary>
    public ChangeForm Ticket(TicketView ticket)
    {
        var verb = ticket.IsGranted ? "revoke" : "grant";
        var way = new FormField("way", T("Who manages the ticket"), IsRequired: true)
        {
            Choices = ["booth", "hand"],
            Named = choice => choice == "booth" ? "booth" : T("I do, by hand"),
        };
        return new ChangeForm(
            $"{(ticket.IsGranted ? T("Revoke") : T("Grant"))}: {ticket.Name}",
            _ => [way],
            values => values["way"] == "booth"
                ? ChangeForm.Step("booth ticket " + verb, ticket.Name)
                : ChangeForm.Step("crm_ticket", "--ticket=" + ticket.Name, "--" + verb, "--force"))
        {
            IsDangerous = true,
            Warning = ticket.IsGranted
                ? T("The resources that need this ticket stop, or their nodes are fenced, as their constraints say.")
                : T("If another site has this ticket too, the services run twice. Only booth checks that."),
        }.With(("way", "booth"));
    }

    private static string NameOf(DefinitionKind kind, FormValues values)
    {
        var (prefix, field) = kind switch
        {
            DefinitionKind.Location => ("location", values["where"] == "rule" ? "where" : "node"),
            DefinitionKind.Colocation => ("colocation", "other"),
            DefinitionKind.Order => ("order", "other"),
            _ => ("ticket", "ticket"),
        };
        var subjects = HasSets(values)
            ? values.Rows("sets").SelectMany(set => set.Names("members")).Take(3)
            : [Single(values, "resource") ?? values["pattern"]];
        return ProposeName([prefix, .. subjects, values[field]]);
    }

    private static bool HasSets(FormValues values) => values["subjects"] == "sets";

    private static string? Single(FormValues values, string field) => values["subjects"].Length == 0 ? values.Word(field) : null;

    private static FormValues Subjects(string? resource, IReadOnlyList<ResourceSetDefinition>? sets, DefinedRole? role, string? score) =>
        new FormValues()
            .With(("subjects", sets is null ? null : "sets"), ("resource", resource), ("role", FormValues.TextOf(role)), ("score", score))
            .WithRows("sets", sets?.Select(RowOf));

    private static FormValues RowOf(ResourceSetDefinition set) => new FormValues { Origin = set }
        .WithNames("members", set.Resources)
        .With(
            ("sequential", FormValues.TextOf(set.Sequential)),
            ("all", FormValues.TextOf(set.RequireAll)),
            ("role", FormValues.TextOf(set.Role)),
            ("action", FormValues.TextOf(set.Action)));

    private static List<ResourceSetDefinition>? SetsOf(FormValues values) => HasSets(values) ? values.Items("sets", SetOf) : null;

    private static ResourceSetDefinition SetOf(FormValues row) => new(
        row.Names("members"),
        row.Flag("sequential"),
        row.Flag("all"),
        row.Member<DefinedRole>("role"),
        row.Member<OrderedAction>("action"),
        (row.Origin as ResourceSetDefinition)?.Score);

    private ChangeForm Form<TDefinition>(
        DefinitionKind kind,
        TDefinition present,
        FormValues initial,
        Func<FormValues, IEnumerable<FormField>> fields,
        Func<FormValues, TDefinition> read)
        where TDefinition : ObjectDefinition => new(
            TitleOf(present.Id, T("Add a constraint")),
            values => [.. fields(values), .. OptionalName(present.Id, NameOf(kind, values))],
            values => ChangeForm.Edits(Named(Put(kind, present.Id, values, read(values)), NameOf(kind, values))))
        {
            Initial = initial,
            CanCollect = true,
        };

    private IEnumerable<FormField> LocationFields(FormValues values)
    {
        var where = new FormField("where", T("Where"))
        {
            Choices = ["", "rule"],
            Named = choice => choice.Length == 0 ? T("one node") : T("the nodes that a rule selects"),
        };
        return
        [
            .. SubjectFields(values, [Resource("resource", T("Resource"))], takesPattern: true),
            Choice<DefinedRole>("role", T("Role")),
            Score,
            Choice<ProbePolicy>("discovery", T("Probe the resource there")),
            where,
            .. values["where"] == "rule" ? new RuleFields(Words, State).Fields() : [Node()],
        ];
    }

    private IEnumerable<FormField> SubjectFields(FormValues values, FormField[] single, bool isOrder = false, bool takesPattern = false)
    {
        var subjects = new FormField("subjects", T("Applies to"))
        {
            Choices = takesPattern ? ["", "sets", "pattern"] : ["", "sets"],
            Named = choice => choice switch
            {
                "sets" => T("sets of resources"),
                "pattern" => T("names that match a pattern"),
                _ => T("single resources"),
            },
        };
        FormField[] set =
        [
            YesOrNo("sequential", isOrder ? T("One after the other") : T("Also among the members")),
            .. isOrder
                ? [Choice<OrderedAction>("action", T("Action")), YesOrNo("all", T("The next set waits for all"))]
                : new[] { Choice<DefinedRole>("role", T("Role")) },
            ResourceList("members", T("Members")) with { IsOrdered = true },
        ];
        return values["subjects"] switch
        {
            "sets" => [subjects, FormField.List("sets", T("Sets"), _ => set) with { IsOrdered = true }],
            "pattern" when takesPattern => [subjects, new("pattern", T("Regular expression"), IsRequired: true)],
            _ => [subjects, .. single],
        };
    }
}

namespace Mainstay.Web.Forms;

/// <summary>The fields of a rule: conditions on node attributes and on the time, and nested rules.</summary>
public sealed class RuleFields(Words words, ClusterView state) : FormKit(words, state)
{
    private static readonly string[] s_dateParts = ["hours", "weekdays", "monthdays", "months", "years"];

    public static FormValues Fill(FormValues values, RuleDefinition rule) => values
        .With(("junction", FormValues.TextOf(rule.Junction)))
        .WithRows("attributes", rule.Attributes?.Select(RowOf))
        .WithRows("dates", rule.Dates?.Select(RowOf))
        .WithRows("rules", rule.Rules?.Select(nested => Fill(new FormValues(), nested)));

    public static RuleDefinition Read(FormValues values) => new(
        values.Member<RuleJunction>("junction"),
        values.Items("attributes", AttributeOf),
        values.Items("dates", DateOf),
        values.Items("rules", Read));

    /// <summary>A rule in the syntax of pcs, for the question which nodes match it.</summary>
    public static string Expression(RuleDefinition rule)
    {
        var parts = (rule.Attributes ?? []).Where(condition => condition.Attribute.Length > 0).Select(Expression)
            .Concat((rule.Dates ?? []).Select(Expression))
            .Concat((rule.Rules ?? []).Select(Expression).Where(nested => nested.Length > 0).Select(nested => $"({nested})"));
        return string.Join(rule.Junction == RuleJunction.Or ? " or " : " and ", parts);
    }

    public IEnumerable<FormField> Fields() =>
    [
        new("junction", T("The rule holds if"))
        {
            Choices = ["", "or"],
            Named = choice => choice == "or" ? T("one condition holds") : T("all conditions hold"),
        },
        FormField.List("attributes", T("Conditions on the node"), AttributeColumns),
        FormField.List("dates", T("Conditions on the time"), DateColumns),
        FormField.List("rules", T("Nested rules"), _ => Fields()),
    ];

    private static FormValues RowOf(AttributeCondition condition) => new FormValues { Origin = condition }.With(
        ("attribute", condition.Attribute),
        ("test", FormValues.TextOf<AttributeComparison>(condition.Operation)),
        ("value", condition.Value),
        ("type", FormValues.TextOf(condition.Type)));

    private static FormValues RowOf(DateCondition condition) => new FormValues { Origin = condition }
        .With(("test", FormValues.TextOf<DateComparison>(condition.Operation)), ("start", condition.Start), ("end", condition.End))
        .With(s_dateParts.Select(part => (part, condition.DateSpec?.GetValueOrDefault(part))));

    private static AttributeComparison AttributeTest(FormValues row) => row.Member<AttributeComparison>("test") ?? AttributeComparison.Eq;

    private static DateComparison DateTest(FormValues row) => row.Member<DateComparison>("test") ?? DateComparison.DateSpec;

    private static bool HasValue(AttributeComparison test) => test is not (AttributeComparison.Defined or AttributeComparison.NotDefined);

    private static AttributeCondition AttributeOf(FormValues row)
    {
        var test = AttributeTest(row);
        if (!HasValue(test)) return new AttributeCondition(row.Word("attribute"), test);
        var source = (row.Origin as AttributeCondition)?.ValueSource;
        return new AttributeCondition(row.Word("attribute"), test, row["value"], row.Member<ComparedAs>("type"), source);
    }

    private static DateCondition DateOf(FormValues row)
    {
        var origin = row.Origin as DateCondition;
        switch (DateTest(row))
        {
            case DateComparison.Gt:
                return new DateCondition(DateComparison.Gt, Start: row.Word("start"));
            case DateComparison.Lt:
                return new DateCondition(DateComparison.Lt, End: row.Word("end"));
            case DateComparison.InRange:
                var duration = row.Optional("end") is null ? origin?.Duration : null;
                return new DateCondition(DateComparison.InRange, row.Optional("start"), row.Optional("end"), duration);
            default:
                var kept = origin?.DateSpec?.Where(part => !s_dateParts.Contains(part.Key, StringComparer.Ordinal)) ?? [];
                var given = s_dateParts.Select(part => KeyValuePair.Create(part, row.Word(part))).Where(part => part.Value.Length > 0);
                return new DateCondition(DateComparison.DateSpec, DateSpec: given.Concat(kept).ToDictionary(StringComparer.Ordinal));
        }
    }

    private static string Quoted(string? word) => word?.Contains('"', StringComparison.Ordinal) == true ? $"'{word}'" : $"\"{word}\"";

    private static string Pairs(IReadOnlyDictionary<string, string>? parts) =>
        string.Join(' ', parts?.Select(part => $"{part.Key}={part.Value}") ?? []);

    private static string Expression(AttributeCondition condition) => condition.Operation switch
    {
        AttributeComparison.Defined => $"defined {Quoted(condition.Attribute)}",
        AttributeComparison.NotDefined => $"not_defined {Quoted(condition.Attribute)}",
        var test => $"{Quoted(condition.Attribute)} {FormValues.TextOf<AttributeComparison>(test)} "
            + $"{FormValues.TextOf(condition.Type)} {Quoted(condition.Value)}",
    };

    private static string Expression(DateCondition condition) => condition switch
    {
        { Operation: DateComparison.Gt } => $"date gt {Quoted(condition.Start)}",
        { Operation: DateComparison.Lt } => $"date lt {Quoted(condition.End)}",
        { Operation: DateComparison.DateSpec } => $"date-spec {Pairs(condition.DateSpec)}",
        { Duration: not null } => $"date in_range {Quoted(condition.Start)} to duration {Pairs(condition.Duration)}",
        { Start: null } => $"date lt {Quoted(condition.End)}",
        { End: null } => $"date gt {Quoted(condition.Start)}",
        _ => $"date in_range {Quoted(condition.Start)} to {Quoted(condition.End)}",
    };

    private IEnumerable<FormField> AttributeColumns(FormValues row)
    {
        var names = State.Nodes.SelectMany(node => node.Attributes.Keys).Prepend("#uname").Distinct(StringComparer.Ordinal);
        yield return new FormField("attribute", T("Attribute"), IsRequired: true) { Suggestions = names };
        yield return new FormField("test", T("Comparison"))
        {
            Choices = [row["test"] == "eq" ? "eq" : "", "ne", "lt", "lte", "gt", "gte", "defined", "not-defined"],
            Named = test => test switch
            {
                "ne" => "≠",
                "lt" => "<",
                "lte" => "≤",
                "gt" => ">",
                "gte" => "≥",
                "defined" => T("is set"),
                "not-defined" => T("is not set"),
                _ => "=",
            },
        };
        if (!HasValue(AttributeTest(row))) yield break;
        yield return new FormField("value", T("Value")) { Suggestions = row["attribute"] == "#uname" ? NodeNames : null };
        yield return Choice<ComparedAs>("type", T("Compared as"));
    }

    private IEnumerable<FormField> DateColumns(FormValues row)
    {
        var test = DateTest(row);
        yield return new FormField("test", T("Time"))
        {
            Choices = [row["test"] == "date-spec" ? "date-spec" : "", "gt", "lt", "in-range"],
            Named = choice => choice switch { "gt" => T("after"), "lt" => T("before"), "in-range" => T("between"), _ => T("recurring") },
        };
        if (test is DateComparison.Gt or DateComparison.InRange) yield return new("start", T("From")) { Placeholder = "2030-01-31 22:00" };
        if (test is DateComparison.Lt or DateComparison.InRange) yield return new("end", T("To")) { Placeholder = "2030-02-01 06:00" };
        if (test != DateComparison.DateSpec) yield break;
        yield return new FormField("hours", T("Hours")) { Placeholder = "9-16" };
        yield return new FormField("weekdays", T("Weekdays")) { Placeholder = "1-5" };
        yield return new FormField("monthdays", T("Days of the month"));
        yield return new FormField("months", T("Months"));
        yield return new FormField("years", T("Years"));
    }
}

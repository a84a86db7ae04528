using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;

namespace Mainstay.Operations.Objects;

/// <summary>The rule of a location constraint.</summary>
internal static class RuleMapping
{
    /// <summary>Whether a definition can say all that a rule tests.</summary>
    public static bool IsExpressible(XElement rule) => rule.DescendantsAndSelf().All(part => part.Name.LocalName switch
    {
        "rule" => part.Attribute("id-ref") is null,
        "expression" => part.Choice<AttributeComparison>("operation") is not null,
        "date_expression" or "date_spec" or "duration" => true,
        _ => false,
    });

    /// <summary>The definition of an expressible rule.</summary>
    public static RuleDefinition Read(XElement rule) => new(
        rule.Choice<RuleJunction>("boolean-op"),
        rule.Elements("expression").Select(ReadAttributeCondition).OrNull(),
        rule.Elements("date_expression").Select(ReadDateCondition).OrNull(),
        rule.Elements("rule").Select(Read).OrNull());

    /// <summary>Gives a rule a definition. A condition is identified by its position among those of its kind.</summary>
    public static void Update(ObjectDraft draft, XElement rule, RuleDefinition definition)
    {
        if ((rule.Choice<RuleJunction>("boolean-op") ?? RuleJunction.And) != (definition.Junction ?? RuleJunction.And)
            || !rule.HasElements)
        {
            rule.SetChoice("boolean-op", definition.Junction);
        }

        var attributes = DefinitionShape.Items("attributes", definition.Attributes);
        foreach (var (element, condition) in Resize(draft, rule, "expression", attributes.Count).Zip(attributes))
        {
            UpdateAttributeCondition(element, condition);
        }

        var dates = DefinitionShape.Items("dates", definition.Dates);
        foreach (var (element, condition) in Resize(draft, rule, "date_expression", dates.Count).Zip(dates))
        {
            UpdateDateCondition(draft, element, condition);
        }

        var rules = DefinitionShape.Items("rules", definition.Rules);
        foreach (var (element, nested) in Resize(draft, rule, "rule", rules.Count).Zip(rules))
        {
            // Older schemas require a score, which has no effect in a nested rule.
            if (!element.HasElements && RequiresNestedScores(draft.Cib)) element.SetText("score", "0");
            Update(draft, element, nested);
        }

        if (!rule.HasElements)
        {
            throw CommandFailure.Of(
                "definition-rule-empty", "a rule needs at least one condition", ReportCategory.RuleInvalid);
        }
    }

    private static bool RequiresNestedScores(XDocument cib) =>
        CibSchema.Find(cib.Root!.Text("validate-with")) is not { Major: >= 4 };

    private static List<XElement> Resize(ObjectDraft draft, XElement parent, string kind, int count)
    {
        var parts = parent.Elements(kind).ToList();
        while (parts.Count < count)
        {
            parts.Add(draft.Part(kind, $"{parent.Id()}-{kind}"));
            parent.Add(parts[^1]);
        }

        parts[count..].ForEach(draft.Remove);
        return parts[..count];
    }

    private static AttributeCondition ReadAttributeCondition(XElement element) => new(
        element.Text("attribute") ?? "",
        element.Choice<AttributeComparison>("operation")!.Value,
        element.Text("value"),
        element.Choice<ComparedAs>("type"),
        element.Choice<ComparedValueSource>("value-source"));

    private static void UpdateAttributeCondition(XElement element, AttributeCondition condition)
    {
        if (condition.Operation is AttributeComparison.Defined or AttributeComparison.NotDefined)
        {
            DefinitionShape.RefuseBeside("defined", ("value", condition.Value));
        }
        else
        {
            DefinitionShape.Required("value", condition.Value);
        }

        element.SetText("attribute", condition.Attribute);
        element.SetChoice<AttributeComparison>("operation", condition.Operation);
        element.SetText("value", condition.Value);
        element.SetChoice("type", condition.Type);
        element.SetChoice("value-source", condition.ValueSource);
    }

    private static DateCondition ReadDateCondition(XElement element) => new(
        element.Choice<DateComparison>("operation") ?? DateComparison.InRange,
        element.Text("start"),
        element.Text("end"),
        ReadNumbers(element.Element("duration")),
        ReadNumbers(element.Element("date_spec")));

    private static void UpdateDateCondition(ObjectDraft draft, XElement element, DateCondition condition)
    {
        element.SetChoice<DateComparison>("operation", condition.Operation);
        element.SetText("start", condition.Start);
        element.SetText("end", condition.End);
        UpdateNumbers(draft, element, "duration", condition.Duration);
        UpdateNumbers(draft, element, "date_spec", condition.DateSpec);
    }

    private static Dictionary<string, string>? ReadNumbers(XElement? element) => element?.Attributes()
        .Where(attribute => attribute.Name != "id")
        .ToDictionary(attribute => attribute.Name.LocalName, attribute => attribute.Value, StringComparer.Ordinal);

    private static void UpdateNumbers(
        ObjectDraft draft, XElement parent, string kind, IReadOnlyDictionary<string, string>? numbers)
    {
        if (Resize(draft, parent, kind, numbers is null ? 0 : 1) is not [var element]) return;
        element.Attributes().Where(
            attribute => attribute.Name != "id" && !numbers!.ContainsKey(attribute.Name.LocalName)).Remove();
        foreach (var (name, value) in numbers!)
        {
            // The schema decides which units exist. This only keeps out what cannot be the name of an attribute.
            if (name is "" or "id" or "xmlns" || !name.All(char.IsAsciiLetterLower))
            {
                throw CommandFailure.Of(
                    "definition-date-unit-unknown",
                    $"'{name:option}' is not a unit of time: use names like hours, weekdays and months",
                    ReportCategory.RuleInvalid);
            }

            element.SetText(name, value ?? throw DefinitionShape.HasNull(name));
        }
    }
}

using System.Globalization;
using System.Xml.Linq;

namespace Mainstay.Operations.Rules;

/// <summary>The place of a rule decides which tests it may hold (spec/cli-pcs.md section 9).</summary>
public enum RulePlace
{
    /// <summary>A location constraint.</summary>
    Location,

    /// <summary>A set of resource defaults.</summary>
    ResourceDefaults,

    /// <summary>A set of operation defaults.</summary>
    OperationDefaults,
}

/// <summary>Turns parsed expressions into the elements of the CIB, with the ids that pcs gives.</summary>
public static class RuleWriter
{
    /// <summary>
    /// The rule of a command line. An expression in several words is the syntax of pcs 0.11, and gets that version's
    /// attributes. They mean the same, but automation compares the result with what it has written before.
    /// </summary>
    public static XElement Write(IReadOnlyList<string> words, string id, RulePlace place, IdPool ids)
    {
        var rule = Write(RuleParser.Parse(words), id, place, ids);
        if (words.Count == 1) return rule;
        if (place != RulePlace.Location) rule.SetAttributeValue("score", "INFINITY");
        else if (rule.Elements().Count() == 1) rule.SetAttributeValue("boolean-op", null);
        foreach (var inner in rule.Descendants("rule")) inner.SetAttributeValue("score", "0");
        return rule;
    }

    /// <summary>The <c>rule</c> element of an expression.</summary>
    /// <param name="expression">The expression.</param>
    /// <param name="id">Id of the rule.</param>
    /// <param name="place">Where it will stand.</param>
    /// <param name="ids">The ids in use.</param>
    private static XElement Write(RuleNode expression, string id, RulePlace place, IdPool ids)
    {
        var rule = new XElement("rule", new XAttribute("id", id));
        if (expression is RuleGroup group)
        {
            rule.SetAttributeValue("boolean-op", group.Operator);
            foreach (var part in group.Parts)
            {
                rule.Add(Part(part, id, place, ids));
            }
        }
        else
        {
            rule.SetAttributeValue("boolean-op", "and");
            rule.Add(Part(expression, id, place, ids));
        }

        return rule;
    }

    private static XElement Part(RuleNode node, string ruleId, RulePlace place, IdPool ids)
    {
        switch (node)
        {
            case RuleGroup group:
                return Write(group, ids.Take(ruleId + "-rule"), place, ids);
            case AttributeTest test:
                Allow(place != RulePlace.ResourceDefaults, "node attribute", Message.Of(
                    "rule-places-of-attribute", "location constraints and operation defaults"));
                return Attribute(test, ids.Take(ruleId + "-expr"));
            case DateTest test:
                return Date(test, ids.Take(ruleId + "-expr"), ids);
            case DateSpecTest test:
                return DateSpec(test, ids.Take(ruleId + "-expr"), ids);
            case OperationTest test:
                Allow(
                    place == RulePlace.OperationDefaults, "op", Message.Of("rule-places-of-op", "operation defaults"));
                return Operation(test, ids.Take($"{ruleId}-op-{CibTree.CleanId(test.Name)}"));
            case ResourceTest test:
                Allow(place != RulePlace.Location, "resource", Message.Of(
                    "rule-places-of-resource", "resource and operation defaults"));
                return Resource(test, ruleId, ids);
            default:
                throw new InvalidOperationException(node.GetType().Name);
        }
    }

    private static void Allow(bool condition, string kind, Message where)
    {
        if (!condition)
        {
            throw CommandFailure.Of(
                "rule-expression-misplaced",
                $"'{kind:kind}' expressions cannot be used in this rule: they belong in {where:places}");
        }
    }

    private static XElement Attribute(AttributeTest test, string id)
    {
        var rule = test.Type switch
        {
            "integer" =>
                new ValueRule(Message.Of("expect-whole-number", "an integer"), value => long.TryParse(value, out _)),
            "number" => new ValueRule(
                Message.Of("expect-floating-point", "a floating-point number"),
                value => double.TryParse(value, NumberStyles.Float, null, out _)),
            "version" => new ValueRule(
                Message.Of("expect-version-number", "a version number (e.g. 1, 1.2, 1.23.45, ...)"),
                value => value.Split('.').All(ValueRule.Count.Accepts)),
            _ => ValueRule.Any,
        };
        if (rule.Problem(test.Type + " attribute", test.Value ?? "") is { } problem) throw new CommandFailure(problem);
        var element = new XElement(
            "expression",
            new XAttribute("id", id),
            new XAttribute("operation", test.Operation),
            new XAttribute("attribute", test.Attribute));
        element.SetAttributeValue("type", test.Type);
        element.SetAttributeValue("value", test.Value);
        return element;
    }

    private static XElement Date(DateTest test, string id, IdPool ids)
    {
        var element = new XElement(
            "date_expression", new XAttribute("id", id), new XAttribute("operation", test.Operation));
        element.SetAttributeValue("start", test.Start);
        element.SetAttributeValue("end", test.End);
        if (test.Duration is not null)
        {
            element.Add(Numbers("duration", ids.Take(id + "-duration"), test.Duration));
        }

        return element;
    }

    private static XElement DateSpec(DateSpecTest test, string id, IdPool ids) => new(
        "date_expression",
        new XAttribute("id", id),
        new XAttribute("operation", "date_spec"),
        Numbers("date_spec", ids.Take(id + "-datespec"), test.Parts));

    private static XElement Numbers(string name, string id, IReadOnlyList<KeyValuePair<string, string>> parts) =>
        new(name, new XAttribute("id", id), parts.Select(part => new XAttribute(part.Key, part.Value)));

    private static XElement Operation(OperationTest test, string id)
    {
        var element = new XElement("op_expression", new XAttribute("id", id), new XAttribute("name", test.Name));
        element.SetAttributeValue("interval", test.Interval);
        return element;
    }

    private static XElement Resource(ResourceTest test, string ruleId, IdPool ids)
    {
        var parts = new[] { test.Standard, test.Provider, test.Type }.OfType<string>();
        var id = ids.Take(string.Join('-', [ruleId + "-rsc", .. parts.Select(CibTree.CleanId)]));
        var element = new XElement("rsc_expression", new XAttribute("id", id));
        element.SetAttributeValue("class", test.Standard);
        element.SetAttributeValue("provider", test.Provider);
        element.SetAttributeValue("type", test.Type);
        return element;
    }
}

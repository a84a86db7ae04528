using System.Xml.Linq;
using Mainstay.Api;

namespace Mainstay.Operations.Objects;

/// <summary>Location constraints. With a rule, the score and the role are attributes of the rule.</summary>
internal sealed class LocationMapping : ObjectMapping<LocationDefinition>
{
    /// <inheritdoc/>
    public override IEnumerable<XElement> All(XDocument cib) =>
        CibTree.Configuration(cib).Elements("constraints").Elements("rsc_location");

    /// <inheritdoc/>
    public override LocationDefinition Read(XElement element)
    {
        var rule = ExpressibleRule(element);
        return new LocationDefinition(
            element.Text("rsc"),
            element.Text("rsc-pattern"),
            ResourceSets.Read(element),
            element.Text("node"),
            rule is null ? null : RuleMapping.Read(rule),
            (rule ?? element).Text("score"),
            rule?.Text("score-attribute"),
            RoleHolder(element, rule).Choice<DefinedRole>("role"),
            element.Choice<ProbePolicy>("resource-discovery"));
    }

    /// <inheritdoc/>
    public override XElement Create(ObjectDraft draft, string name) => draft.Add("constraints", "rsc_location", name);

    /// <inheritdoc/>
    public override void Update(ObjectDraft draft, XElement element, LocationDefinition definition)
    {
        DefinitionShape.RequireOneOf(
            ("resource", definition.Resource), ("resourcePattern", definition.ResourcePattern),
            ("sets", definition.Sets));
        element.SetText("rsc", definition.Resource);
        element.SetText("rsc-pattern", definition.ResourcePattern);
        element.SetChoice("resource-discovery", definition.ResourceDiscovery);
        ResourceSets.Write(draft, element, definition.Sets);
        if (element.Element("rule") is not null && ExpressibleRule(element) is null)
        {
            KeepRules(element, definition);
            return;
        }

        DefinitionShape.RequireOneOf(("node", definition.Node), ("rule", definition.Rule));
        element.SetText("node", definition.Node);
        if (definition.Rule is null) UpdateForNode(draft, element, definition);
        else UpdateForRule(draft, element, definition);
    }

    private static XElement? ExpressibleRule(XElement location) =>
        location.Elements("rule").ToList() is [var rule] && RuleMapping.IsExpressible(rule) ? rule : null;

    private static XElement RoleHolder(XElement location, XElement? rule) =>
        rule?.Attribute("role") is null ? location : rule;

    private static void KeepRules(XElement location, LocationDefinition definition)
    {
        if (definition is not { Node: null, Rule: null, Score: null, ScoreAttribute: null })
        {
            throw CommandFailure.Of(
                "definition-rules-not-expressible",
                $"'{location.Id():id}' has several rules or a shared one, which this PUT would lose: leave out "
                + $"node, rule and score to keep them, or delete the constraint first");
        }

        location.SetChoice("role", definition.Role);
    }

    private static void UpdateForNode(ObjectDraft draft, XElement location, LocationDefinition definition)
    {
        DefinitionShape.RefuseBeside("node", ("scoreAttribute", definition.ScoreAttribute));
        if (location.Element("rule") is { } rule) draft.Remove(rule);
        location.SetText("score", DefinitionShape.Required("score", definition.Score));
        location.SetChoice("role", definition.Role);
    }

    private static void UpdateForRule(ObjectDraft draft, XElement location, LocationDefinition definition)
    {
        DefinitionShape.RequireOneOf(("score", definition.Score), ("scoreAttribute", definition.ScoreAttribute));
        var rule = location.Element("rule");
        if (rule is null)
        {
            rule = draft.Part("rule", $"{location.Id()}-rule");
            location.Add(rule);
            location.SetText("score", null);
            location.SetText("role", null);
        }

        rule.SetText("score", definition.Score);
        rule.SetText("score-attribute", definition.ScoreAttribute);
        if (RoleHolder(location, rule).Choice<DefinedRole>("role") != definition.Role)
        {
            location.SetText("role", null);
            rule.SetChoice("role", definition.Role);
        }

        RuleMapping.Update(draft, rule, definition.Rule!);
    }
}

using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Cib.Secrets;
using Mainstay.Operations.Definitions;
using Mainstay.Operations.Rules;
using Mainstay.Operations.Sessions;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Views;

/// <summary>The objects of a configuration.</summary>
internal static class ConfigurationViews
{
    private static readonly string[] s_references = ["rsc", "with-rsc", "first", "then"];

    /// <summary>All objects, without secrets.</summary>
    public static ConfigurationView Of(ApiSession session, CibDocument document)
    {
        var cib = Masked(document.PackedRoot);
        var printer = new DefinitionPrinter(session.Agents, cib);
        var objects = CrmObject.All(CibTree.Configuration(cib)).Select(element => View(element, printer.Print(element)));
        return new ConfigurationView(ApiSession.VersionOf(cib.Root!), [.. objects]);
    }

    /// <summary>A copy of a CIB's configuration alone.</summary>
    public static XDocument WithoutStatus(XElement root)
    {
        var configuration = root.Element("configuration") ?? new XElement("configuration");
        return new XDocument(new XElement(root.Name, root.Attributes(), configuration));
    }

    /// <summary>A copy of a CIB's configuration in which the secrets are masked.</summary>
    public static XDocument Masked(XElement root) => new SecretMask().Apply(WithoutStatus(root));

    /// <summary>For each node, whether a rule holds now.</summary>
    public static IReadOnlyList<RuleMatch> Matches(ApiSession session, string expression)
    {
        var ids = new IdPool(CibDocument.CreateEmpty().Xml);
        var rule = RuleWriter.Write([expression], "rule", RulePlace.Location, ids);
        var cib = session.CibAt(moment: null);
        var evaluator = new RuleEvaluator(new IdIndex(rule));
        var now = new CibDateTime(cib.Planning.Now, cib.Planning.LocalOffsetSeconds);
        var matches = new List<RuleMatch>();
        foreach (var node in Planner.ReadState(cib.Upgraded, cib.Planning).Nodes)
        {
            var input = new RuleInput { Now = now, NodeAttribute = name => ShownAttribute(session, node, name) };
            matches.Add(new RuleMatch(node.Name, evaluator.Passes(rule, input)));
        }

        return matches;
    }

    // A rule that compared the real value would let a viewer find out a secret.
    private static string? ShownAttribute(ApiSession session, ClusterNode node, string name)
    {
        var value = node.Attributes.GetValueOrDefault(name);
        return value is null || session.SeesSecrets ? value : SecretMask.HideAttribute(name, value);
    }

    private static ConfiguredObject View(XElement element, string text) =>
        ViewOfResolved(CibTree.IsResource(element) ? element.Effective().ToXml() : element, text);

    private static ConfiguredObject ViewOfResolved(XElement element, string text) => new(
        element.Text("uname") ?? CrmObject.Name(element),
        CrmObject.Word(element),
        text,
        Attributes(element),
        Pairs(element.Elements(PairSyntax.Parameters).Append(element)),
        Pairs(element.Elements(PairSyntax.Meta)),
        Resources(element),
        [.. Parts(element)])
    {
        Utilization = Pairs(element.Elements("utilization")),
    };

    private static Dictionary<string, string> Attributes(XElement element) => element.Attributes()
        .ToDictionary(attribute => attribute.Name.ToString(), attribute => attribute.Value, StringComparer.Ordinal);

    private static Dictionary<string, string> Pairs(IEnumerable<XElement> sets) => sets.SelectMany(NvSetEditor.Pairs)
        .DistinctBy(pair => pair.Key, StringComparer.Ordinal)
        .ToDictionary(StringComparer.Ordinal);

    private static List<string> Resources(XElement element) =>
    [
        .. s_references.Select(element.Text).OfType<string>(),
        .. element.Elements("resource_set").Elements().Select(CibTree.Id),
        .. element.Elements("obj_ref").Select(CibTree.Id),
        .. element.Elements().Where(CibTree.IsResource).Select(CibTree.Id),
    ];

    private static IEnumerable<ConfiguredPart> Parts(XElement element)
    {
        foreach (var part in element.Elements("operations").Elements().Concat(element.Elements()).Where(IsShownPart))
        {
            var attributes = Attributes(part);
            if (part.Name == "rule") attributes["expression"] = RuleText.Expression(part);
            yield return new ConfiguredPart(part.Name.LocalName, attributes)
            {
                Resources = [.. part.Elements("resource_ref").Select(CibTree.Id)],
            };
        }
    }

    private static bool IsShownPart(XElement part) => part.Name.LocalName
        is "op" or "rule" or "resource_set" or "acl_permission" or "role" or "recipient" or "fencing-level";
}

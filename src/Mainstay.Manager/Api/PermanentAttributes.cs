using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Client;
using Mainstay.Manager.Core;
using Mainstay.Reports;

namespace Mainstay.Manager.Api;

/// <summary>
/// Permanent node attributes are part of the configuration: reading them, and the edit that sets one (spec/manager.md section 14.1).
/// </summary>
internal static class PermanentAttributes
{
    public static IEnumerable<AttributeValue> Read(CibDocument document) =>
        (document.Section("nodes")?.Elements("node") ?? [])
            .SelectMany(node => node.Elements("instance_attributes").Elements("nvpair").Select(pair => new AttributeValue(
                pair.Value("name") ?? "", node.Value("uname") ?? "", pair.Value("value") ?? "", AttributeLifetime.Permanent)))
            .OrderBy(value => value.Name, StringComparer.Ordinal)
            .ThenBy(value => value.Node, StringComparer.Ordinal);

    /// <exception cref="RequestRefusedException">The node is not configured, or the name cannot be used.</exception>
    public static CibChange Change(CibDocument document, AttributeUpdate update, string localNode)
    {
        if (update.IsPattern || update.AllNodes)
        {
            throw new RequestRefusedException(400, AnswerCodes.Usage, Message.Of(
                "attribute-pattern-permanent", "Patterns and all nodes at once work on transient attributes only."));
        }

        var wanted = update.Node ?? localNode;
        var node = document.Section("nodes")?.Elements("node")
            .FirstOrDefault(element => string.Equals(element.Value("uname"), wanted, StringComparison.OrdinalIgnoreCase));
        if (node?.Id() is not { } id)
        {
            throw new RequestRefusedException(404, AnswerCodes.NoSuch, Message.Of(
                "attribute-node-unconfigured", $"There is no node '{wanted:id}' in the configuration."));
        }

        var pairs = PlainPairs(document, node, update.Name);
        var present = pairs.FirstOrDefault();
        var pairId = present?.Id() ?? UnusedId(document, XmlId($"nodes-{id}-{update.Name}"));
        if (update.Value is null && pairs.Count > 1)
        {
            var ids = string.Join(" or ", pairs.Select(pair => $"@id='{pair.Id()}'"));
            return new CibChange { Operation = "delete", XPath = $"//nodes//nvpair[{ids}]", All = true, Client = update.Client };
        }

        if (update.Value is null)
        {
            return new CibChange
            {
                Operation = "delete",
                Scope = "nodes",
                Client = update.Client,
                Xml = CibWriter.Print(
                    new XElement("nvpair", new XAttribute("id", pairId), new XAttribute("name", update.Name)), CibPrintStyle.Compact),
            };
        }

        var set = present?.Parent?.Id() ?? $"nodes-{id}";
        var element = new XElement(
            "node",
            new XAttribute("id", id),
            new XElement(
                "instance_attributes",
                new XAttribute("id", set),
                new XElement(
                    "nvpair",
                    new XAttribute("id", pairId),
                    new XAttribute("name", update.Name),
                    new XAttribute("value", update.Value))));
        return new CibChange
        {
            Operation = "modify",
            Scope = "nodes",
            AllowCreate = true,
            Client = update.Client,
            Xml = CibWriter.Print(element, CibPrintStyle.Compact),
        };
    }

    /// <summary>A node's own pairs of a name, by precedence. Those under a rule count only if it has no other.</summary>
    private static List<XElement> PlainPairs(CibDocument document, XElement node, string name)
    {
        var settings = new EffectiveResource(node, IdIndex.OnDemand(document.Configuration ?? document.Root))
            .Settings(EffectiveResource.ParameterSet)
            .Where(setting => setting.Name == name && setting.IsWrittenIn(node))
            .ToLookup(setting => setting.IsConditional, setting => setting.Entry);
        return [.. settings.Contains(false) ? settings[false] : settings[true].Take(1)];
    }

    /// <summary>Different names, such as <c>a:b</c> and <c>a.b</c>, can lead to the same id.</summary>
    private static string UnusedId(CibDocument document, string wanted)
    {
        var used = document.Root.Descendants().Select(element => element.Id()).ToHashSet(StringComparer.Ordinal);
        var id = wanted;
        for (var number = 1; used.Contains(id); number++) id = $"{wanted}-{number}";
        return id;
    }

    private static string XmlId(string text) =>
        string.Concat(text.Select(character => char.IsAsciiLetterOrDigit(character) || character is '-' or '_' or '.' ? character : '.'));
}

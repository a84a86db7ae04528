using System.Xml.Linq;
using Mainstay.Cli.Commands.Crm.Configure;
using Mainstay.Operations.Definitions;

namespace Mainstay.Cli.Api;

/// <summary>The objects that a file of definitions names. They are only parsed, not checked.</summary>
internal static class NamedObjects
{
    /// <summary>Whether a text is XML, rather than definitions in the language of crm.</summary>
    public static bool IsXml(string text) => text.TrimStart().StartsWith('<');

    /// <summary>The definitions, in the forms that loading them into a CIB would give them.</summary>
    /// <exception cref="CommandFailure">The text cannot be parsed.</exception>
    public static List<XElement> Of(KnownAgents agents, string text, XDocument cib)
    {
        var draft = new Draft(cib);
        var definitions = IsXml(text) ? OfXml(text) : OfStatements(agents, text, draft.NodeNames);
        List<XElement> fitted = [.. definitions.SelectMany(definition => SchemaForms.Fit(draft, definition))];
        foreach (var node in fitted.Where(element => element.Name == "node" && element.Attribute("id") is null))
        {
            node.SetAttributeValue("id", draft.FindNode(node.Text("uname"))?.Id() ?? node.Text("uname"));
        }

        return fitted;
    }

    private static IEnumerable<XElement> OfStatements(KnownAgents agents, string text, IReadOnlyList<string> nodes)
    {
        if (LargeText.FindMistake(text, agents, nodes) is var (_, failure)) throw failure;
        var syntax = new ObjectSyntax(() => nodes, agents.ProviderOf);
        return ScriptText.Lines(new StringReader(text))
            .Select(line => syntax.Read(ScriptText.Words(line.Text)));
    }

    // A single section would name nothing of the others, and so have all of them pruned.
    private static IEnumerable<XElement> OfXml(string text)
    {
        var root = CibXml.Parse(text, "the XML").Root!;
        var configuration = root.DescendantsAndSelf("configuration").FirstOrDefault() ?? throw CommandFailure.Of(
            "prune-needs-whole-cib",
            $"pruning needs a whole configuration, but the XML has only <{root.Name:element}>");
        return CrmObject.All(configuration).Where(element => CibTree.Parent(element) is null);
    }
}

using System.IO.Enumeration;
using System.Xml.Linq;
using Mainstay.Operations.Definitions;

namespace Mainstay.Cli.Commands.Crm.Configure;

/// <summary>The objects that words such as <c>ID</c>, <c>type:primitive</c> or <c>related:ID</c> mean, and their text.</summary>
internal static class Selection
{
    /// <summary>The objects, in the order of a listing; all of them without words.</summary>
    public static List<XElement> Of(CrmShell shell, IEnumerable<string> words)
    {
        var draft = shell.Draft;
        HashSet<XElement>? chosen = null;
        var narrows = false;
        foreach (var word in words)
        {
            if (word is not ("and" or "or"))
            {
                if (narrows && chosen is not null) chosen.IntersectWith(Matching(shell, word));
                else (chosen ??= []).UnionWith(Matching(shell, word));
            }

            narrows = word == "and";
        }

        var sorts = shell.Settings.IsOn("sort_elements");
        return [.. draft.Objects.Where(element => chosen?.Contains(element) != false)
            .OrderBy(CrmObject.Rank).ThenBy(element => sorts ? CrmObject.Name(element) : "", StringComparer.Ordinal)];
    }

    /// <summary>The objects of an id, or of a pattern with <c>*</c> and <c>?</c>.</summary>
    /// <exception cref="CommandFailure">There is none.</exception>
    public static List<XElement> Named(Draft draft, string pattern) =>
        pattern.AsSpan().ContainsAny('*', '?') && draft.Objects.Where(element =>
            FileSystemName.MatchesSimpleExpression(pattern, CrmObject.Name(element), ignoreCase: false)).ToList() is { Count: > 0 } found
            ? found
            : [draft.Require(pattern)];

    /// <summary>The definitions.</summary>
    public static string Text(CrmShell shell, IEnumerable<XElement> objects, TextStyle style, bool isOneLine = false) =>
        string.Concat(objects.Select(element => shell.Syntax.Print(element, style, isOneLine)));

    /// <summary>A CIB with only these objects, each inside what holds it.</summary>
    public static string Xml(Draft draft, IEnumerable<XElement> objects)
    {
        var kept = objects.Select(element => CibTree.IsResource(element) ? CibTree.Outermost(element) : element).ToHashSet();
        var sections = draft.Configuration.Elements()
            .Select(section => kept.Contains(section) ? section : new XElement(section.Name, section.Elements().Where(kept.Contains)))
            .Where(section => section.HasElements || section.Name.LocalName is "crm_config" or "nodes" or "resources" or "constraints");
        return "<?xml version=\"1.0\" ?>\n"
            + CibXml.Print(new XElement("cib", draft.Cib.Root!.Attributes(), new XElement("configuration", sections))) + "\n";
    }

    private static List<XElement> Matching(CrmShell shell, string word)
    {
        var found = Matching(shell.Draft, word).ToList();
        if (found.Count == 0 && word.Split(':', 2) is ["tag" or "related", var name] && shell.Draft.Find(name) is null)
        {
            shell.WarnOfNoMatch(name, shell.Draft.Objects.Select(CrmObject.Name));
        }

        return found;
    }

    private static IEnumerable<XElement> Matching(Draft draft, string word) => word.Split(':', 2) switch
    {
        ["changed"] => draft.Changed(),
        ["type", var kind] => draft.Objects.Where(element => CrmObject.Word(element) == kind),
        ["tag", var tag] =>
            draft.Find(tag)?.Elements("obj_ref").Select(member => draft.Find(member.Id())).OfType<XElement>() ?? [],
        ["related", var id] when draft.Find(id) is { } found => draft.Objects.Where(element => element == found || Names(element, id)),
        ["related", { Length: > 0 } agent] => draft.Objects.Where(element => UsesAgent(element, agent)),
        _ => Named(draft, word),
    };

    private static bool UsesAgent(XElement element, string partOfName) =>
        element.Name == "primitive"
        && ConfiguredAgent.AgentOf(element)?.ToString().Contains(partOfName, StringComparison.OrdinalIgnoreCase) == true;

    private static bool Names(XElement element, string id) => CrmObject.Section(element) == "constraints"
        ? ConstraintSyntax.References(element).Any(reference => reference.Value == id)
        : element.Elements().Any(child => child.Id() == id && (child.Name == "obj_ref" || CibTree.IsResource(child)));
}

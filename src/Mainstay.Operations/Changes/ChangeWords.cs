using System.Text;
using System.Xml.Linq;
using Mainstay.Operations.Definitions;
using Mainstay.Operations.Sessions;

namespace Mainstay.Operations.Changes;

/// <summary>Words the difference of two configurations as a script of crm or pcs, or as a file to apply.</summary>
internal static class ChangeWords
{
    /// <summary>The commands of crm that turn one configuration into another.</summary>
    public static string Crm(ApiSession session, XDocument before, XDocument after)
    {
        var script = new StringBuilder();
        if (Definitions(session, before, after) is { Length: > 0 } text)
        {
            var end = "END";
            while (text.Contains(end, StringComparison.Ordinal)) end += "_";
            script.Append($"crm configure load update - <<'{end}'\n{text}{end}\n");
        }

        var changes = new ObjectChanges(before, after);
        if (changes.Removed.Count > 0)
        {
            script.Append($"crm configure delete {ShellScript.Words(changes.Removed.Select(CrmObject.Name))}\n");
        }

        foreach (var pair in RemovedPairs(changes))
        {
            script.Append($"cibadmin --delete --xml-text {Xml(new XElement("nvpair", pair.Attribute("id")))}\n");
        }

        return script.ToString();
    }

    /// <summary>The file for <c>mainstay apply</c>; null if the change removes something or defines nothing.</summary>
    public static string? File(ApiSession session, XDocument before, XDocument after)
    {
        var changes = new ObjectChanges(before, after);
        if (changes.Removed.Count > 0 || RemovedPairs(changes).Any()) return null;
        var text = Definitions(session, before, after);
        return text.Length > 0 ? text : null;
    }

    /// <summary>
    /// The commands of pcs that turn one configuration into another. pcs cannot replace an object, so <c>cibadmin</c>
    /// replaces the altered ones. There is no script if resources change their containers: only a replacement of the
    /// whole configuration could do that, and it would also undo the later changes of others.
    /// </summary>
    /// <param name="session">The caller.</param>
    /// <param name="before">The first configuration.</param>
    /// <param name="after">The second one.</param>
    /// <param name="first">Commands that come before these.</param>
    /// <param name="andThen">Commands that come after these.</param>
    public static string Pcs(ApiSession session, XDocument before, XDocument after, string first = "", string andThen = "")
    {
        var changes = new ObjectChanges(before, after);
        var altered = changes.Altered.Select(Whole).Distinct().ToList();
        var added = changes.Added.FindAll(element => !element.AncestorsAndSelf().Any(altered.Contains));
        var outermost = added.Where(element => CibTree.Parent(element) is null).Concat(altered);
        var releasesMembers = changes.Removed.Exists(element => CrmObject.WithMembers(element).Except(changes.Removed).Any());
        if (releasesMembers || outermost.Any(element => IsRegrouped(changes, element))) return "";

        var removed = changes.Removed.Where(element => !element.Ancestors().Any(changes.Removed.Contains)).ToList();
        var replaced = removed.FindAll(element => IsReplaced(changes, element));
        List<ShellStatement> statements =
        [
            .. removed.OrderByDescending(CrmObject.Rank).Where(element => !CibTree.IsResource(element)).Select(Deletion),
            .. removed.Where(CibTree.IsResource).Except(replaced).Select(Deletion),
            .. altered.Where(CibTree.IsResource).Select(Replacement),
            .. Creation(session, after, added),
            .. altered.Where(element => !CibTree.IsResource(element)).Select(Replacement),
            .. replaced.Select(Deletion),
        ];
        return first + string.Concat(statements.Select(statement => statement.Text.TrimEnd() + "\n")) + andThen;
    }

    // The deletion of a resource takes its constraints with it. If they are to name a new resource, the deletion must come last.
    private static bool IsReplaced(ObjectChanges changes, XElement removed)
    {
        if (!CibTree.IsResource(removed) || CibTree.Parent(removed) is not null) return false;
        var newNames = changes.Added.Where(CibTree.IsResource).Select(CrmObject.Name).ToList();
        var keepsNames = CrmObject.WithMembers(removed).Select(CrmObject.Name).Intersect(newNames, StringComparer.Ordinal).Any();
        return !keepsNames && changes.Altered.Exists(element => !CibTree.IsResource(element));
    }

    private static ShellStatement Deletion(XElement element)
    {
        var id = ShellScript.Words([CrmObject.Name(element)]);
        return new ShellStatement(CrmObject.Section(element) switch
        {
            "resources" when CibTree.IsFenceDevice(element) => $"pcs stonith delete {id}",
            "resources" when CibTree.IsResource(element) => $"pcs resource delete {id}",
            "constraints" => $"pcs constraint delete {id}",
            "tags" => $"pcs tag delete {id}",
            "alerts" => $"pcs alert delete {id}",
            _ => $"cibadmin --delete --xml-text {Xml(new XElement(element.Name, element.Attribute("id")))}",
        });
    }

    private static XElement Whole(XElement element) =>
        CibTree.IsResource(element) ? CibTree.Outermost(element) : element;

    private static ShellStatement Replacement(XElement element) => new($"cibadmin --replace --xml-text {Xml(element)}");

    /// <summary>The statements that a configuration needs only because of some of its objects.</summary>
    private static IEnumerable<ShellStatement> Creation(ApiSession session, XDocument cib, List<XElement> objects)
    {
        if (objects.Count == 0) return [];
        var keys = objects.Select(CrmObject.Key).ToHashSet(StringComparer.Ordinal);
        var rest = new XDocument(cib);
        CrmObject.All(CibTree.Configuration(rest)).Where(element => keys.Contains(CrmObject.Key(element))).Remove();
        var needed = session.Commands.PcsStatements(session.Context, cib);
        return needed.Except(session.Commands.PcsStatements(session.Context, rest));
    }

    private static bool IsRegrouped(ObjectChanges changes, XElement element)
    {
        var old = changes.Old(element);
        var members = element.DescendantsAndSelf().Where(CibTree.IsResource).ToList();
        if (members.Exists(member => changes.Old(member) is { } was && CibTree.Outermost(was) != old)) return true;
        var oldMembers = (old?.Descendants() ?? []).Where(CibTree.IsResource).Except(changes.Removed);
        return oldMembers.Any(was => !members.Exists(member => member.Id() == was.Id()));
    }

    private static string Xml(XElement element) => ShellScript.Quote(CibXml.Print(element).TrimEnd());

    // An update adds values to these objects, and removes none.
    private static bool IsAdditive(XElement element) =>
        CrmObject.Word(element) is "node" or "property" or "rsc_defaults" or "op_defaults";

    // The text has only the changed properties, because it must not give another cluster the name of this one.
    private static string Definitions(ApiSession session, XDocument before, XDocument after)
    {
        var copy = new XDocument(after);
        var changes = new ObjectChanges(before, copy);
        foreach (var element in changes.Altered.Where(IsAdditive))
        {
            var oldPairs = changes.Old(element)!.Descendants("nvpair");
            element.Descendants("nvpair").Where(pair => oldPairs.Contains(pair, XNode.EqualityComparer)).Remove();
        }

        var altered = changes.Altered.Where(element => !IsAdditive(element) || element.Descendants("nvpair").Any());
        return new DefinitionPrinter(session.Agents, copy).Print(changes.Added.Concat(altered).OrderBy(CrmObject.Rank));
    }

    private static IEnumerable<XElement> RemovedPairs(ObjectChanges changes)
    {
        foreach (var element in changes.Altered.Where(IsAdditive))
        {
            var keptIds = element.Descendants("nvpair").Select(CibTree.Id);
            var oldPairs = changes.Old(element)!.Descendants("nvpair");
            foreach (var pair in oldPairs.ExceptBy(keptIds, CibTree.Id, StringComparer.Ordinal)) yield return pair;
        }
    }
}

using System.Xml.Linq;
using Mainstay.Cli.Commands.Pcs.Stonith;
using Mainstay.Cli.Text.Listings;
using Mainstay.Cli.Text.Scripts;

namespace Mainstay.Cli.Commands.Pcs.Resources;

/// <summary><c>resource config</c> and <c>stonith config</c>.</summary>
internal static class ResourceConfig
{
    private static readonly string[] s_kinds = ["primitive", "group", "clone", "bundle"];

    /// <summary><c>resource config [ID...]</c>.</summary>
    public static int Run(PcsSession session, IReadOnlyList<string> args) => Print(session, args, isFence: false);

    /// <summary><c>stonith config [ID...]</c>: the devices, then the fencing levels.</summary>
    public static int RunFence(PcsSession session, IReadOnlyList<string> args) => Print(session, args, isFence: true);

    /// <summary>The text of all fence devices, or of all other resources.</summary>
    public static IEnumerable<string> Lines(PcsSession session, bool isFence)
    {
        var resources = ListedResources.Section(session.Cib, isFence).Elements();
        SecretValues.Reveal(session, resources);
        return Lines(resources);
    }

    private static IEnumerable<string> Lines(IEnumerable<XElement> resources) =>
        resources.OrderBy(resource => Array.IndexOf(s_kinds, resource.Name.LocalName)).SelectMany(ResourceConfigText.Lines);

    private static List<XElement> Select(PcsSession session, IReadOnlyList<string> ids, XElement view)
    {
        if (ids.Count == 0) return [.. view.Elements()];
        var all = view.Descendants().Where(CibTree.IsResource).ToList();
        foreach (var id in ids.Except(all.Select(resource => resource.Id()), StringComparer.Ordinal))
        {
            var hint = Suggestion.For(id, all.Select(resource => resource.Id()));
            session.Emit(Report.Warning(
                "listed-resource-not-found", $"Unable to find resource '{id:id}'{hint:hint}", ReportCategory.NotFound));
        }

        var named = all.FindAll(resource => ids.Contains(resource.Id(), StringComparer.Ordinal)
            && !resource.Ancestors().Any(outer => ids.Contains(outer.Id(), StringComparer.Ordinal)));
        return named.Count > 0 ? named : throw CommandFailure.Of("listed-resources-none", "No resource found");
    }

    private static int Print(PcsSession session, IReadOnlyList<string> ids, bool isFence)
    {
        var resources = Select(session, ids, ListedResources.Section(session.Cib, isFence));
        SecretValues.Reveal(session, resources);
        var hasLevels = isFence && ids.Count == 0;
        switch (session.OutputFormat)
        {
            case "json":
                return session.Print([ResourceConfigJson.Document(resources, session.IsPcs)]);
            case "cmd":
                var written = CibTree.Resources(session.Cib).IntersectBy(resources.Select(CibTree.Id), CibTree.Id, StringComparer.Ordinal);
                ScriptLimits.Warn(session.Context, written);
                RemoveRepeatedIds(resources);
                var levels = hasLevels && session.IsPcs ? SettingScripts.FencingLevels(session.Cib) : [];
                session.Out.Write(ShellScript.Join([.. ResourceScript.Statements(resources), .. levels]));
                return 0;
            default:
                return session.Print([.. Lines(resources), .. hasLevels ? FencingLevels.Block(session.Cib) : []]);
        }
    }

    // Resources that share an operation get a copy each, and only one of the copies can keep the id.
    private static void RemoveRepeatedIds(List<XElement> resources) => resources.Descendants("op").Attributes("id")
        .GroupBy(id => id.Value, StringComparer.Ordinal)
        .SelectMany(equal => equal.Skip(1))
        .Remove();
}

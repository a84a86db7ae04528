using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Definitions;
using Mainstay.Operations.Sessions;
using Mainstay.Operations.Views;

namespace Mainstay.Operations.Api.Views;

/// <summary>The configuration as a file for <c>mainstay apply</c>.</summary>
public static class ExportedConfiguration
{
    /// <summary>
    /// All objects, without the present situation, so that the file also fits a later day or a new cluster.
    /// </summary>
    public static ConfigurationExport Of(ApiSession session, bool masksSecrets)
    {
        var root = session.Source.ReadForPlanning().PackedRoot;
        var cib = masksSecrets ? ConfigurationViews.Masked(root) : ConfigurationViews.WithoutStatus(root);
        var leftOut = PresentSituation.RemoveFrom(cib);
        var objects = CrmObject.All(CibTree.Configuration(cib)).Where(HasSettings).OrderBy(CrmObject.Rank);

        // The comments come last, because a comment before a definition becomes a part of it.
        var text = new DefinitionPrinter(session.Agents, cib).Print(objects) + Comments(leftOut);
        if (!masksSecrets) text += LiteralMasks.Comments(cib);
        return new ConfigurationExport(ApiSession.VersionOf(root), text);
    }

    private static string Comments(List<string> leftOut)
    {
        if (leftOut.Count == 0) return "";
        var lines = leftOut.Select(name => $"#   {name.ReplaceLineEndings(" ")}\n");
        return "# The export leaves out these settings, which may describe only the present situation:\n"
            + string.Concat(lines);
    }

    private static bool HasSettings(XElement element) =>
        element.Name.LocalName is not ("node" or "cluster_property_set") || element.Descendants("nvpair").Any();
}

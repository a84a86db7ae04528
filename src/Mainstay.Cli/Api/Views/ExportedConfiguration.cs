using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cli.Api.Objects;
using Mainstay.Cli.Commands.Crm.Language;

namespace Mainstay.Cli.Api.Views;

/// <summary>The configuration as a file for <c>mainstay apply</c>.</summary>
internal static class ExportedConfiguration
{
    /// <summary>
    /// All objects, without what the cluster writes about itself, so that the file also fits a new cluster.
    /// </summary>
    public static ConfigurationExport Of(ApiSession session, bool masksSecrets)
    {
        var root = session.Source.ReadForPlanning().PackedRoot;
        var cib = masksSecrets ? ConfigurationViews.Masked(root) : ConfigurationViews.WithoutStatus(root);
        var configuration = CibTree.Configuration(cib);
        configuration.Elements("crm_config").Descendants("nvpair")
            .Where(pair => PropertyChecks.ReadOnlyNames.Contains(PairSets.NameOf(pair), StringComparer.Ordinal))
            .Remove();
        var objects = CrmObject.All(configuration).Where(HasSettings).OrderBy(CrmObject.Rank);
        var text = string.Concat(objects.Select(ConfigurationViews.Printer(session, cib)));
        return new ConfigurationExport(ApiSession.VersionOf(root), text);
    }

    private static bool HasSettings(XElement element) =>
        element.Name.LocalName is not ("node" or "cluster_property_set") || element.Descendants("nvpair").Any();
}

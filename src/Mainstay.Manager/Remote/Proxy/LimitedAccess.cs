using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Manager.Core;

namespace Mainstay.Manager.Remote.Proxy;

/// <summary>What a remote node may do with <c>remote-node-access=limited</c>: read the status, and set its own attributes.</summary>
internal static class LimitedAccess
{
    private const string ScorePrefix = "master-";
    private const int AttributeLengthMax = 4096;
    private const int AttributesMax = 1000;
    private const int EntryLengthMax = 65_536;

    private static readonly string[] s_digests = ["op-digest", "op-restart-digest"];

    /// <summary>
    /// Removes what no tool needs to work out the status: the parameters of resources, which hold the passwords of fence devices, their
    /// digests, the alerts and the access control lists.
    /// </summary>
    public static void Hide(CibDocument cib)
    {
        var configuration = cib.Root.Element("configuration");
        configuration?.Elements().Where(section => section.Name.LocalName is "alerts" or "acls").Remove();
        configuration?.Elements().Where(section => section.Name.LocalName is not "nodes").Descendants("instance_attributes").Remove();
        foreach (var container in configuration?.Descendants("bundle").Elements() ?? []) container.SetAttributeValue("options", null);
        cib.Status?.Descendants("lrm_rsc_op").Attributes().Where(attribute => s_digests.Contains(attribute.Name.LocalName)).Remove();
        cib.Status?.Descendants("nvpair").Where(pair => pair.Value("name") == "#digests-all").Remove();
    }

    /// <summary>Whether a node may change a transient attribute.</summary>
    /// <param name="context">The node.</param>
    /// <param name="change">The change.</param>
    /// <param name="present">The attributes of all nodes.</param>
    public static bool Allows(ProxyContext context, AttributeChange change, IReadOnlyList<AttributeView> present)
    {
        // Names that begin with '#' are the cluster's own records, such as that of an unfencing.
        if (change.IsPattern || change.Name.StartsWith('#') || change.Name.Length + (change.Value?.Length ?? 0) > AttributeLengthMax)
        {
            return false;
        }

        // The agents in a bundle keep their promotion scores on the member that runs the container.
        var isScore = context.IsGuest && change.Node == context.Owner && change.Name.StartsWith(ScorePrefix, StringComparison.Ordinal);
        if (!isScore && !context.IsOwnName(change.Node)) return false;
        var existing = present.Where(attribute => attribute.Node.Equals(change.Node, StringComparison.OrdinalIgnoreCase)).ToList();
        return existing.Count < AttributesMax || existing.Exists(attribute => attribute.Name == change.Name);
    }

    /// <summary>
    /// Whether a node may attempt this kind of change. An XPath or a patch could probe for hidden values.
    /// </summary>
    public static bool MayTry(CibRequest request) => request is
    {
        XPath: null,
        Scope: "nodes",
        Kind: CibOperationKind.Create or CibOperationKind.Modify or CibOperationKind.Delete or CibOperationKind.Replace,
    };

    /// <summary>Whether a change of the configuration does nothing but set plain attributes in the node's own entry.</summary>
    public static bool ChangesOnlyOwnEntry(string node, CibDocument before, CibDocument after)
    {
        var entryBefore = new XElement("own", before.Section("nodes")?.Elements("node").Where(IsOwn));
        var entryAfter = new XElement("own", after.Section("nodes")?.Elements("node").Where(IsOwn));
        var length = entryAfter.ToString(SaveOptions.DisableFormatting).Length;
        if (length > EntryLengthMax && length > entryBefore.ToString(SaveOptions.DisableFormatting).Length) return false;
        if (ReservedParts(entryAfter).Except(ReservedParts(entryBefore), StringComparer.Ordinal).Any()) return false;

        var others = new[] { before, after }.Select(document => new XElement(document.Configuration ?? new XElement("none"))).ToList();
        foreach (var configuration in others) configuration.Elements("nodes").Elements("node").Where(IsOwn).Remove();
        return XNode.DeepEquals(others[0], others[1]);

        bool IsOwn(XElement entry) => entry.Id() == node && entry.Value("uname") == node && entry.Value("type") == "remote";
    }

    /// <summary>The parts of an entry that only an administrator may write: the cluster's own names, rules and references.</summary>
    private static IEnumerable<string> ReservedParts(XElement entry) => entry.Descendants()
        .Where(part => part.Is("rule") || part.Value("id-ref") is not null || part.Value("name")?.StartsWith('#') == true)
        .Select(part => part.ToString(SaveOptions.DisableFormatting));
}

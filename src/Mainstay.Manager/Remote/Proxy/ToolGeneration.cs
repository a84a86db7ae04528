using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Remote.Proxy;

/// <summary>
/// Describes the CIB format that a remote host's tools support. The tools interpret the CIB themselves. With a newer
/// format, those of Pacemaker 2.1.5 report no error but show everything as down (spec/remote.md section 11).
/// </summary>
/// <param name="IsMainstay">The tools are Mainstay's, and get the CIB as it is.</param>
/// <param name="IsOld">The daemon speaks protocol 1.1, as Pacemaker does before 2.1.8.</param>
internal sealed record ToolGeneration(bool IsMainstay, bool IsOld)
{
    private const string SchemaName = "validate-with";
    private const string FeatureSetName = "crm_feature_set";

    private static readonly CibSchema s_oldSchema = new(3, 9);

    /// <summary>The newest schema that the tools have. A daemon of protocol 1.2 names it.</summary>
    public CibSchema NewestSchema { get; set; } = s_oldSchema;

    /// <summary>Pacemaker's tools refuse a CIB of a later feature set than their own. These are the earliest of each protocol.</summary>
    public string FeatureSet => IsMainstay ? CibSchema.FeatureSet : IsOld ? "3.16.1" : "3.19.0";

    /// <summary>Rewrites a CIB into forms that the tools read correctly.</summary>
    public void Adapt(CibDocument cib)
    {
        if (IsMainstay) return;
        cib.Root.SetAttributeValue(FeatureSetName, FeatureSet);
        if (CibSchema.Find(cib.SchemaName)?.CompareTo(NewestSchema) > 0) cib.Root.SetAttributeValue(SchemaName, NewestSchema.Name);
        if (!IsOld) return;
        foreach (var node in cib.Status?.Elements("node_state") ?? [])
        {
            ReplaceTime(node, "in_ccm", "true", "false");
            ReplaceTime(node, "crmd", "online", "offline");
        }
    }

    /// <summary>A tool that writes a whole CIB back must not store what <see cref="Adapt"/> has put in.</summary>
    public void Restore(XElement input, CibDocument present)
    {
        if (IsMainstay || !input.Is("cib")) return;
        if (input.Value(FeatureSetName) == FeatureSet) input.SetAttributeValue(FeatureSetName, present.FeatureSet);
        var wasLowered = input.Value(SchemaName) == NewestSchema.Name && CibSchema.Find(present.SchemaName)?.CompareTo(NewestSchema) > 0;
        if (wasLowered) input.SetAttributeValue(SchemaName, present.SchemaName);
    }

    private static void ReplaceTime(XElement node, string name, string present, string absent)
    {
        if (node.Value(name) is [>= '0' and <= '9', ..] time) node.SetAttributeValue(name, time == "0" ? absent : present);
    }
}

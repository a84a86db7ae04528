using System.Xml.Linq;

namespace Mainstay.Operations.Records;

/// <summary>What routines change in the configuration.</summary>
internal static class RoutineEdits
{
    private const string PropertySet = "cluster_property_set";
    private const string AttributeSet = "instance_attributes";

    /// <summary>The value of a cluster property, or null.</summary>
    public static string? Property(XDocument cib, string name) =>
        CibTree.FindSection(cib, "crm_config") is { } section ? NvSetEditor.Value(section, PropertySet, name) : null;

    /// <summary>
    /// Sets a cluster property; an empty value removes it. Like the state of an agent, it gets a set of its own, which
    /// an export leaves out and pruning keeps.
    /// </summary>
    public static void SetProperty(XDocument cib, string name, string value)
    {
        var section = CibTree.Section(cib, "crm_config");
        if (Property(cib, name) is null && value.Length > 0)
        {
            var ids = new IdPool(cib);
            var id = ids.Take(name);
            section.Add(new XElement(PropertySet, new XAttribute("id", id), NvSetEditor.Pair(id, name, value, ids)));
            return;
        }

        Set(cib, section, PropertySet, name, new(name, value));
    }

    /// <summary>Sets a permanent attribute of a node, if the node still exists. An empty value removes it.</summary>
    public static void SetAttribute(XDocument cib, string node, string name, string value)
    {
        if (CibTree.Nodes(cib).FirstOrDefault(element => element.Text("uname") == node) is not { } owner) return;

        // A transient standby is the administrator's, so only a new value overrides it.
        if (value.Length > 0) NodeEdits.SetAttribute(cib, new IdPool(cib), owner, name, value);
        else Set(cib, owner, AttributeSet, NodeEdits.UsualSetId(owner), new(name, value));
    }

    /// <summary>Ends the standby that the routine has set. A standby of the administrator's stays.</summary>
    public static RoutineRecord EndStandby(RoutineRecord record, XDocument cib)
    {
        if (record.OwnsStandby) SetAttribute(cib, record.Node, "standby", "");
        return record with { OwnsStandby = false };
    }

    /// <summary>Gives a service, or its promoted role, a score on its former node.</summary>
    public static void Constrain(XDocument cib, ServicePlace place, string score) =>
        CibTree.Section(cib, "constraints").Add(new XElement(
            "rsc_location",
            new XAttribute("id", new IdPool(cib).Take(ReservedRecords.ConstraintPrefix + place.Id)),
            new XAttribute("rsc", place.Id),
            place.Promoted.Count > 0 ? new XAttribute("role", PromotedRole(cib)) : null,
            new XAttribute("node", place.Home!),
            new XAttribute("score", score)));

    /// <summary>Removes all that <see cref="Constrain"/> has added.</summary>
    public static void RemoveConstraints(XDocument cib) => ReservedRecords.Constraints(cib).Remove();

    // A routine must not raise the schema, and older schemas know only the older name.
    private static string PromotedRole(XDocument cib)
    {
        var schema = Cib.CibSchema.Find(cib.Root!.Text("validate-with"));
        return schema?.CompareTo(Cib.CibSchema.Find("pacemaker-3.7")!) < 0 ? "Master" : "Promoted";
    }

    private static void Set(XDocument cib, XElement owner, string kind, string id, KeyValuePair<string, string> pair)
    {
        var filled = owner.Elements(kind).Where(block => block.Id() == id && block.HasElements).ToList();
        NvSetEditor.Set(owner, kind, [pair], new IdPool(cib), id);
        filled.Where(block => !block.HasElements).Remove();
    }
}

using System.Xml.Linq;
using Mainstay.Configuration.Edits;
using CibBoolean = Mainstay.Cib.CibBoolean;

namespace Mainstay.Configuration.Checks;

/// <summary>An object that a draft adds or changes.</summary>
/// <param name="Element">The object in the draft.</param>
/// <param name="Old">Its former version, or null if all of its findings count as new.</param>
/// <param name="HasNewInheritance">Whether it has a template or references, and now comes to other values.</param>
internal sealed record ObjectChange(XElement Element, XElement? Old, bool HasNewInheritance)
{
    /// <summary>Whether the object is an unchanged clone whose primitives have changed.</summary>
    public bool IsOfMembers { get; private init; }

    /// <summary>
    /// Whether the agent has to be asked. That takes time, so a command that only stops or starts a resource asks none.
    /// </summary>
    public bool ConcernsAgent => Old is null || HasNewInheritance || HasOtherAgents(Old, Element)
        || !XNode.DeepEquals(AgentOutline(Old), AgentOutline(Element))
        || !AgentChecks.CloneOptions(Old).SequenceEqual(AgentChecks.CloneOptions(Element), StringComparer.Ordinal);

    /// <summary>Whether the object is a set of cluster properties or of defaults.</summary>
    public bool IsOptionSet => Element.Parent!.Name.LocalName is "crm_config" or "rsc_defaults" or "op_defaults";

    /// <summary>The changes in the order of the draft.</summary>
    public static List<ObjectChange> Between(CheckedCib? previous, CheckedCib next, CheckPolicy policy)
    {
        var changes = new List<ObjectChange>();
        foreach (var element in next.Objects)
        {
            var old = previous?.Counterpart(element);
            var hasNewInheritance = !policy.RepeatsOldFindings && old is not null && InheritsOtherValues(old, element);
            var change = new ObjectChange(element, old, hasNewInheritance);
            if (old is null || hasNewInheritance || !IsSame(old, element))
            {
                changes.Add(policy.RepeatsOldFindings && !change.IsOptionSet ? change with { Old = null } : change);
            }
            else if (HasOtherAgents(old, element))
            {
                changes.Add(change with { IsOfMembers = true });
            }
        }

        return changes;
    }

    private static bool HasOtherAgents(XElement old, XElement element) =>
        CibTree.IsClone(element) && !Agents(old).SequenceEqual(Agents(element), StringComparer.Ordinal);

    private static IEnumerable<string> Agents(XElement clone) =>
        CibTree.Primitives(clone).Select(primitive => $"{primitive.Id()} {ConfiguredAgent.AgentOf(primitive)}");

    private static bool IsSame(XElement old, XElement element) =>
        XNode.DeepEquals(old, element) || XNode.DeepEquals(Outline(old), Outline(element));

    /// <summary>A copy of an object in which only the ids stand for its members.</summary>
    private static XElement Outline(XElement element) => new(
        element.Name,
        element.Attributes(),
        CheckedCib.OwnChildren(element),
        element.Elements().Where(CibTree.IsResource).Select(member => new XElement("member", member.Attribute("id"))));

    /// <summary>The outline without the settings that no agent has a say in.</summary>
    private static XElement AgentOutline(XElement element)
    {
        var outline = Outline(element);
        outline.Descendants("meta_attributes").Remove();
        outline.Elements("utilization").Remove();

        // An invalid value stays, because the checks of operations have to see it.
        outline.Descendants("op").Attributes("enabled")
            .Where(enabled => CibBoolean.Parse(enabled.Value) is not null).Remove();
        return outline;
    }

    private static bool InheritsOtherValues(XElement old, XElement element) =>
        element.Name == "primitive" && element.Effective().HasReferences
        && !XNode.DeepEquals(AgentOutline(old.Effective().ToXml()), AgentOutline(element.Effective().ToXml()));
}

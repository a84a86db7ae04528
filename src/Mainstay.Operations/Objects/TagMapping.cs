using System.Xml.Linq;
using Mainstay.Api;

namespace Mainstay.Operations.Objects;

/// <summary>Tags.</summary>
internal sealed class TagMapping : ObjectMapping<TagDefinition>
{
    /// <inheritdoc/>
    public override IEnumerable<XElement> All(XDocument cib) => TagEdits.All(cib);

    /// <inheritdoc/>
    public override TagDefinition Read(XElement element) => new([.. TagEdits.Members(element)]);

    /// <inheritdoc/>
    public override XElement Create(ObjectDraft draft, string name) => draft.Add("tags", "tag", name);

    /// <inheritdoc/>
    public override void Update(ObjectDraft draft, XElement element, TagDefinition definition)
    {
        var members = DefinitionShape.Filled("members", definition.Members);
        DefinitionShape.RequireDistinct("members", members);
        var present = TagEdits.Members(element).ToList();
        if (present.SequenceEqual(members, StringComparer.Ordinal)) return;
        foreach (var id in members.Except(present, StringComparer.Ordinal))
        {
            if (CibTree.FindResource(draft.Cib, id) is not null) continue;
            throw CommandFailure.Of("api-resource-not-found", $"there is no resource '{id:id}'", ReportCategory.ValueInvalid);
        }

        element.ReplaceNodes(members.Select(id => new XElement("obj_ref", new XAttribute("id", id))));
    }

    /// <inheritdoc/>
    public override void Delete(ObjectDraft draft, XElement element)
    {
        TagEdits.RequireUnused(draft.Cib, element.Id());
        draft.Remove(element);
    }
}

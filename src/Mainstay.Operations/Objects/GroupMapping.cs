using System.Xml.Linq;
using Mainstay.Api;

namespace Mainstay.Operations.Objects;

/// <summary>Groups. A definition includes the members, so they never run apart between two requests.</summary>
internal sealed class GroupMapping : ObjectMapping<GroupDefinition>
{
    /// <inheritdoc/>
    public override IEnumerable<XElement> All(XDocument cib) =>
        CibTree.Resources(cib).Where(element => element.Name == "group");

    /// <inheritdoc/>
    public override GroupDefinition Read(XElement element) => new(
        [.. MembershipEdits.Members(element).Select(ResourceMapping.ReadPrimitive)],
        PairSets.Meta(element).Read(),
        element.Text("description"))
    {
        Id = element.Id(),
    };

    /// <inheritdoc/>
    public override XElement Create(ObjectDraft draft, string name) => draft.Add("resources", "group", name);

    /// <inheritdoc/>
    public override void Update(ObjectDraft draft, XElement element, GroupDefinition definition)
    {
        var wanted = DefinitionShape.Filled("members", definition.Members);
        DefinitionShape.RequireDistinct("members", wanted.Select(member => member.Id).OfType<string>());
        element.SetText("description", definition.Description);
        PairSets.Meta(element).Write(draft, definition.Meta);
        var members = new List<XElement>();
        foreach (var member in wanted)
        {
            var primitive = ContainerMembers.Adopt(draft, element, "primitive", member.Id);
            ResourceMapping.UpdatePrimitive(draft, primitive, member);
            members.Add(primitive);
        }

        ContainerMembers.Arrange(draft, element, members);
    }

    /// <inheritdoc/>
    public override void Delete(ObjectDraft draft, XElement element) => ContainerMembers.Delete(draft, element);
}

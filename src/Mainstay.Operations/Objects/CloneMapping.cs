using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;

namespace Mainstay.Operations.Objects;

/// <summary>Clones, also in the old form <c>master</c>.</summary>
internal sealed class CloneMapping : ObjectMapping<CloneDefinition>
{
    private const string Promotable = "promotable";
    private readonly GroupMapping _groups = new();

    /// <inheritdoc/>
    public override IEnumerable<XElement> All(XDocument cib) => CibTree.Resources(cib).Where(CibTree.IsClone);

    /// <inheritdoc/>
    public override CloneDefinition Read(XElement element)
    {
        var meta = PairSets.Meta(element).Read();
        meta?.Remove(Promotable);
        return new CloneDefinition(
            element.Element("primitive") is { } primitive ? ResourceMapping.ReadPrimitive(primitive) : null,
            element.Element("group") is { } group ? _groups.Read(group) : null,
            IsPromotable(element),
            meta is { Count: > 0 } ? meta : null,
            element.Text("description"))
        {
            Id = CibTree.Id(element),
        };
    }

    /// <inheritdoc/>
    public override XElement Create(ObjectDraft draft, string name) => draft.Add("resources", "clone", name);

    /// <inheritdoc/>
    public override void Update(ObjectDraft draft, XElement element, CloneDefinition definition)
    {
        DefinitionShape.RequireOneOf(("resource", definition.Resource), ("group", definition.Group));
        element.SetText("description", definition.Description);
        WriteMeta(draft, element, definition);
        XElement member;
        if (definition.Group is { } group)
        {
            member = ContainerMembers.Adopt(draft, element, "group", group.Id);
            _groups.Update(draft, member, group);
        }
        else
        {
            member = ContainerMembers.Adopt(draft, element, "primitive", definition.Resource!.Id);
            ResourceMapping.UpdatePrimitive(draft, member, definition.Resource);
        }

        ContainerMembers.Arrange(draft, element, [member]);
        TakeOverConstraints(draft, element, CibTree.Id(member));
    }

    /// <inheritdoc/>
    public override void Delete(ObjectDraft draft, XElement element) => ContainerMembers.Delete(draft, element);

    // The scheduler ignores a constraint that names the member of a clone, so cloning would silently switch it off.
    private static void TakeOverConstraints(ObjectDraft draft, XElement clone, string member)
    {
        if (CibTree.FindResource(draft.Before, member) is not { } old || CibTree.Parent(old) is not null) return;
        var changed = new List<string>();
        foreach (var constraint in CibTree.Configuration(draft.Cib).Elements("constraints").Elements())
        {
            var references = CibTree.ResourceReferences(constraint).Where(side => side.Value == member).ToList();
            references.ForEach(reference => reference.Value = CibTree.Id(clone));
            if (references.Count > 0) changed.Add(CibTree.Id(constraint));
        }

        if (changed.Count == 0) return;
        draft.Warnings.Add(Report.Warning(
            "clone-takes-constraints",
            $"these constraints now name the clone '{CibTree.Id(clone):clone}' in place of '{member:id}': "
            + $"{Message.Join(ListStyle.Commas, changed):constraints}"));
    }

    private static string? PromotableText(XElement clone) => PairSets.Meta(clone).Read()?.GetValueOrDefault(Promotable);

    private static bool IsPromotable(XElement clone) =>
        clone.Name == "master" || CibBoolean.IsTrue(PromotableText(clone.Effective().ToXml()));

    private static void WriteMeta(ObjectDraft draft, XElement clone, CloneDefinition definition)
    {
        var meta = new Dictionary<string, string>(definition.Meta?.AsEnumerable() ?? [], StringComparer.Ordinal);
        if (meta.ContainsKey(Promotable))
        {
            throw DefinitionShape.Invalid(Message.Of(
                "definition-promotable-in-meta", "'promotable' is a member of the clone itself, not of its 'meta'"));
        }

        var isPromotable = definition.Promotable ?? false;
        if (isPromotable == IsPromotable(clone))
        {
            if (PromotableText(clone) is { } text) meta[Promotable] = text;
        }
        else
        {
            clone.Name = "clone";
            if (isPromotable) meta[Promotable] = "true";
        }

        PairSets.Meta(clone).Write(draft, meta);
        if (!isPromotable && IsPromotable(clone)) SharedSettings.TrySet(clone, "meta_attributes", Promotable, "false", draft.Ids.Take);
    }
}

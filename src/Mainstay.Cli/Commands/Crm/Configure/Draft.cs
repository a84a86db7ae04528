using System.Xml.Linq;
using Mainstay.Operations.Definitions;
using CibSchema = Mainstay.Cib.CibSchema;

namespace Mainstay.Cli.Commands.Crm.Configure;

/// <summary>A configuration while it is edited: its objects by name, and the ids in use. Nothing here is written anywhere.</summary>
internal sealed class Draft
{
    private readonly Dictionary<string, XElement> _objects = new(StringComparer.Ordinal);
    private readonly HashSet<string> _ids = new(StringComparer.Ordinal);

    /// <summary>A draft that begins as a CIB.</summary>
    public Draft(XDocument cib)
        : this(cib, new XDocument(cib))
    {
    }

    private Draft(XDocument original, XDocument cib)
    {
        Original = original;
        Cib = cib;
        foreach (var element in Objects) Register(element);
    }

    /// <summary>The CIB as it was read.</summary>
    public XDocument Original { get; }

    /// <summary>The CIB as it is to be.</summary>
    public XDocument Cib { get; }

    /// <summary>Its <c>configuration</c>.</summary>
    public XElement Configuration => CibTree.Configuration(Cib);

    /// <summary>All objects, in the order of the document.</summary>
    public IEnumerable<XElement> Objects => CrmObject.All(Configuration);

    /// <summary>The constraints.</summary>
    public IEnumerable<XElement> Constraints => Configuration.Elements("constraints").Elements();

    /// <summary>The names of the nodes.</summary>
    public IReadOnlyList<string> NodeNames => [.. CibTree.Nodes(Cib).Attributes("uname").Select(name => name.Value)];

    /// <summary>Gives ids to parts.</summary>
    public PartIds Ids => new(_ids);

    /// <summary>Whether there is anything to commit.</summary>
    public bool IsChanged => Cib.Root!.Text("validate-with") != Original.Root!.Text("validate-with")
        || !Filled(Configuration).SequenceEqual(Filled(CibTree.Configuration(Original)), XNode.EqualityComparer);

    /// <summary>Whether the schema is Pacemaker 3's, which has no <c>master</c> and one rule in a location.</summary>
    public bool HasNewSchema => CibSchema.Find(Cib.Root!.Text("validate-with")) is { Major: >= 4 };

    /// <summary>Another draft in the same state, for a change that is made whole or not at all.</summary>
    public Draft Copy()
    {
        var copy = new XDocument(Cib);
        ValueWish.Copy(Cib, copy);
        return new Draft(Original, copy);
    }

    /// <summary>The object of a name; a node also by its host name.</summary>
    public XElement? Find(string name) => _objects.GetValueOrDefault(name) ?? _objects.GetValueOrDefault("acl_target:" + name)
        ?? _objects.GetValueOrDefault("acl_group:" + name) ?? _objects.GetValueOrDefault("node:" + name) ?? FindNode(name);

    /// <summary>A node by its host name.</summary>
    public XElement? FindNode(string? name) => CibTree.Nodes(Cib).FirstOrDefault(node => node.Text("uname") == name);

    /// <summary>The object that a definition means, if it is there already.</summary>
    public XElement? Counterpart(XElement element) => element.Name == "node" && element.Attribute("id") is null
        ? FindNode(element.Text("uname"))
        : _objects.GetValueOrDefault(CrmObject.Key(element));

    /// <summary>The object of a name.</summary>
    /// <exception cref="CommandFailure">There is none.</exception>
    public XElement Require(string name) => Find(name) ?? throw CommandFailure.Of(
        "object-not-found", $"object {name:id} does not exist{Hint(name):hint}", ReportCategory.NotFound);

    /// <summary>A resource.</summary>
    /// <exception cref="CommandFailure">There is none.</exception>
    public XElement Resource(string id) => Find(id) is { } found && CibTree.IsResource(found)
        ? found
        : throw CommandFailure.Of(
            "resource-not-found",
            $"Resource not found: "
            + $"{id:id}{Suggestion.For(id, CibTree.Resources(Cib).Select(resource => resource.Id())):hint}",
            ReportCategory.NotFound);

    /// <summary>The nearest name of an object, in brackets, or nothing.</summary>
    public Message? Hint(string name) =>
        Suggestion.For(name, Objects.Select(element => element.Text("uname") ?? CrmObject.Name(element)));

    /// <summary>Whether an object or a part has the id.</summary>
    public bool HasId(string id) => _ids.Contains(id);

    /// <summary>The objects that are new or differ from what was read.</summary>
    public List<XElement> Changed()
    {
        var before = new Dictionary<string, XElement>(StringComparer.Ordinal);
        foreach (var element in CrmObject.All(CibTree.Configuration(Original))) before[CrmObject.Key(element)] = element;
        return [.. Objects.Where(element => before.GetValueOrDefault(CrmObject.Key(element)) is not { } old
            || !XNode.DeepEquals(ObjectSyntax.Definition(old), ObjectSyntax.Definition(element)))];
    }

    /// <summary>Puts an object at the end of its section.</summary>
    public void Add(XElement element)
    {
        var section = CrmObject.Section(element);
        if (element.Parent is not null) element.Remove();
        if (section == "configuration") Configuration.Elements(element.Name).Remove();
        (section == "configuration" ? Configuration : CibTree.Section(Cib, section)).Add(element);
        Register(element);
    }

    /// <summary>Takes an object out; its members stay, in its place.</summary>
    public void Remove(XElement element)
    {
        Forget(element);
        foreach (var member in element.Elements().Where(CibTree.IsResource).ToList())
        {
            member.Remove();
            CibTree.Outermost(element).AddBeforeSelf(member);
        }

        var section = element.Parent!;
        element.Remove();

        // Older schemas allow none of these empty.
        if (section is { HasElements: false, Name.LocalName: "tags" or "acls" or "alerts" }) section.Remove();
    }

    /// <summary>Changes an object in place; parts that it gets are given ids.</summary>
    public void Change(XElement element, Action change)
    {
        Forget(element);
        try
        {
            change();
        }
        finally
        {
            Register(element);
        }
    }

    /// <summary>Lets an object have what another has; its members stay where they are.</summary>
    public void Redefine(XElement element, XElement definition)
    {
        PartIds.Inherit(element, definition);
        Change(element, () =>
        {
            var members = element.Elements().Where(CibTree.IsResource).ToList();
            element.ReplaceAll(
                definition.Attributes(), definition.Nodes().Where(node => node is not XElement part || !CrmObject.IsMember(part)));
            element.Add(members);
        });
    }

    private static IEnumerable<XNode> Filled(XElement configuration) => configuration.Elements().Where(section => section.HasElements);

    private void Register(XElement element)
    {
        _objects[CrmObject.Key(element)] = element;
        Ids.Complete(element);
    }

    private void Forget(XElement element)
    {
        _objects.Remove(CrmObject.Key(element));
        _ids.ExceptWith(PartIds.Of(element));
    }
}

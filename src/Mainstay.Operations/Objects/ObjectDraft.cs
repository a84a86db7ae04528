using System.Xml.Linq;

namespace Mainstay.Operations.Objects;

/// <summary>A copy of the CIB in which one object is written.</summary>
internal sealed class ObjectDraft(XDocument before)
{
    private IdPool? _ids;

    /// <summary>The CIB as it is to be.</summary>
    public XDocument Cib { get; } = new(before);

    /// <summary>Whether members that leave a container stay as resources of their own.</summary>
    public bool KeepsMembers { get; init; }

    /// <summary>The CIB as it was.</summary>
    public XDocument Before => before;

    /// <summary>What the caller has to know about the edit.</summary>
    public List<Report> Warnings { get; } = [];

    /// <summary>The ids in use.</summary>
    public IdPool Ids => _ids ??= new IdPool(Cib);

    /// <summary>An element with an id that the caller has chosen.</summary>
    /// <exception cref="CommandFailure">The id is malformed, or another element has it.</exception>
    public XElement Named(string element, string id)
    {
        if (CibTree.CheckId(id, "id") is { } malformed)
        {
            throw new CommandFailure(malformed with { Category = ReportCategory.ValueInvalid });
        }

        if (Ids.Contains(id))
        {
            throw CommandFailure.Of(
                "object-id-taken",
                $"'{id:id}' is the id of a {CibTree.FindById(Cib, id)?.Name:element} element: choose another name",
                ReportCategory.AlreadyExists);
        }

        return new XElement(element, new XAttribute("id", Ids.Take(id)));
    }

    /// <summary>An element with the first free id that is made from a proposal.</summary>
    public XElement Part(string element, string proposal) =>
        new(element, new XAttribute("id", Ids.Take(CibTree.CleanId(proposal))));

    /// <summary>Adds a new object at the end of a section.</summary>
    public XElement Add(string section, string element, string id)
    {
        var added = Named(element, id);
        CibTree.Section(Cib, section).Add(added);
        return added;
    }

    /// <summary>Removes an element that is no resource, with the permissions and tags that name it.</summary>
    public void Remove(XElement element)
    {
        var parent = element.Parent!;
        new ReferenceRemoval(Cib).Remove(element.Id());
        element.Remove();

        // Older schemas allow none of these empty.
        if (parent is { HasElements: false, Name.LocalName: "alerts" or "fencing-topology" or "operations" })
        {
            parent.Remove();
        }

        _ids = null;
    }
}

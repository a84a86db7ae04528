using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Operations.Changes;

namespace Mainstay.Operations.Objects;

/// <summary>The objects of one collection: where they are in the CIB, and how they map to their definitions.</summary>
/// <remarks>
/// A mapping edits an element in place and touches only what its definition can express. So the other parts of the
/// element stay, and a definition that is already there leaves the document exactly as it was.
/// </remarks>
internal abstract class ObjectMapping<T>
    where T : ObjectDefinition
{
    /// <summary>The elements of all objects.</summary>
    public abstract IEnumerable<XElement> All(XDocument cib);

    /// <summary>The name of an object in its path.</summary>
    public virtual string NameOf(XElement element) => element.Id();

    /// <summary>The element of an object; null if the collection has none of that name.</summary>
    public XElement? Find(XDocument cib, string name) => All(cib).FirstOrDefault(element => NameOf(element) == name);

    /// <summary>The definition of an object.</summary>
    public abstract T Read(XElement element);

    /// <summary>Adds an element that has only its name.</summary>
    public abstract XElement Create(ObjectDraft draft, string name);

    /// <summary>Gives an element a definition.</summary>
    public abstract void Update(ObjectDraft draft, XElement element, T definition);

    /// <summary>Creates an object, or replaces its whole definition.</summary>
    public void Put(ObjectDraft draft, string name, T definition)
    {
        var element = Find(draft.Cib, name) ?? Create(draft, name);
        Update(draft, element, definition);
        draft.Warnings.AddRange(ResourceHolds.FindEndedMaintenance(draft.Before, element));
    }

    /// <summary>Removes an object with the references to it.</summary>
    public virtual void Delete(ObjectDraft draft, XElement element) => draft.Remove(element);
}

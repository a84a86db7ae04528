using System.Xml.Linq;

namespace Mainstay.Configuration.Edits;

/// <summary>A mention of an object that was removed with the object.</summary>
/// <param name="Id">The id that was mentioned.</param>
/// <param name="Holder">The constraint, tag, fencing level, ACL role or ACL user that mentioned it.</param>
/// <param name="Container">The resource set that mentioned it, or else the holder.</param>
/// <param name="EndsHolder">Whether the holder had no meaning without it and was removed too.</param>
public sealed record RemovedReference(string Id, XElement Holder, XElement Container, bool EndsHolder);

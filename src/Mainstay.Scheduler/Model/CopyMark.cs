using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>
/// The manager's word that a resource may be active on a node, whatever that node's history says. Pacemaker has no such mark.
/// </summary>
/// <param name="Resource">The resource, by its id in the history.</param>
/// <param name="IsPromoted">Whether the copy may be promoted.</param>
/// <param name="OldName">The deleted resource under whose name the service may still run; otherwise null.</param>
public sealed record CopyMark(string Resource, bool IsPromoted = false, string? OldName = null)
{
    /// <summary>The child of a <c>node_state</c> that holds the node's marks.</summary>
    public const string ListElement = "possible_copies";

    private const string Element = "possible_copy";

    /// <summary>The mark as the status shows it.</summary>
    public XElement ToXml()
    {
        var element = new XElement(Element, new XAttribute("rsc", Resource));
        element.SetAttributeValue("promoted", IsPromoted ? "true" : null);
        element.SetAttributeValue("old-name", OldName);
        return element;
    }

    /// <summary>Removes the marks of a resource, once its history says whether it is active on the node.</summary>
    internal static void Remove(XElement nodeState, string resource) => nodeState.Elements(ListElement).Elements(Element)
        .Where(element => (element.Value("old-name") ?? element.Value("rsc")) == resource)
        .Remove();

    internal static IEnumerable<CopyMark> ReadAll(XElement nodeState) => nodeState.Elements(ListElement).Elements(Element)
        .Select(element => new CopyMark(
            element.Value("rsc") ?? "", CibBoolean.IsTrue(element.Value("promoted")), element.Value("old-name")));
}

/// <summary>A possible copy that no probe can rule out. The manager starts or promotes its resource nowhere else.</summary>
/// <param name="Resource">The resource that waits, or one instance of its clone.</param>
/// <param name="Node">The node on which it may be active.</param>
/// <param name="Mark">The manager's mark.</param>
public sealed record AwaitedCopy(ClusterResource Resource, ClusterNode Node, CopyMark Mark);

using System.Xml.Linq;
using Mainstay.Reports;

namespace Mainstay.Cib;

/// <summary>What is wrong with a resource that this release cannot run.</summary>
public enum UnsupportedKind
{
    /// <summary><c>ocf:pacemaker:remote</c>: a connection to a remote node.</summary>
    RemoteNode,

    /// <summary><c>remote-node</c>: a resource that is a guest node.</summary>
    GuestNode,

    /// <summary>A bundle with a resource inside, which would run on a guest node.</summary>
    BundledResource,
}

/// <summary>
/// The one place that knows what a configuration may hold and the cluster cannot do yet: new ones are refused, those of an imported or
/// stored configuration are kept and told of.
/// </summary>
/// <param name="Id">The resource's id.</param>
/// <param name="Kind">Why it is not supported.</param>
/// <param name="Cause">The element that makes it so: the primitive, the <c>nvpair</c>, or the primitive inside the bundle.</param>
public sealed record UnsupportedResource(string Id, UnsupportedKind Kind, XElement Cause)
{
    /// <summary>What is not supported, and what to do.</summary>
    public string Message => Detail.Text;

    /// <summary>The same with a code.</summary>
    public Message Detail => Kind switch
    {
        UnsupportedKind.RemoteNode => Mainstay.Reports.Message.Of(
            "remote-node-unsupported",
            $"resource '{Id:id}' is a remote node, and remote nodes are not supported: make its host a member of the "
            + $"cluster instead"),
        UnsupportedKind.GuestNode => Mainstay.Reports.Message.Of(
            "guest-node-unsupported",
            $"resource '{Id:id}' is a guest node (remote-node={Cause.Value("value"):node}), and guest nodes are not "
            + $"supported: leave out 'remote-node', and let the guest start its services itself"),
        _ => Mainstay.Reports.Message.Of(
            "bundled-resource-unsupported",
            $"bundle '{Id:id}' has the resource '{Cause.Id():resource}' inside, which is not supported: "
            + $"leave it out, and let the image start the service"),
    };

    /// <summary>Whether a message is the <see cref="Detail"/> of such a resource.</summary>
    public static bool IsRefusal(Message message) =>
        message.Code is "remote-node-unsupported" or "guest-node-unsupported" or "bundled-resource-unsupported";

    /// <summary>Finds them, in document order.</summary>
    /// <param name="resources">The <c>resources</c> element, or anything with resources in it.</param>
    public static IReadOnlyList<UnsupportedResource> Find(XElement? resources)
    {
        var found = new List<UnsupportedResource>();
        var templates = (resources?.Descendants("template") ?? []).Where(IsRemote).Select(template => template.Id())
            .ToHashSet(StringComparer.Ordinal);
        foreach (var element in resources?.DescendantsAndSelf() ?? [])
        {
            if (element.Is("primitive") && (element.Value("template") is { } template ? templates.Contains(template) : IsRemote(element)))
            {
                found.Add(new UnsupportedResource(element.Id() ?? "", UnsupportedKind.RemoteNode, element));
            }
            else if (element.Is("nvpair") && element.Value("name") == "remote-node" && element.Parent is { Parent: { } owner } set
                && set.Is("meta_attributes"))
            {
                found.Add(new UnsupportedResource(owner.Id() ?? "", UnsupportedKind.GuestNode, element));
            }

            if (element.Is("bundle") && element.Element("primitive") is { } inside)
            {
                found.Add(new UnsupportedResource(element.Id() ?? "", UnsupportedKind.BundledResource, inside));
            }
        }

        return found;
    }

    /// <summary>What a change would add of them.</summary>
    /// <param name="before">The <c>resources</c> element as it is.</param>
    /// <param name="after">The <c>resources</c> element as it would be.</param>
    public static IReadOnlyList<UnsupportedResource> Added(XElement? before, XElement? after)
    {
        var found = Find(after);
        if (found.Count == 0) return found;
        var known = Find(before).Select(one => (one.Id, one.Kind)).ToHashSet();
        return [.. found.Where(one => !known.Contains((one.Id, one.Kind)))];
    }

    private static bool IsRemote(XElement agent) =>
        agent.Value("type") == "remote" && agent.Value("provider") == "pacemaker" && agent.Value("class") == "ocf";
}

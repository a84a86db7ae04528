using System.Xml.Linq;
using Mainstay.Reports;

namespace Mainstay.Cib;

/// <summary>The nodes that a configuration names, with its remote nodes and guests.</summary>
/// <param name="configuration">The <c>configuration</c> element.</param>
public sealed class KnownNodes(XElement configuration)
{
    /// <summary>Whether the configuration names no node, as a new file does.</summary>
    public bool IsEmpty => Names.Count == 0;

    /// <summary>The number of the nodes that are members of the ring.</summary>
    public int MemberCount => Names.Count(name => !IsRemote(name));

    private IEnumerable<XElement> Nodes => configuration.Elements("nodes").Elements("node");

    private SortedSet<string> Names => field ??= new SortedSet<string>(
        Nodes.Attributes("uname").Select(name => name.Value).Concat(RemoteNames), StringComparer.OrdinalIgnoreCase);

    private SortedSet<string> RemoteNames => field ??= new SortedSet<string>(
        RemoteNodeNames(configuration.Element("resources")), StringComparer.Ordinal);

    private ILookup<string, string> NamesByNumber => field ??= Names.ToLookup(Digits, StringComparer.Ordinal);

    private HashSet<string> AttributeNames => field ??= Nodes.Descendants("nvpair").Attributes("name")
        .Select(name => name.Value).ToHashSet(StringComparer.Ordinal);

    /// <summary>Whether a node has this name, in any case.</summary>
    public bool Contains(string name) => Names.Contains(name);

    /// <summary>Whether a resource defines a remote node or a guest of this name.</summary>
    public bool IsRemote(string name) => RemoteNames.Contains(name);

    /// <summary>Whether a node has a permanent attribute of this name.</summary>
    public bool HasAttribute(string name) => AttributeNames.Contains(name);

    /// <summary>
    /// The only node whose name may have been mistyped as this one, or null. A name with another number or with one
    /// letter in place of another is not a slip: neighbouring hosts differ in that way.
    /// </summary>
    public string? Resembling(string name)
    {
        var candidates = NamesByNumber[Digits(name)].Where(node => IsSlip(name, node)).ToList();
        return candidates is [var only] ? only : null;
    }

    private static bool IsSlip(string name, string node)
    {
        if (Suggestion.ForNode(name, [node]) is not null) return true;
        var isOneLetterApart = Math.Abs(name.Length - node.Length) == 1
            && name.Except(node).Count() + node.Except(name).Count() <= 1;
        var isRearranged = name.Order().SequenceEqual(node.Order());
        return (isOneLetterApart || isRearranged) && Suggestion.Nearest(name, [node]) is not null;
    }

    private static string Digits(string name) => string.Concat(name.Split('.')[0].Where(char.IsAsciiDigit));

    private static IEnumerable<string> RemoteNodeNames(XElement? resources)
    {
        var connections = EffectiveResource.Primitives(resources).Where(primitive => primitive.Type == "remote");
        var guests = (resources?.Descendants("nvpair") ?? []).Where(pair => pair.Value("name") == "remote-node");
        return connections.Select(connection => connection.Id).Concat(guests.Attributes("value").Select(name => name.Value));
    }
}

namespace Mainstay.Manager.Core;

/// <summary>
/// A node's attributes as the CIB shows them. Private attributes are hidden, and dampened attributes have their last
/// written values.
/// </summary>
internal static class ShownAttributes
{
    public static OrdinalMap<NodeAttribute> Of(StateSnapshot data, NodeRecord node)
    {
        var shown = new OrdinalMap<NodeAttribute>();
        foreach (var (name, attribute) in node.Attributes)
        {
            if (!attribute.IsPrivate) shown[name] = attribute;
        }

        foreach (var (name, dampening) in data.Dampenings)
        {
            if (!dampening.Shown.TryGetValue(node.Id, out var written)) continue;
            shown.Remove(name);
            if (written is not null) shown[name] = written;
        }

        return shown;
    }

    /// <summary>
    /// Applies edited attributes. An attribute that was not edited keeps its value and any pending dampened change.
    /// </summary>
    public static void Replace(StateSnapshot data, NodeRecord node, OrdinalMap<NodeAttribute> edited)
    {
        var shown = Of(data, node);
        foreach (var name in shown.Keys.Union(edited.Keys, StringComparer.Ordinal).ToList())
        {
            var wanted = edited.GetValueOrDefault(name);
            if (wanted == shown.GetValueOrDefault(name)) continue;
            if (node.Attributes.TryGetValue(name, out var present) && present.IsPrivate) continue;
            if (data.Dampenings.TryGetValue(name, out var dampening)) dampening.Shown.Remove(node.Id);
            if (wanted is null) node.Attributes.Remove(name);
            else node.Attributes[name] = wanted;
        }
    }
}

using System.Xml.Linq;

namespace Mainstay.Configuration.Edits;

/// <summary>Writing of nvsets: <c>instance_attributes</c>, <c>meta_attributes</c>, <c>utilization</c>,
/// <c>cluster_property_set</c>.</summary>
public static class NvSetEditor
{
    /// <summary>The first block of that kind that holds its pairs itself, or <see langword="null"/>.</summary>
    public static XElement? Find(XElement owner, string kind) =>
        owner.Elements(kind).FirstOrDefault(e => e.Attribute("id-ref") is null);

    /// <summary>The first value that is written under a name. <see cref="CibTree.Effective"/> gives the one that applies.</summary>
    public static string? Value(XElement owner, string kind, string name) =>
        owner.Elements(kind).Elements("nvpair").FirstOrDefault(p => p.Text("name") == name)?.Text("value");

    /// <summary>
    /// Sets pairs where they take effect, which is usually the first block of that kind. An empty value removes the name from all
    /// blocks (spec/cli-pcs.md section 2). Each pair is noted as a <see cref="ValueWish"/>, so the checks read it back.
    /// </summary>
    /// <param name="owner">The element that holds the block.</param>
    /// <param name="kind">Name of the block's element.</param>
    /// <param name="pairs">Names and values, in the order to write them.</param>
    /// <param name="ids">The ids in use.</param>
    /// <param name="blockId">Id of a block that is made; default <c>OWNER-KIND</c>.</param>
    public static void Set(
        XElement owner,
        string kind,
        IEnumerable<KeyValuePair<string, string>> pairs,
        IdPool ids,
        string? blockId = null)
    {
        foreach (var (name, value) in pairs)
        {
            Write(owner, kind, name, value, ids, blockId);
            new ValueWish(kind, name, value.Length == 0 ? null : value).NoteOn(owner);
        }
    }

    /// <summary>As <see cref="Set"/>, but a new block comes before all else in its owner.</summary>
    public static void SetInFront(
        XElement owner, string kind, IEnumerable<KeyValuePair<string, string>> pairs, IdPool ids)
    {
        // In front of a referenced set, the new one would lose its precedence.
        var wasThere = owner.Element(kind) is not null;
        Set(owner, kind, pairs, ids);
        if (wasThere || Find(owner, kind) is not { } made) return;
        made.Remove();
        owner.AddFirst(made);
    }

    /// <summary>Pairs in the order of their names, in which new ones are written.</summary>
    public static IEnumerable<KeyValuePair<string, string>> ByName(
        this IEnumerable<KeyValuePair<string, string>> pairs) =>
        pairs.OrderBy(pair => pair.Key, StringComparer.Ordinal);

    /// <summary>A pair with its usual id.</summary>
    public static XElement Pair(string blockId, string name, string value, IdPool ids) =>
        new(
            "nvpair",
            new XAttribute(
                "id", ids.Take($"{blockId}-{CibTree.CleanId(name) switch { "" => "attribute", var clean => clean }}")),
            new XAttribute("name", name),
            new XAttribute("value", value));

    /// <summary>All pairs of the blocks of that kind that hold pairs themselves.</summary>
    public static IEnumerable<KeyValuePair<string, string>> Pairs(XElement block) =>
        block.Elements("nvpair")
            .Where(p => p.Text("name") is not null)
            .Select(p => KeyValuePair.Create(p.Text("name")!, p.Text("value") ?? ""));

    /// <summary>As <see cref="Set"/>, for a step of an edit that notes its wish itself.</summary>
    internal static void Write(XElement owner, string kind, string name, string value, IdPool ids, string? blockId = null)
    {
        var isDone = value.Length == 0
            ? SharedSettings.TryRemove(owner, kind, name, ids)
            : SharedSettings.TrySet(owner, kind, name, value, ids.Take) is not null;
        if (isDone) return;

        var block = Find(owner, kind);
        var existing = block?.Elements("nvpair").Where(p => p.Text("name") == name).ToList() ?? [];
        if (value.Length == 0)
        {
            existing.Remove();
            return;
        }

        if (existing.Count > 0)
        {
            existing[0].SetAttributeValue("value", value);
            existing.Skip(1).Remove();
            return;
        }

        if (block is null)
        {
            block = new XElement(kind, new XAttribute("id", ids.Take(blockId ?? $"{owner.Id()}-{kind}")));
            owner.Add(block);
        }

        block.Add(Pair(block.Id(), name, value, ids));
    }
}

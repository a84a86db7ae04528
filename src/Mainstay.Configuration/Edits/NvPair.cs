using System.Xml.Linq;

namespace Mainstay.Configuration.Edits;

/// <summary>A name and a value in a set of the CIB.</summary>
/// <param name="Id">The id of the pair.</param>
/// <param name="SetId">The id of the set that holds the pair.</param>
/// <param name="Name">The name.</param>
/// <param name="Value">The value.</param>
public sealed record NvPair(string Id, string SetId, string Name, string Value)
{
    /// <summary>The score that the set is written with, or null.</summary>
    public string? SetScore { get; init; }

    /// <summary>Reads an <c>nvpair</c> element that is in its set.</summary>
    public static NvPair Of(XElement pair) =>
        new(pair.Id(), pair.Parent!.Id(), pair.Text("name") ?? "", pair.Text("value") ?? "");

    /// <summary>A value that has no element in the CIB, such as a default.</summary>
    public static NvPair Unplaced(string name, string value) => new("", "", name, value);

    /// <summary>The id of a new pair. A dot replaces each character that an id cannot have.</summary>
    public static string NewId(string setId, string name) => string.Concat($"{setId}-{name}".Select(IdCharacter));

    /// <summary>A set with this pair alone, to be merged into the set's owner.</summary>
    /// <param name="kind">The name of the set's element.</param>
    public XElement ToSet(string kind)
    {
        var pair = new XElement(
            "nvpair", new XAttribute("id", Id), new XAttribute("name", Name), new XAttribute("value", Value));
        return new XElement(kind, new XAttribute("id", SetId), SetScore is null ? null : new XAttribute("score", SetScore), pair);
    }

    /// <summary>A resource with this pair alone, to be merged into the section <c>resources</c>.</summary>
    /// <param name="resource">The resource that gets the pair.</param>
    /// <param name="kind">The name of the set's element.</param>
    public XElement ToResource(XElement resource, string kind) =>
        new(resource.Name, new XAttribute("id", resource.Id()), ToSet(kind));

    private static char IdCharacter(char character) =>
        char.IsAsciiLetterOrDigit(character) || character is '-' or '_' or '.' ? character : '.';
}

using System.Xml.Linq;

namespace Mainstay.Configuration.Edits;

/// <summary>
/// A value that an edit has set or removed. The edit notes it on the element that owns the sets, and the checks of the draft
/// read the value back. A command that has changed nothing is thus checked too.
/// </summary>
/// <param name="Kind">The name of the sets' element.</param>
/// <param name="Name">The name of the value.</param>
/// <param name="Value">The value, or null if the name is removed.</param>
public sealed record ValueWish(string Kind, string Name, string? Value)
{
    /// <summary>Whether the command exists only to have this effect, as <c>node unstandby</c> does, and so fails without it.</summary>
    public bool IsPurpose { get; init; }

    /// <summary>The wishes for an owner, in the order of the edits.</summary>
    public static IEnumerable<ValueWish> Of(XElement owner) => owner.Annotations<ValueWish>();

    /// <summary>Gives a copy of a draft the wishes of its original.</summary>
    public static void Copy(XDocument original, XDocument copy)
    {
        foreach (var (owner, counterpart) in original.Descendants().Zip(copy.Descendants()))
        {
            foreach (var wish in Of(owner)) counterpart.AddAnnotation(wish);
        }
    }

    /// <summary>Notes the wish. It replaces an earlier one for the same value.</summary>
    public void NoteOn(XElement owner)
    {
        var others = Of(owner).Where(wish => wish.Kind != Kind || wish.Name != Name).ToList();
        owner.RemoveAnnotations<ValueWish>();
        foreach (var wish in others.Append(this)) owner.AddAnnotation(wish);
    }
}

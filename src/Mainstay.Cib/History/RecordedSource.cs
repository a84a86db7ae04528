using System.Xml.Linq;

namespace Mainstay.Cib;

/// <summary>
/// Reads the attributes of a recorded resource or operation. They stand in an <see cref="XElement"/>, in an
/// <see cref="IRecordedAttributes"/>, or at a position of a UTF-8 text.
/// </summary>
internal static class RecordedSource
{
    public static string? Value(object source, int position, string attribute) => source switch
    {
        byte[] text => PackedText.Value(text, position, attribute),
        XElement element => element.Value(attribute),
        _ => ((IRecordedAttributes)source).ValueOf(attribute),
    };

    /// <summary>A new element with these attributes, and without content.</summary>
    public static XElement ToElement(object source, int position, XName name)
    {
        if (source is XElement element) return new XElement(name, element.Attributes());
        var made = new XElement(name);
        if (source is byte[] text)
        {
            foreach (var (attribute, value) in PackedText.All(text, position)) made.Add(new XAttribute(attribute, value));
            return made;
        }

        var values = (IRecordedAttributes)source;
        foreach (var attribute in values.Names)
        {
            if (values.ValueOf(attribute) is { } value) made.Add(new XAttribute(attribute, value));
        }

        return made;
    }
}

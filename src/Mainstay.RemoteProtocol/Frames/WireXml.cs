using System.Globalization;
using System.Text;
using System.Xml;
using System.Xml.Linq;

namespace Mainstay.RemoteProtocol;

/// <summary>The XML inside a frame: no declaration, no indentation, and a closing zero byte.</summary>
public static class WireXml
{
    /// <summary>A CIB inside a proxy's envelope is some twenty levels deep.</summary>
    private const int DepthMax = 100;

    /// <summary>The framework checks each attribute of an element against all earlier ones, which takes quadratic time.</summary>
    private const int AttributesMax = 4096;

    private static readonly XmlReaderSettings s_reading = new()
    {
        DtdProcessing = DtdProcessing.Prohibit,
        XmlResolver = null,
        CheckCharacters = false,
    };

    /// <summary>Reads a document. Characters that XML forbids are replaced, because agents print anything.</summary>
    /// <exception cref="InvalidDataException">The bytes are not valid XML, or exceed a limit.</exception>
    public static XElement Parse(ReadOnlySpan<byte> bytes)
    {
        var text = Clean(Encoding.UTF8.GetString(bytes.TrimEnd((byte)0)));
        try
        {
            CheckLimits(text);
            using var reader = XmlReader.Create(new StringReader(text), s_reading);
            var root = XElement.Load(reader);
            if (text.Contains("&#", StringComparison.Ordinal)) CleanReferences(root);
            return root;
        }
        catch (Exception error) when (error is XmlException or ArgumentException or InvalidOperationException)
        {
            throw new InvalidDataException($"a frame holds no usable XML: {Clean(error.Message)}", error);
        }
    }

    /// <summary>Writes a document.</summary>
    public static byte[] Print(XElement document) => Encoding.UTF8.GetBytes(document.ToString(SaveOptions.DisableFormatting) + '\0');

    /// <summary>Replaces the characters that XML cannot hold.</summary>
    public static string Clean(string text)
    {
        var isPlain = !text.AsSpan().ContainsAnyExceptInRange(' ', '\ud7ff');
        if (isPlain) return text;
        var clean = new StringBuilder(text.Length);
        foreach (var rune in text.EnumerateRunes())
        {
            if (!rune.IsBmp) clean.Append(rune);
            else clean.Append(XmlConvert.IsXmlChar((char)rune.Value) ? (char)rune.Value : '\ufffd');
        }

        return clean.ToString();
    }

    /// <summary>The value of an attribute, or null.</summary>
    public static string? Text(this XElement element, string name) => element.Attribute(name)?.Value;

    /// <summary>The value of an attribute as a number; null if it is missing or no number.</summary>
    public static long? Number(this XElement element, string name) =>
        long.TryParse(element.Text(name), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>The value of an attribute as a number that is not negative; 0 if it is missing or no number.</summary>
    public static int Count(this XElement element, string name) => (int)Math.Clamp(element.Number(name) ?? 0, 0, int.MaxValue);

    /// <summary>
    /// Creates an attribute, or returns null for a null value. Element constructors ignore null content.
    /// </summary>
    public static XAttribute? Optional(string name, object? value) => value is null ? null : new XAttribute(name, value);

    private static void CheckLimits(string text)
    {
        using var reader = XmlReader.Create(new StringReader(text), s_reading);
        while (reader.Read())
        {
            if (reader.Depth > DepthMax) throw new XmlException($"elements are nested deeper than {DepthMax} levels");
            if (reader.AttributeCount > AttributesMax) throw new XmlException($"an element has more than {AttributesMax} attributes");
        }
    }

    private static void CleanReferences(XElement root)
    {
        foreach (var attribute in root.DescendantsAndSelf().Attributes()) attribute.Value = Clean(attribute.Value);
        foreach (var text in root.DescendantNodes().OfType<XText>()) text.Value = Clean(text.Value);
    }
}

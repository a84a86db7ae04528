using System.Security.Cryptography;
using System.Text;
using System.Xml.Linq;
using Mainstay.Cib.Secrets;

namespace Mainstay.Operations.Objects;

/// <summary>The version of an object is a digest of its element, so it is the same on every node.</summary>
internal static class ObjectVersion
{
    private const int Digits = 24;

    /// <summary>The version of an element as it is.</summary>
    public static string Of(XElement element)
    {
        var canonical = Canonical(element).ToString(SaveOptions.DisableFormatting);
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(canonical)))[..Digits];
    }

    /// <summary>The version without the secrets. A digest of a password would let a reader guess it offline.</summary>
    public static string OfMasked(XElement element)
    {
        // A reference in another object can make a secret of a value in this one.
        var copy = new XElement(element);
        var references = element.Descendants("nvpair").SelectMany(SharedSettings.ReferencesTo);
        new SecretMask().Apply(new XDocument(new XElement("configuration", copy, references)));
        return Of(copy);
    }

    /// <summary>Whether a header like <c>If-Match</c> names an object. The quotes of a tag may be missing.</summary>
    public static bool Matches(string header, XElement? element)
    {
        if (element is null) return false;
        var tags = header.Split(',', StringSplitOptions.TrimEntries).Select(tag => tag.Trim('"'));
        return tags.Intersect(["*", Of(element), OfMasked(element)], StringComparer.Ordinal).Any();
    }

    private static XElement Canonical(XElement element) => new(
        element.Name,
        element.Attributes().OrderBy(attribute => attribute.Name.ToString(), StringComparer.Ordinal),
        element.Elements().Select(Canonical));
}

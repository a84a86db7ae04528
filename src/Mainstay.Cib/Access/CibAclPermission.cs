using System.Xml.Linq;

namespace Mainstay.Cib;

/// <summary>One permission of a role.</summary>
/// <param name="element">The element.</param>
internal sealed class CibAclPermission(XElement element)
{
    /// <summary><c>read</c>, <c>write</c> or <c>deny</c>.</summary>
    public string Kind => element.Value("kind") ?? string.Empty;

    /// <summary>
    /// The elements concerned as an XPath: the one given, or <c>//TYPE[@id='REFERENCE'][@ATTRIBUTE]</c> with the parts that are given;
    /// <see langword="null"/> if the id in it cannot be written into an XPath.
    /// </summary>
    public string? XPath
    {
        get
        {
            if (element.Value("xpath") is { } given)
            {
                return given;
            }

            var reference = element.Value("reference");
            if (reference?.Contains('\'', StringComparison.Ordinal) == true)
            {
                return null;
            }

            var byId = reference is null ? string.Empty : $"[@id='{reference}']";
            var byAttribute = element.Value("attribute") is { } attribute ? $"[@{attribute}]" : string.Empty;
            return $"//{element.Value("object-type") ?? "*"}{byId}{byAttribute}";
        }
    }
}

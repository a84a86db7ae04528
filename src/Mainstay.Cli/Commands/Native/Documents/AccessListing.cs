using System.Text;
using System.Xml.Linq;
using System.Xml.XPath;
using Mainstay.Cib;

namespace Mainstay.Cli.Commands.Native.Documents;

/// <summary><c>cibadmin --show-access</c>: the CIB with marks that say what a user may do where.</summary>
internal sealed class AccessListing
{
    private const string Reset = "\u001b[0m";
    private const string NamespaceRoot = "http://clusterlabs.org/ns/pacemaker/access/";

    private readonly Func<XElement, CibAccess> _access;
    private readonly string _style;
    private readonly StringBuilder _text = new();

    private AccessListing(Func<XElement, CibAccess> access, string style)
    {
        _access = access;
        _style = style;
    }

    /// <summary>Whether there is a style of this name.</summary>
    public static bool Knows(string style) => style is "" or "auto" or "color" or "text" or "namespace";

    /// <summary>Prints elements of a document.</summary>
    /// <param name="document">The document; its own rules count.</param>
    /// <param name="elements">Elements of it.</param>
    /// <param name="user">Whose access is shown.</param>
    /// <param name="style"><c>color</c>, <c>text</c> or <c>namespace</c>.</param>
    /// <param name="withChildren">Whether what is inside is printed, too.</param>
    public static string Print(CibDocument document, IReadOnlyList<XElement> elements, CibUser user, string style, bool withChildren)
    {
        var listing = new AccessListing(CibAcl.Evaluate(document, user), style);
        listing._text.Append("<!-- ACLs as evaluated for user ").Append(user.Name).Append(" -->\n");
        foreach (var element in elements)
        {
            listing.Append(element, around: null, level: 0, withChildren);
        }

        return listing._text.ToString();
    }

    /// <summary>What a query is about, in the document itself.</summary>
    public static IReadOnlyList<XElement> Find(CibDocument document, string? scope, string? xpath)
        => xpath is not null ? [.. document.Xml.XPathSelectElements(xpath)]
            : document.Section(scope ?? "cib") is { } section ? [section] : [];

    // Depth is bounded for everything that was read, so recursion is.
    private void Append(XElement element, CibAccess? around, int level, bool withChildren)
    {
        var access = _access(element);
        var isMarked = access != around;
        var colour = access switch
        {
            CibAccess.Writable => "\u001b[32m",
            CibAccess.Readable => "\u001b[34m",
            _ => "\u001b[31m",
        };
        if (_style == "text" && isMarked)
        {
            AppendMark(access, level);
        }

        // Printed alone, an element is its start tag with a slash; the name gets the namespace's prefix.
        var prefix = _style == "namespace" && isMarked ? $"pcmk-access-{Name(access)}:" : string.Empty;
        var tag = CibWriter.Print(new XElement(element.Name, element.Attributes()), CibPrintStyle.Compact)[1..^2];
        var namespaces = _style == "namespace" && around is null ? Namespaces(element, withChildren) : string.Empty;
        var isColoured = _style == "color";
        _text.Append(' ', level * 2).Append(isColoured ? colour : string.Empty).Append('<').Append(prefix).Append(tag).Append(namespaces);
        if (!withChildren || !element.Nodes().Any())
        {
            _text.Append("/>").Append(isColoured ? Reset : string.Empty).Append('\n');
            return;
        }

        _text.Append(">\n");
        foreach (var node in element.Nodes())
        {
            if (node is XElement child)
            {
                Append(child, access, level + 1, withChildren);
            }
            else
            {
                _text.Append(' ', (level + 1) * 2).Append(node.ToString(SaveOptions.DisableFormatting)).Append('\n');
            }
        }

        _text.Append(' ', level * 2).Append(isColoured ? colour : string.Empty).Append("</").Append(prefix).Append(element.Name.LocalName)
            .Append('>').Append(isColoured ? Reset : string.Empty).Append('\n');
    }

    /// <summary>Declares the prefixes that the element and what is printed inside use.</summary>
    private string Namespaces(XElement element, bool withChildren)
    {
        var used = (withChildren ? element.DescendantsAndSelf() : [element]).Select(_access).ToHashSet();
        return string.Concat(new[] { CibAccess.Writable, CibAccess.Readable, CibAccess.Denied }
            .Where(used.Contains).Select(access => $" xmlns:pcmk-access-{Name(access)}=\"{NamespaceRoot}{Name(access)}\""));
    }

    private void AppendMark(CibAccess access, int level)
    {
        if (level > 0)
        {
            _text.Append(' ', level * 2).Append('\n').Append(' ', level * 2);
        }

        _text.Append("vvv---[ ").Append(access switch
        {
            CibAccess.Writable => "WRITABLE",
            CibAccess.Readable => "READABLE",
            _ => "~DENIED~",
        }).Append(" ]---vvv\n");
    }

    private static string Name(CibAccess access) => access switch
    {
        CibAccess.Writable => "writable",
        CibAccess.Readable => "readable",
        _ => "denied",
    };
}

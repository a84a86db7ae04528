using System.Buffers;
using System.Globalization;
using System.Text;
using System.Xml.Linq;

namespace Mainstay.Cib;

/// <summary>
/// Prints XML in the form of the reference's tools: no blank before <c>/&gt;</c>, double quotes, attributes in document order.
/// </summary>
public static class CibWriter
{
    // Agents and people give texts with control characters, which XML cannot hold: one of them must not spoil the whole document.
    private const char Replacement = '\ufffd';

    // Nearly all values consist of these characters, which need no escape.
    private static readonly SearchValues<char> Harmless =
        SearchValues.Create(" #%+,-./0123456789:;=@ABCDEFGHIJKLMNOPQRSTUVWXYZ_abcdefghijklmnopqrstuvwxyz");

    /// <summary>Prints a document; the declaration is dropped, comments outside the root are kept.</summary>
    /// <param name="document">The document.</param>
    /// <param name="style">Pretty or compact.</param>
    public static string Print(XDocument document, CibPrintStyle style)
    {
        var text = new StringBuilder();
        foreach (var node in document.Nodes())
        {
            Append(text, node, style, 0);
        }

        return text.ToString();
    }

    /// <summary>Prints an element. Pretty text ends with a newline, compact text does not.</summary>
    /// <param name="element">The element.</param>
    /// <param name="style">Pretty or compact.</param>
    /// <param name="level">The level of the first line in pretty text.</param>
    public static string Print(XElement element, CibPrintStyle style = CibPrintStyle.Pretty, int level = 0)
    {
        var text = new StringBuilder();
        Append(text, element, style, level);
        return text.ToString();
    }

    /// <summary>Whether XML can hold a character; others are printed as the replacement character.</summary>
    /// <param name="character">The character, or a half of one.</param>
    public static bool CanHold(char character) => character is >= ' ' and < '\ufffe' or '\t' or '\n' or '\r';

    /// <summary>Prints the start tag only, e.g. <c>&lt;nvpair id="a"&gt;</c> without the angle bracket at the end.</summary>
    internal static void AppendOpenTag(StringBuilder text, XElement element)
    {
        text.Append('<').Append(NameOf(element, element.Name));
        foreach (var attribute in element.Attributes())
        {
            text.Append(' ').Append(NameOf(element, attribute.Name)).Append("=\"");
            AppendEscaped(text, attribute.Value, isAttribute: true);
            text.Append('"');
        }
    }

    // Depth is bounded by CibLimits.DepthMax for everything that was read, so recursion is.
    private static void Append(StringBuilder text, XNode node, CibPrintStyle style, int level)
    {
        var pretty = style == CibPrintStyle.Pretty;
        if (pretty)
        {
            text.Append(' ', level * 2);
        }

        switch (node)
        {
            case XElement element:
                AppendElement(text, element, style, level);
                break;
            case XComment comment:
                text.Append("<!--").Append(comment.Value).Append("-->");
                break;
            case XCData data:
                AppendData(text, data.Value);
                break;
            case XText plain:
                AppendEscaped(text, plain.Value, isAttribute: false);
                break;
            case XProcessingInstruction instruction:
                text.Append("<?").Append(instruction.Target).Append(' ').Append(instruction.Data).Append("?>");
                break;
            default:
                break;
        }

        if (pretty)
        {
            text.Append('\n');
        }
    }

    private static void AppendElement(StringBuilder text, XElement element, CibPrintStyle style, int level)
    {
        if (element.FirstNode is null && element.Annotation<PackedHistory>() is { } packed)
        {
            // The elements of one node's history are garbage before those of the next are made.
            element = new XElement(element.Name, element.Attributes());
            packed.ExpandInto(element);
        }

        AppendOpenTag(text, element);
        if (element.FirstNode is null)
        {
            text.Append("/>");
            return;
        }

        text.Append('>');

        // White space next to text would change the content, so elements with text are printed in one line.
        var inner = style == CibPrintStyle.Pretty && element.Nodes().OfType<XText>().Any() ? CibPrintStyle.Compact : style;
        if (inner == CibPrintStyle.Pretty)
        {
            text.Append('\n');
        }

        foreach (var child in element.Nodes())
        {
            Append(text, child, inner, level + 1);
        }

        if (inner == CibPrintStyle.Pretty)
        {
            text.Append(' ', level * 2);
        }

        text.Append("</").Append(NameOf(element, element.Name)).Append('>');
    }

    private static string NameOf(XElement scope, XName name)
    {
        if (name.NamespaceName.Length == 0)
        {
            return name.LocalName;
        }

        var prefix = scope.GetPrefixOfNamespace(name.Namespace);
        return string.IsNullOrEmpty(prefix) ? name.LocalName : $"{prefix}:{name.LocalName}";
    }

    /// <summary>The end of a section cannot stand inside: there it is cut in two.</summary>
    private static void AppendData(StringBuilder text, string value)
    {
        text.Append("<![CDATA[");
        foreach (var character in value.Replace("]]>", "]]]]><![CDATA[>", StringComparison.Ordinal))
        {
            text.Append(CanHold(character) ? character : Replacement);
        }

        text.Append("]]>");
    }

    internal static void AppendEscaped(StringBuilder text, string value, bool isAttribute)
    {
        if (!value.AsSpan().ContainsAnyExcept(Harmless))
        {
            text.Append(value);
            return;
        }

        foreach (var character in value)
        {
            switch (character)
            {
                case '&':
                    text.Append("&amp;");
                    break;
                case '<':
                    text.Append("&lt;");
                    break;
                case '>':
                    text.Append("&gt;");
                    break;
                case '"' when isAttribute:
                    text.Append("&quot;");
                    break;
                case '\n' or '\t' when !isAttribute:
                    text.Append(character);
                    break;
                case '\n' or '\t' or '\r' or '\u007f':
                    text.Append(CultureInfo.InvariantCulture, $"&#{(int)character};");
                    break;
                case < ' ' or '\ufffe' or '\uffff':
                    text.Append(Replacement);
                    break;
                default:
                    text.Append(character);
                    break;
            }
        }
    }
}

using System.Xml.Linq;
using CibDocument = Mainstay.Cib.CibDocument;
using CibSeverity = Mainstay.Cib.CibSeverity;
using CibWriter = Mainstay.Cib.CibWriter;

namespace Mainstay.Configuration.Edits;

/// <summary>Reading and printing of CIB documents for the command line.</summary>
public static class CibXml
{
    /// <summary>Parses a document; line numbers are kept for messages.</summary>
    /// <param name="bytes">The bytes.</param>
    /// <param name="source">Name of the source, for messages.</param>
    /// <exception cref="CommandFailure">It is no well-formed XML, has a document type definition, or is too large.</exception>
    public static XDocument Load(byte[] bytes, string? source) => Checked(CibDocument.Parse(bytes, source));

    /// <inheritdoc cref="Load"/>
    public static XDocument Parse(string text, string source) => Checked(CibDocument.Parse(text, source));

    /// <summary>The document or element as indented text, ending in a line feed.</summary>
    public static string Print(XNode node) =>
        node is XDocument document
            ? CibWriter.Print(document, Mainstay.Cib.CibPrintStyle.Pretty)
            : CibWriter.Print((XElement)node);

    /// <summary>Says which value has a character that XML cannot hold: printed, it would be another value.</summary>
    /// <param name="element">An element with what is in it.</param>
    public static Report? CheckPrintable(XElement? element)
    {
        foreach (var attribute in element?.DescendantsAndSelf().Attributes() ?? [])
        {
            foreach (var character in attribute.Value)
            {
                if (CibWriter.CanHold(character)) continue;
                var owner = attribute.Parent!;
                var number = $"U+{(int)character:X4}";
                return Report.Error(
                    "character-not-storable",
                    $"{owner.Name.LocalName:element} '{owner.Id():id}': the {attribute.Name.LocalName:attribute} "
                    + $"has the character {number:character}, which a configuration cannot hold");
            }
        }

        return null;
    }

    /// <summary>Counts <c>epoch</c> up and resets <c>num_updates</c>, where the configuration differs (spec/cib-model.md section
    /// 2).</summary>
    public static void BumpVersion(XDocument original, XDocument changed)
    {
        var root = changed.Root!;
        if (XNode.DeepEquals(original.Root?.Element("configuration"), root.Element("configuration")))
        {
            return;
        }

        root.SetAttributeValue("epoch", Number(original.Root, "epoch") + 1);
        root.SetAttributeValue("num_updates", 0);
    }

    private static XDocument Checked(Mainstay.Cib.CibParseResult result)
    {
        if (result.Document is { } document) return document.Xml;
        var errors = result.Problems.Where(problem => problem.Severity == CibSeverity.Error).ToList();
        if (errors.Count == 0) throw CommandFailure.Of("cib-not-readable", "the CIB cannot be read");
        throw new CommandFailure(errors.ConvertAll(problem => problem.ToReport()));
    }

    private static long Number(XElement? element, string name) =>
        long.TryParse(element?.Attribute(name)?.Value, out var value) ? value : 0;
}

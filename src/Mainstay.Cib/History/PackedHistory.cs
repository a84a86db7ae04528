using System.Xml.Linq;

namespace Mainstay.Cib;

/// <summary>The content of one <c>lrm_resources</c>. It is an annotation of that element until somebody asks for elements.</summary>
internal abstract class PackedHistory(IReadOnlyList<RecordedResource> resources)
{
    public IReadOnlyList<RecordedResource> Resources { get; } = resources;

    /// <summary>Adds the content to an element.</summary>
    public abstract void ExpandInto(XElement parent);
}

/// <summary>A history that is still the text from which it was read.</summary>
internal sealed class TextHistory(byte[] text, int start, int end, int line, List<RecordedResource> resources)
    : PackedHistory(resources)
{
    /// <summary>The text of the whole document.</summary>
    public byte[] Text { get; } = text;

    /// <summary>Where the content begins, after the start tag.</summary>
    public int Start { get; } = start;

    /// <summary>Where the content ends, before the end tag.</summary>
    public int End { get; } = end;

    /// <summary>Line of the first byte of the content.</summary>
    public int Line { get; } = line;

    public override void ExpandInto(XElement parent) => PlainReader.ReadInto(parent, this, CibLimits.Default);
}

/// <summary>A history that a manager keeps as values.</summary>
internal sealed class ValueHistory(IReadOnlyList<RecordedResource> resources) : PackedHistory(resources)
{
    public override void ExpandInto(XElement parent)
    {
        foreach (var resource in Resources)
        {
            var element = resource.ToElement("lrm_resource");
            foreach (var operation in resource.Operations) element.Add(operation.ToElement());
            parent.Add(element);
        }
    }
}

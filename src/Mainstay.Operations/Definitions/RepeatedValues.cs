using System.Xml.Linq;
using Mainstay.Cib.Secrets;

namespace Mainstay.Operations.Definitions;

/// <summary>
/// Finds the names to which the definitions of one text give two different values. Only one of the values counts, and
/// the draft may no longer show the other.
/// </summary>
public sealed class RepeatedValues
{
    private readonly Dictionary<string, string> _values = new(StringComparer.Ordinal);

    /// <summary>Sets an attribute of a definition, and notes a different value that it had.</summary>
    public static void SetAttribute(XElement element, string name, string value)
    {
        if (element.Text(name) is { } first && first != value) element.AddAnnotation(Warning(name, first, value));
        element.SetAttributeValue(name, value);
    }

    /// <summary>The warnings about the next definition of the text.</summary>
    public IReadOnlyList<Report> Check(XElement definition)
    {
        var warnings = definition.DescendantsAndSelf().SelectMany(part => part.Annotations<Report>()).ToList();
        var owner = $"{definition.Name} {definition.Text("uname") ?? definition.Id()}";
        foreach (var (index, part) in definition.DescendantsAndSelf().Index())
        {
            // Each operation or recipient has values of its own. The sets of the object itself may be given in parts.
            if (part.Element("nvpair") is null) continue;
            var holder = part == definition || part.Parent == definition ? owner : $"{owner} {index}";
            var set = $"{holder} {part.Name} {part.Text("id")} {part.Text("score")} {part.Element("rule")}";
            foreach (var pair in part.Elements("nvpair"))
            {
                if (pair.Text("name") is not { } name || pair.Text("value") is not { } value) continue;
                var key = $"{set} {name}";
                if (_values.TryAdd(key, value) || _values[key] == value) continue;
                warnings.Add(Warning(name, _values[key], value));
            }
        }

        return warnings;
    }

    private static Report Warning(string name, string first, string second) => Report.Warning(
        "option-given-twice",
        $"duplicate option '{name:option}' with different values '{SecretMask.Hide(name, first):first}' and "
        + $"'{SecretMask.Hide(name, second):second}': only one of them takes effect");
}

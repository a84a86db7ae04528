using System.Text.Json;
using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;

namespace Mainstay.Operations.Objects;

/// <summary>
/// Typed values in the attributes of an element. A setter leaves an attribute alone if it already means the value,
/// so spellings such as <c>yes</c> and <c>Master</c> survive.
/// </summary>
internal static class CibFields
{
    /// <summary>Sets a text; null removes the attribute.</summary>
    public static void SetText(this XElement element, string name, string? value)
    {
        if (element.Text(name) != value) element.SetAttributeValue(name, value);
    }

    /// <summary>A boolean; null if the attribute is missing or is no boolean.</summary>
    public static bool? Flag(this XElement element, string name) =>
        element.Text(name) is { } text ? CibBoolean.Parse(text) : null;

    /// <summary>Sets a boolean.</summary>
    public static void SetFlag(this XElement element, string name, bool? value)
    {
        if (element.Flag(name) != value) element.SetAttributeValue(name, value);
    }

    /// <summary>A member of an enum; null if the attribute is missing or names none.</summary>
    public static T? Choice<T>(this XElement element, string name)
        where T : struct, Enum
    {
        var text = element.Text(name)?.ToLowerInvariant() switch
        {
            "master" => nameof(DefinedRole.Promoted),
            "slave" => nameof(DefinedRole.Unpromoted),
            var other => other,
        };
        foreach (var member in Enum.GetValues<T>())
        {
            if (string.Equals(Spelling(member), text, StringComparison.OrdinalIgnoreCase)) return member;
        }

        return null;
    }

    /// <summary>Sets a member of an enum.</summary>
    public static void SetChoice<T>(this XElement element, string name, T? value)
        where T : struct, Enum
    {
        if (Nullable.Equals(element.Choice<T>(name), value)) return;
        element.SetAttributeValue(name, value is { } member ? Spelling(member) : null);
    }

    private static string Spelling<T>(T member)
        where T : struct, Enum => member switch
        {
            DefinedRole or OrderStrength => member.ToString(),
            AttributeComparison or DateComparison => JsonNamingPolicy.SnakeCaseLower.ConvertName(member.ToString()),
            _ => JsonNamingPolicy.KebabCaseLower.ConvertName(member.ToString()),
        };
}

using System.Xml;
using Mainstay.Reports;

namespace Mainstay.Cib;

/// <summary>The values of the schema's types.</summary>
internal static class SchemaValues
{
    /// <summary>What is expected instead of a value; <see langword="null"/> if the value is allowed.</summary>
    public static Message? Expected(AttributeRule rule, string value, int schema)
    {
        var collapsed = value.Trim();
        switch (rule.Type)
        {
            case SchemaType.Boolean when collapsed is not ("true" or "false" or "1" or "0"):
                return Message.Of("expected-true-or-false", "true or false");
            case SchemaType.Integer when !IntegerText.TryReadWhole(collapsed, out _):
                return Message.Of("expected-any-integer", "an integer");
            case SchemaType.NonNegativeInteger when !IsBetween(collapsed, 0, long.MaxValue):
                return Message.Of("expected-not-negative", "an integer that is not negative");
            case SchemaType.Level when !IsBetween(collapsed, 1, 9):
                return Message.Of("expected-level", "an integer from 1 to 9");
            case SchemaType.Score when collapsed is not ("INFINITY" or "+INFINITY" or "-INFINITY"):
                if (IntegerText.TryReadWhole(collapsed, out _)) return null;
                return Message.Of("expected-score", "an integer, INFINITY or -INFINITY");
            case SchemaType.Word:
                return ExpectedWord(rule, collapsed, schema);
            case SchemaType.NameList when !value.Split(',').All(name => name.Length > 0 && name.All(IsDeviceCharacter)):
                return Message.Of("expected-name-list", "names separated by commas, without blanks");
            case SchemaType.PortRange when value.Length == 0 || !value.All(c => char.IsAsciiDigit(c) || c == '-'):
                return Message.Of("expected-port-range", "a port range such as 8000-8010");
            default:
                return null;
        }

        static bool IsBetween(string text, long least, long most) =>
            IntegerText.TryReadWhole(text, out var number) && number >= least && number <= most;
    }

    /// <summary>Whether a value is an XML name without colon.</summary>
    public static bool IsName(string value)
    {
        if (value.Length == 0 || !XmlConvert.IsStartNCNameChar(value[0])) return false;
        foreach (var character in value)
        {
            if (!char.IsAsciiLetterOrDigit(character) && !XmlConvert.IsNCNameChar(character)) return false;
        }

        return true;
    }

    private static Message? ExpectedWord(AttributeRule rule, string value, int schema)
    {
        var words = rule.Words;
        foreach (var word in words)
        {
            if (word.Text == value && schema >= word.Since && schema <= word.Until) return null;
        }

        var allowed = words.Where(word => schema >= word.Since && schema <= word.Until).Select(word => word.Text);
        return Message.Of("expected-choice", $"one of {string.Join(", ", allowed):choices}");
    }

    private static bool IsDeviceCharacter(char character) => char.IsAsciiLetterOrDigit(character) || character is '_' or '.' or '-';
}

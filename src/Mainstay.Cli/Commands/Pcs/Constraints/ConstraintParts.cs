using System.Xml.Linq;
using Mainstay.Cli.Text.Constraints;

namespace Mainstay.Cli.Commands.Pcs.Constraints;

/// <summary>What all constraint commands share: they read roles, scores and booleans, and show duplicates.</summary>
internal static class ConstraintParts
{
    private static readonly string[] s_roles = ["Started", "Stopped", "Promoted", "Unpromoted"];
    private static readonly string[] s_booleans = ["true", "false", "0", "1", "yes", "no", "on", "off", "y", "n"];

    /// <summary>A role in its usual spelling, or <see langword="null"/> where the word is none.</summary>
    public static string? Role(string word) =>
        Array.Find(s_roles, role => role.Equals(word, StringComparison.OrdinalIgnoreCase));

    /// <summary>The value of an option that must be a role.</summary>
    public static string RequireRole(string word, string option = "role") =>
        Role(word) ?? throw NotAllowed(option, word, Message.Verbatim(OptionNames.Quoted(s_roles)));

    /// <summary>Whether a word is a score.</summary>
    public static bool IsScore(string text)
    {
        var digits = text.StartsWith('-') || text.StartsWith('+') ? text[1..] : text;
        return digits == "INFINITY" || (digits.Length > 0 && digits.All(char.IsAsciiDigit));
    }

    /// <summary>Checks a score.</summary>
    public static string Score(string text)
    {
        const string Option = "score";
        if (IsScore(text)) return text;
        throw CommandFailure.Of(
            "constraint-score-invalid",
            $"invalid {Option:option} '{text:value}', use integer or INFINITY or -INFINITY",
            ReportCategory.ValueInvalid);
    }

    /// <summary>Checks a value out of a list, in any case; gives the text as it was typed.</summary>
    public static string OneOf(string option, string value, params string[] allowed)
    {
        if (allowed.Contains(value, StringComparer.OrdinalIgnoreCase)) return value;
        var expected = Message.Of(
            "expect-one-of-these", $"{OptionNames.Quoted(allowed):allowed}{Suggestion.For(value, allowed):hint}");
        throw NotAllowed(option, value, expected);
    }

    /// <summary>Checks a boolean as the CIB's schema wants it.</summary>
    public static string Boolean(string option, string value)
    {
        if (s_booleans.Contains(value, StringComparer.OrdinalIgnoreCase)) return value;
        throw NotAllowed(
            option, value, Message.Of("expect-true-or-false", "a boolean value: 'true' or 'false'"));
    }

    /// <summary>Adds a new constraint and writes the CIB. For a refused duplicate, it shows the other.</summary>
    /// <returns>The exit code.</returns>
    public static int Add(PcsSession session, XElement made)
    {
        var same = ConstraintEdits.Duplicates(session.Cib, made);
        if (same.Count > 0 && !session.Options.Force)
        {
            var lines =
                same.SelectMany(found => ConstraintText.Lines(found, withIds: true)).Select(line => "  " + line);
            session.Emit(Report.Info("constraint-present", $"{string.Join('\n', lines):definition}"));
        }

        ConstraintEdits.Add(session, made);
        session.Push();
        return 0;
    }

    private static CommandFailure NotAllowed(string option, string value, Message expected) => CommandFailure.Of(
        "value-not-allowed",
        $"'{value:value}' is not a valid {option:option} value, use {expected:expected}",
        ReportCategory.ValueInvalid);
}

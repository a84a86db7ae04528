using System.Text.RegularExpressions;
using System.Xml.Linq;
using System.Xml.XPath;
using Mainstay.Reports;

namespace Mainstay.Cib;

/// <summary>Parts of rules, patterns and XPath expressions that can never match.</summary>
internal static class DoubtfulExpressions
{
    private static readonly string[] s_builtInAttributes =
        ["#uname", "#id", "#kind", "#is_dc", "#cluster-name", "#site-name"];

    private static readonly int[] s_longestMonths = [31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];

    public static CibProblem? OfNodeTest(XElement expression, KnownNodes nodes)
    {
        if (expression.Value("attribute") is not { } name) return null;
        if (s_builtInAttributes.Contains(name, StringComparer.Ordinal)) return null;

        // Without the sign, the other built-in names are likely names of a user's own attributes.
        if (name != "uname" && !name.StartsWith('#')) return null;
        if (Suggestion.Nearest(name, s_builtInAttributes) is not { } meant || nodes.HasAttribute(name)) return null;
        return CibProblem.Warning(
            expression,
            Message.Of("rule-attribute-misspelt", $"a rule tests the attribute '{name:option}', which no node has"),
            Message.Of("advice-write-name", $"write '{meant:word}'"));
    }

    public static CibProblem? OfDateSpec(XElement specification)
    {
        var monthText = specification.Value("months");
        var dayText = specification.Value("monthdays");
        if (!IntegerRange.TryParse(monthText, out var months) || !IntegerRange.TryParse(dayText, out var days))
        {
            return null;
        }

        // ImpossibleDates reports a month or a day that is out of range by itself.
        var lengths = s_longestMonths.Where((_, index) => months.Contains(index + 1)).ToList();
        if (lengths.Count == 0 || days.First > 31 || days.First <= lengths.Max()) return null;
        return CibProblem.Warning(
            specification,
            Message.Of("date-spec-never", $"no date has months={monthText:months} and monthdays={dayText:days}"),
            Message.Of("advice-month-length", $"use a day up to {lengths.Max():most}"));
    }

    public static CibProblem? OfResourcePattern(XElement location)
    {
        if (location.Value("rsc-pattern") is not { } pattern) return null;
        if (IsPattern(pattern.StartsWith('!') ? pattern[1..] : pattern)) return null;
        return CibProblem.Warning(
            location,
            Message.Of("planning-pattern", $"'{pattern:value}' is not a valid regular expression; the constraint is ignored"),
            Message.Of("planning-pattern-remedy", "correct rsc-pattern"));
    }

    public static CibProblem? OfNodePattern(XElement level)
    {
        if (level.Value("target-pattern") is not { } pattern || IsPattern(pattern)) return null;
        return CibProblem.Warning(
            level,
            Message.Of(
                "level-pattern-invalid", $"'{pattern:value}' is not a valid regular expression; the level applies to no node"),
            Message.Of("advice-correct-expression", "correct the expression"));
    }

    public static CibProblem? OfPermission(XElement permission)
    {
        if (permission.Value("xpath") is not { } xpath) return null;
        try
        {
            XPathExpression.Compile(xpath);
            return null;
        }
        catch (Exception error) when (error is XPathException or ArgumentException)
        {
            return CibProblem.Warning(
                permission,
                Message.Of("acl-xpath-invalid", $"'{xpath:value}' is not an XPath expression"),
                Message.Of("advice-correct-expression", "correct the expression"));
        }
    }

    // The options are those with which the scheduler and the fencer read a pattern.
    private static bool IsPattern(string pattern)
    {
        try
        {
            _ = new Regex(pattern, RegexOptions.CultureInvariant | RegexOptions.NonBacktracking);
            return true;
        }
        catch (Exception error) when (error is ArgumentException or NotSupportedException)
        {
            return false;
        }
    }
}

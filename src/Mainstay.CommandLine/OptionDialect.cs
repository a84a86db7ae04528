namespace Mainstay.CommandLine;

/// <summary>
/// How a family of commands reads options and words a mistake. This class itself is the dialect of Mainstay's own commands; those of the
/// reference's tools derive from it.
/// </summary>
public class OptionDialect
{
    /// <summary>Whether a value that may be missing is taken from the next word, too, and not only from behind <c>=</c>.</summary>
    public virtual bool TakesOptionalValueFromNextWord => true;

    /// <summary>Whether <c>-ab</c> is <c>-a -b</c>; else it is <c>-a</c>.</summary>
    public virtual bool JoinsLetters => true;

    /// <summary>Whether the value of <c>-f=x</c> is <c>x</c>; else it is <c>=x</c>.</summary>
    public virtual bool AllowsEqualsAfterLetter => true;

    /// <summary>Whether all words from the first operand on are operands.</summary>
    public virtual bool EndsAtFirstOperand => false;

    /// <summary>Whether a word that begins with one dash is no option all the same.</summary>
    public virtual bool IsOperand(string word) => false;

    /// <summary>Whether a long name as typed means an option.</summary>
    public virtual bool Means(string typed, Option option) => typed == option.Long;

    /// <summary>The words for an option that does not exist; <paramref name="typed"/> has its dashes, here and below.</summary>
    public virtual string Unknown(string typed, IReadOnlyList<Option> known) => $"unknown option '{typed}'{Nearest(typed, known)}";

    /// <summary>The words for a value that is missing.</summary>
    public virtual string LacksValue(string typed) => $"{typed} needs a value";

    /// <summary>The words for a value that the option does not take.</summary>
    public virtual string TakesNoValue(string typed) => $"{typed} takes no value";

    /// <summary>The error for an option that does not exist, in the words of this dialect.</summary>
    public Report UnknownMistake(string typed, IReadOnlyList<Option> known) =>
        Reworded(Report.Error("command-option-unknown", $"{typed:option}"), Unknown(typed, known));

    /// <summary>The error for a value that is missing.</summary>
    public Report LacksValueMistake(string typed) =>
        Reworded(Report.Error("command-option-lacks-value", $"{typed:option}"), LacksValue(typed));

    /// <summary>The error for a value that the option does not take.</summary>
    public Report TakesNoValueMistake(string typed) =>
        Reworded(Report.Error("command-option-takes-no-value", $"{typed:option}"), TakesNoValue(typed));

    /// <summary>A hint at the long option that may have been meant, or nothing.</summary>
    protected static string Nearest(string typed, IReadOnlyList<Option> known) => typed is ['-', '-', ..]
        ? Suggestion.For(typed, known.Where(option => option.Long.Length > 0).Select(option => "--" + option.Long))?.Text ?? ""
        : "";

    // All dialects share the codes and their translations. Only the English differs.
    private static Report Reworded(Report report, string text) =>
        report with { Message = report.Message with { Text = text } };
}

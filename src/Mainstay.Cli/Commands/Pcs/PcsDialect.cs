namespace Mainstay.Cli.Commands.Pcs;

/// <summary>Options as pcs reads them (spec/cli-pcs.md section 2).</summary>
internal sealed class PcsDialect : OptionDialect
{
    public override bool TakesOptionalValueFromNextWord => false;

    public override bool JoinsLetters => false;

    public override bool AllowsEqualsAfterLetter => false;

    /// <summary>Scores may be negative.</summary>
    public override bool IsOperand(string word) =>
        string.Equals(word, "-INFINITY", StringComparison.OrdinalIgnoreCase) || char.IsAsciiDigit(word[1]);

    public override string Unknown(string typed, IReadOnlyList<Option> known) =>
        $"option {typed} not recognized{Nearest(typed, known)}; words after a bare '--' are never taken as options";

    public override string LacksValue(string typed) => $"option {typed} requires argument";

    public override string TakesNoValue(string typed) => $"option {typed} must not have an argument";
}

namespace Mainstay.Cli.Commands.Native;

/// <summary>Options as Pacemaker's tools read them.</summary>
internal sealed class NativeDialect : OptionDialect
{
    public override bool AllowsEqualsAfterLetter => false;

    // The reference has a page of help for each group of options.
    public override bool Means(string typed, Option option) =>
        option.Long == (typed.StartsWith("help-", StringComparison.Ordinal) ? "help-all" : typed);

    public override string Unknown(string typed, IReadOnlyList<Option> known) => $"Unknown option {typed}";

    public override string LacksValue(string typed) => $"Missing argument for {typed}";

    public override string TakesNoValue(string typed) => $"Option {typed} takes no value";
}

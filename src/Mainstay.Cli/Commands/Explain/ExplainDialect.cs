namespace Mainstay.Cli.Commands.Explain;

/// <summary>Commands that answer in sentences refuse in sentences.</summary>
internal sealed class ExplainDialect : OptionDialect
{
    public override string Unknown(string typed, IReadOnlyList<Option> known) => $"there is no option '{typed}'";
}

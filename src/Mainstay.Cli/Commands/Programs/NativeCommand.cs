using Mainstay.Cli.Tools.Declarations;

namespace Mainstay.Cli.Commands.Programs;

/// <summary>A program that the executable stands in for. The tool has its own table of options.</summary>
/// <param name="Words">The program's name.</param>
internal sealed record NativeCommand(string Words) : CommandDeclaration(Words, "ARGUMENT...")
{
    /// <summary>The option that makes the tool list its options and do nothing else; null if it has none.</summary>
    public string? HelpOption { get; init; } = "--help";

    /// <summary>A tool has only the options of its model.</summary>
    public override bool UsesCommonPreview => false;

    /// <inheritdoc/>
    public override bool PassesArgumentsOn { get; init; } = true;

    /// <inheritdoc/>
    public override string Prefix(string program) => "";
}

namespace Mainstay.Cli.Tools;

/// <summary>The other commands of the executable, for one that lists or calls them without knowing their types.</summary>
/// <param name="Words">The first words that are commands of their own, with a few words about each.</param>
/// <param name="Run">Runs the command that the context names.</param>
internal sealed record Toolbox(IEnumerable<(string Word, string Summary)> Words, Func<ToolContext, IReadOnlyList<string>, int> Run);

namespace Mainstay.Cli.Commands.Pcs.OldForms;

/// <summary>Today's form of a command line in the syntax of an older pcs.</summary>
/// <param name="Words">The command and its arguments.</param>
/// <param name="Options">The options by their names without dashes; a flag has an empty value.</param>
/// <param name="Notice">The warning that shows today's form.</param>
internal sealed record TranslatedLine(List<string> Words, IReadOnlyDictionary<string, string> Options, Report Notice);

namespace Mainstay.Cli.Tools.Declarations;

/// <summary>A command line that shows how a command is used.</summary>
/// <param name="Line">The line as a shell takes it, without <c>mainstay</c> or <c>pcs</c>.</param>
/// <param name="Purpose">What it achieves, where the command's summary does not say that.</param>
internal sealed record CommandExample(string Line, string? Purpose = null);

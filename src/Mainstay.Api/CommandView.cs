namespace Mainstay.Api;

/// <summary>A command that a step can name, the scope that it takes, and whether it only edits the configuration.</summary>
public sealed record CommandView(string Command, string Usage, IReadOnlyList<string> Options, string Scope, bool IsEdit);

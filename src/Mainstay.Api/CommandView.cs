namespace Mainstay.Api;

/// <summary>A command that a step can name, its scope, and whether it only edits the configuration.</summary>
public sealed record CommandView(string Command, string Usage, IReadOnlyList<string> Options, string Scope, bool IsEdit)
{
    /// <summary>One line about the command. Null from a node of an older release.</summary>
    public string? Summary { get; init; }

    /// <summary>Paragraphs, separated by empty lines; backticks mark code. Null from an older release.</summary>
    public string? Description { get; init; }

    /// <summary>Command lines as a shell takes them. Null from a node of an older release.</summary>
    public IReadOnlyList<string>? Examples { get; init; }
}

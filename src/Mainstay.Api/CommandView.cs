using System.ComponentModel;

namespace Mainstay.Api;

/// <summary>A command that a step can name, its scope, and whether it only edits the configuration.</summary>
public sealed record CommandView(
    [property: Description("The words of the command.")] string Command,
    [property: Description("The synopsis of its arguments.")] string Usage,
    [property: Description("The names of its options, without dashes.")] IReadOnlyList<string> Options,
    [property: Description("The scope that a caller needs.")] string Scope,
    [property: Description("Whether it only edits the configuration.")] bool IsEdit)
{
    /// <summary>One line about the command. Null from a node of an older release.</summary>
    [Description("One line about the command. Null from a node of an older release.")]
    public string? Summary { get; init; }

    /// <summary>Paragraphs, separated by empty lines; backticks mark code. Null from an older release.</summary>
    [Description("Paragraphs, separated by empty lines; backticks mark code. Null from an older release.")]
    public string? Description { get; init; }

    /// <summary>Command lines as a shell takes them. Null from a node of an older release.</summary>
    [Description("Command lines as a shell takes them. Null from a node of an older release.")]
    public IReadOnlyList<string>? Examples { get; init; }
}

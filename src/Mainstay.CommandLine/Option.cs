namespace Mainstay.CommandLine;

/// <summary>An option of a command.</summary>
/// <param name="Short">The letter, or <c>'\0'</c>.</param>
/// <param name="Long">The long name without dashes, or empty; it names the option in the tool's code.</param>
/// <param name="Argument">The name of the argument in the help text; <see langword="null"/> = none.</param>
/// <param name="Help">What the option does; empty = accepted, but not shown (old spellings).</param>
/// <param name="AliasOf">The option that this one is another spelling of.</param>
/// <param name="IsOptional">The argument may be missing: a next word that begins with a dash is not taken for it.</param>
public sealed record Option(
    char Short, string Long, string? Argument = null, string Help = "", string? AliasOf = null, bool IsOptional = false)
{
    /// <summary>The name under which the option is recorded.</summary>
    public string Name => AliasOf ?? (Long.Length > 0 ? Long : Short.ToString());

    /// <summary>An option without a value, for a command that has a help text of its own.</summary>
    public static Option Flag(string name, char letter = '\0') => new(letter, name);

    /// <summary>The same with a value.</summary>
    public static Option Valued(string name, char letter = '\0') => new(letter, name, "VALUE");

    /// <summary>Another long name of this option, which is recorded under this option's name.</summary>
    public Option Alias(string name) => this with { Short = '\0', Long = name, AliasOf = Name };
}

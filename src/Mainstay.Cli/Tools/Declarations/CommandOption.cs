namespace Mainstay.Cli.Tools.Declarations;

/// <summary>An option in the declaration of a command.</summary>
/// <param name="Name">Its name without dashes; a single letter for a short option.</param>
/// <param name="Argument">The name of its value; null for a flag.</param>
/// <param name="Description">What it does, in full sentences.</param>
internal sealed record CommandOption(string Name, string? Argument, string Description)
{
    /// <summary><c>--preview</c>, which every command takes that changes something.</summary>
    public static CommandOption Preview { get; } = Flag("preview", "Show the plan and a verdict, and change nothing.");

    /// <summary>The short spelling of a long option, if it has one.</summary>
    public char? Letter { get; init; }

    /// <summary>Whether the value may be left out.</summary>
    public bool IsValueOptional { get; init; }

    /// <summary>Who may use it through the API.</summary>
    public OptionAccess Access { get; init; }

    /// <summary>The name as it is typed.</summary>
    public string Dashed => Name.Length == 1 ? "-" + Name : "--" + Name;

    /// <summary>
    /// The usual name of an option that was released under an odd one. Help shows it first. <see cref="Name"/> stays
    /// the name in the API and between nodes, because earlier releases know only that.
    /// </summary>
    public string? UsualName { get; init; }

    /// <summary>The names as they are typed, with the usual one first.</summary>
    public IReadOnlyList<string> Spellings => UsualName is null ? [Dashed] : ["--" + UsualName, Dashed];

    /// <summary>All spellings with the value, such as <c>-f, --file FILE</c>.</summary>
    public string Synopsis
    {
        get
        {
            var names = string.Join(", ", Spellings);
            if (Letter is { } letter) names = $"-{letter}, {names}";
            if (Argument is null) return names;
            return IsValueOptional ? $"{names}[={Argument}]" : $"{names} {Argument}";
        }
    }

    /// <summary>An option without a value.</summary>
    public static CommandOption Flag(string name, string description) => new(name, null, description);

    /// <summary>An option with a value.</summary>
    public static CommandOption Valued(string name, string argument, string description) =>
        new(name, argument, description);
}

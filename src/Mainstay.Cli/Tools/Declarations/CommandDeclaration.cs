namespace Mainstay.Cli.Tools.Declarations;

/// <summary>
/// All that is known about a command. Help, completion, the man pages, the command reference and the API's catalog are
/// generated from it.
/// </summary>
/// <param name="Words">Its words; <c>delete|remove</c> are synonyms.</param>
/// <param name="Usage">Its arguments, for the synopsis.</param>
internal abstract record CommandDeclaration(string Words, string Usage)
{
    /// <summary>The words, with their synonyms. The API runs the first spelling, so all must mean the same.</summary>
    public string[][] Pattern { get; } = Array.ConvertAll(Words.Split(' '), word => word.Split('|'));

    /// <summary>The first spelling of the words.</summary>
    public string Name => string.Join(' ', Pattern.Select(spellings => spellings[0]));

    /// <summary>One line, without a full stop.</summary>
    public required string Summary { get; init; }

    /// <summary>
    /// Paragraphs, separated by empty lines. An indented paragraph keeps its lines. Backticks mark what is typed.
    /// </summary>
    public required string Description { get; init; }

    /// <summary>At least one command line.</summary>
    public required IReadOnlyList<CommandExample> Examples { get; init; }

    /// <summary>What a caller of the API needs.</summary>
    public required CommandPermission Permission { get; init; }

    /// <summary>The most that the command does.</summary>
    public required CommandEffect Effect { get; init; }

    /// <summary>Its own options, and the common ones that have a particular meaning here.</summary>
    public IReadOnlyList<CommandOption> Options { get; init; } = [];

    /// <summary>Whether the common preview serves <c>--preview</c>. A command that declares the option serves it itself.</summary>
    public virtual bool UsesCommonPreview => Effect is not (CommandEffect.Reads or CommandEffect.TestsFenceDevice)
        && Options.All(option => option.Name != CommandOption.Preview.Name);

    /// <summary>Its options, together with <c>--preview</c> if it changes something.</summary>
    public IReadOnlyList<CommandOption> AcceptedOptions => UsesCommonPreview ? [.. Options, CommandOption.Preview] : Options;

    /// <summary>Whether its arguments are another program's, so that they may hold secrets or options.</summary>
    public virtual bool PassesArgumentsOn { get; init; }

    /// <summary>What is typed before the words: the program's name and a blank, or nothing for a native tool.</summary>
    public virtual string Prefix(string program) => program + " ";

    /// <summary>Whether the words begin a command line.</summary>
    public bool Matches(IReadOnlyList<string> line) => line.Count >= Pattern.Length && Agrees(line, Pattern.Length);

    /// <summary>Whether the command's words begin with these.</summary>
    public bool BeginsWith(IReadOnlyList<string> words) => words.Count <= Pattern.Length && Agrees(words, words.Count);

    private bool Agrees(IReadOnlyList<string> words, int count)
    {
        for (var index = 0; index < count; index++)
        {
            if (Array.IndexOf(Pattern[index], words[index]) < 0) return false;
        }

        return true;
    }
}

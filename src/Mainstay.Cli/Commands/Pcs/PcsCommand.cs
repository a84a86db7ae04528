using Mainstay.Cli.Tools.Declarations;

namespace Mainstay.Cli.Commands.Pcs;

/// <summary>One command of the pcs grammar.</summary>
/// <param name="Words">Its words; <c>delete|remove</c> are synonyms.</param>
/// <param name="Usage">Its arguments, for the synopsis.</param>
/// <param name="Run">Carries it out: the arguments after the words; returns the exit code.</param>
internal sealed record PcsCommand(string Words, string Usage, Func<PcsSession, IReadOnlyList<string>, int> Run)
    : CommandDeclaration(Words, Usage)
{
    /// <summary>A command that parses its words into a request.</summary>
    public PcsCommand(string words, string usage, RequestHandler handler)
        : this(words, usage, handler.ReadAndRun) => Handler = handler;

    /// <summary>The parts of the command, if it has a request.</summary>
    public RequestHandler? Handler { get; }

    /// <summary>What <c>--preview</c> runs in place of the command. An edit or a command with a request usually needs none.</summary>
    public PreviewPlan? Plan { get; init; }

    /// <summary>A group's default: it takes no arguments, so a word after it is an unknown sub-command.</summary>
    public bool IsGroup { get; init; }

    /// <summary>Whether it is an edit that only prints a listing when it has no arguments.</summary>
    public bool ListsWithoutArguments { get; init; }

    /// <summary>The command of crm that does the same, if there is one.</summary>
    public CrmEquivalent? Crm { get; init; }

    /// <summary>For a move or a restart: the edit that it makes first and then undoes. A preview plans that.</summary>
    public string? InterimEdit { get; init; }

    /// <summary>When it uses a file of this host, so that it cannot be sent to another host's API.</summary>
    public FileUse Files { get; init; }

    /// <summary>Says which operands may be shown. A command that has this hides the others even from an administrator.</summary>
    public Func<string, bool>? PublicOperands { get; init; }

    /// <summary>Whether all that it does to a draft or a file is to change the configuration.</summary>
    public bool IsEdit => Effect is CommandEffect.EditsConfiguration or CommandEffect.DeletesResources;

    /// <summary>Whether it leaves the cluster alone once <c>-f</c> names a file.</summary>
    public bool WorksOnFile
    {
        get => field || IsEdit || Permission is CommandPermission.Read or CommandPermission.Configure;
        init;
    }

    /// <summary>Whether the command begins with an empty configuration if the file of <c>-f</c> is missing.</summary>
    /// <param name="line">The command's words and its arguments.</param>
    public bool MayCreateFile(IReadOnlyList<string> line) =>
        IsEdit && !(ListsWithoutArguments && line.Count == Pattern.Length);
}

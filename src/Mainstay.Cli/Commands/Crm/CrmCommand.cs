using Mainstay.Cli.Tools.Declarations;

namespace Mainstay.Cli.Commands.Crm;

/// <summary>A word of a level: a command, or the way into another level.</summary>
/// <param name="Name">The word.</param>
/// <param name="Usage">What follows it. Its words in small letters are offered for completion, and so is what its capitals name.</param>
/// <param name="Help">One line; more lines are shown for the command alone.</param>
/// <param name="Effect">What it changes.</param>
/// <param name="Example">A line as it is typed in the level, with the quotes that a shell needs.</param>
/// <param name="Run">Carries it out, or throws.</param>
/// <param name="Least">The fewest arguments.</param>
/// <param name="Most">The most.</param>
internal sealed record CrmCommand(
    string Name,
    string Usage,
    string Help,
    CrmEffect Effect,
    string Example,
    Action<CrmShell, string[]> Run,
    int Least = 0,
    int Most = int.MaxValue)
{
    /// <summary>Former names, with blanks between them.</summary>
    public string Aliases { get; init; } = "";

    /// <summary>The options that its help lists.</summary>
    public IReadOnlyList<CommandOption> Options { get; init; } = [];

    /// <summary>The commands of a level; null for a command.</summary>
    public Lazy<CrmCommand[]>? Commands { get; private init; }

    /// <summary>A level. Its table is made when it is used.</summary>
    public static CrmCommand Level(string name, string help, Func<CrmCommand[]> commands) =>
        new(name, "COMMAND...", help, CrmEffect.Reads, Example: name, static (_, _) => { })
        {
            Commands = new(commands),
        };
}

/// <summary>The arguments are not the command's: its usage is shown.</summary>
internal sealed class UsageMistake(Message problem) : Exception(problem.Text)
{
    /// <summary>What is wrong with the arguments.</summary>
    public Message Problem { get; } = problem;
}

/// <summary>A command has failed, and the reason has been printed.</summary>
internal sealed class ReportedFailure : Exception;

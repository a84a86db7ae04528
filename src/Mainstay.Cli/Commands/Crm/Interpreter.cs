using Mainstay.Cli.Commands.Crm.Configure;
using Mainstay.Cli.Commands.Crm.Levels;
using Mainstay.Hosts;
using Mainstay.Operations.Definitions;

namespace Mainstay.Cli.Commands.Crm;

/// <summary>Finds the command of a line among the levels, and commits the draft when <c>configure</c> is left.</summary>
internal sealed class Interpreter(CrmShell shell)
{
    /// <summary>The commands that every level has. They are carried out here.</summary>
    public static readonly CrmCommand[] Everywhere =
    [
        new("help", "[LEVEL...] [COMMAND]", "Explain a level or a command",
            CrmEffect.Reads, Example: "help resource move", Nothing) { Aliases = "?" },
        new("ls", "", "List the commands of this level",
            CrmEffect.Reads, Example: "ls", Nothing, 0, 0),
        new("cd", "[..|LEVEL]", "Change to another level",
            CrmEffect.LeavesLevel, Example: "cd configure", Nothing, 0, 1),
        new("up", "", "Leave this level",
            CrmEffect.LeavesLevel, Example: "up", Nothing, 0, 0) { Aliases = "end back" },
        new("quit", "", "Leave crm",
            CrmEffect.LeavesLevel, Example: "quit", Nothing, 0, 0) { Aliases = "bye exit" },
    ];

    private readonly List<CrmCommand> _levels = [RootLevel.Entry];

    /// <summary>The levels that have been entered, the root first.</summary>
    public IReadOnlyList<CrmCommand> Levels => _levels;

    /// <summary>Whether a level below the root has been entered.</summary>
    public bool IsInLevel => _levels.Count > 1;

    /// <summary>Whether <c>quit</c> was typed.</summary>
    public bool HasEnded { get; private set; }

    /// <summary>Whether a person types the commands, and is asked before changes are committed.</summary>
    public bool IsPrompting { get; set; }

    private IEnumerable<string> CommandNames =>
        _levels[^1].Commands!.Value.Concat(Everywhere).Select(command => command.Name);

    private bool IsConfiguring => _levels.Exists(level => level.Name == "configure");

    /// <summary>The command that a word means: by its name, a former name, or a beginning that only it has.</summary>
    public static CrmCommand? Find(CrmCommand level, string word)
    {
        CrmCommand[] all = [.. level.Commands!.Value, .. Everywhere];
        word = word.ToLowerInvariant();
        var exact = Array.Find(all, command => command.Name == word)
            ?? Array.Find(all, command => command.Aliases.Length > 0 && command.Aliases.Split(' ').Contains(word));
        if (exact is not null) return exact;
        var begun = Array.FindAll(all, command => command.Name.StartsWith(word, StringComparison.Ordinal));
        return begun is [var only] ? only : null;
    }

    /// <summary>Runs commands to their end, then leaves all levels.</summary>
    /// <param name="lines">The commands.</param>
    /// <param name="isFile">
    /// After an error nothing is committed but by <c>commit</c>; a pipe's changes are, as scripts for crmsh expect.
    /// </param>
    public void RunScript(IEnumerable<string> lines, bool isFile)
    {
        shell.IsScript = true;
        try
        {
            foreach (var line in ScriptText.Lines(lines))
            {
                shell.Reporter.Line = line.Number;
                if (!Execute(line.Text) && (isFile || shell.IsStrict)) shell.IsSpoilt = IsConfiguring;
                if (HasEnded || (shell.IsStrict && shell.Reporter.HasFailed)) break;
            }
        }
        catch (CommandFailure unreadable)
        {
            // The rest of the script is unknown, so the lines before it may be half of a change.
            shell.Reporter.Line = null;
            shell.Reporter.Fail(unreadable.Reports);
            shell.IsSpoilt = IsConfiguring;
        }

        shell.Reporter.Line = null;
        Guard(() => LeaveTo(1));
    }

    /// <summary>Runs one line, and says whether it has succeeded.</summary>
    public bool Execute(string line) => Guard(() =>
    {
        if (IsPrompting) InputFile.CheckTyped(line);
        var place = new TextPlace(Source: null, shell.Reporter.Line);
        foreach (var warning in ScriptText.FindPasted(line)) shell.Reporter.Remark(place.Locate(warning));
        Run(ScriptText.Words(line));
    });

    /// <summary>The same for its words.</summary>
    public bool Execute(List<string> words) => Guard(() => Run(words));

    /// <summary>Runs something, prints its failure, and says whether there was none.</summary>
    public bool Guard(Action action)
    {
        try
        {
            action();
            return true;
        }
        catch (CommandFailure failure)
        {
            shell.Reporter.Fail(failure.Reports);
        }
        catch (ReportedFailure)
        {
            shell.Reporter.HasFailed = true;
        }
        catch (HostException failure)
        {
            shell.Reporter.Fail(failure.ToReport());
        }
        catch (Exception error) when (error is UnauthorizedAccessException or FileNotFoundException
            or DirectoryNotFoundException or InputRefusedException)
        {
            shell.Reporter.Fail(new Report(ReportSeverity.Error, Message.Verbatim(error.Message)));
        }

        return false;
    }

    private static void Nothing(CrmShell shell, string[] args)
    {
    }

    private static void CheckCount(CrmCommand command, string[] args)
    {
        if (args.Length < command.Least)
        {
            throw new UsageMistake(Message.Of(
                "crm-arguments-too-few",
                $"Expected at least {command.Least:least} argument(s), {args.Length:count} given"));
        }

        if (args.Length > command.Most)
        {
            throw new UsageMistake(
                Message.Of("crm-argument-unexpected", $"Unexpected argument {args[command.Most]:argument}"));
        }
    }

    private string PathOf(string word) => string.Join('.', _levels.Skip(1).Select(level => level.Name).Append(word));

    private void Run(List<string> words)
    {
        var depth = _levels.Count;
        if (words is [] or [['#', ..], ..]) return;
        ScriptText.RefuseDashes(words);
        try
        {
            var command = Resolve(words[0]);
            var used = 1;
            for (; command.Commands is not null; command = Resolve(words[used++]))
            {
                _levels.Add(command);
                if (used == words.Count)
                {
                    depth = _levels.Count;
                    return;
                }
            }

            Carry(command, [.. words.Skip(used)]);
            if (Everywhere.Contains(command) && command.Name is "cd" or "up") depth = _levels.Count;
        }
        finally
        {
            if (!IsConfiguring) shell.DropDraft();
            LeaveTo(depth);
        }
    }

    private CrmCommand Resolve(string word)
    {
        var known = CommandNames;
        var name = word switch
        {
            "--help" or "-h" => "help",
            ".." => "up",
            _ => word,
        };
        var command = Find(_levels[^1], name) ?? throw CommandFailure.Of(
            "crm-command-unknown",
            $"{PathOf(word):command}: No such command{Suggestion.For(word, known):hint}; 'help' lists the commands");
        if (word == command.Name || word is "?" or ".." or ['-', ..]) return command;
        if (command.Aliases.Split(' ').Contains(word))
        {
            shell.Reporter.Warning(
                Report.Warning(
                    "crm-command-deprecated",
                    $"This command '{word:word}' is deprecated, please use '{command.Name:command}'"));
        }

        shell.Reporter.Info(
            Report.Info("crm-command-accepted", $"\"{word:word}\" is accepted as \"{command.Name:command}\""));
        return command;
    }

    private void Carry(CrmCommand command, string[] args)
    {
        shell.CommandPath = PathOf(command.Name);
        try
        {
            if (args is ["--help" or "-h"])
            {
                shell.Screen.Page(HelpText.Of(_levels, [command.Name]));
            }
            else
            {
                CheckCount(command, args);
                if (Everywhere.Contains(command)) Navigate(command.Name, args);
                else command.Run(shell, args);
            }
        }
        catch (UsageMistake mistake)
        {
            var usage = $"{command.Name} {command.Usage}".TrimEnd();
            throw CommandFailure.Of(
                "crm-usage", $"{shell.CommandPath:command}: {mistake.Problem:problem}; usage: {usage:usage}");
        }

        shell.IsSpoilt &= shell.HasChanges;
    }

    private void Navigate(string name, string[] args)
    {
        switch (name, args)
        {
            case ("help", _): shell.Screen.Page(HelpText.Of(_levels, args)); break;
            case ("ls", _):
                shell.Screen.Columns(CommandNames.Order(StringComparer.Ordinal));
                break;
            case ("up", _) or ("cd", [".."]): LeaveTo(Math.Max(1, _levels.Count - 1)); break;
            case ("cd", [] or ["/"]): LeaveTo(1); break;
            case ("cd", [var word]):
                _levels.Add(Resolve(word) is { Commands: not null } level ? level : throw new UsageMistake(
                    Message.Of("crm-level-unknown", $"{word:word} is not a level")));
                break;
            default:
                LeaveTo(1);
                HasEnded = true;
                break;
        }
    }

    private void LeaveTo(int depth)
    {
        while (_levels.Count > depth)
        {
            var ends = _levels[^1].Name == "configure";
            try
            {
                if (ends && shell.HasChanges) Conclude();
                else if (ends && shell.HasDraft) DraftChecks.WarnOfOverridden(shell);
            }
            catch (CommandFailure) when (!IsPrompting)
            {
                Leave(ends);
                throw;
            }

            Leave(ends);
        }
    }

    private void Leave(bool endsDraft)
    {
        _levels.RemoveAt(_levels.Count - 1);
        if (!endsDraft) return;
        shell.DropDraft();
        shell.IsSpoilt = false;
    }

    // At the prompt a commit that fails keeps the level, and so the changes.
    private void Conclude()
    {
        if (shell.IsSpoilt || (shell.IsStrict && shell.Reporter.HasFailed && !IsPrompting))
        {
            throw CommandFailure.Of(
                "crm-script-dropped", "the script had errors: its uncommitted changes are discarded");
        }

        if (!IsPrompting || shell.Confirm(
            Message.Of(
                "crm-ask-commit", "There are changes pending. Do you want to commit them?"))) Commit.Run(shell, []);
    }
}

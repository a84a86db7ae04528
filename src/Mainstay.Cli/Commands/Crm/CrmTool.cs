using Mainstay.Cli.Commands.Crm.Interactive;
using Mainstay.Cli.Commands.Crm.Levels;
using Mainstay.Operations.Definitions;

namespace Mainstay.Cli.Commands.Crm;

/// <summary><c>crm</c>: the grammar of crmsh (spec/crmsh.md section 2), as one command, as a script, or at a prompt.</summary>
internal sealed class CrmTool : ITool
{
    /// <summary>The version of crmsh whose commands are followed.</summary>
    public const string Version = "4.4.1";

    /// <summary>The options, which come before the first word.</summary>
    public static readonly Option[] Options =
    [
        new('f', "file", "FILE", "Take the commands from a file; - is standard input"),
        new('c', "cib", "SHADOW", "Work on a shadow copy"),
        new('F', "force", Help: "Commit in spite of errors, and answer yes to questions"),
        new('w', "wait", Help: "Wait until the cluster has carried out a change"),
        new('D', "display", "STYLE", "plain, color or color-always"),
        new('H', "history", "ARCHIVE", "Let 'history' read a report"),
        new('\0', "strict", Help: "End a script at its first error, and commit nothing more"),
        new('\0', "show-as", "pcs|crm", "Print the configuration as the commands of either grammar"),
        new('h', "help", Help: "Show this help"), new('\0', "version", Help: "Show the version"),
        new('n', "no"), new('d', "debug"), new('R', "regression-tests"),
    ];

    /// <summary>Splits the options from the words.</summary>
    public static GivenOptions Read(IReadOnlyList<string> args) => OptionReader.Read(Options, args, new CrmDialect());

    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        var given = Read(args);
        if (given["show-as"] is not (null or "pcs" or "crm") and var grammar)
        {
            given.Mistake = Report.Error("crm-grammar-unknown", $"--show-as takes pcs or crm, not '{grammar:value}'");
        }

        if (given.Mistake is { } mistake)
        {
            context.Emit(mistake, $"crm: error: {mistake.Text}; 'crm --help' lists the options", context.Error);
            return 2;
        }

        if (given.Has("version"))
        {
            context.Out.WriteLine($"crm {Version}");
            return 0;
        }

        using var shell = new CrmShell(context.Lasting(), given);
        var interpreter = new Interpreter(shell);
        var isReady = interpreter.Guard(() =>
        {
            // Some commands drop a word that they do not know, and would really run.
            if (given.Rest.Contains("--preview"))
            {
                throw CommandFailure.Of("crm-has-no-preview", "crm has no --preview, so nothing was done: use the command of mainstay");
            }

            shell.Settings.Load();
            if (given["cib"] is { } shadow) CibLevel.Use(shell, shadow);
        });
        if (isReady) Start(shell, interpreter, given);
        return shell.Reporter.HasFailed ? 1 : 0;
    }

    private static void Start(CrmShell shell, Interpreter interpreter, GivenOptions given)
    {
        List<string> words = given.Has("help") ? ["help"]
            : given.Rest.Count == 0 && given.Has("show-as") ? ["configure", "show"]
            : given.Rest.ConvertAll(Unquoted);
        if (words.Count > 0 && !(interpreter.Execute(words) && interpreter.IsInLevel)) return;
        if (given["file"] is { } file and not InputFile.StandardInput)
        {
            interpreter.Guard(
                () => interpreter.RunScript(InputFile.Lines(new StringReader(shell.ReadText(file))), isFile: true));
        }
        else if (shell.Context.IsTyped && !given.Has("file"))
        {
            new Prompt(shell, interpreter).Run();
        }
        else
        {
            shell.Context = shell.Context.With(shell.Context.Environment, new ScriptOnStandardInput());
            interpreter.RunScript(InputFile.Lines(shell.Context), isFile: false);
        }
    }

    // Playbooks quote values for a shell that is not there.
    private static string Unquoted(string word) => word.Split('=', 2) is [_, ['"', .., '"'] or ['\'', .., '\'']]
        && word.Count(letter => letter == word[^1]) == 2 && !word.Any(char.IsWhiteSpace) && !word.Contains('\\')
        ? ScriptText.Words(word)[0]
        : word;

    private sealed class CrmDialect : OptionDialect
    {
        public override bool EndsAtFirstOperand => true;
    }
}

using System.Text;
using Mainstay.Api;
using Mainstay.Cli.Api.Changes;
using Mainstay.Cli.Commands.Crm.Language;

namespace Mainstay.Cli.Api;

/// <summary><c>mainstay apply</c>: makes the cluster have what a file says.</summary>
internal sealed class ApplyTool(Toolbox toolbox) : ITool
{
    private const string Usage = """
        Usage: mainstay apply FILE [--dry-run] [--force] [--take-back-after SECONDS]

        Makes the cluster have the definitions of FILE (- is standard input), in the language of 'crm configure' or as a CIB. What it
        names is made or replaced in one change, the rest stays, and a second run changes nothing. It prints the difference, and what
        will start, stop or move. A line 'cluster NAME NODE...', with the operands of 'cluster setup', sets up and starts a cluster
        where this host is in none.

          --dry-run                  only print
          --force                    go on in spite of problems that can be overridden
          --take-back-after SECONDS  undo the change then, or at the first failed operation, unless 'keep' is typed

        Exit status: 0 applied, or nothing to do; 1 refused, failed or taken back; 2 with --dry-run: something would change;
        64 wrong arguments.

        """;

    private const int WouldChange = 2;

    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        var given = OptionReader.Read(
            [Option.Flag("dry-run"), Option.Flag("force"), Option.Valued("take-back-after"), new('h', "help")], args);
        int? seconds = int.TryParse(given["take-back-after"], out var number) ? number : null;
        var problem = given.Error ?? (given.Rest.Count != 1 ? "name one file"
            : given.Has("take-back-after") && seconds is null ? "--take-back-after takes seconds"
            : seconds is not null && given.Rest[0] == InputFile.StandardInput ? "'keep' is read from standard input: name a file" : null);
        if (given.Has("help") || problem is not null)
        {
            (given.Has("help") ? context.Out : context.Error).Write((given.Has("help") ? "" : $"Error: {problem}\n") + Usage);
            return given.Has("help") ? 0 : NativeExit.Usage;
        }

        return ReportText.Guard(context, () =>
        {
            var file = given.Rest[0];
            var (setup, text) = Split(Read(context, file));
            if (setup is null && text is null)
            {
                throw CommandFailure.Of("apply-file-empty", $"{InputFile.Title(file):file} has no definitions");
            }

            using IApplyTarget cluster = RemoteCluster.IsChosen(context) ? new RemoteCluster(context) : new OwnCluster(context, toolbox);
            if (setup is not null && NeedsSetup(cluster, setup))
            {
                context.Out.WriteLine($"setup    cluster {string.Join(' ', setup)}");
                if (given.Has("dry-run")) return WouldChange;
                var step = ChangeStep.Of("cluster setup", setup).With("start").With("wait").With("enable");
                if (Carry(context, cluster, new ChangeRequest { Steps = [step], Force = given.Has("force") }) != 0) return 1;
                if (text is null) return 0;
            }

            var change = new ChangeRequest { Text = text, Force = given.Has("force"), TakeBackAfter = seconds };
            var preview = text is null ? null : cluster.Preview(change);
            context.Out.Write(preview?.Difference is { Length: > 0 } ? ReportText.Of(preview) : "No change\n");
            if (preview is not { Difference.Length: > 0 }) return 0;
            var told = preview.Reports.Where(report => given.Has("dry-run") || report.Code.StartsWith("would-", StringComparison.Ordinal));
            ReportText.Print(context, told);
            return given.Has("dry-run") ? WouldChange : Carry(context, cluster, change with { Version = preview.Version });
        });
    }

    private static string Read(ToolContext context, string file)
    {
        try
        {
            return InputFile.Decode(InputFile.Read(context, file), InputFile.Title(file));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw CommandFailure.Of("apply-file-unreadable", $"cannot read '{file:file}': {error.Message:cause}");
        }
    }

    // The other lines keep their numbers.
    private static (List<string>? Setup, string? Text) Split(string text)
    {
        if (text.TrimStart().StartsWith('<')) return (null, text);
        var statements = ScriptText.Lines(new StringReader(text)).ToList();
        var setups = statements.FindAll(line => line.Text.Split([' ', '\t'], 2)[0] == SetupLine.Word);
        if (setups is not [var setup, ..]) return (null, statements.Count > 0 ? text : null);
        if (setups.Count > 1)
        {
            throw CommandFailure.Of("apply-second-cluster", $"line {setups[1].Number:line}: a file is about one cluster");
        }

        var (rest, goesOn) = (new StringBuilder(), false);
        foreach (var (index, line) in text.ReplaceLineEndings("\n").Split('\n').Index())
        {
            var isSetup = goesOn || index + 1 == setup.Number;
            goesOn = isSetup && line.TrimEnd().EndsWith('\\');
            rest.Append(isSetup ? "" : line).Append('\n');
        }

        return (ScriptText.Words(setup.Text)[1..], statements.Count > 1 ? rest.ToString() : null);
    }

    private static bool NeedsSetup(IApplyTarget cluster, List<string> setup)
    {
        if (cluster.Members() is not var (name, members)) return true;
        var nodes = setup.Skip(1).TakeWhile(word => word is not ("transport" or "link" or "compression" or "crypto" or "totem" or "quorum"))
            .Where(word => !word.Contains('=', StringComparison.Ordinal)).ToHashSet(StringComparer.Ordinal);
        if (name == setup.FirstOrDefault() && nodes.SetEquals(members)) return false;
        throw CommandFailure.Of(
            "apply-other-cluster",
            $"this host is in the cluster '{name:cluster}' of {Message.Join(ListStyle.Commas, members):nodes}, not in the "
            + $"file's: nothing was changed; 'cluster node add' and 'cluster node delete' change members");
    }

    private static int Carry(ToolContext context, IApplyTarget cluster, ChangeRequest change)
    {
        var prompt = $"Type '{WorkOrder.Keep}' within {change.TakeBackAfter} s to keep it.";
        return ReportText.Print(context, cluster.Run(change, () => context.Error.WriteLine(prompt)));
    }
}

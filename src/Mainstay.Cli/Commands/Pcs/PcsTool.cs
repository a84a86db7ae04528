using Mainstay.Cli.Commands.Pcs.Hosts;
using Mainstay.Cli.Commands.Pcs.OldForms;
using Mainstay.Cli.Text;
using Mainstay.Hosts;
using Mainstay.Hosts.Calls;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Commands.Pcs;

/// <summary><c>mainstay</c> itself: the grammar of pcs (spec/cli-pcs.md), also under the name <c>pcs</c>.</summary>
internal sealed class PcsTool(IEnumerable<CommandWord> otherCommands) : ITool
{
    /// <summary>How far the command goes. Anything less than a run is for previews.</summary>
    public RequestUse Use { get; init; }

    /// <summary>Shows the common preview of a command, and returns the exit code. Without it, the option is refused.</summary>
    public Func<PcsSession, PcsCommand, int>? ShowPreview { get; init; }

    /// <summary>The request that the command has parsed, if it has one.</summary>
    public StepRequest? Request { get; private set; }

    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        try
        {
            var options = PcsOptions.Parse(args);
            return options.Has("version") ? PrintVersion(context, options) : Dispatch(context, options);
        }
        catch (CommandFailure failure)
        {
            FailureText.Emit(context, failure);
            return failure.ExitCode;
        }
        catch (HostException failure)
        {
            context.Emit(failure.ToReport());
            return 1;
        }
    }

    /// <summary>
    /// Runs a change. The cluster changes its configuration too, so a change that was overtaken is made again.
    /// </summary>
    /// <param name="context">The caller.</param>
    /// <param name="open">Opens the session for one try.</param>
    /// <param name="run">Gets the session and the number of the try, and returns the exit code.</param>
    public static int RunOnPresentCib(ToolContext context, Func<PcsSession> open, Func<PcsSession, int, int> run)
    {
        PcsSession? latest = null;
        return CibSource.RetryOvertaken(Attempt, mayRepeat: () => latest is { IsAtFirstChange: true }, context.Clock);

        int Attempt(int number)
        {
            if (number > 1) context.Emit(Report.Warning("pcs-trying-again", "the configuration has changed meanwhile; trying again"));
            using var session = open();
            session.Readiness = latest?.Readiness;
            latest = session;
            return run(session, number);
        }
    }

    private static int PrintVersion(ToolContext context, PcsOptions options)
    {
        context.Out.WriteLine(context.InvokedName == "pcs" ? InspectionCalls.PcsVersion : $"Mainstay {ProductVersion.Text}");
        if (options.Has("full"))
        {
            context.Out.WriteLine(PcsCapabilities.Text);
        }

        return 0;
    }

    private int Dispatch(ToolContext context, PcsOptions options)
    {
        var words = options.Words;
        if (words is ["help", var group, ..] && PcsCommandTable.Group(group) is { } commands)
        {
            context.Out.Write(PcsUsage.Help(context.InvokedName, commands, words[1..]));
            return 0;
        }

        var isPcs = context.InvokedName == "pcs";
        if (words.Count == 0 || words[0] == "help")
        {
            var stream = words.Count == 0 && !options.Has("help") ? context.Error : context.Out;
            var listsAll = isPcs || words.Count > 1;
            stream.Write(listsAll ? PcsUsage.Overview(context.InvokedName, otherCommands) : TaskHelp.Text(context.InvokedName));
            return words.Count == 0 && !options.Has("help") ? 1 : 0;
        }

        var table = PcsCommandTable.Group(words[0]);
        if (table is null)
        {
            var ownCommands = isPcs ? [] : otherCommands.Select(command => command.Word).ToList();
            if (ownCommands.Contains(words[0], StringComparer.Ordinal))
            {
                throw CommandFailure.Of(
                    "options-before-own-command",
                    $"'{words[0]:word}' has to be the first word, and its options follow it; to work on a file, "
                    + $"set CIB_file");
            }

            var hint = Suggestion.For(words[0], PcsCommandTable.GroupNames.Concat(ownCommands));
            throw CommandFailure.Of(
                "pcs-group-unknown",
                $"unknown command '{words[0]:word}'{hint:hint}; "
                + $"'{context.InvokedName:program} {(isPcs ? "--help" : "help all"):_}' lists the commands");
        }

        if (options.Has("help") || (words.Count > 1 && words[1] == "help"))
        {
            context.Out.Write(PcsUsage.Help(context.InvokedName, table, [.. words.Where(w => w != "help")]));
            return 0;
        }

        var command = PcsCommandTable.Find(table, words);
        var rest = command is null ? words : words[command.Pattern.Length..];
        if (command is null || (command.IsGroup && rest.Count > 0))
        {
            return Unknown(context, table, words);
        }

        var accepted = ShowPreview is null ? command.Options : command.AcceptedOptions;
        options.CheckAgainst(accepted.Select(option => option.Name));
        try
        {
            // "cluster kill node2" must not kill this node.
            if (command.Usage.Length == 0 && rest.Count > 0)
            {
                throw new UsageFailure(Message.Of("word-unexpected", $"unexpected '{rest[0]:word}'"));
            }

            return RunCommand(command, context, options);
        }
        catch (UsageFailure failure)
        {
            return FailWithUsage(context, failure.Reason, PcsUsage.Of(context.InvokedName, [command]));
        }
    }

    private int RunCommand(PcsCommand command, ToolContext context, PcsOptions options) => RunOnPresentCib(
        context,
        () => new PcsSession(context, options)
        {
            MayCreateFile = command.MayCreateFile(options.Words),
        },
        (session, tries) =>
        {
            if (tries == 1) command = FinishOldForm(session, command);
            var args = options.Words[command.Pattern.Length..];
            if (Use != RequestUse.Run) return Preview(command, session, args);
            if (options.Has("preview") && command.UsesCommonPreview) return ShowPreview!(session, command);
            var exitCode = CommandRelay.TryRun(session) ?? command.Run(session, args);
            Request = session.Request;
            return exitCode;
        });

    private int Preview(PcsCommand command, PcsSession session, IReadOnlyList<string> args)
    {
        var handler = command.Handler ?? throw new InvalidOperationException($"'{command.Name}' has no request.");
        Request = handler.Read(session, args);
        if (Use == RequestUse.Rehearse) handler.Rehearse(session, Request);
        return 0;
    }

    /// <summary>
    /// Rewrites the old forms that depend on the configuration, and shows today's form of an old line.
    /// </summary>
    /// <returns>The command that the line names now.</returns>
    private static PcsCommand FinishOldForm(PcsSession session, PcsCommand command)
    {
        var options = session.Options;
        var context = session.Context;
        OldSyntax.Rewrite(options, () => session.Cib);
        if (OldSyntax.NoticeOf(options, context.InvokedName, () => session.Cib) is not { } notice) return command;
        context.Emit(notice, "Deprecation Warning: " + notice.Text, context.Error);
        options.HasShownTodaysForm = true;
        return PcsCommandTable.Find(PcsCommandTable.Group(options.Words[0])!, options.Words)!;
    }

    private static int Unknown(ToolContext context, IReadOnlyList<PcsCommand> table, List<string> words)
    {
        if (PcsRemovedCommands.ReplacementsOf(words) is [_, ..] replacements)
        {
            var lines = Message.Join(ListStyle.Or, replacements.Select(line => $"'{context.InvokedName} {line}'"));
            throw CommandFailure.Of(
                "pcs-command-removed", $"This command has been removed. Please use {lines:commands} instead.");
        }

        var depth = table.Max(command => command.Pattern.Zip(words).TakeWhile(pair => pair.First.Contains(pair.Second)).Count());
        if (words.Count <= depth) return FailWithUsage(context, null, PcsUsage.Of(context.InvokedName, table, words));

        var known = table.Where(c => c.Pattern.Length > depth && c.Pattern[..depth].Index().All(p => p.Item.Contains(words[p.Index])))
            .SelectMany(c => c.Pattern[depth]);
        var reason = Message.Of(
            "pcs-sub-command-unknown",
            $"unknown sub-command '{words[depth]:word}' of '{string.Join(' ', words[..depth]):command}'"
            + $"{Suggestion.For(words[depth], known):hint}");
        return FailWithUsage(context, reason, PcsUsage.Of(context.InvokedName, table, words[..depth]));
    }

    private static int FailWithUsage(ToolContext context, Message? reason, string usage)
    {
        if (reason is not null) context.Emit(new Report(ReportSeverity.Error, reason));

        // The first line of a usage text is its heading.
        var lines = usage.Trim().Split('\n', 2)[^1].Trim();
        var report = Report.Error("pcs-usage", $"usage: {lines:usage}", ReportCategory.Usage);
        context.Emit(report, usage.TrimEnd('\n'), context.Error);
        return 1;
    }
}

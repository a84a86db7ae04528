using Mainstay.Cli.Commands.Pcs.Hosts;
using Mainstay.Hosts;
using Mainstay.Hosts.Calls;

namespace Mainstay.Cli.Commands.Pcs;

/// <summary><c>mainstay</c> itself: the grammar of pcs (spec/cli-pcs.md), also under the name <c>pcs</c>.</summary>
internal sealed class PcsTool(Toolbox toolbox) : ITool
{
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
            foreach (var report in failure.Reports) context.Emit(report);
            if (failure.Reports.Count > 1 && context.ReportSink is null)
            {
                context.Error.WriteLine("Error: Errors have occurred, therefore pcs is unable to continue");
            }

            return failure.ExitCode;
        }
        catch (HostException failure)
        {
            context.Error.WriteLine("Error: " + failure.Message);
            return 1;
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
        if (words.Count == 0 || words[0] == "help")
        {
            var stream = words.Count == 0 && !options.Has("help") ? context.Error : context.Out;
            stream.Write(PcsUsage.Overview(context.InvokedName, toolbox));
            return words.Count == 0 && !options.Has("help") ? 1 : 0;
        }

        var table = PcsCommandTable.Group(words[0]);
        if (table is null)
        {
            throw new CommandFailure(
                $"unknown command '{words[0]}'{Suggestion.For(words[0], PcsCommandTable.GroupNames)}; "
                + $"'{context.InvokedName} --help' lists the commands");
        }

        if (options.Has("help") || (words.Count > 1 && words[1] == "help"))
        {
            context.Out.Write(PcsUsage.Of(context.InvokedName, table, [.. words.Where(w => w != "help")]));
            return 0;
        }

        var command = PcsCommandTable.Find(table, words);
        var rest = command is null ? words : words[command.Pattern.Length..];
        if (command is null || (command.IsGroup && rest.Count > 0))
        {
            return Unknown(context, table, words);
        }

        options.CheckAgainst(command.Options);
        try
        {
            if (command.Usage.Length == 0 && rest.Count > 0 && context.InvokedName == "pcs")
            {
                throw new UsageFailure($"unexpected '{rest[0]}'");
            }

            return RunOnPresentCib(command, context, options, rest);
        }
        catch (UsageFailure failure)
        {
            if (failure.HasMessage)
            {
                context.Error.WriteLine("Error: " + failure.Message);
            }

            context.Error.Write(PcsUsage.Of(context.InvokedName, [command]));
            return 1;
        }
    }

    /// <summary>
    /// The cluster changes its configuration too, as nodes join. A command that was overtaken is checked and made again on what is there.
    /// </summary>
    private int RunOnPresentCib(PcsCommand command, ToolContext context, PcsOptions options, List<string> words)
    {
        const int TriesMax = 5;
        const int Overtaken = 103;
        for (var tries = 1; ; tries++)
        {
            using var session = new PcsSession(context, options) { Toolbox = toolbox, MayCreateFile = command.IsEdit };
            try
            {
                return CommandRelay.TryRun(session) ?? command.Run(session, words);
            }
            catch (CommandFailure failure) when (failure.ExitCode == Overtaken && session.IsAtFirstChange && tries < TriesMax)
            {
                session.Warn("the configuration has changed meanwhile; trying again");
            }
        }
    }

    private static int Unknown(ToolContext context, IReadOnlyList<PcsCommand> table, List<string> words)
    {
        if (PcsRemovedCommands.ReplacementOf(words) is { } replacement)
        {
            throw new CommandFailure(
                $"This command has been removed. Please use '{context.InvokedName} {replacement}' instead.");
        }

        var depth = table.Max(command => command.Pattern.Zip(words).TakeWhile(pair => pair.First.Contains(pair.Second)).Count());
        if (words.Count <= depth)
        {
            context.Error.Write(PcsUsage.Of(context.InvokedName, table, words));
            return 1;
        }

        var known = table.Where(c => c.Pattern.Length > depth && c.Pattern[..depth].Index().All(p => p.Item.Contains(words[p.Index])))
            .SelectMany(c => c.Pattern[depth]);
        context.Error.WriteLine(
            $"Error: unknown sub-command '{words[depth]}' of '{string.Join(' ', words[..depth])}'{Suggestion.For(words[depth], known)}");
        context.Error.Write(PcsUsage.Of(context.InvokedName, table, words[..depth]));
        return 1;
    }
}

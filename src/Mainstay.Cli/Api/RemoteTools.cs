using Mainstay.Api;
using Mainstay.Cli.Commands.Pcs;
using Mainstay.Cli.Commands.Pcs.OldForms;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Api;

/// <summary>
/// Runs the tools while <c>MAINSTAY_API</c> names a cluster. A command about a cluster goes there or is refused. It
/// never runs on this host's cluster, because a script must not change two clusters by halves.
/// </summary>
internal static class RemoteTools
{
    private static readonly string[] s_withoutCluster =
        ["agent", "completion", "crm_diff", "crm_error", "demo", "iso8601", "manual", "ring-sim", "sim"];

    /// <summary>Runs a command line where it belongs.</summary>
    /// <param name="context">The caller.</param>
    /// <param name="args">The arguments after the program's name.</param>
    /// <param name="toolbox">The tools of this host.</param>
    /// <param name="isNative">Whether a name is that of a native tool.</param>
    public static int Run(
        ToolContext context, IReadOnlyList<string> args, Toolbox toolbox, Func<string, bool> isNative) =>
        ReportText.Guard(context, () => Dispatch(context, args, toolbox, isNative));

    /// <summary>A command line as a change. As on a node, it is made on the configuration that it finds.</summary>
    public static ChangeRequest Change(string[] words)
    {
        if (CommandCatalog.IsNative(words[0]))
        {
            return new() { Version = "*", Steps = [ChangeStep.Of(words[0], words[1..])] };
        }

        var options = PcsOptions.Parse(words);
        if (options.Words is not [var group, .. var rest])
        {
            throw CommandFailure.Of("api-command-missing", "name a command");
        }

        var given = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var pair in options.Typed.Select(option => option.TrimStart('-').Split('=', 2)))
        {
            var value = pair.ElementAtOrDefault(1) ?? "";
            var earlierPaths = PcsOptions.IsForPaths(pair[0]) || pair[0] == "data" ? given.GetValueOrDefault(pair[0]) : null;
            given[pair[0]] = earlierPaths is null ? value : $"{earlierPaths},{value}";
        }

        return new() { Version = "*", Steps = [new ChangeStep(group, rest, given)] };
    }

    /// <summary>The refusal of a command that would look for its input, or its cluster, on the wrong host.</summary>
    public static CommandFailure NotRemote(string command)
    {
        var alternative = CommandCatalog.All.Any(offered => offered.Command == command)
            ? Message.Of(
                "api-run-advice", $", or run 'mainstay api run {command:name} ...', which uses the files of that node")
            : null;
        return CommandFailure.Of(
            "api-command-not-sent",
            $"{ApiClient.AddressVariable:variable} is set, and '{command:name}' is not sent there: unset it to work on "
            + $"this host{alternative:alternative}");
    }

    private static int Dispatch(
        ToolContext context, IReadOnlyList<string> args, Toolbox toolbox, Func<string, bool> isNative)
    {
        string[] words = isNative(context.InvokedName) ? [context.InvokedName, .. args] : [.. args];
        if (words is ["history" or "incidents" or "logs" or "undo", ..]) return toolbox.Run(context, args);
        if (words is ["api" or "apply" or "export", ..]) return toolbox.Run(context, args);

        // The name "pcsd" belongs to a tool, and also to a group of commands.
        var isPcs = words is [] or ["pcs" or "pcsd", ..]
            || !(isNative(words[0]) || toolbox.Words.Any(tool => tool.Word == words[0]));
        if (words is ["pcs", ..]) words = words[1..];
        var needsCluster = isPcs ? PcsNeedsCluster(words) : ToolNeedsCluster(words);
        if (!needsCluster)
        {
            var local = context.With(name => name == ApiClient.AddressVariable ? null : context.Environment(name));
            return toolbox.Run(local, args);
        }

        if (!CibSource.Of(context).IsLive)
        {
            throw CommandFailure.Of(
                "api-and-cib-file",
                $"{ApiClient.AddressVariable:variable} selects a cluster, but CIB_file or CIB_shadow selects a copy: unset one of them");
        }

        if (!isPcs && !CommandCatalog.IsPlanner(words[0])) throw NotRemote(words[0]);
        if (isPcs && OldSyntax.NoticeOf(PcsOptions.Parse(words), context.InvokedName, readCib: null) is { } notice)
        {
            context.Emit(notice);
        }

        if (isPcs && CommandPreview.TryShowRemote(context, words) is { } exitCode) return exitCode;
        using var remote = new RemoteCluster(context);
        return new TaskPrinter(context).RunAsync(remote.Api, Change(words)).GetAwaiter().GetResult();
    }

    private static bool ToolNeedsCluster(string[] words) => words is not [_, "--help" or "--version"]
        && !s_withoutCluster.Contains(words[0])
        && !CommandCatalog.PlansFile(words);

    /// <summary>Help, mistakes and edits of a file need no cluster.</summary>
    /// <exception cref="CommandFailure">The command would look for its file on the other host.</exception>
    private static bool PcsNeedsCluster(string[] words)
    {
        var options = PcsOptions.Parse(words);
        if (PcsCommandTable.Find(options.Words) is not { } command) return false;
        if (options.Has("help") || options.Has("version") || options.Words is [_, "help", ..]) return false;
        if (options.Has("f") && command.WorksOnFile) return false;
        if (UsesFile(command, options)) throw NotRemote(command.Name);
        return true;
    }

    private static bool UsesFile(PcsCommand command, PcsOptions options) => command.Files switch
    {
        FileUse.Never => false,
        FileUse.WithOperand => options.Words.Skip(command.Pattern.Length)
            .Any(word => !word.StartsWith("scope=", StringComparison.Ordinal)),
        FileUse.WithToken => options.Has("token"),
        _ => true,
    };
}

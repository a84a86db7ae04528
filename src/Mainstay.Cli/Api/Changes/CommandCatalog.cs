using Mainstay.Api;
using Mainstay.Cli.Commands.Explain;
using Mainstay.Cli.Commands.Explain.Resilience;
using Mainstay.Cli.Commands.Pcs;

namespace Mainstay.Cli.Api.Changes;

/// <summary>The commands that the API offers, and the scope of each. What no list names takes the widest: it is as good as root.</summary>
internal static class CommandCatalog
{
    private static readonly string[] s_read =
    [
        "status*", "cluster status", "quorum status", "quorum device status", "resource", "resource status", "resource failcount",
        "resource list", "resource standards", "resource providers", "resource agents", "resource group list", "resource relations",
        "stonith", "stonith status", "stonith list", "stonith failcount", "stonith history", "stonith history show", "host fingerprint",
        "stonith watchdog status",
    ];

    private static readonly string[] s_operateByEdit =
    [
        "resource enable", "resource disable", "resource safe-disable", "resource manage", "resource unmanage", "resource ban",
        "resource move-with-constraint", "resource clear", "node standby", "node unstandby", "node maintenance", "node unmaintenance",
    ];

    private static readonly string[] s_operate =
    [
        "resource move", "resource restart", "resource cleanup", "resource refresh", "resource relocate*", "stonith cleanup",
        "stonith refresh", "cluster start", "cluster stop",
    ];

    private static readonly string[] s_fence = ["stonith fence", "stonith confirm", "stonith test", "stonith history*"];

    // They run programs, or touch files, past the manager and its access control.
    private static readonly string[] s_hosts =
    [
        "resource debug-*", "resource describe", "stonith describe", "stonith sbd*", "stonith watchdog*",
        "config backup", "config restore",
    ];

    private static readonly string[] s_configure =
        ["acl*", "alert*", "cib*", "config*", "constraint*", "node*", "property*", "resource*", "stonith*", "tag*", "cluster verify"];

    private static readonly string[] s_native =
    [
        "attrd_updater", "cibadmin", "cibsecret", "corosync-cfgtool", "corosync-cmapctl", "corosync-quorumtool", "crm", "crm_attribute",
        "crm_node", "crm_resource", "crm_simulate", "crm_ticket", "crm_verify", "stonith_admin",
    ];

    // They need a terminal, or are about another CIB than the cluster's.
    private static readonly string[] s_neverCommands = ["cluster edit", "client local-auth"];
    private static readonly string[] s_neverOptions = ["f", "corosync_conf", "dry-run", "watch", "interactive", "agent-validation"];
    private static readonly string[] s_alwaysOptions = ["force", "full", "yes", "skip-offline", "request-timeout"];

    /// <summary>All of them.</summary>
    public static IReadOnlyList<CommandView> All { get; } =
    [
        .. PcsCommandTable.GroupNames.SelectMany(group => PcsCommandTable.Group(group)!).Where(one => !s_neverCommands.Contains(one.Name))
            .Select(Describe),
        .. s_native.Select(name => new CommandView(name, "ARGUMENT...", [], ApiScopes.Hosts, IsEdit: false)),
        new("explain", "RESOURCE [on NODE] | action ACTION | node NODE", [], ApiScopes.Read, IsEdit: false),

        // It may plan for minutes, on a node that has services to run.
        new("check", "resilience [--pairs] [--lose NODE,...]", [], ApiScopes.Operate, IsEdit: false),
    ];

    /// <summary>Whether it is a tool of its own, whose arguments are passed as they are.</summary>
    public static bool IsNative(string command) => s_native.Contains(command) || IsPlanner(command);

    /// <summary>Whether it is one of Mainstay's own tools that ask the scheduler.</summary>
    public static bool IsPlanner(string command) => command is "explain" or "check";

    /// <summary>Whether <c>explain</c> or <c>check</c> is asked about a file instead of the cluster.</summary>
    public static bool PlansFile(IReadOnlyList<string> words) => words.ToArray() switch
    {
        ["explain", .. var rest] => ExplainOptions.Parse(rest, out _)?.File is not null,
        ["check", _, .. var rest] => ResilienceOptions.Parse(rest, out _)?.File is not null,
        _ => false,
    };

    /// <summary>Whether a command does nothing to a cluster once <c>-f</c> names a file.</summary>
    public static bool WorksOnFile(PcsCommand command) =>
        Describe(command) is { IsEdit: true } or { Scope: ApiScopes.Read or ApiScopes.Configure } or { Command: "cluster cib" };

    /// <summary>
    /// The command that the tool would find for a step's words, and the step in that spelling. The scope is of what really runs:
    /// an operand may be a further word of a longer command.
    /// </summary>
    public static CheckedStep Resolve(ChangeStep step)
    {
        List<string> words = [.. step.Command.Split(' ', StringSplitOptions.RemoveEmptyEntries), .. step.Arguments ?? []];
        var options = step.Options ?? new Dictionary<string, string>(StringComparer.Ordinal);
        if (words.Concat(options.Values).Any(word => word is null || word.Contains('\0', StringComparison.Ordinal)))
        {
            throw new ApiException(ApiCodes.InvalidRequest, "arguments and options are texts without NUL");
        }

        var found = words is [var group, ..] && PcsCommandTable.Group(group) is { } table ? PcsCommandTable.Find(table, words) : null;
        var name = found?.Name ?? words.FirstOrDefault();
        var command = All.FirstOrDefault(one => one.Command == name && found is not null != IsNative(name)) ?? throw new ApiException(
            "command-unknown",
            $"the API has no command '{step.Command}'{Suggestion.For(step.Command, All.Select(one => one.Command))}; /commands lists all",
            ("command", step.Command));
        if (PlansFile(words)) throw new ApiException("option-unknown", $"'{name}' takes no file here", ("option", "file"));
        if (options.Keys.FirstOrDefault(option => !command.Options.Contains(option, StringComparer.Ordinal)) is { } other)
        {
            throw new ApiException(
                "option-unknown", $"'{name}' has no option '{other}' here: it has {string.Join(", ", command.Options)}", ("option", other));
        }

        return new CheckedStep(command, words[(found?.Pattern.Length ?? 1)..], options);
    }

    private static CommandView Describe(PcsCommand command)
    {
        bool In(string[] names) => Array.Exists(names, name =>
            name.EndsWith('*') ? command.Name.StartsWith(name[..^1], StringComparison.Ordinal) : command.Name == name);
        var (scope, isEdit) = In(s_read) ? (ApiScopes.Read, false)
            : In(s_operateByEdit) ? (ApiScopes.Operate, true)
            : In(s_operate) ? (ApiScopes.Operate, false)
            : In(s_fence) ? (ApiScopes.Fence, false)
            : In(s_configure) && !In(s_hosts) ? (ApiScopes.Configure, !command.IsGroup && !IsListing(command.Pattern[^1][0]))
            : (ApiScopes.Hosts, false);
        var options = command.Options.Split(' ', StringSplitOptions.RemoveEmptyEntries).Union(s_alwaysOptions, StringComparer.Ordinal);
        if (scope != ApiScopes.Hosts) options = options.Where(option => option != "show-secrets");
        return new CommandView(command.Name, command.Usage, [.. options.Except(s_neverOptions, StringComparer.Ordinal)], scope, isEdit);
    }

    private static bool IsListing(string word) =>
        word is "config" or "show" or "list" or "view" or "diff" or "describe" or "ref" or "verify";
}

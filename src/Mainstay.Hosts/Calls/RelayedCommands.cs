using System.Text.Json.Nodes;
using Mainstay.Hosts.Trust;

namespace Mainstay.Hosts.Calls;

/// <summary>
/// Commands that need root, run by the agent for a user of this host who has the rights (spec/pcsd-protocol.md section 2.2).
/// </summary>
public static class RelayedCommands
{
    /// <summary>The path of the call.</summary>
    public const string Route = "/run_pcs";

    // None of them names a file.
    private static readonly string[] s_options =
        ["--all", "--enable", "--force", "--full", "--request-timeout", "--skip-offline", "--start", "--wait", "--yes"];

    /// <summary>What a command takes; null for one that is not relayed.</summary>
    public static RoutePermission? Needs(IReadOnlyList<string> words) => words switch
    {
        ["status", "corosync" or "pcsd" or "quorum", ..] => RoutePermission.Read,
        ["pcsd" or "quorum", "status", ..] or ["quorum", "device", "status"] => RoutePermission.Read,
        ["cluster", "start" or "stop", ..] => RoutePermission.Operate,
        ["cluster", "enable" or "disable", ..] => RoutePermission.Services,
        ["cluster", "destroy" or "sync" or "corosync", ..] => RoutePermission.Full,
        ["cluster", "node", "add" or "remove" or "delete", ..] => RoutePermission.Full,
        ["host" or "pcsd", "deauth", ..] or ["pcsd", "sync-certificates"] => RoutePermission.Full,
        _ => null,
    };

    /// <summary>The call. The command claims the hosts itself, where it has to.</summary>
    internal static CallKind Kind(LocalHost host) =>
        CallKind.Changing(Route, RoutePermission.Read, call => Run(host, call)) with
        {
            HeedsClaim = false,
            Details = Details,
        };

    // The operands of 'pcsd deauth' are tokens, and those of a command that is not relayed could be anything.
    private static IEnumerable<string> Details(HostCall call)
    {
        var words = call.Json("command").TextsAt();
        if (words is ["pcsd", ..] || Needs(words) is null) return words.Take(2);
        return words.Concat(Options(call).Where(IsRelayed));
    }

    private static IReadOnlyList<string> Options(HostCall call) => call["options"] is null
        ? []
        : call.Json("options").TextsAt();

    // Without its value, '--request-timeout' would take the next word for one.
    private static bool IsRelayed(string option) =>
        option != "--request-timeout" && s_options.Contains(option.Split('=')[0]);

    private static JsonObject Run(LocalHost host, HostCall call)
    {
        var words = call.Json("command").TextsAt();
        var options = Options(call);
        if (Needs(words) is not { } needed || !options.All(IsRelayed))
        {
            return new JsonObject { ["status"] = "bad_command", ["data"] = new JsonObject() };
        }

        call.Demand(needed);
        var result = host.ToolWithoutLimit(["pcs", .. options, "--", .. words]);
        var data = new JsonObject { ["stdout"] = result.Output, ["stderr"] = result.Error, ["code"] = result.Code };
        return new JsonObject { ["status"] = "ok", ["data"] = data };
    }
}

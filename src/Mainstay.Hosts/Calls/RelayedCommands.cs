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

    /// <summary>The rights that a command takes; null for one that is not relayed.</summary>
    public static HostRights? Needs(IReadOnlyList<string> words) => words switch
    {
        ["status", "corosync" or "pcsd" or "quorum", ..] or ["pcsd" or "quorum", "status", ..] or ["quorum", "device", "status"] =>
            HostRights.Read,
        ["cluster", "start" or "stop" or "enable" or "disable", ..] => HostRights.Write,
        ["cluster", "destroy" or "sync" or "corosync", ..] or ["cluster", "node", "add" or "remove" or "delete", ..] => HostRights.Full,
        ["host" or "pcsd", "deauth", ..] or ["pcsd", "sync-certificates"] => HostRights.Full,
        _ => null,
    };

    /// <summary>Runs the command of a call.</summary>
    public static string Run(LocalHost host, HostCall call)
    {
        var (words, options) = (call.Json("command").TextsAt(), call["options"] is null ? [] : call.Json("options").TextsAt());
        if (Needs(words) is not { } needed || !options.All(option => s_options.Contains(option.Split('=')[0]))
            || options.Contains("--request-timeout", StringComparer.Ordinal))
        {
            return """{"status":"bad_command","data":{}}""";
        }

        call.Demand(needed);
        var result = host.Tool(["pcs", .. options, "--", .. words]);
        var data = new JsonObject { ["stdout"] = result.Output, ["stderr"] = result.Error, ["code"] = result.Code };
        return new JsonObject { ["status"] = "ok", ["data"] = data }.ToJsonString();
    }
}

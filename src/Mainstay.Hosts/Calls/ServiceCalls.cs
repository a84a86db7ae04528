using System.Text.Json.Nodes;
using Mainstay.Hosts.Trust;

namespace Mainstay.Hosts.Calls;

/// <summary>Calls that start, stop and tell the daemons.</summary>
internal sealed class ServiceCalls(LocalHost host)
{
    public CallKind[] All() =>
    [
        new("cluster_start", HostRights.Write, HereOrEverywhere("start", _ => host.Start(), "Starting Cluster...\n")),
        new("cluster_enable", HostRights.Write, HereOrEverywhere("enable", _ => host.SetEnabled(isEnabled: true), "Cluster Enabled")),
        new("cluster_disable", HostRights.Write, HereOrEverywhere("disable", _ => host.SetEnabled(isEnabled: false), "Cluster Disabled")),
        new("cluster_stop", HostRights.Write, call =>
            HereOrEverywhere("stop", Stop, $"Stopping Cluster ({call["component"] ?? "corosync"})...\n")(call)),
        new("cluster_destroy", HostRights.Full,
            HereOrEverywhere("destroy", call => host.Destroy(keepsCopy: call["keep"] is not null), "Successfully destroyed cluster")),
        new("reload_corosync_conf", HostRights.Write, _ => CallTable.Outcome("failed", Reload)),
        new("remove_nodes_from_cib", HostRights.Write, call => CallTable.Outcome("failed", () => Forget(call.Data.TextsAt("node_list")))),
        new("manage_services", HostRights.Write, call => new JsonObject
        {
            ["actions"] = call.Data.MembersAt().ToJson(one => one.Key, one => CallTable.Outcome("fail", () => Manage(one.Value))),
        }),
        new("remove_stonith_watchdog_timeout", HostRights.Write, CallTable.Doing(_ => SetWatchdogTimeout(""), "OK")),
        new("set_stonith_watchdog_timeout_to_zero", HostRights.Write, CallTable.Doing(_ => SetWatchdogTimeout("0"), "OK")),
    ];

    private Func<HostCall, JsonNode> HereOrEverywhere(string verb, Action<HostCall> here, string answer) => call =>
    {
        if (call["all"] == "1") host.Tool("cluster", verb, "--all", "--yes").OrFail($"cluster {verb} --all");
        else here(call);
        return answer;
    };

    private void Stop(HostCall call)
    {
        if (call["component"] == "pacemaker") host.Manager.Stop();
        else host.Stop();
    }

    private string Reload()
    {
        if (!host.Ring.IsRunning) return "not_running";
        host.Tool("corosync-cfgtool", "-R").OrFail("the reload");
        return "reloaded";
    }

    // A stopped node learns it from the others when it joins.
    private string Forget(IReadOnlyList<string> nodes)
    {
        foreach (var node in nodes.Where(_ => host.Manager.IsRunning))
        {
            // All members are asked at once, and one comes first.
            var result = host.Tool("crm_node", "--force", "--remove=" + node);
            if (host.Status()?.Nodes.Any(one => one.Name == node) == true) result.OrFail($"removing {node}");
        }

        return "success";
    }

    private string Manage(JsonNode? action)
    {
        if (action.TextAt("service") != "pacemaker_remote") throw new HostException("only pacemaker_remote is managed by this call");
        var service = new HostService(host.Paths, "pacemaker_remote");
        switch (action.TextAt("command"))
        {
            case "start": service.Start(); break;
            case "stop": service.Stop(); break;
            case ("enable" or "disable") and var verb: service.SetEnabled(verb == "enable"); break;
            default: throw new HostException("the command is none of start, stop, enable, disable");
        }

        return "success";
    }

    private void SetWatchdogTimeout(string value)
    {
        if (!host.Manager.IsRunning && !host.HasCib) return;
        host.Tool("property", "set", "fencing-watchdog-timeout=", "stonith-watchdog-timeout=" + value)
            .OrFail("setting stonith-watchdog-timeout");
    }
}

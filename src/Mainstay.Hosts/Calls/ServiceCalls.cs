using System.Text.Json.Nodes;
using Mainstay.Api;
using Mainstay.Hosts.Trust;
using static Mainstay.Hosts.Calls.CallKind;
using static Mainstay.Hosts.Trust.RoutePermission;

namespace Mainstay.Hosts.Calls;

/// <summary>Calls that start, stop and tell the daemons.</summary>
internal sealed class ServiceCalls(LocalHost host, TimeProvider clock)
{
    public CallKind[] All() =>
    [
        HereOrEverywhere("start", Operate, _ => host.Start(), _ => "Starting Cluster...\n"),
        HereOrEverywhere("enable", Services, Enable, _ => "Cluster Enabled"),
        HereOrEverywhere("disable", Services, _ => host.SetEnabled(isEnabled: false), _ => "Cluster Disabled"),

        // Whatever else is under way, a node can be stopped.
        HereOrEverywhere("stop", Operate, Stop, AnswerStop) with { HeedsClaim = false },
        HereOrEverywhere(
            "destroy", Full, call => host.Destroy(keepsCopy: call["keep"] is not null),
            _ => "Successfully destroyed cluster"),
        Changing("reload_corosync_conf", Services, call => CallTable.Outcome(call, "failed", Reload)),
        Changing("remove_nodes_from_cib", Configure, call => CallTable.Outcome(call, "failed", () => Forget(call)))
            with { Details = call => call.Data.TextsAt("node_list") },
        Changing("manage_services", Services, ManageAll)
            with { Details = call => call.Data.MembersAt().Select(action => action.Value.TextAt("command")) },
        Changing("remove_stonith_watchdog_timeout", Configure,
            CallTable.Doing(call => SetWatchdogTimeout(call, ""), "OK")),
        Changing("set_stonith_watchdog_timeout_to_zero", Configure,
            CallTable.Doing(call => SetWatchdogTimeout(call, "0"), "OK")),
    ];

    private CallKind HereOrEverywhere(
        string verb, RoutePermission needs, Action<HostCall> here, Func<HostCall, JsonNode> answer)
    {
        return Changing("cluster_" + verb, needs, Serve) with
        {
            Details = call => [call["component"], call["all"] == "1" ? "--all" : null],
        };

        JsonNode Serve(HostCall call)
        {
            if (call["all"] == "1") host.ToolWithoutLimit("cluster", verb, "--all", "--yes").OrFail($"cluster {verb} --all");
            else here(call);
            return answer(call);
        }
    }

    private JsonObject ManageAll(HostCall call) => new()
    {
        ["actions"] = call.Data.MembersAt()
            .ToJson(action => action.Key, action => CallTable.Outcome(call, "fail", () => Manage(action.Value))),
    };

    private void Enable(HostCall call)
    {
        host.SetEnabled(isEnabled: true);
        if (call["agent"] == "1" && host.Agent.IsUnit) host.Agent.SetEnabled(isEnabled: true);
    }

    private void Stop(HostCall call)
    {
        if (call["component"] == "pacemaker")
        {
            host.StopManager();
            return;
        }

        // A ring that had already ended was not stopped by this caller.
        var wasRunning = host.Ring.IsRunning;
        host.Stop();

        // Only another host's root may name the user for whom it asks.
        var isMember = call.Caller is null or { Name: HostPermissions.Superuser };
        var user = (isMember ? call["for"] : null) ?? call.Caller?.Name ?? Environment.UserName;
        if (wasRunning) new StopNote(host.Paths).Write(new OrderlyStop(user, clock.GetUtcNow().ToUnixTimeMilliseconds()));
    }

    private JsonNode AnswerStop(HostCall call)
    {
        if (call[StopAnswer.Parameter] == "1") return new StopAnswer(host.LeftServices?.Resources ?? []).ToJson();
        return $"Stopping Cluster ({call["component"] ?? "corosync"})...\n";
    }

    private string Reload()
    {
        if (!host.Ring.IsRunning) return "not_running";
        host.Tool("corosync-cfgtool", "-R").OrFail("the reload");
        return "reloaded";
    }

    // A stopped node learns it from the others when it joins.
    private string Forget(HostCall call)
    {
        foreach (var node in call.Data.TextsAt("node_list").Where(_ => host.Manager.IsRunning))
        {
            // All members are asked at once, and one comes first.
            var result = host.ToolAs(call.Caller, "crm_node", "--force", "--remove=" + node);
            var isLeft = host.Lists(node) || host.Status()?.Nodes.Any(known => known.Name == node) == true;
            if (isLeft) result.OrFail($"removing {node}");
        }

        return "success";
    }

    private string Manage(JsonNode? action)
    {
        if (action.TextAt("service") != "pacemaker_remote")
        {
            throw new HostException(Message.Of(
                "managed-service-unknown", "only pacemaker_remote is managed by this call"));
        }

        var service = host.Remote;
        switch (action.TextAt("command"))
        {
            case "start": service.Start(); break;
            case "stop": service.Stop(); break;
            case ("enable" or "disable") and var verb: service.SetEnabled(verb == "enable"); break;
            default:
                throw new HostException(Message.Of(
                    "service-command-unknown", "the command must be one of start, stop, enable, disable"));
        }

        return "success";
    }

    private void SetWatchdogTimeout(HostCall call, string value)
    {
        if (!host.Manager.IsRunning && !host.HasCib) return;

        // The command that makes this call has judged what it means for fencing.
        var timeout = "stonith-watchdog-timeout=" + value;
        host.ToolAs(call.Caller, "property", "set", "--force", "fencing-watchdog-timeout=", timeout)
            .OrFail("setting stonith-watchdog-timeout");
    }
}

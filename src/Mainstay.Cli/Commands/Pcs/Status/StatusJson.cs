using System.Text.Json.Nodes;
using Mainstay.Api;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Pcs.Status;

/// <summary>The status as JSON: what automation asks for most and pcs does not have (spec/cli-pcs.md section 19).</summary>
internal static class StatusJson
{
    /// <summary>The document.</summary>
    public static string Document(ClusterSnapshot snapshot, string clusterName, HealthReport? health)
    {
        var state = snapshot.State;
        return Json.Print(Json.Object(
            ("cluster_name", clusterName),
            ("dc", state.Dc?.Name),
            ("quorate", state.HasQuorum),
            ("nodes", Json.Array(state.Nodes.Select(n => Json.Object(
                ("name", n.Name),
                ("id", n.Id),
                ("kind", n.Kind.ToString().ToLowerInvariant()),
                ("owner", NodeConnections.OwnerOf(n)),
                ("state", NodeWords.Text(n)),
                ("online", n.Online),
                ("unclean", n.Unclean),
                ("standby", n.Standby),
                ("maintenance", n.Maintenance),
                ("attributes", Json.Object(
                    [.. NodeWords.Attributes(n).Select(a => (a.Key, (JsonNode?)a.Value))])))))),
            ("resources", Json.Array(state.Resources.Where(r => !r.IsImplicit).Select(Resource))),
            ("health", Health(health)),
            ("watchdogs", Watchdogs(snapshot.Watchdogs)),

            // Released versions have this member, so scripts may read it.
            ("unsupported", new JsonArray()),
            ("failures", Json.Array(state.FailedOperations.Where(f => !f.IsMaskableProbe).Select(f => Json.Object(
                ("resource", f.ResourceId),
                ("operation", f.Task),
                ("interval_ms", f.IntervalMs),
                ("node", f.Node.Name),
                ("exit_code", f.ExitStatus),
                ("exit_text", ResultText.ExitStatus(f.ExitStatus)),
                ("reason", f.ExitReason),
                ("time", f.LastChange))))),
            ("fencing_problems", Json.Array(snapshot.FencingProblems.Select(p => Json.Object(
                ("node", p.Node),
                ("action", p.Action),
                ("failures", p.Failures),
                ("reason", p.Reason),
                ("next_try", p.NextTry))))),
            ("waiting_actions", Json.Array(snapshot.WaitingActions.Select(wait => Json.Object(
                ("operation", wait.Operation),
                ("resource", wait.Resource),
                ("node", wait.Node),
                ("code", wait.Reason.Code),
                ("reason", wait.Reason.Text))))),
            ("without_device_vote", Json.Array(snapshot.WithoutDeviceVote.Select(node => (JsonNode)node))),
            ("planning_problem", snapshot.PlanningProblem is { } planning
                ? Json.Object(
                    ("node", planning.Node), ("failures", planning.Failures), ("since", planning.Since), ("reason", planning.Reason))
                : null)));
    }

    /// <summary>A health report, exactly as the API gives it.</summary>
    public static JsonNode? Health(HealthReport? health) =>
        health is null ? null : JsonNode.Parse(ContractJson.Write(health));

    /// <summary>What each node can promise with its watchdog.</summary>
    public static JsonNode Watchdogs(IEnumerable<NodeWatchdog> watchdogs) =>
        Json.Array(watchdogs.Select(watchdog => Json.Object(
        ("node", watchdog.Node),
        ("status", watchdog.Status),
        ("detail", watchdog.Detail),
        ("wait_ms", watchdog.WaitMs),
        ("can_be_fenced", watchdog.CanBeFenced))));

    private static JsonObject Resource(ClusterResource r) => Json.Object(
        ("id", r.Id),
        ("type", r.Variant.ToString().ToLowerInvariant()),
        ("agent", r.Variant == ResourceVariant.Primitive ? ResourceStatus.Agent(r) : null),
        ("role", r.Variant == ResourceVariant.Primitive ? ResourceStatus.RoleName(r) : null),
        ("nodes", Json.Array(r.ActiveNodes.Select(n => JsonValue.Create(n.Name)))),
        ("managed", r.IsManaged),
        ("disabled", ResourceStatus.IsDisabled(r)),
        ("failed", r.IsFailed),
        ("blocked", r.IsBlocked),
        ("members", Json.Array(r.Children.Select(Resource))));
}

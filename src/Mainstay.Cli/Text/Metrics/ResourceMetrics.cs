using System.Globalization;
using System.Xml.Linq;
using Mainstay.Cli.Text.Status;
using Mainstay.Operations.Local;
using Score = Mainstay.Cib.Score;

namespace Mainstay.Cli.Text.Metrics;

/// <summary>
/// Nodes, resources and fencing. They are read from the status as XML, as by ha_cluster_exporter, so labels have its words.
/// </summary>
internal static class ResourceMetrics
{
    private static readonly string[] s_nodeStates =
        ["online", "standby", "standby_onfail", "maintenance", "pending", "unclean", "shutdown", "expected_up", "dc"];
    private static readonly string[] s_resourceStates = ["active", "orphaned", "blocked", "failed", "failure_ignored"];

    /// <summary>Adds all of them.</summary>
    public static void Collect(MetricSet set, ClusterSnapshot snapshot, DateTimeOffset now)
    {
        var options = new MonitorOptions { Sections = StatusSections.All & ~StatusSections.Bans, ShowInactive = true };
        var status = new XElement("status", StatusXml.Elements(snapshot, options, now));
        AddNodes(set, status);
        AddRemoteNodes(set, snapshot);
        AddResources(set, status);
        AddHistory(set, status);
        AddConfiguration(set, snapshot, status);
        AddFencing(set, snapshot);
    }

    private static bool Is(XElement element, string flag) => element.Text(flag) == "true";

    private static double ScoreOf(string? text) => Score.Parse(text) switch
    {
        { IsInfinity: true } => double.PositiveInfinity,
        { IsMinusInfinity: true } => double.NegativeInfinity,
        var score => score.Value,
    };

    private static void AddRemoteNodes(MetricSet set, ClusterSnapshot snapshot)
    {
        var connections = set.Family(MetricCatalog.RemoteNodes);
        foreach (var node in snapshot.State.Nodes.Where(node => node.IsRemoteOrGuest))
        {
            var owner = NodeConnections.OwnerOf(node);
            connections.Add(owner is not null, NodeConnections.KindOf(node), node.Name, owner);
        }
    }

    private static void AddNodes(MetricSet set, XElement status)
    {
        var nodes = set.Family(MetricCatalog.Nodes);
        foreach (var node in status.Elements("nodes").Elements())
        {
            foreach (var state in s_nodeStates)
            {
                nodes.Add(Is(node, state == "dc" ? "is_dc" : state), node.Text("name"), state, node.Text("type"));
            }
        }

        var attributes = set.Family(MetricCatalog.NodeAttributes);
        foreach (var one in status.Elements("node_attributes").Elements().Elements())
        {
            var (name, value) = (one.Text("name") ?? "", one.Text("value") ?? "");
            attributes.Add(1, name, one.Parent!.Text("name"), value);
        }
    }

    private static void AddResources(MetricSet set, XElement status)
    {
        var resources = set.Family(MetricCatalog.Resources);
        foreach (var one in status.Elements("resources").Descendants("resource"))
        {
            var (clone, group) = (one.Ancestors("clone").FirstOrDefault()?.Id(), one.Ancestors("group").FirstOrDefault()?.Id()
                .Split(':')[0]);
            foreach (var node in one.Elements("node").Select(node => node.Text("name")).DefaultIfEmpty())
            {
                foreach (var state in s_resourceStates)
                {
                    resources.Add(
                        Is(one, state), one.Text("resource_agent"), clone, group, one.Text("managed"), node, one.Id(),
                        one.Text("role")?.ToLowerInvariant(), state);
                }
            }
        }
    }

    private static void AddHistory(MetricSet set, XElement status)
    {
        var counts = set.Family(MetricCatalog.FailCount);
        var limits = set.Family(MetricCatalog.MigrationThreshold);
        var times = set.Family(MetricCatalog.OperationDurationSeconds);
        foreach (var one in status.Elements("node_history").Elements().Elements())
        {
            var node = one.Parent!.Text("name");
            counts.Add(ScoreOf(one.Text("fail-count")), node, one.Id());
            limits.Add(Score.Parse(one.Text("migration-threshold")).Value, node, one.Id());
            foreach (var operation in one.Elements().Reverse().DistinctBy(operation => operation.Text("task"), StringComparer.Ordinal))
            {
                if (DurationText.Milliseconds(operation.Text("exec-time") ?? "") is { } took)
                {
                    times.Add(took / 1000.0, node, operation.Text("task"), one.Id());
                }
            }
        }

        var failures = set.Family(MetricCatalog.FailedOperation);
        foreach (var one in status.Elements("failures").Elements())
        {
            failures.Add(1, one.Text("node"), one.Text("op_key"), one.Text("exitreason"), one.Text("exitstatus"));
        }
    }

    private static void AddConfiguration(MetricSet set, ClusterSnapshot snapshot, XElement status)
    {
        var options = status.Descendants("cluster_options").First();
        set.Family(MetricCatalog.StonithEnabled).Add(Is(options, "stonith-enabled"));
        set.Family(MetricCatalog.MaintenanceMode).Add(Is(options, "maintenance-mode"));

        // The reference calls it a counter, whose name OpenMetrics would want otherwise.
        if (DateTimeOffset.TryParseExact(
            snapshot.Cib.Root!.Text("cib-last-written"), "ddd MMM d HH:mm:ss yyyy", CultureInfo.InvariantCulture,
            DateTimeStyles.AllowInnerWhite, out var written))
        {
            set.Family(MetricCatalog.ConfigLastChange)
                .Add(written.ToUnixTimeSeconds());
        }

        var locations = set.Family(MetricCatalog.LocationConstraints);
        foreach (var one in CibTree.FindSection(snapshot.Cib, "constraints")?.Elements("rsc_location") ?? [])
        {
            locations.Add(ScoreOf(one.Text("score")), one.Id(), one.Text("node"), one.Text("rsc"), one.Text("role")?.ToLowerInvariant());
        }
    }

    private static void AddFencing(MetricSet set, ClusterSnapshot snapshot)
    {
        var last = set.Family(MetricCatalog.FencingLastTimestampSeconds);
        foreach (var one in snapshot.Fencing.Where(one => one.Completed > 0)) last.Add(one.Completed, one.Target, one.State);
        var done = set.Family(MetricCatalog.FencingDoneTimestampSeconds);
        foreach (var one in snapshot.Fencing.Where(one => one is { State: "success", Action: not "on" }))
        {
            done.Add(one.Completed, one.Target);
        }

        var problems = set.Family(MetricCatalog.FencingFailures);
        foreach (var one in snapshot.FencingProblems) problems.Add(one.Failures, one.Node);
    }
}

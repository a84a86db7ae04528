using Mainstay.Api;
using Mainstay.Client;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;
using static Mainstay.Api.HealthSeverity;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Finds out for each node whether it can be fenced now, by what, and when that was last proven.</summary>
internal sealed class FencingRules
{
    /// <summary>The client of a drill in the fencing history.</summary>
    public const string DrillClient = "mainstay-drill";

    private const string SetUp = "mainstay fencing setup";
    private const string CreateDevice = "mainstay stonith create NAME AGENT";
    private const string CheckDevices = "mainstay health check-devices";

    private readonly ClusterFacts _cluster;
    private readonly IReadOnlyList<InspectedHost> _hosts;
    private readonly bool _isInspected;
    private readonly List<(ClusterNode Node, FencingPath Path)> _paths = [];

    /// <summary>Works out how each node would be fenced.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="hosts">The inspections.</param>
    /// <param name="isInspected">Whether the inspections are of the present cluster.</param>
    public FencingRules(ClusterFacts cluster, IReadOnlyList<InspectedHost> hosts, bool isInspected)
    {
        _cluster = cluster;
        _hosts = hosts;
        _isInspected = isInspected;

        // A single member has nobody who could fence it, but it has to fence its remote nodes.
        var targets = cluster.State.Nodes.Where(node => node is { Online: true, IsGuest: false })
            .Where(node => cluster.Members.Count > 1 || node.IsRemoteOrGuest)
            .ToList();
        if (cluster.Means.IsEnabled && targets.Count > 0)
        {
            var live = cluster.Status is null ? null : PredictionFacts.Of(cluster, hosts);
            var readiness = new FencingReadiness(cluster.Cib, cluster.State, cluster.Time / 1000, live);
            _paths.AddRange(targets.Select(node => (node, readiness.Of(node.Name))));
        }

        Nodes = _paths.ConvertAll(entry => ViewOf(entry.Node, entry.Path));
    }

    /// <summary>How each node would be fenced.</summary>
    public IReadOnlyList<NodeFencingView> Nodes { get; }

    public static Message NoDeviceSummary { get; } =
        Message.Of("problem-no-fence-device", "Nothing starts, because fencing is on and has no device: add one.");

    /// <summary>Whether fencing is on, and the cluster has neither a device nor watchdogs.</summary>
    public static bool LacksAllMeans(ClusterFacts cluster) =>
        cluster.Means.IsEnabled
        && !cluster.State.Options.Values!.Boolean("have-watchdog")
        && !cluster.State.Resources.SelectMany(ResourceStatus.Primitives)
            .Any(primitive => primitive is { AgentClass: "stonith", IsRemoved: false });

    /// <summary>The command that gives the members a means of fencing. The guided one needs all of them online.</summary>
    public static string CommandToAddMeans(ClusterFacts cluster) =>
        cluster.State.Nodes.All(node => node.IsRemoteOrGuest || node.Online) ? SetUp : CreateDevice;

    /// <summary>The command that enables a disabled fence device, or null if there is none.</summary>
    public static ChangeStep? StepToEnableDevice(ClusterFacts cluster) =>
        cluster.State.Resources.SelectMany(ResourceStatus.Primitives)
            .Where(primitive => primitive is { AgentClass: "stonith", IsRemoved: false } && ResourceStatus.IsDisabled(primitive))
            .Select(device => ChangeStep.Of("stonith enable", ResourceFamily.ConfiguredId(device)))
            .FirstOrDefault();

    public IEnumerable<HealthFinding> Find()
    {
        if (!_cluster.Means.IsEnabled)
        {
            var summary = Message.Of("problem-fencing-off", "Fencing is off: after a split a resource can run twice.");
            return [Finding("fencing-off", Warning, summary, "mainstay property set stonith-enabled=true")];
        }

        return [.. FailedFencing(), .. MissingMeans(), .. FailedChecks(), .. EarlierFailures(), .. Doubts()];
    }

    private static HealthFinding Finding(string code, HealthSeverity severity, Message summary, string command) =>
        new(code, severity, HealthArea.Fencing, summary) { Command = command };

    private static bool IsRealSuccess(FencingEvent entry) => entry is { State: "success", Delegate: not "a human" };

    private NodeFencingView ViewOf(ClusterNode node, FencingPath path)
    {
        var isKnown = !path.CanBeFenced || (_isInspected && path.Doubts.Count == 0 && UnansweredFailure(node, path) is null);
        var proof = FencingProof.Read(_cluster.Cib, _cluster.Means, node.Name);
        return new NodeFencingView(node.Name, isKnown ? path.CanBeFenced : null, path.Means, proof.PassedAt * 1000)
        {
            ProvenBy = proof.Scope?.Proven,
        };
    }

    private IEnumerable<HealthFinding> FailedFencing()
    {
        foreach (var problem in _cluster.Status?.FencingProblems ?? [])
        {
            var command = HealthRules.Command("mainstay stonith history show", problem.Node);
            var finding = Finding("fencing-fails", Critical, ProblemMessages.Describe(problem), command);
            yield return finding with { Node = problem.Node, Subject = problem.Action };
        }
    }

    /// <summary>
    /// The last real fencing of a node, if one of its present devices has failed it. A device can pass every check and still refuse to
    /// switch, and a person's confirmation says nothing about the device.
    /// </summary>
    private FencingEvent? UnansweredFailure(ClusterNode node, FencingPath path)
    {
        var ended = _cluster.Fencing.Where(entry => entry.Target == node.Name && entry.Action != "on").ToList();

        // The failure of all levels names no device.
        bool IsOfDevice(FencingEvent entry) =>
            path.Means.Contains(entry.Device, StringComparer.Ordinal) || entry.ReasonDetail?.Code == "fence-reason-levels-failed";
        var failure = ended.Where(entry => entry.State == "failed" && IsOfDevice(entry)).MaxBy(entry => entry.Completed);
        if (failure is null) return null;
        var isAnswered = ended.Exists(entry => IsRealSuccess(entry) && entry.Completed >= failure.Completed);
        return isAnswered ? null : failure;
    }

    private IEnumerable<HealthFinding> EarlierFailures()
    {
        foreach (var (node, path) in _paths.Where(entry => !entry.Node.Unclean))
        {
            if (UnansweredFailure(node, path) is not { } failure) continue;
            var summary = Message.Of(
                "health-last-fencing-failed",
                $"The last fencing of {node:node} has failed, so it is unknown whether the next would work.");
            var forget = HealthRules.Command("mainstay stonith history cleanup", node.Name);
            var advice = Message.Of(
                "health-last-fencing-advice", $"A drill proves the repair. To trust the device without one, run '{forget:command}'.");
            yield return Finding("last-fencing-failed", Unknown, summary, HealthRules.Command("mainstay drill", node.Name)) with
            {
                Node = node.Name,
                Evidence = [advice],
                Since = failure.Completed * 1000,
            };
        }
    }

    private IEnumerable<HealthFinding> MissingMeans()
    {
        var state = _cluster.State;
        var hasMeans = !LacksAllMeans(_cluster);
        if (!hasMeans) yield return Finding("no-fence-device", Critical, NoDeviceSummary, CommandToAddMeans(_cluster));

        // These come first, because the reason of a watchdog says more than the general finding for the same node.
        var watchdogs = NodeWatchdog.Read(_cluster.Cib, state, _cluster.Time / 1000);
        foreach (var watchdog in watchdogs.Where(watchdog => !watchdog.CanBeFenced))
        {
            var finding = Uncovered(watchdog.Node, ProblemMessages.Describe(watchdog));
            var start = HealthRules.Command("mainstay cluster start", watchdog.Node);
            yield return watchdog.IsWithdrawn ? finding with { Command = start } : finding;
        }

        var enable = StepToEnableDevice(_cluster);
        foreach (var (node, _) in _paths.Where(entry => hasMeans && !entry.Path.CanBeFenced))
        {
            var finding = Uncovered(node.Name, Message.Of(
                "health-node-uncovered",
                $"{node:node} cannot be fenced, so its loss would block failover: no other node can use a device "
                + $"that covers it."));
            yield return enable is null ? finding : finding with { Step = enable, Command = Verdicts.Ways.CommandOf(enable) };
        }
    }

    // The guided command covers no remote node, and would find nothing to do for a node whose device nobody may use.
    private HealthFinding Uncovered(string node, Message summary)
    {
        var means = _cluster.Means;
        var isNamed = means.Devices.Any(device => device.IsMeans && device.Covers(node) != false)
            || (means.AllowsWatchdogs && means.ResetsItself(node));
        var isGuided = !isNamed && CommandToAddMeans(_cluster) == SetUp && _cluster.Members.Exists(member => member.Name == node);
        var finding = Unfenceable(node, summary);
        return isGuided ? finding with { Command = SetUp } : finding;
    }

    internal static HealthFinding Unfenceable(string node, Message summary)
    {
        var command = $"{CreateDevice} pcmk_host_list={ShellScript.Quote(node)}";
        return Finding("node-unfenceable", Warning, summary, command) with { Node = node };
    }

    private IEnumerable<HealthFinding> FailedChecks()
    {
        foreach (var host in _hosts)
        {
            foreach (var check in host.Inspection?.Devices ?? [])
            {
                if (check.Problem is null || _cluster.Means.Devices.All(device => device.Id != check.Device)) continue;
                var summary = Message.Of(
                    "health-device-fails", $"The fence device {check.Device:device} does not work from {host.Node:node}.");
                yield return Finding("fence-device-fails", Warning, summary, CheckDevices) with
                {
                    Node = host.Node,
                    Resource = check.Device,
                    Evidence = [check.Problem],
                    Since = check.Time,
                };
            }
        }
    }

    private IEnumerable<HealthFinding> Doubts()
    {
        // Without a current inspection, one finding says for the whole cluster that it is unknown.
        if (!_isInspected) yield break;
        foreach (var (node, path) in _paths.Where(entry => entry.Path is { CanBeFenced: true, Doubts.Count: > 0 }))
        {
            var summary = Message.Of("health-fencing-unknown", $"It is unknown whether {node:node} can be fenced.");
            yield return Finding("fencing-unknown", Unknown, summary, CheckDevices) with
            {
                Node = node.Name,
                Evidence = path.Doubts,
            };
        }
    }
}

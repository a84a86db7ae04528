using System.Globalization;
using Mainstay.Api;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Health.Rules;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Quorum;
using Mainstay.Operations.Ring;

namespace Mainstay.Operations.Failover;

/// <summary>Sets the one goal from which the timers of a failover follow (docs/operations/failover-time.md).</summary>
public sealed class FailoverGoal(OperationContext context, HostSession session)
{
    /// <summary>The longest goal. A quorum device cannot tolerate a pause of more than two minutes.</summary>
    public const long LongestMs = 120_000;

    private static readonly TimeSpan s_reloadLimit = TimeSpan.FromSeconds(10);

    /// <summary>Reads a goal such as <c>2s</c>, <c>1.5s</c> or <c>800ms</c>. A bare number means seconds.</summary>
    /// <exception cref="CommandFailure">The text is no such time.</exception>
    public static long Parse(string text)
    {
        var (number, unitMs) = text switch
        {
            [.. var digits, 'm', 's'] => (digits, 1),
            [.. var digits, 'm', 'i', 'n'] => (digits, 60_000),
            [.. var digits, 's'] => (digits, 1000),
            _ => (text, 1000),
        };
        var isNumber = decimal.TryParse(number, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var value);
        if (isNumber && value <= LongestMs && value * unitMs is >= 1 and <= LongestMs) return (long)(value * unitMs);
        throw CommandFailure.Of(
            "failover-goal-invalid",
            $"'{text:value}' is not a valid failover goal: give a time of at most {LongestMs / 1000:limit} s, such as 2s or 800ms",
            ReportCategory.ValueInvalid);
    }

    /// <summary>The goal as a plan for a new cluster takes it.</summary>
    public static SetupGoal ForSetup(long goalMs) => new(goalMs, (nodes, isTwoNode) => ForNewCluster(goalMs, nodes, isTwoNode));

    /// <summary>The timers for a cluster that is being set up. Nothing is measured yet, so half of the time is kept for fencing.</summary>
    /// <exception cref="CommandFailure">No cluster of this size can meet the goal.</exception>
    public static FailoverTimers ForNewCluster(long goalMs, int nodes, bool isTwoNode)
    {
        var facts = new FailoverFacts { Nodes = nodes, UsesTwoNodeDelay = isTwoNode, Fencing = [new FencingCost("")] };
        var budget = new FailoverBudget(facts);
        if (goalMs < budget.SmallestGoalMs())
        {
            var smallest = FailoverBudget.Seconds(budget.SmallestGoalMs());
            throw isTwoNode
                ? CommandFailure.Of(
                    "failover-goal-before-drill",
                    $"a new cluster of two nodes needs a goal of at least {smallest:seconds} s, because one node delays its fencing: "
                    + $"set the cluster up without a goal, and use 'cluster failover-goal' after a drill has measured the fence device")
                : CommandFailure.Of("failover-goal-too-small", $"no cluster meets a failover goal below {smallest:seconds} s");
        }

        return budget.Derive((goalMs + budget.SmallestGoalMs()) / 2)!;
    }

    /// <summary>The failover with the timers that are in force.</summary>
    /// <exception cref="CommandFailure">A member has not reported its timing.</exception>
    public FailoverEstimate Show()
    {
        var survey = Survey(DeviceCheckScope.Due);
        return FailoverRules.Estimate(survey.Facts, survey.Timings);
    }

    /// <summary>Derives the timers and puts them in force on all nodes. It returns the failover that the hosts then report.</summary>
    /// <exception cref="CommandFailure">The hosts cannot meet the goal, or the cluster is not complete. Nothing has changed.</exception>
    public FailoverEstimate Set(long goalMs)
    {
        var change = RingChange.OfCluster(session);
        var survey = Survey(DeviceCheckScope.All);
        RequireCalm(survey, change.Conf);

        var budget = new FailoverBudget(survey.Facts);
        var timers = budget.Derive(goalMs) ?? throw Refusal(goalMs, budget, survey.Facts);
        if (budget.Estimate(timers, goalMs).Parts.FirstOrDefault(part => part.DurationMs is null) is { } unknown)
        {
            throw CommandFailure.Of(
                "failover-fencing-unknown",
                $"the time of fencing is unknown ({unknown.Description:reason}): fix that first; 'mainstay health' says how");
        }

        timers.WriteTo(change.Conf, goalMs);
        Commit(change, restartsDevice: survey.Timings.Exists(host => host.Timers.DeviceTimeoutMs != timers.DeviceTimeoutMs));
        return AwaitReload(goalMs, timers.PauseMs);
    }

    /// <summary>Removes the goal, and returns to the default timers. Without a goal, the timers are the administrator's and stay.</summary>
    public void Reset()
    {
        var change = RingChange.OfCluster(session);
        if (change.Conf.Find("mainstay")?["failover_goal"] is null)
        {
            session.Emit(Report.Warning("failover-goal-not-set", "the cluster has no failover goal, so its timers stay as they are"));
            return;
        }

        var hadDeviceTimers = (change.Conf.Device?["timeout"] ?? change.Conf.Device?["sync_timeout"]) is not null;
        FailoverTimers.Reset(change.Conf);
        Commit(change, restartsDevice: hadDeviceTimers && RingChange.Running(session.Peers, change.Members).Count > 0);
    }

    private static void RequireCalm(HostSurvey survey, CorosyncConf conf)
    {
        if (conf.Find("totem")?["transport"] == "udp" || survey.Timings.Exists(host => !host.IsUniform))
        {
            throw CommandFailure.Of(
                "failover-needs-own-ring",
                "a ring with Corosync members, or with the transport udp, keeps Corosync's timing: "
                + "run Mainstay on all nodes, with knet or udpu");
        }

        if (conf.Device?.Find("heuristics")?["mode"] is "on" or "sync")
        {
            throw CommandFailure.Of(
                "failover-with-heuristics",
                "the quorum device has heuristics, whose time is unknown and whose timeouts a goal would shorten: "
                + "remove them with 'quorum device heuristics delete', or set the timers by hand");
        }

        var absent = conf.NodeNames.Except(survey.Cluster.Members.Select(node => node.Name), StringComparer.OrdinalIgnoreCase).ToList();
        if (absent.Count > 0)
        {
            throw CommandFailure.Of(
                "failover-needs-all-nodes",
                $"the goal has to suit all hosts, but the cluster does not run on {OptionNames.Quoted(absent):nodes}: "
                + $"start it there first");
        }

        if (survey.Cluster.IsFencingNeeded)
        {
            throw CommandFailure.Of("failover-during-fencing", "a node is being fenced: repeat the command when that has ended");
        }
    }

    private static CommandFailure Refusal(long goalMs, FailoverBudget budget, FailoverFacts facts)
    {
        var quickest = budget.Quickest();
        var slowest = quickest.Parts.MaxBy(part => part.DurationMs)!;
        var cause = slowest.Step == FailoverStep.Detection && budget.ShortestPauseMs > FailoverBudget.LeastPauseMs
            ? FailoverRules.DescribeSilence(facts)
            : slowest.Description;
        var refusal = Report.Error(
            "failover-goal-out-of-reach",
            $"these hosts cannot fail over in {FailoverBudget.Seconds(goalMs):goal} s; the smallest goal is "
            + $"{FailoverBudget.Seconds(budget.SmallestGoalMs()):smallest} s. The slowest part takes "
            + $"{FailoverBudget.Seconds(slowest.DurationMs ?? 0):seconds} s: {cause:reason}");
        return new CommandFailure(refusal);
    }

    private void Commit(RingChange change, bool restartsDevice)
    {
        if (restartsDevice) new QuorumDeviceSetup(session).CommitAndRestart(change);
        else change.Commit();
    }

    /// <summary>A reload reports only the result of one node, so each member is asked what it uses now.</summary>
    private FailoverEstimate AwaitReload(long goalMs, long pauseMs)
    {
        HostSurvey survey = null!;
        var isInForce = Waiter.Uninterrupted.Until(s_reloadLimit, () =>
        {
            survey = Survey(DeviceCheckScope.None);
            return survey.Timings.TrueForAll(host => host.GoalMs == goalMs && host.Timers.PauseMs == pauseMs);
        });
        if (isInForce) return FailoverRules.Estimate(survey.Facts, survey.Timings);
        throw CommandFailure.Of(
            "failover-goal-not-in-force",
            "corosync.conf has the goal, but not all nodes use it: the log of mainstay-ring on each node says why");
    }

    private HostSurvey Survey(DeviceCheckScope devices)
    {
        var cluster = ClusterFacts.ReadLive(context, isBrief: true);
        if (cluster.Members.Count < 2)
        {
            throw CommandFailure.Of("failover-needs-two-nodes", "there is no failover while the cluster runs on fewer than two nodes");
        }

        var hosts = ClusterHealth.Inspect(context, cluster, devices);
        if (hosts.Find(host => host.Inspection?.Timing is null) is { } silent)
        {
            var reason = silent.Problem ?? Message.Of("failover-timing-unreported", "it runs Corosync or an earlier release of Mainstay");
            throw CommandFailure.Of("failover-timing-unknown", $"the timing of {silent.Node:node} is unknown: {reason:reason}");
        }

        var fencing = new FencingRules(cluster, hosts, isInspected: true).Nodes;
        return new HostSurvey(cluster, FailoverFacts.Of(cluster, hosts, fencing), hosts.ConvertAll(host => host.Inspection!.Timing!));
    }

    private sealed record HostSurvey(ClusterFacts Cluster, FailoverFacts Facts, List<HostTiming> Timings);
}

using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.Operations.Ring;
using static Mainstay.Operations.Failover.FailoverBudget;

namespace Mainstay.Operations.Failover;

/// <summary>The share of a failover that goes to the watchdog of one node, and the outage that this time buys.</summary>
internal sealed class WatchdogBudget(FailoverFacts facts, FencingCost cost, WatchdogTiming watchdog, FailoverTimers timers)
{
    private readonly WatchdogFacts _device = new(WatchdogState.Armed, watchdog.TimeoutMs)
    {
        LatestResetMs = watchdog.LatestResetMs,
        Holding = watchdog.IsHeld ? WatchdogHolding.Held : WatchdogHolding.None,
    };

    private ClusterOptionValues Options => facts.Options!;

    private long AskedOutageMs => Options.Milliseconds(ClusterOptions.OutageTolerance);

    private bool UsesLease => cost is { HasLease: true, LeaseObstacle: null } && AskedOutageMs > 0;

    private WatchdogWait Wait => UsesLease
        ? WatchdogWait.ByLease(_device, timers.ToRingTimings(), AskedOutageMs, Options)
        : WatchdogWait.ByPulses(_device, timers.ToRingTimings(), facts.Nodes, Options);

    public FailoverPart Part()
    {
        var node = cost.Node;
        var wait = Wait;
        if (cost.PromisedWaitMs > wait.WaitMs)
        {
            var earlier = Message.Of(
                "failover-part-earlier-wait",
                $"the others still wait for the watchdog of {node:node} as with the earlier timers; this becomes shorter by itself");
            return new FailoverPart(FailoverStep.Fencing, cost.PromisedWaitMs, earlier);
        }

        // A lease runs out while the arbiter decides.
        var decidingMs = Math.Max(0, timers.ArbiterWaitMs - timers.DetectionMs);
        var waiting = Message.Of(
            "failover-part-watchdog",
            $"the others wait until the watchdog of {node:node} has reset it; its timeout is {Seconds(watchdog.TimeoutMs):seconds} s");
        return new FailoverPart(FailoverStep.Fencing, Math.Max(wait.WaitMs - decidingMs, wait.AfterVoteMs), waiting);
    }

    public SelfFencingEstimate Trade()
    {
        var wait = Wait;
        var (waiting, outage) = (Tenths(wait.WaitMs), Tenths(wait.OutageMs));
        var summary = UsesLease
            ? Message.Of(
                "failover-by-leases",
                $"Self-fencing by leases: the others wait {waiting:wait} s, "
                + $"and the whole network can fail for {outage:outage} s without a reset.")
            : Message.Of(
                "failover-by-pulses",
                $"Self-fencing by pulses: the others wait {waiting:wait} s, "
                + $"and the whole network can fail for {outage:outage} s without a reset.");
        return new SelfFencingEstimate(UsesLease, wait.WaitMs, wait.OutageMs, summary, Reason());
    }

    private static string Tenths(long milliseconds) => Seconds((milliseconds + 50) / 100 * 100);

    private Message Reason()
    {
        if (facts.Fencing.Any(other => other.HasEarlierTimes))
        {
            return Message.Of(
                "failover-earlier-times", "These times are not in force yet: the earlier ones apply until the absent nodes are back.");
        }

        if (UsesLease) return Message.Of("failover-lease-property", "The property watchdog-outage-tolerance sets both times.");
        if (cost.LeaseObstacle is { } obstacle) return Message.Of("failover-lease-obstacle", $"Leases are not in use: {obstacle:reason}.");
        if (AskedOutageMs > 0) return Message.Of("failover-lease-pending", "Leases begin when every quorum has stored the change.");
        var usual = WatchdogWait.UsualOutageSeconds(facts.Nodes);
        var held = _device with { Holding = WatchdogHolding.Held };
        var waiting = Tenths(WatchdogWait.ByLease(held, timers.ToRingTimings(), usual * 1000, Options).WaitMs);
        return Message.Of(
            "failover-lease-offer",
            $"With 'mainstay property set watchdog-outage-tolerance={usual:outage}s', leases would make the wait {waiting:wait} s.");
    }
}

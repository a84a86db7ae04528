namespace Mainstay.Simulator.Manager;

/// <summary>
/// Takes the carrier from one host or from all, for less than the pause that the ring tolerates. Alone, such a loss excuses
/// nothing, so it also comes in the calm periods, in which the cluster must leave its services alone.
/// </summary>
internal sealed class CarrierLosses(SimCluster cluster, RealRing ring, long[] counts, Prng random)
{
    private const int MeanGapMs = 30_000;

    /// <summary>The ring holds a node out whose pauses fill a quarter of the time.</summary>
    private const int LeastGapInPauses = 5;

    /// <summary>This leaves room for a clock that is fast by a tenth.</summary>
    private const int LongestPercent = 85;

    public void Begin() => cluster.At(random.Exponential(MeanGapMs), Strike);

    /// <summary>Runs until a loss that is under way has ended, and the ring has had the time to go on.</summary>
    public void AwaitEnd() => cluster.RunFor(Math.Max(0, ring.InterruptedUntilMs - cluster.Now));

    private void Strike()
    {
        var toleratedMs = ring.File.ToleratedPauseMs;
        var lengthMs = random.Between(1, toleratedMs * LongestPercent / 100);
        List<RingHost> hosts = random.Below(3) == 0 ? [.. ring.Hosts] : [ring.Hosts[random.Below(ring.Hosts.Count)]];
        counts[(int)ManagerFault.CarrierLoss]++;
        cluster.Note($"NO CARRIER for {lengthMs} ms on {string.Join(' ', hosts.Select(host => host.Node.Name))}");
        hosts.ForEach(host => ring.SetCarrier(host, hasCarrier: false));
        cluster.At(lengthMs, () => hosts.ForEach(host => ring.SetCarrier(host, hasCarrier: true)));

        var interruptedMs = lengthMs + ring.File.Timings.TokenMs;
        ring.InterruptedUntilMs = cluster.Now + interruptedMs;
        cluster.At(interruptedMs + (LeastGapInPauses * toleratedMs), Begin);
    }
}

using Mainstay.Simulator.Databases;

namespace Mainstay.Simulator.Volumes;

/// <summary>
/// What the managers guarantee to the volume's clone: one promoted instance, and fencing before a lost one is replaced. While faults
/// are played, it also promotes a node with a lower score or with none, as constraints and outdated plans can.
/// </summary>
internal sealed class ModelVolumeManager(VolumeWorld world, bool hasArbiter)
{
    /// <summary>Two nodes without an arbiter have quorum only after they have met.</summary>
    private bool _haveMet;

    public bool HasQuorum { get; private set; }

    public bool IsInMaintenance { get; set; }

    public bool IsFencingBroken { get; set; }

    public bool IsSettled => HasQuorum && !world.Hosts.Exists(host => host.IsUnclean || (host.IsOnline && host.Member.Replica is null));

    public void Boot(MirrorHost host)
    {
        if (host.Member.Replica is not null) return;
        if (host.IsOnline) Regroup();
        world.Log($"{host.Name} joins");
        host.HasPower = host.IsOnline = true;
        host.IsUnclean = false;
        world.Ring.Start(host.Member);
        Regroup();
    }

    /// <summary>The other nodes notice that later.</summary>
    public void CutPower(MirrorHost host)
    {
        if (!host.HasPower) return;
        host.HasPower = host.IsUsedByHand = false;
        host.LateWrite = null;
        host.Agent.Reset();
        if (world.Copies.Contains(host)) host.Drbd.CutPower();
        world.Ring.Stop(host.Member);
    }

    public void CrashManager(MirrorHost host)
    {
        if (host.Member.Replica is null) return;
        host.LateWrite = null;
        world.Ring.Stop(host.Member);
        if (host.IsOnline) Regroup(host.Member.Id);
    }

    /// <summary>Cuts the ring. The host loses the race, and runs on until it is fenced.</summary>
    public void Isolate(MirrorHost host)
    {
        if (!host.IsOnline || host.Member.Replica is null) return;
        RecordRing.Detach(host.Member);
        Lose(host);
        Regroup();
        if (world.Chance(50)) RecordRing.Regroup([host.Member], ended: [], isQuorate: world.Hosts.Count == 2 && !hasArbiter);
    }

    public void Advance()
    {
        foreach (var host in world.Hosts)
        {
            if (host is { IsOnline: true, Member.Replica: null } && world.Chance(40)) Regroup();
            if (host is { HasPower: true, Member.Replica: null } && world.Chance(25)) Boot(host);
            if (host.IsUnclean && HasQuorum && !IsFencingBroken && world.Chance(30)) Fence(host);
        }

        foreach (var host in world.Copies)
        {
            if (host is { IsOnline: true, Member.Replica: not null } && world.Chance(60)) Tend(host);
        }

        var isFree = !world.Copies[0].Agent.HoldsRole && !world.Copies[1].Agent.HoldsRole;
        if (isFree && !IsInMaintenance && IsSettled) Promote();
    }

    private void Regroup(params uint[] ended)
    {
        foreach (var host in world.Hosts.Where(host => host is { IsOnline: true, Member.Replica: null })) Lose(host);
        var members = world.Hosts.FindAll(host => host.IsOnline).ConvertAll(host => host.Member);
        _haveMet = members.Count > 1 || (_haveMet && members.Count > 0);
        HasQuorum = members.Count > 1 || (members.Count == 1 && world.Hosts.Count == 2 && (hasArbiter || _haveMet));
        RecordRing.Regroup(members, ended, HasQuorum);
    }

    private static void Lose(MirrorHost host)
    {
        host.Report = null;
        host.IsOnline = false;
        host.IsUnclean = true;
    }

    private void Tend(MirrorHost host)
    {
        var agent = host.Agent;
        if (agent.WantsKeeper) agent.Start();
        if (IsInMaintenance || agent.IsBusy) return;
        var isWanted = HasQuorum && !host.IsInStandby && !agent.HasFailed;
        if (agent.IsPromoted && (!isWanted || host.Report is { Score: null })) agent.Demote();
        else if (isWanted) agent.Start();
        else if (agent.IsStarted) agent.Stop();
    }

    private void Fence(MirrorHost target)
    {
        world.Log($"{target.Name} is fenced");
        CutPower(target);
        if (target.IsOnline) Regroup();
        target.IsUnclean = false;
        foreach (var host in world.Hosts.Where(host => host.IsOnline)) host.Member.Replica?.NoteFenced(target.Member.Id);
    }

    private void Promote()
    {
        var ready = world.Copies.FindAll(
            host => host is { IsOnline: true, IsInStandby: false, Agent: { IsStarted: true, IsBusy: false, HasFailed: false } });
        var chosen = ready.MaxBy(host => host.Report?.Score);
        if (world.IsStormy && ready.Count > 0 && world.Chance(25)) chosen = world.Pick(ready);
        if (chosen?.Report?.Score is not null || (world.IsStormy && world.Chance(5))) chosen?.Agent.Promote();
    }
}

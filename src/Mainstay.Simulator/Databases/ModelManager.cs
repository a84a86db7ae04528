using Mainstay.Databases.Core;
using Mainstay.Keeping.Core;

namespace Mainstay.Simulator.Databases;

/// <summary>
/// What the managers guarantee to a promotable clone: one promoted instance, and fencing before a lost one is replaced. While faults
/// are played, it also promotes nodes with a lower score or with none, as constraints and outdated plans can.
/// </summary>
internal sealed class ModelManager(DatabaseWorld world)
{
    private const long PromotionLimitMs = 60_000;

    private ModelHost? _demoting;
    private (ModelHost Host, long Since)? _promoting;

    /// <summary>With an even number of nodes, an arbiter gives quorum to one half.</summary>
    public bool HasQuorum => world.Hosts.Count(host => host.IsOnline) * 2 >= world.Hosts.Count;

    public void Boot(ModelHost host)
    {
        if (host.Member.Replica is not null) return;
        world.Log($"{host.Name} joins");
        host.HasPower = true;
        host.IsOnline = true;
        host.IsUnclean = false;
        host.Report = host.IsStarted ? null : new KeeperReport(KeeperPhase.Stopped);
        if (world.Mutation == DatabaseMutation.TrustsOwnRecord)
        {
            var file = host.Member.Disk;
            host.Member.Disk = file with { Snapshot = file.Snapshot with { Holders = [host.Member.Id] } };
        }

        world.Ring.Start(host.Member);
        Regroup();
    }

    public void CutPower(ModelHost host)
    {
        if (!host.HasPower) return;
        host.HasPower = false;
        host.StopInstance();
        world.Ring.Stop(host.Member);
        if (world.Mutation == DatabaseMutation.RecordIsNotDurable) host.Member.Disk = world.FirstFile;
        Lose(host);
    }

    public void CrashManager(ModelHost host)
    {
        world.Ring.Stop(host.Member);
        Lose(host, host.Member.Id);
    }

    /// <summary>Cuts the ring. The host runs on until it is fenced, and its server may still reach the others.</summary>
    public void Isolate(ModelHost host)
    {
        if (!host.IsOnline) return;
        RecordRing.Detach(host.Member);
        Lose(host);
        if (world.Chance(50)) RecordRing.Regroup([host.Member], ended: [], isQuorate: world.Hosts.Count == 2);
    }

    public void Advance()
    {
        foreach (var host in world.Hosts.Where(_ => world.Chance(50))) Tend(host);
        if (_demoting is { } demoting) FinishDemotion(demoting);
        else if (_promoting is var (promoting, since)) FinishPromotion(promoting, since);
        else if (world.Hosts.Find(host => host.IsPromoted) is { } promoted) DemoteIfUnwanted(promoted);
        else if (HasQuorum && !world.Hosts.Exists(host => host.IsUnclean)) Promote();
    }

    private void Regroup(params uint[] ended) =>
        RecordRing.Regroup([.. world.Hosts.Where(host => host.IsOnline).Select(host => host.Member)], ended, HasQuorum);

    private void Lose(ModelHost host, params uint[] ended)
    {
        host.Report = null;
        if (!host.IsOnline) return;
        host.IsOnline = false;
        host.IsUnclean = true;
        Regroup(ended);
    }

    private void Tend(ModelHost host)
    {
        if (host is { HasPower: true, Member.Replica: null } && world.Chance(60)) Boot(host);
        if (host.IsUnclean && HasQuorum && world.Chance(30)) Fence(host);
        if (!host.IsOnline || host == _demoting) return;
        var isWanted = HasQuorum && !host.IsInStandby;
        if (host.HasFailed || (!isWanted && !host.IsPromoted)) host.StopInstance();
        else host.IsStarted = true;
        if (host.IsStarted) host.Keeper ??= new ModelKeeper(host, world);
    }

    private void Fence(ModelHost target)
    {
        world.Log($"{target.Name} is fenced");
        CutPower(target);
        target.IsUnclean = false;
        foreach (var host in world.Hosts.Where(host => host.IsOnline)) host.Member.Replica!.NoteFenced(target.Member.Id);
    }

    private void Promote()
    {
        var started = world.Hosts.FindAll(host => host is { IsOnline: true, IsStarted: true, IsInStandby: false, HasFailed: false });
        var scored = started.FindAll(host => host.Report?.Score is not null);
        var chosen = scored.MaxBy(host => host.Report!.Score);
        if (world.IsStormy && scored.Count > 0 && world.Chance(30)) chosen = world.Pick(scored);
        if (world.IsStormy && started.Count > 0 && world.Chance(3)) chosen = world.Pick(started);
        if (chosen is null) return;
        world.Log($"the manager promotes {chosen.Name}");
        chosen.IsPromoted = true;
        _promoting = (chosen, world.Now);
    }

    private void FinishPromotion(ModelHost host, long since)
    {
        if (host.IsPromoted && world.Now - since > PromotionLimitMs) host.HasFailed = true;
        if (!host.IsPromoted || host.Report?.Phase == KeeperPhase.Primary) _promoting = null;
    }

    private void DemoteIfUnwanted(ModelHost host)
    {
        if (!host.IsOnline || (HasQuorum && !host.IsInStandby && host.Report is not { Score: null })) return;
        world.Log($"the manager demotes {host.Name}");
        host.IsPromoted = false;
        host.Keeper?.HasDemoted = false;
        _demoting = host;
    }

    private void FinishDemotion(ModelHost host)
    {
        if (host.Keeper is null)
        {
            host.Server.Kill();
            if (host.IsOnline) host.Report = new KeeperReport(KeeperPhase.Stopped);
        }

        if (host.Keeper is null or { HasDemoted: true }) _demoting = null;
    }
}

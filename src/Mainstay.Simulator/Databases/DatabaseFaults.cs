using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Keeping;
using Mainstay.Keeping.Core;
using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Databases;

/// <summary>The faults and the administrators' actions of a run.</summary>
internal sealed class DatabaseFaults(DatabaseWorld world)
{
    private static readonly Fault[] s_crashes = [Fault.Power, Fault.Keeper, Fault.Server, Fault.Manager];
    private static readonly Fault[] s_usual =
    [
        .. s_crashes, Fault.Power, Fault.Power, Fault.Power, Fault.Isolation, Fault.Isolation, Fault.Freeze, Fault.Port, Fault.Backlog,
        Fault.Standby, Fault.Switchover, Fault.Blackout, Fault.RecordDisk, Fault.LogGone,
    ];

    private static readonly Fault[] s_ofAdministrators =
        [Fault.ErrantWrite, Fault.HiddenWrite, Fault.Tampering, Fault.Order, Fault.Force, Fault.StandbyRestore];

    private enum Fault
    {
        Power, Keeper, Server, Manager, Isolation, Freeze, Port, Backlog, Standby, Switchover, Blackout, RecordDisk, LogGone,
        ErrantWrite, HiddenWrite, Tampering, Order, Force, StandbyRestore,
    }

    /// <summary>The crashes so far, such as "Power after Promote".</summary>
    public SortedSet<string> CrashPoints { get; } = new(StringComparer.Ordinal);

    /// <summary>Whether an administrator has done something that may need another decision.</summary>
    public bool HasMeddled { get; private set; }

    public void MayCrash(ModelHost host, string moment, bool isRare)
    {
        if (!world.IsStormy || !world.Chance(isRare ? 15 : 2)) return;
        var fault = world.Pick(s_crashes);
        var victim = world.Chance(75) ? host : world.Pick(world.Hosts);
        if (victim == host) CrashPoints.Add($"{fault} {moment}");
        Play(fault, victim);
    }

    public void PlayOne(bool withAdministrators)
    {
        var victim = world.Primary is { } primary && world.Chance(65) ? primary : world.Pick(world.Hosts);
        Play(world.Pick(withAdministrators && world.Chance(30) ? s_ofAdministrators : s_usual), victim);
    }

    public void Heal(ModelHost host)
    {
        // A host that was cut off stays so until it reboots.
        if (!host.IsOnline && host.Member.Replica is not null) world.Manager.CutPower(host);
        world.Manager.Boot(host);
        host.IsInStandby = false;
        host.Member.HasFailingDisk = false;
        host.Server.IsFrozen = false;
        host.Server.IsPortBlocked = false;
        host.Server.IsApplierHeld = false;
    }

    public void Order(ModelHost host) => world.Change(host, record => record.Primary == host.Name || record.OrderOf(host.Name) is not null
        ? null
        : record with { Orders = [.. record.Orders, new RebuildOrder(host.Name, Discards: false)] });

    public void SwitchOver(ModelHost host) =>
        world.Change(
            host,
            record => record is { Candidate: null, Members.Count: > 0 } ? record with { Successor = world.Pick(record.Members) } : null);

    /// <summary>Ends the server, with or without its keeper.</summary>
    public void Interrupt(ModelHost host)
    {
        world.Log($"the server of {host.Name} is ended");
        if (world.Chance(70)) host.StopInstance();
        else host.Server.Kill();
    }

    /// <summary>The seal reveals a restore, unless the whole host is turned back with it.</summary>
    public void Restore(ModelHost host, LogPosition backup, bool isWholeHost)
    {
        world.Log($"{host.Name} is restored from {host.Server.Applied} to {backup}");
        HasMeddled = true;
        host.Server.Restore(backup);
        host.Server.ForgetLocalWrites();
        if (isWholeHost)
        {
            world.Checker.LossExcuse = Excuses.RestoredBackup;
            return;
        }

        // The keeper looks at the seal whenever the server has ended, also before a step that it has already chosen.
        host.Keeper = null;
        if (world.Mutation != DatabaseMutation.LacksSeal) host.Copy = CopyState.Replaced;
    }

    /// <summary>A privileged client writes on a former primary that has not rejoined, while its keeper or its server may end.</summary>
    public void MayWriteOnFormerPrimary(ModelHost host)
    {
        if (!world.CanHideWrites || !world.IsStormy || host.Server.State != ServerState.ReadOnly || host.IsPromoted) return;

        // Once the keeper has accepted the position, a write takes a number that the primary lacks, or one that it then refuses.
        if (host.Keeper is { IsBusy: true } || host.StartsSinceRole is null or 0) return;
        if (world.Record.SuspectOf(host.Name) is not { WasPrimary: true, Fork: { } fork } || !world.Chance(20)) return;
        world.Log($"a client writes on the former primary {host.Name}");
        HasMeddled = true;
        if (world.Chance(70)) host.Server.ReuseNumber(fork);
        else host.Server.WriteHidden();
        if (world.Chance(50)) host.Keeper = null;
        if (world.Chance(30)) host.Server.Kill();
    }

    /// <summary>Accepts the data of a recorded primary that waits for an administrator, unless another node can take over.</summary>
    public void AcceptData(ModelHost host)
    {
        if (world.Record is { Members.Count: 0 } record && record.Primary == host.Name && !record.Suspects.Any(one => one.Fork is null))
        {
            Force(host);
        }
    }

    private void Play(Fault fault, ModelHost host)
    {
        world.Log($"fault {fault} on {host.Name}");
        var server = host.Server;
        switch (fault)
        {
            case Fault.Power: world.Manager.CutPower(host); break;
            case Fault.Keeper: host.Keeper = null; break;
            case Fault.Server: server.Kill(); break;
            case Fault.Manager: world.Manager.CrashManager(host); break;
            case Fault.Isolation: world.Manager.Isolate(host); break;
            case Fault.Freeze: server.IsFrozen = server.State != ServerState.Stopped; break;
            case Fault.Port: server.IsPortBlocked = true; break;
            case Fault.Backlog: world.Pick(world.Hosts).Server.IsApplierHeld = true; break;
            case Fault.Standby: host.IsInStandby = true; break;
            case Fault.Switchover: SwitchOver(host); break;
            case Fault.Blackout: world.Hosts.ForEach(world.Manager.CutPower); break;
            case Fault.RecordDisk: host.Member.HasFailingDisk = true; break;
            case Fault.LogGone: server.IsOutOfReach = !host.IsPromoted; break;
            case Fault.Order: Order(host); break;
            case Fault.Tampering when server.State == ServerState.Writable && host.Report?.Phase == KeeperPhase.Primary && world.IsWhole:
                server.SwitchWaitingOff();
                break;
            case Fault.ErrantWrite when server.State == ServerState.ReadOnly && !host.IsPromoted:
                HasMeddled = true;
                world.Checker.NoteErrantWrite(server.WriteErrantly());
                break;
            case Fault.HiddenWrite when world.CanHideWrites && server.State == ServerState.ReadOnly && !host.IsPromoted:
                server.WriteHidden();
                break;
            case Fault.StandbyRestore when world.IsWhole && world.Hosts.Find(IsIntactStandby) is { } standby:
                standby.StopInstance();
                Restore(standby, world.Record.Base, isWholeHost: false);
                break;
            case Fault.Force: Force(host); break;
        }
    }

    private bool IsIntactStandby(ModelHost host) => host != world.Primary && world.Hosts.TrueForAll(one => one.Copy == CopyState.Complete);

    private void Force(ModelHost host)
    {
        var isWaiting = world.Manager.HasQuorum
            && world.Hosts.TrueForAll(other => other is { IsUnclean: false, IsPromoted: false } && other.Report?.Score is null);
        if (!isWaiting || !host.IsOnline || host.Copy == CopyState.Missing || world.Read(host).Record is null) return;
        HasMeddled = true;
        world.HasForced = true;
        world.Checker.LossExcuse = Excuses.AcceptedLoss;
        world.Change(host, record => record.Force(host.Name, world.Hosts.Select(other => other.Name)));
    }
}

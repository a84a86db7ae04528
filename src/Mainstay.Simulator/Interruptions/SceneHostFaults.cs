using Mainstay.Manager.Core;
using Mainstay.Simulator.Excusing;
using Mainstay.Simulator.Manager;
using Mainstay.Simulator.Manager.Checkers;

namespace Mainstay.Simulator.Interruptions;

/// <summary>Does to the hosts what a case asks for, and brings them back in the end.</summary>
internal sealed class SceneHostFaults : ManagerChecker
{
    /// <summary>systemd starts a killed daemon again after this time.</summary>
    private const int RestartMs = 1000;
    private const string FailingStop = SceneCluster.Service + "_stop";

    /// <summary>The hosts whose daemons were told to stop, until these have ended.</summary>
    private readonly HashSet<SimHost> _stopping = [];
    private readonly HashSet<SimHost> _stopped = [];
    private readonly HashSet<SimHost> _lostAfterStop = [];
    private readonly HashSet<SimHost> _harmed = [];

    /// <summary>The hosts that have had a fault or were told to stop.</summary>
    public IReadOnlySet<SimHost> Harmed => _harmed;

    /// <summary>The hosts whose daemons have stopped in order, and that have kept their power since.</summary>
    public IReadOnlySet<SimHost> Stopped => _stopped;

    /// <summary>The hosts that have lost their power after an orderly stop with services. The cluster cannot know of the loss.</summary>
    public IReadOnlySet<SimHost> LostAfterStop => _lostAfterStop;

    public IReadOnlySet<SimHost> Stopping => _stopping;

    public void Stop(SimHost host)
    {
        if (!host.IsRunning) return;
        Harm(host, ManagerFault.Shutdown, ManagerFault.DaemonStop);
        _stopping.Add(host);
        if (host is SimRemoteHost remote) remote.StopDaemon();
        if (host is not SimNode member) return;
        Cluster.Note($"SHUT DOWN {member.Name}");
        member.Ask(id => new ShutDown(id), static _ => { });
        ((ModelRing)Cluster.Ring).Flush(member);
    }

    public void Restart(SimHost host)
    {
        if (!host.IsRunning) return;
        Harm(host, ManagerFault.ManagerKill, ManagerFault.DaemonKill);
        if (host is SimNode member)
        {
            member.KillManager();
            Cluster.At(RestartMs, member.StartManager);
        }
        else if (host is SimRemoteHost remote)
        {
            remote.EndDaemon();
            Cluster.At(RestartMs, remote.StartDaemon);
        }
    }

    /// <summary>The host stays off, unless it is a guest that the cluster starts again.</summary>
    public void Lose(SimHost host)
    {
        Harm(host, ManagerFault.PowerLoss, ManagerFault.RemotePowerLoss);
        host.RestartsAfterFencing = false;
        var hasServices = host.Agents.Services.Any(service => service.Life != ServiceLife.Down);
        if (_stopped.Contains(host) && hasServices && host is not SimRemoteHost { Machine: not null }) _lostAfterStop.Add(host);
        if (host is SimRemoteHost { Machine: { } machine } guest) guest.Carrier?.Agents.Crash(machine);
        else host.PowerOff();
    }

    /// <summary>The host loses the cluster, and its services run on until it is fenced.</summary>
    public void Cut(SimHost host)
    {
        if (!host.IsPowered) return;
        Harm(host, ManagerFault.RingRestart, ManagerFault.NetworkCut);
        host.RestartsAfterFencing = false;
        if (host is SimNode member) member.StopRing();
        else if (host is SimRemoteHost remote) remote.Cut(Cluster.Nodes);
    }

    /// <summary>The service cannot be stopped on the host until that loses its power.</summary>
    public void Jam(SimHost host)
    {
        if (!host.IsPowered) return;
        _harmed.Add(host);
        Cluster.Notify(static checker => checker.FaultDrawn(ManagerFault.Agents));
        host.RestartsAfterFencing = false;
        host.Agents.FailAlways[FailingStop] = 1;
    }

    /// <summary>Repairs and starts whatever is down. Only the cluster starts a guest.</summary>
    public void Revive()
    {
        _stopped.Clear();
        _lostAfterStop.Clear();
        foreach (var host in Cluster.Hosts)
        {
            host.RestartsAfterFencing = true;
            host.Agents.FailAlways.Clear();
        }

        foreach (var node in Cluster.Nodes)
        {
            if (node is { IsRunning: false, ExitCode: > 0, IsPowered: true })
            {
                LetPass(Excuses.RecoveryWithReboot, $"{node.Name} needs a reboot");
                node.PowerOff();
            }

            node.PowerOn();
            node.StartRing();
            node.StartManager();
        }

        foreach (var host in Cluster.Remotes)
        {
            host.Mend();
            if (host.Machine is null) host.PowerOn(managerStartMs: 0);
            host.StartDaemon();
        }
    }

    /// <summary><c>cluster stop</c> ends the ring daemon after the manager.</summary>
    public override void ManagerGone(SimHost node)
    {
        if (!_stopping.Remove(node)) return;
        _stopped.Add(node);
        if (node is not SimNode member) return;
        var boot = member.Boot;
        Cluster.At(10, () =>
        {
            if (member.Boot == boot && !member.IsRunning) member.StopRing();
        });
    }

    public override void PoweredOff(SimHost node)
    {
        _stopping.Remove(node);
        _stopped.Remove(node);
        node.Agents.FailAlways.Clear();
        if (node is SimRemoteHost { Machine: not null } guest) guest.Mend();
    }

    private void Harm(SimHost host, ManagerFault ofMember, ManagerFault ofRemote)
    {
        _harmed.Add(host);
        Cluster.Disturb(host.Name);
        Cluster.Notify(checker => checker.FaultDrawn(host is SimNode ? ofMember : ofRemote));
        if (host is SimRemoteHost remote) Cluster.Notify(checker => checker.Struck(remote));
    }
}

using Mainstay.Manager.Core;
using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager;

/// <summary>Makes the trouble that only a cluster with remote nodes can have, and ends it.</summary>
internal sealed class RemoteFaults(SimCluster cluster, SimOperator people, Prng random)
{
    public static IReadOnlyList<ManagerFault> Kinds { get; } =
    [
        ManagerFault.RemotePowerLoss, ManagerFault.DaemonKill, ManagerFault.DaemonStop, ManagerFault.NetworkCut,
        ManagerFault.StrayHandshake, ManagerFault.Standby, ManagerFault.Cleanup, ManagerFault.Maintenance,
    ];

    /// <summary>A member that holds a connection; null if none does.</summary>
    public SimNode? AnyOwner() => AnyHost().Owners.FirstOrDefault();

    public void Make(ManagerFault kind, SimNode member)
    {
        var host = AnyHost();
        switch (kind)
        {
            case ManagerFault.Standby:
                people.PutInStandby(random.Below(4) == 0 ? host.Name : member.Name);
                return;
            case ManagerFault.Cleanup:
                people.CleanUp(isRefresh: random.Below(3) != 0);
                return;
            case ManagerFault.Maintenance:
                people.ChangeSetting();
                return;
            default:
                break;
        }

        cluster.Notify(checker => checker.Struck(host));
        switch (kind)
        {
            case ManagerFault.RemotePowerLoss: CutPower(host); break;
            case ManagerFault.NetworkCut: CutNetwork(host); break;
            case ManagerFault.StrayHandshake:
                cluster.Note($"HANDSHAKE with {host.Name}");
                host.Handshake();
                break;
            default:
                if (kind == ManagerFault.DaemonKill) host.EndDaemon();
                else host.StopDaemon();
                cluster.At(DrawOutageMs(), host.StartDaemon);
                break;
        }
    }

    /// <summary>The network works again, and hosts and daemons start. Only the cluster starts a guest.</summary>
    public void Heal()
    {
        foreach (var host in cluster.Remotes)
        {
            host.Mend();
            if (host.Machine is null) host.PowerOn(managerStartMs: 0);
            host.StartDaemon();
        }
    }

    /// <summary>Switches off and confirms each host that the cluster must fence, but that has no promise and no device.</summary>
    public void ConfirmUnfenceable()
    {
        if (cluster.Nodes.Find(node => node.IsRunning) is not { Core.State: { } state } member) return;
        foreach (var host in cluster.Remotes.Where(host => host is { HasWatchdog: true, Machine: null, PromisedMs: 0, IsPowered: true }))
        {
            var trouble = state.Data.FencingTroubles.GetValueOrDefault(FencingBackOff.Key(host.Name, "off"));
            if (trouble is not { Devices.Count: 0 } || state.FindRemote(host.Name)?.Remote?.Facts?.SelfResetMs != 0) continue;
            cluster.LetPass(Excuses.RemoteWithoutPromise, $"{host.Name} cannot be fenced");
            host.PowerOff();
            member.Ask(id => new ConfirmFenced(id, host.Name, Force: true, "operator"), _ => host.PowerOn(managerStartMs: 300));
        }
    }

    /// <summary>Null if every host has one owner, and a monitor for each of its services.</summary>
    public string? WhatIsWrong()
    {
        foreach (var host in cluster.Remotes)
        {
            if (!host.IsListening) return $"the daemon of {host.Name} does not listen";
            if (host.Owners.Count is not 1 and var count) return $"{host.Name} has {count} owners";

            // A remote node does not find a resource that was deleted before its probe (docs/concepts/resources.md).
            var configured = host.Agents.Services.Where(service => service.Id != Settings.ExtraId);
            var unwatched = configured.FirstOrDefault(service => service.Life == ServiceLife.Up && !host.Agents.Watches(service));
            if (unwatched is not null) return $"{unwatched.Id} runs on {host.Name} without a monitor";
        }

        return null;
    }

    private SimRemoteHost AnyHost() => cluster.Remotes[random.Below(cluster.Remotes.Count)];

    private long DrawOutageMs() => random.Below(2) == 0 ? random.Between(50, 3000) : random.Between(3000, 90_000);

    private void CutPower(SimRemoteHost host)
    {
        if (host.Machine is { } machine)
        {
            host.Carrier?.Agents.Crash(machine);
            return;
        }

        host.PowerOff();
        cluster.At(DrawOutageMs(), () => host.PowerOn(managerStartMs: 300));
    }

    private void CutNetwork(SimRemoteHost host)
    {
        host.Cut(random.Below(2) == 0 ? cluster.Nodes : host.Owners);
        cluster.At(DrawOutageMs(), host.Mend);
    }
}

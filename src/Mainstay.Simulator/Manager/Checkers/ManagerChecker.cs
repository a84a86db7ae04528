using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// Watches what really happens in a simulated cluster for one guarantee. Checkers know agents, devices and power, and nothing of how the
/// managers think.
/// </summary>
internal abstract class ManagerChecker
{
    /// <summary>The cluster watched.</summary>
    protected SimCluster Cluster { get; private set; } = null!;

    /// <summary>Begins to watch.</summary>
    public void Join(SimCluster cluster)
    {
        Cluster = cluster;
        Joined();
    }

    /// <summary>A manager has given an action to its agents.</summary>
    public virtual void Submitted(SimHost node, RunAction action)
    {
    }

    /// <summary>A manager has learnt that the coordinator no longer waits for the result of an action.</summary>
    public virtual void GivenUp(SimNode node, string transitionKey)
    {
    }

    /// <summary>An agent begins.</summary>
    public virtual void Begun(AgentRun run)
    {
    }

    /// <summary>An agent has ended.</summary>
    public virtual void Ended(AgentRun run)
    {
    }

    /// <summary>A recurring monitor has a new result.</summary>
    public virtual void Monitored(SimHost node, RunAction action, int exitCode)
    {
    }

    /// <summary>A service is about to die by itself.</summary>
    public virtual void Crashed(SimService service)
    {
    }

    /// <summary>A host has power.</summary>
    public virtual void PoweredOn(SimHost node)
    {
    }

    /// <summary>A host is about to lose its power.</summary>
    public virtual void PoweredOff(SimHost node)
    {
    }

    /// <summary>A manager's process has ended; its agents may go on.</summary>
    public virtual void ManagerGone(SimHost node)
    {
    }

    /// <summary>The cluster has begun an operation that is to take a host down.</summary>
    public virtual void FencingOrdered(SimHost target)
    {
    }

    /// <summary>A node has called a fence device.</summary>
    public virtual void FencingBegun(SimNode by, RunFence fence)
    {
    }

    /// <summary>The call of a fence device has returned.</summary>
    public virtual void FencingAnswered(SimNode by, RunFence fence)
    {
    }

    /// <summary>A fence device has acted, or not, and says so, or not.</summary>
    public virtual void Fenced(SimNode by, SimHost target, string action, DeviceMood mood, bool saysSuccess)
    {
    }

    /// <summary>A manager tells its users that a fencing has ended.</summary>
    public virtual void FencingReported(SimNode by, FencingEntry entry)
    {
    }

    /// <summary>A host is down: a person says so, or its own watchdog has reset it.</summary>
    public virtual void Confirmed(SimHost target)
    {
    }

    /// <summary>A host is about to reset itself: by its watchdog, or because its manager has asked for it.</summary>
    public virtual void Resetting(SimHost node)
    {
    }

    /// <summary>A fence device is about to cut a host's power.</summary>
    public virtual void Switching(SimHost target)
    {
    }

    /// <summary>A host has begun to stand still.</summary>
    public virtual void Paused(SimNode node)
    {
    }

    /// <summary>Somebody has asked for a node to go into standby.</summary>
    public virtual void StandbyOrdered(string node)
    {
    }

    /// <summary>Somebody has asked a manager to stop in order.</summary>
    public virtual void ShutdownOrdered(SimHost node)
    {
    }

    /// <summary>Somebody has asked for a change that restarts a service.</summary>
    public virtual void InterruptionOrdered(string service)
    {
    }

    /// <summary>An administrator has asked to put the cluster into maintenance.</summary>
    public virtual void MaintenanceOrdered()
    {
    }

    /// <summary>A fault of any kind is about to happen.</summary>
    public virtual void FaultDrawn(ManagerFault kind)
    {
    }

    /// <inheritdoc cref="SimCluster.Disturb"/>
    public virtual void Disturbed(string? subject)
    {
    }

    /// <summary>A fault is about to hit a remote host or a guest, its daemon or its network.</summary>
    public virtual void Struck(SimRemoteHost host)
    {
    }

    /// <summary>A manager has a new configuration. Before, it knew the given version and change, or else only its disk.</summary>
    public virtual void Reconfigured(SimNode node, CibVersion? version, ChangeMark? change)
    {
    }

    /// <summary>The cluster has recovered from all faults so far.</summary>
    public virtual void Recovered()
    {
    }

    /// <summary>A ring has formed, or a host or a manager has stopped working.</summary>
    public virtual void ConditionChanged()
    {
    }

    /// <summary>The checker knows its cluster. The checkers that it adds now get each event before it.</summary>
    protected virtual void Joined()
    {
    }

    /// <summary>Reports a broken guarantee.</summary>
    protected void Report(string rule, string text) => Cluster.Violate(rule, text);

    /// <summary>Counts a harm that has happened, and that an excuse lets pass.</summary>
    protected void LetPass(Excuse excuse, string harm) => Cluster.LetPass(excuse, harm);

    /// <summary>Reports a harm without grounds, and counts one that has only an excuse.</summary>
    protected void Judge(Grounds grounds, string rule, string text)
    {
        if (!grounds.Exist) Report(rule, text);
        else if (grounds.Excuse is { } excuse) LetPass(excuse, text);
    }
}

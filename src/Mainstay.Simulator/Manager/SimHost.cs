using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager;

/// <summary>A machine on which agents run: a member of the ring, a remote host or a guest.</summary>
internal abstract class SimHost
{
    private readonly List<Action> _resumed = [];

    protected SimHost(SimCluster cluster, uint id, string name)
    {
        Cluster = cluster;
        Id = id;
        Name = name;
        Agents = new SimAgents(cluster, this);
    }

    public uint Id { get; }

    public string Name { get; set; }

    public SimAgents Agents { get; }

    public bool IsPowered { get; protected set; }

    /// <summary>The process that runs its agents exists: the manager, or the remote daemon.</summary>
    public abstract bool IsRunning { get; }

    /// <summary>Nothing on the host moves: a stopped virtual machine.</summary>
    public bool IsPaused { get; protected set; }

    /// <summary>Counts starts of the process that runs its agents.</summary>
    public int Run { get; protected set; }

    /// <summary>Counts starts of the host.</summary>
    public int Boot { get; protected set; }

    /// <summary>Its clocks have stood still since its boot, so it may have outlived its own promise. Cleared by the simulation.</summary>
    public bool HasLostTime { get; set; }

    /// <summary>How far its wall clock is ahead of the true time. It may change at any moment.</summary>
    public long ClockAheadMs { get; set; }

    /// <summary>Its wall clock, in milliseconds since 1970.</summary>
    public long WallMs => Cluster.Time.WallMs + ClockAheadMs;

    public bool RestartsAfterFencing { get; set; } = true;

    /// <summary>A host with a watchdog is down when its time is over, and nobody says so.</summary>
    public abstract bool IsDownInTime { get; }

    protected SimCluster Cluster { get; }

    /// <summary>Does what came due while the host stood still.</summary>
    public void WhenResumed(Action action) => _resumed.Add(action);

    /// <summary>The host boots, and the process that runs its agents starts after the given time.</summary>
    public abstract void PowerOn(int managerStartMs);

    /// <summary>The host loses power.</summary>
    /// <param name="isMissed">The ring forms without it; else it forms only when the host is back, which is to be soon.</param>
    public abstract void PowerOff(bool isMissed = true);

    /// <summary>Takes the result of an action that the given run of its process has begun.</summary>
    public abstract void Report(int run, RunAction action, ActionOutcome outcome);

    /// <summary>The member that answers the tools on this host; null if none does.</summary>
    public abstract SimNode? FindToolServer();

    /// <summary>Returns what has waited for the host to go on, and forgets it.</summary>
    protected List<Action> TakeWaiting()
    {
        List<Action> waiting = [.. _resumed];
        _resumed.Clear();
        return waiting;
    }
}

namespace Mainstay.Simulator.Manager;

/// <summary>How far a service is up.</summary>
internal enum ServiceLife
{
    /// <summary>Nothing of it runs.</summary>
    Down,

    /// <summary>Something of it may run: its agent is starting it, or gave up on the way.</summary>
    Half,

    /// <summary>It runs.</summary>
    Up,
}

/// <summary>The truth about a service on a node; managers learn of it through agents only.</summary>
internal sealed class SimService(string id, SimHost node)
{
    public string Id { get; } = id;

    public SimHost Node { get; } = node;

    public ServiceLife Life { get; set; }

    /// <summary>Its agent is starting it: nothing of it can be seen yet.</summary>
    public bool IsStarting { get; set; }

    /// <summary>It may write as the promoted instance: promoted, or on the way there or back.</summary>
    public bool MayBePromoted { get; set; }

    /// <summary>It is promoted.</summary>
    public bool IsPromoted { get; set; }

    /// <summary>Exit code of a monitor (spec/agents.md section 3).</summary>
    public int Health => Life switch
    {
        ServiceLife.Down => 7,
        ServiceLife.Half => IsStarting ? 7 : 1,
        _ => IsPromoted ? 8 : MayBePromoted ? 9 : 0,
    };

    /// <summary>Nothing of it is left.</summary>
    public void Die()
    {
        Life = ServiceLife.Down;
        IsPromoted = false;
        MayBePromoted = false;
    }
}

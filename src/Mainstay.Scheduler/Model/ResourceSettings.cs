using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>The configured settings of a resource.</summary>
[ChangedBy(Passes.Unpack)]
internal sealed class ResourceSettings
{
    public List<OperationConfig> Operations { get; set; } = [];

    public Amounts Utilization { get; } = new();

    public int Stickiness { get; set; }

    public int MigrationThreshold { get; set; } = Scores.Infinity;

    /// <summary>Seconds, 0 if failures never expire.</summary>
    public long FailureTimeout { get; set; }

    public long ReconnectInterval { get; set; }

    public MultipleActivePolicy MultipleActive { get; set; }

    public bool IsCritical { get; set; } = true;

    public bool IsNotified { get; set; }

    public bool AllowsMigration { get; set; }

    public bool NeedsFencing { get; set; }

    public bool NeedsQuorum { get; set; }

    public bool NeedsUnfencing { get; set; }

    public bool IsFenceDevice { get; set; }

    /// <summary>Whether the agent gives a promotion score to each disk that is known to be up to date.</summary>
    public bool ScoresSoundDisks { get; set; }

    public bool AllowsUnhealthyNodes { get; set; }

    public bool IsColocatedGroup { get; set; }

    public bool IsOrdered { get; set; }

    /// <summary>Parameters by dense node number, -1 without a node.</summary>
    public Dictionary<int, NvTable>? ParameterCache { get; set; }

    /// <summary>Whether the parameters depend on rules; null if that is not known yet.</summary>
    public bool? HasParameterRules { get; set; }
}

namespace Mainstay.Operations.Takeover;

/// <summary>The software that runs a cluster.</summary>
public enum ClusterStack
{
    /// <summary>Corosync and Pacemaker.</summary>
    Pacemaker,

    /// <summary>Mainstay.</summary>
    Mainstay,
}

namespace Mainstay.Operations.Changes;

/// <summary>Stands in for the manager in a test in which a change waits for the cluster.</summary>
public interface IRunningCluster
{
    /// <summary>Returns when the cluster has carried out its plan.</summary>
    void WaitUntilIdle();
}

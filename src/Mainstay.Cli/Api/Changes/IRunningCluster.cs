namespace Mainstay.Cli.Api.Changes;

/// <summary>What stands in for the manager in a test, where a change waits for the cluster.</summary>
internal interface IRunningCluster
{
    /// <summary>Returns when the cluster has carried out its plan.</summary>
    void WaitUntilIdle();
}

namespace Mainstay.Manager.Core;

/// <summary>An order to take a node down, which a member has given to a fence device and which has no result yet.</summary>
internal sealed record DeviceRun(uint NodeId, string FenceId, int Attempt, string Target)
{
    public bool Matches(uint nodeId, string fenceId, int attempt) => NodeId == nodeId && FenceId == fenceId && Attempt == attempt;
}

using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// After a restart of all managers, nobody knows what runs in the guests. A plan takes a guest for empty unless it
/// knows that its machine runs on. Starts and promotions therefore wait for the steps that find or end that machine.
/// </summary>
internal sealed class UnseenGuests
{
    private readonly HashSet<string> _machines;
    private readonly List<Step> _proofs = [];

    /// <param name="steps">The steps of a plan that has not begun.</param>
    /// <param name="state">The state that the plan was made from.</param>
    public UnseenGuests(IEnumerable<Step> steps, ReplicatedState state)
    {
        _machines = state.ConfiguredRemotes.Nodes
            .Where(node => node.Kind == RemoteNodeKind.Guest && state.FindRemote(node.Name)?.Remote?.Facts is null)
            .Select(guest => guest.Definition.Id() ?? "")
            .Where(machine => IsUntouched(machine, state))
            .ToHashSet(StringComparer.Ordinal);
        if (_machines.Count > 0) _proofs.AddRange(steps.Where(step => IsProof(step, state)));
    }

    /// <summary>Whether a step must wait. It waits only for steps that wait for no other, so no cycle can arise.</summary>
    public bool Delay(Step step)
    {
        if (_proofs.Count == 0 || step.Action is not { Task: "start" or "promote", Resource: { } agent }) return false;

        // Machines, fence devices and connections never run in a guest.
        if (_machines.Contains(agent.Id) || agent.Class == "stonith") return false;
        if (RemoteNodeList.IsConnectionAgent(agent.Class, agent.Provider, agent.Type)) return false;
        return _proofs.Exists(proof => proof.IsOpen);
    }

    /// <summary>Whether the cluster has neither started nor stopped a machine. Either would have emptied its guest.</summary>
    private static bool IsUntouched(string machine, ReplicatedState state) => state.RingNodes.All(node =>
        ReplicatedState.EntryOf(node, machine, "last") is not { Operation: "start" or "stop" } last
        || ReplicatedState.IsFailed(last));

    private bool IsProof(Step step, ReplicatedState state)
    {
        var node = state.FindNode(step.Action.NodeName ?? "");
        if (step.TakesNodeDown) return node is { Remote: null } && _machines.Any(machine => MayRun(machine, node));
        var findsOrEnds = step.IsProbe || step.Action.Task == "stop";
        return findsOrEnds && node is { IsMember: true } && _machines.Contains(step.Resource ?? "");
    }

    private static bool MayRun(string machine, NodeRecord node) =>
        !node.History.TryGetValue(machine, out var history) || !LocalRest.IsStopped(history);
}

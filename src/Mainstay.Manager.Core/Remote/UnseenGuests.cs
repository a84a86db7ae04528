using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// After a restart of all managers, nobody knows what runs in the guests. A plan takes a guest for empty unless it
/// knows that its machine runs on. Starts and promotions therefore wait for the steps that find or end that machine.
/// </summary>
internal sealed class UnseenGuests
{
    private static readonly char[] s_digits = [.. "0123456789"];

    private readonly HashSet<string> _machines;
    private readonly List<Step> _proofs = [];
    private Step? _awaited;

    /// <param name="steps">The steps of a plan that has not begun, by their numbers.</param>
    /// <param name="state">The state that the plan was made from.</param>
    public UnseenGuests(IReadOnlyDictionary<int, Step> steps, ReplicatedState state)
    {
        _machines = state.ConfiguredRemotes.Nodes
            .Where(node => node.Kind == RemoteNodeKind.Guest && state.FindRemote(node.Name)?.Remote?.Facts is null)
            .Select(guest => guest.Definition.Id() ?? "")
            .Where(machine => !state.RingNodes.Any(node => HasActedOn(machine, node)))
            .ToHashSet(StringComparer.Ordinal);
        if (_machines.Count == 0) return;
        _proofs.AddRange(steps.Values.Where(step => IsProof(step, state)));
        AddInputs(steps);
    }

    /// <summary>Whether a step must wait. It waits only for steps that wait for no other, so no cycle can arise.</summary>
    public bool Delay(Step step, uint nodeId, ReplicatedState state)
    {
        // A machine never runs in a guest.
        if (_proofs.Count == 0 || _machines.Contains(step.Resource ?? "") || !MayMakeUnseenCopy(step, nodeId, state)) return false;
        if (_awaited is { IsOpen: true }) return true;
        _proofs.RemoveAll(proof => proof.State is StepState.Confirmed or StepState.Failed);
        _awaited = _proofs.FindLast(proof => proof.IsOpen);
        return _awaited is not null;
    }

    /// <summary>
    /// The replica of a bundle that may hold the promoted instance, if a step would promote another one; otherwise null. A probe
    /// has found its container running, and nobody has looked inside. A plan goes on without a connection that it cannot start.
    /// </summary>
    public static string? FindUnseenReplica(Step step, uint nodeId, ReplicatedState state)
    {
        if (step.Action.Task != "promote" || !state.Data.AllSpeakRelease5) return null;
        if (state.Data.Nodes.GetValueOrDefault(nodeId) is not { Remote.Facts.Container: { } container } guest) return null;
        if (state.ConfiguredRemotes.Find(guest.Name)?.Kind != RemoteNodeKind.Bundle) return null;

        // The containers and the nodes of a bundle differ only in the number at the end of their names.
        var containerStem = container.TrimEnd(s_digits);
        foreach (var copy in state.Copies.All.Where(copy => copy.Resource.TrimEnd(s_digits) == containerStem))
        {
            var replica = guest.Name.TrimEnd(s_digits) + copy.Resource[containerStem.Length..];
            if (!state.ConfiguredRemotes.Contains(replica) || state.FindRemote(replica)?.Remote?.Facts is not null) continue;
            var host = state.Data.Nodes[copy.NodeId];
            if (host.IsMember && !HasActedOn(copy.Resource, host) && !IsBeingStarted(copy, state)) return replica;
        }

        return null;
    }

    private static bool IsBeingStarted(PossibleCopy copy, ReplicatedState state) => state.Data.InFlight.Values.Any(action =>
        action.Task == "start" && action.ResourceId == copy.Resource && action.NodeId == copy.NodeId);

    /// <summary>Whether a step starts or promotes a service that may run on a node that the cluster has not seen.</summary>
    public static bool MayMakeUnseenCopy(Step step, uint nodeId, ReplicatedState state)
    {
        if (step.Action is not { Task: "start" or "promote", Resource: { } agent }) return false;

        // Fence devices and connections run only on members.
        if (agent.Class == "stonith" || RemoteNodeList.IsConnectionAgent(agent.Class, agent.Provider, agent.Type)) return false;

        // A disabled node stays unseen for ever, and must not delay the recovery of the services that run elsewhere.
        var nodes = state.RingNodes.Append(state.Data.Nodes.GetValueOrDefault(nodeId));
        return !nodes.Any(node => HasActedOn(agent.Id, node));
    }

    /// <summary>Whether the cluster has done more than to probe a resource on a node.</summary>
    private static bool HasActedOn(string resource, NodeRecord? node) =>
        ReplicatedState.EntryOf(node, resource, "last") is { Operation: not "monitor" } last
        && !ReplicatedState.IsFailed(last);

    private static bool MayRun(string machine, NodeRecord node) =>
        !node.History.TryGetValue(machine, out var history) || !LocalRest.IsStopped(history);

    /// <summary>A step behind a connection may be skipped, and a start may itself be delayed.</summary>
    public static bool MayBeAwaited(Step step) => step.Action is { RouterNode: null, Task: not ("start" or "promote") };

    private bool IsProof(Step step, ReplicatedState state)
    {
        if (step.TakesNodeDown)
        {
            return state.FindNode(step.Action.NodeName ?? "") is { Remote: null } node
                && _machines.Any(machine => MayRun(machine, node));
        }

        var findsOrEnds = step.IsProbe || step.Action.Task == "stop";
        return findsOrEnds && MayBeAwaited(step) && _machines.Contains(step.Resource ?? "");
    }

    /// <summary>Adds the steps that the proofs wait for, such as an unfencing or the stop of a dependent.</summary>
    private void AddInputs(IReadOnlyDictionary<int, Step> steps)
    {
        var seen = new HashSet<Step>(_proofs);
        for (var index = 0; index < _proofs.Count; index++)
        {
            foreach (var number in _proofs[index].Inputs)
            {
                if (!steps.TryGetValue(number, out var input) || !MayBeAwaited(input)) continue;
                if (seen.Add(input)) _proofs.Add(input);
            }
        }
    }
}

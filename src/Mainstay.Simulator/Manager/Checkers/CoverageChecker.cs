using Mainstay.Cib;
using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// COPY-1: the table of possible copies covers every real copy. It must have a copy when its agent begins to make it, and all
/// copies on the nodes of the cluster once the cluster has recovered. This checker compares the managers' belief with the truth.
/// </summary>
internal sealed class CoverageChecker : ManagerChecker
{
    public override void Submitted(SimHost node, RunAction action)
    {
        if (action.Name is not ("start" or "promote") || action.Class == "stonith") return;
        if (RemoteNodeList.IsConnectionAgent(action.Class, action.Provider, action.Type)) return;
        if (node is not SimNode { Core: { Mode: ReplicaMode.Member, State: { } state } }) return;

        // The orders of one batch are carried out together, and a later command of that batch may have fenced the node.
        if (!state.Data.InFlight.ContainsKey(action.TransitionKey)) return;
        var copy = state.Copies.Find(action.ResourceId, node.Id);
        if (copy is null || (action.Name == "promote" && !copy.IsPromoted))
        {
            Report("COPY-1", $"{node.Name} gets the {action.Name} of {action.ResourceId}, but its table does not show that");
        }
    }

    public override void Recovered()
    {
        foreach (var member in Cluster.Nodes)
        {
            if (!member.IsRunning || member.Core.State is not { Data.AllSpeakRelease5: true, IsIdle: true } state) continue;
            foreach (var host in Cluster.Hosts)
            {
                if (state.FindNode(host.Name) is { IsMember: true } node) Compare(host, state, node);
            }

            return;
        }
    }

    private void Compare(SimHost host, ReplicatedState state, NodeRecord node)
    {
        foreach (var service in host.Agents.Services.Where(service => service.Life == ServiceLife.Up))
        {
            // DEL-1 judges a deleted resource, which has no history.
            if (node.History.GetValueOrDefault(service.Id)?.Class == "stonith" || service.Id == Settings.ExtraId) continue;
            var copy = state.Copies.Find(service.Id, node.Id);
            if (copy is null) Report("COPY-1", $"{service.Id} runs on {host.Name}, but is no possible copy there");
            else if (service.IsPromoted && !copy.IsPromoted) Report("COPY-1", $"the table lacks the role of {service.Id} on {host.Name}");
        }
    }
}

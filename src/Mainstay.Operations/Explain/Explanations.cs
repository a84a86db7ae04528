using Mainstay.Operations.Local;
using Mainstay.Operations.Predictions;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Explain;

/// <summary>Answers questions about a cluster, whose objects the caller gives by name.</summary>
public static class Explanations
{
    /// <summary>Reads the CIB, plans for it and answers a question.</summary>
    /// <exception cref="CommandFailure">The CIB cannot be used, or it has no such object.</exception>
    public static Answer Ask(OperationContext context, ExplainRequest request)
    {
        var input = PlanningInput.Load(context, request.File, request.Date);
        var cluster = new PlannedCluster(input.Document, input.Options, showsLines: input.IsFile);
        if (!input.IsFile) RefuseReducedCib(context, input, cluster.State);
        var answer = request.Subject switch
        {
            ExplainSubject.Node => new NodeAnswers(cluster).Explain(Node(cluster, request.Name), request.TriesChanges),
            ExplainSubject.Action => new ActionAnswers(cluster).Explain(request.Name),
            _ when input.IsFile => Resource(cluster, request.Name, request.OnNode, request.TriesChanges),
            _ => DatabaseAnswers.AddTo(Resource(cluster, request.Name, request.OnNode, request.TriesChanges), context, input.Document),
        };
        var isPresent = !input.IsFile && request.Date is null;
        return isPresent ? WaitAnswers.AddTo(answer, context, cluster) : answer;
    }

    /// <summary>Explains where a resource runs, or why it does or does not run on one node.</summary>
    /// <exception cref="CommandFailure">The resource or the node does not exist.</exception>
    public static Answer Resource(PlannedCluster cluster, string id, string? onNode, bool triesChanges)
    {
        var resource = cluster.Find(id) ?? throw UnknownObject.Resource(id, cluster.ResourceNames);
        var node = onNode is null ? null : Node(cluster, onNode);
        return new ResourceAnswers(cluster).Explain(resource, node, triesChanges);
    }

    /// <summary>Finds a node by its name.</summary>
    /// <exception cref="CommandFailure">The node does not exist.</exception>
    public static ClusterNode Node(PlannedCluster cluster, string name) =>
        cluster.State.FindNode(name) ?? throw UnknownObject.Node(name, cluster.State.Nodes.Select(node => node.Name));

    // A plan for a CIB without parameters would restart every resource that has some.
    private static void RefuseReducedCib(OperationContext context, PlanningInput input, ClusterState state)
    {
        var isLimited = state.Options.Values!.Choice(Cib.ClusterOptions.RemoteNodeAccess) == "limited";
        if (!isLimited || !LocalNode.IsRemoteIn(context, input.Document)) return;
        throw CommandFailure.Of(
            "explain-needs-member",
            "remote-node-access is 'limited', so this remote node cannot read the parameters of resources, and an answer would be "
            + "wrong: run 'mainstay explain' on a member",
            exitCode: (int)Cib.CibCode.Permission);
    }
}

using Mainstay.Api;
using Mainstay.Cli.Commands.Explain;

namespace Mainstay.Cli.Api.Views;

/// <summary>The answers of <c>mainstay explain</c>, for any moment.</summary>
internal static class WhyViews
{
    /// <summary>Why a node is fenced, or runs nothing.</summary>
    public static WhyView OfNode(ApiSession session, string name, string? moment)
    {
        var cluster = Planned(session, moment);
        return Of(new NodeAnswers(cluster).Explain(ExplainTool.Node(cluster, name), triesChanges: true));
    }

    /// <summary>Why a resource is where it is, or (not) on a node.</summary>
    public static WhyView OfResource(ApiSession session, string name, string? node, string? moment) =>
        Of(ExplainTool.Resource(Planned(session, moment), name, node, triesChanges: true));

    private static PlannedCluster Planned(ApiSession session, string? moment)
    {
        var cib = session.CibAt(moment);
        return new PlannedCluster(cib.Upgraded, cib.Planning, showsLines: false);
    }

    private static WhyView Of(Answer answer) => new(answer.Summary, answer.Why, answer.Changes,
    [
        .. answer.Scores.SelectMany(table => table.Nodes.Select(node => new ScoreView(
            table.Resource, table.Kind, node.Node, node.Score, node.Chosen, node.Unavailable,
            [.. node.Contributions.Select(part => new ScorePart(part.Change, part.Reason.Kind, part.Reason.Id, part.Reason.Text))]))),
    ]);
}

using Mainstay.Api;
using Mainstay.Operations.Explain;
using Mainstay.Operations.Sessions;

namespace Mainstay.Operations.Api.Views;

/// <summary>The answers of <c>mainstay explain</c>, for any moment.</summary>
internal static class WhyViews
{
    /// <summary>Why a node is fenced, or runs nothing.</summary>
    public static WhyView OfNode(ApiSession session, string name, string? moment)
    {
        var cluster = Planned(session.PredictionCibAt(moment));
        var answer = new NodeAnswers(cluster).Explain(Explanations.Node(cluster, name), triesChanges: true);
        return Of(moment is null ? WaitAnswers.AddTo(answer, session.Context, cluster) : answer);
    }

    /// <summary>Why a resource is where it is, or (not) on a node.</summary>
    public static WhyView OfResource(ApiSession session, string name, string? node, string? moment)
    {
        var cib = session.PredictionCibAt(moment);
        var cluster = Planned(cib);
        var answer = Explanations.Resource(cluster, name, node, triesChanges: true);
        if (moment is not null || !session.Source.IsLive) return Of(answer);
        DatabaseAnswers.AddTo(answer, session.Context, cib.Upgraded);
        return Of(WaitAnswers.AddTo(answer, session.Context, cluster));
    }

    private static PlannedCluster Planned(CibMoment cib) => new(cib.Upgraded, cib.Planning, showsLines: false);

    private static WhyView Of(Answer answer)
    {
        var scores = answer.Scores.SelectMany(table => table.Nodes, Of).ToList();
        return new WhyView(answer.Summary, answer.Why, answer.Changes, scores)
        {
            SummaryDetail = answer.SummaryDetail,
            WhyDetail = answer.WhyDetail,
            ChangesDetail = answer.ChangesDetail,
        };
    }

    private static ScoreView Of(AnswerScores table, AnswerNode node)
    {
        var parts = node.Contributions.Select(Of).ToList();
        var unavailable = node.Unavailable?.Text;
        return new ScoreView(table.Resource, table.Kind, node.Node, node.Score, node.Chosen, unavailable, parts)
        {
            UnavailableDetail = node.Unavailable,
        };
    }

    private static ScorePart Of(AnswerContribution part) =>
        new(part.Change.Text, part.Reason.Kind, part.Reason.Id, part.Reason.Text.Text)
        {
            ChangeDetail = part.Change,
            Detail = part.Reason.Text,
        };
}

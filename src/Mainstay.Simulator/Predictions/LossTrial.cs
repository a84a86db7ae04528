using Mainstay.Cib;
using Mainstay.Scheduler;
using Mainstay.Simulator.Manager;

namespace Mainstay.Simulator.Predictions;

/// <summary>Asks <see cref="ResilienceCheck"/> about the loss of nodes, and then cuts their power.</summary>
internal sealed class LossTrial(JudgedCluster judged, List<SimNode> lost)
{
    private const string NoQuorum = "no quorum";
    private readonly SimCluster _cluster = judged.Cluster;

    public Comparison Run(CibDocument cib, ForecastOptions options)
    {
        var names = lost.ConvertAll(node => node.Name);
        var outcome = new ResilienceCheck(cib, options.Planning, QuorumAssumption.Majority, options.Live)
            .Evaluate(names);
        var before = judged.Plans.Services.ConvertAll(service => ServiceTruth.Of(_cluster, service.Id));
        foreach (var node in lost) node.PowerOff();
        var survivors = judged.Members;
        var isAtRest = judged.RunToRest();
        var happened = before.Where(IsHarmed).Select(service => $"{service.Id} lost").ToList();
        if (!judged.CanAct) happened.Add(NoQuorum);
        else happened.AddRange(names.Where(IsUnclean).Select(name => $"{name} unfenced"));
        if (judged.CanAct) happened.AddRange(Comparison.Fenced(survivors));
        if (!isAtRest && happened.Count == 0) happened.Add(Comparison.NoRest);
        var title = $"loss of {string.Join(" and ", names)}";
        return new Comparison(title, Predicted(outcome), outcome.Doubts.Count > 0, happened);
    }

    // A warning about a further failure cannot come true in this trial, so it does not count as an alarm.
    private static List<string> Predicted(ScenarioOutcome outcome)
    {
        if (!outcome.HasConsequences) return [];
        var unfenced = outcome.Lost.Where(node => outcome.FencingGaps.Any(gap => gap.Node == node));
        List<string> harm =
        [
            .. outcome.Services.Select(service => $"{service.Resource} lost"),
            .. unfenced.Select(node => $"{node} unfenced"),
        ];
        if (outcome.Unsettled.Count > 0) harm.Add(Comparison.NoRest);
        if (outcome.IsHalted) harm.Add(NoQuorum);
        return harm;
    }

    private bool IsHarmed(ServiceTruth before)
    {
        var after = ServiceTruth.Of(_cluster, before.Id);
        if (before.Nodes.Count == 0) return false;
        if (after.Nodes.Count == 0 || (before.HasPrimary && !after.HasPrimary)) return true;
        return after.Nodes.Count < before.Nodes.Count(name => !lost.Exists(node => node.Name == name));
    }

    private bool IsUnclean(string name)
    {
        var cib = judged.Members[0].Core.GetCib();
        var state = Planner.ReadState(cib, new PlannerOptions { Now = _cluster.Time.EpochSeconds });
        return state.FindNode(name)!.Unclean;
    }
}

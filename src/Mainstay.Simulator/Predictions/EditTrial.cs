using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.Scheduler;
using Mainstay.Simulator.Manager;
using Mainstay.Simulator.Manager.Checkers;

namespace Mainstay.Simulator.Predictions;

/// <summary>Asks <see cref="ClusterForecast"/> about an edit of the configuration, and then makes the edit.</summary>
internal sealed class EditTrial(JudgedCluster judged)
{
    private readonly SimCluster _cluster = judged.Cluster;
    private readonly InterruptionWitness _witness = judged.Cluster.Add(new InterruptionWitness());

    /// <summary>Returns null if the cluster refuses the edit.</summary>
    public Comparison? Run(CibDocument cib, ForecastOptions options, string title, CibChange change)
    {
        var before = judged.Plans.Services.ConvertAll(service => ServiceTruth.Of(_cluster, service.Id));
        _witness.Interrupted.Clear();
        var members = judged.Members;
        var node = members[0];
        RequestAnswer? answer = null;
        node.Ask(id => new ChangeCib(id, change, IsDryRun: false), given => answer = given);
        _cluster.TryRunUntil(() => answer is not null, limitMs: 10_000);
        if (answer is not CibChanged || !node.IsRunning) return null;

        // The predictor gets the new configuration with the status from before the edit, as a preview does.
        cib.Configuration!.ReplaceWith(node.Core.GetConfiguration()!.Configuration);
        var forecast = ClusterForecast.Of(cib, options);
        var isAtRest = judged.RunToRest();
        var predicted = forecast.Fenced.Select(Comparison.Fenced).ToList();
        if (forecast.Remaining.Count > 0) predicted.Add(Comparison.NoRest);
        var happened = Comparison.Fenced(members).ToList();
        foreach (var service in before)
        {
            var expected = Expected(forecast, service.Id);
            var real = ServiceTruth.Of(_cluster, service.Id);
            predicted.AddRange(Harm(service, expected, real, Interrupts(forecast, service.Id)));
            happened.AddRange(Harm(service, real, expected, _witness.Interrupted.Contains(service.Id)));
        }

        if (!isAtRest && happened.Count == 0) happened.Add(Comparison.NoRest);
        return new Comparison(title, predicted, forecast.Doubts.Count > 0, happened);
    }

    /// <summary>What one outcome lacks, compared with the time before and with the other outcome.</summary>
    private static IEnumerable<string> Harm(
        ServiceTruth before, ServiceTruth outcome, ServiceTruth other, bool isInterrupted)
    {
        if (isInterrupted && before.Nodes.Count > 0) yield return $"{before.Id} interrupted";
        if (outcome.Nodes.Count < Math.Max(before.Nodes.Count, other.Nodes.Count))
        {
            yield return $"{before.Id} runs {outcome.Nodes.Count} times";
        }

        if (!outcome.HasPrimary && (before.HasPrimary || other.HasPrimary)) yield return $"{before.Id} has no primary";
    }

    private static bool Interrupts(ClusterForecast forecast, string id) => forecast.Transitions
        .Where(transition => transition.Input != forecast.Cib)
        .SelectMany(transition => transition.Changes.Resources)
        .Where(change => ResourceStatus.BaseId(change.Resource) == id)
        .Any(change => change.Change is not ("Start" or "Promote" or "Reload" or "Migrate"));

    private static ServiceTruth Expected(ClusterForecast forecast, string id)
    {
        var active = forecast.State.Resources.SelectMany(ResourceStatus.Primitives)
            .Where(instance => ResourceStatus.BaseId(instance.Id) == id && !instance.IsFailed)
            .Where(instance => instance.ActiveNodes.Any(node => node.Online))
            .ToList();
        var nodes = active.ConvertAll(instance => instance.ActiveNodes[0].Name);
        return new ServiceTruth(id, nodes, active.Exists(instance => instance.CurrentRole == Role.Promoted));
    }

    private sealed class InterruptionWitness : ManagerChecker
    {
        public HashSet<string> Interrupted { get; } = new(StringComparer.Ordinal);

        public override void Begun(AgentRun run)
        {
            var id = run.Action.ResourceId;
            if (run.Action.Name is "stop" or "demote" && run.Node.Agents.IsActive(id)) Interrupted.Add(id);
        }

        public override void PoweredOff(SimHost node) =>
            Interrupted.UnionWith(node.Agents.Services.Select(service => service.Id).Where(node.Agents.IsActive));
    }
}

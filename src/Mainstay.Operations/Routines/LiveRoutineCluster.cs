using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Client;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Databases;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Rules;
using Mainstay.Operations.Local;
using Mainstay.Operations.Records;
using Mainstay.Operations.Volumes;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Routines;

/// <summary>The cluster of this host.</summary>
internal sealed class LiveRoutineCluster(OperationContext context) : IRoutineCluster
{
    private PlannerOptions Planning => PlanningInput.ManagerOptions(context.Now.ToUnixTimeSeconds());

    /// <summary>This cluster, or the context's stand-in for it.</summary>
    public static IRoutineCluster Of(OperationContext context) =>
        context.StandIn<IRoutineCluster>() ?? new LiveRoutineCluster(context);

    public RoutineView View() => RoutineView.Of(Planner.ReadState(ReadCib(), Planning));

    public bool IsSettled() => ClusterSettling.TryWait(context, TimeSpan.FromSeconds(1));

    public LiveFacts Votes() => LiveVotes.Read(context);

    // The quorum is judged apart from this, because nobody may override its loss.
    public IReadOnlyList<LostService> LostWithout(string node)
    {
        var cib = ReadCibForPrediction();
        var check = new ResilienceCheck(cib, Planning, QuorumAssumption.Kept, ClusterHealth.KnownFacts(context));
        var lost = check.Evaluate([node], [node]).Services;
        var outermost = lost.Select(service => service with { Resource = OutermostId(cib, service.Resource) });
        return [.. outermost.DistinctBy(service => service.Resource, StringComparer.Ordinal)];
    }

    public bool WouldStopIfBanned(ServicePlace place)
    {
        var draft = new XDocument(ReadCibForPrediction().Xml);
        RoutineEdits.Constrain(draft, place, "-INFINITY");
        var options = new ForecastOptions(Planning, Live: null) { KeepsTransitions = false };
        var forecast = ClusterForecast.Of(PlannedFuture.Upgraded(draft), options);
        var after = RoutineView.Of(forecast.State).Service(place.Id);
        return after is null || (place.Promoted.Count > 0 && after.Promoted.Count == 0);
    }

    public IReadOnlyList<Surprise> Health() => Surprise.Of(ClusterHealth.Check(context).Findings);

    public IReadOnlyList<Message> CatchingUp() =>
    [
        .. from facts in DatabaseFacts.ReadAll(context)
           from copy in facts.View().Copies
           where DatabaseWait.IsOnItsWay(copy)
           select DatabaseVerdict.Describe(facts.Database.Name, copy),
        .. from facts in VolumeFacts.ReadAll(context)
           from copy in facts.View().Copies
           where VolumeWait.IsOnItsWay(copy)
           select VolumeVerdict.Describe(facts.Volume.Name, copy),
    ];

    public IReadOnlyList<(string Volume, Message Reason)> OnlyCopiesOn(string node) =>
    [
        .. from facts in VolumeFacts.ReadAll(context)
           let reason = OnlyCopies.Of(facts, [node])
           where reason is not null
           select (facts.Volume.Name, reason),
    ];

    public string Fence(string node)
    {
        // The device gets no more time than it would get in a real failure.
        var timeout = Planner.ReadState(ReadCib(), Planning).Options.Values!.Milliseconds("fencing-timeout");
        var request = new FenceRequest { Client = FencingRules.DrillClient, TimeoutMs = timeout };
        var result = LocalManager.Ask(context, (client, token) => client.FenceAsync(node, request, token));
        return result.Device ?? throw CommandFailure.Of(
            "drill-no-device", $"{node:node} counts as fenced, but by no device: see 'mainstay stonith history'");
    }

    public void Pause(TimeSpan time) => context.Waiter.Pause(time);

    private static string OutermostId(CibDocument cib, string id) =>
        CibTree.FindResource(cib.Xml, ResourceStatus.BaseId(id)) is { } resource
            ? CibTree.Id(CibTree.Outermost(resource))
            : id;

    private CibDocument ReadCib() => CibUpgrade.Upgrade(CibSource.Of(context).ReadForPlanning()).Document;

    private CibDocument ReadCibForPrediction() => CibUpgrade.Upgrade(CibSource.Of(context).ReadForPrediction()).Document;
}

using System.Xml.Linq;
using Mainstay.Keeping.Core;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;
using CibUpgrade = Mainstay.Cib.CibUpgrade;

namespace Mainstay.Operations.Keepers;

/// <summary>Plays the scores of a switchover through. A former primary that constraints prefer would take the role back.</summary>
/// <param name="context">The caller.</param>
/// <param name="name">The primitive of a database or a volume.</param>
/// <param name="service">Its clone.</param>
internal sealed class SwitchoverForecast(OperationContext context, string name, string service)
{
    /// <summary>The primitives that run somewhere. The instances of a clone count as one.</summary>
    public static List<string> Running(ClusterState state) =>
    [
        .. state.Resources.SelectMany(ResourceStatus.Primitives).Where(ResourceStatus.IsActive)
            .Select(primitive => ResourceStatus.BaseId(primitive.Id)).Distinct(StringComparer.Ordinal),
    ];

    /// <summary>Returns the primitives that would no longer run, or null if the target would not keep the role.</summary>
    public List<string>? Play(string former, string target)
    {
        var planning = PlanningInput.ManagerOptions(context.Now.ToUnixTimeSeconds());
        var options = new ForecastOptions(planning, Live: null) { KeepsTransitions = false, AssumesPromotion = false };
        var cib = CibUpgrade.Upgrade(CibSource.Of(context).ReadForPrediction()).Document;
        var state = Planner.ReadState(cib, planning);
        var before = Running(state);
        return IsPromoted(KeeperScores.Successor, "-INFINITY") && IsPromoted(KeeperScores.Promoted, $"{KeeperScores.CaughtUp}")
            ? [.. before.Except(Running(state), StringComparer.Ordinal)]
            : null;

        bool IsPromoted(int score, string formerScore)
        {
            SetScore(cib.Xml, former, formerScore);
            SetScore(cib.Xml, target, $"{score}");
            var forecast = ClusterForecast.Of(cib, options);
            cib = forecast.Cib;
            state = forecast.State;
            return ResourceStatus.Locations(ResourceStatus.Find(state, service)).Contains((target, true));
        }
    }

    private void SetScore(XDocument cib, string node, string score) => cib.Descendants("node_state")
        .Where(state => state.Text("uname") == node)
        .Descendants("nvpair")
        .FirstOrDefault(pair => pair.Text("name") == KeeperNames.ScoreAttribute(name))?
        .SetAttributeValue("value", score);
}

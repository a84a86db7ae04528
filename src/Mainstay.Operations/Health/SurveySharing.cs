using Mainstay.Hosts.Calls;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Health;

/// <summary>
/// Lets one member survey the cluster for all. A node asks only the members whose names come before its own, so no
/// two nodes wait for each other. A node that gets no survey makes its own.
/// </summary>
/// <param name="cluster">The cluster as this node sees it.</param>
/// <param name="ask">Sends <see cref="OwnCalls.Survey"/> to a member. It returns null if that does not know the call.</param>
public sealed class SurveySharing(ClusterFacts cluster, Func<string, bool, HealthMemory?> ask)
{
    private const int SilentMembersMax = 2;

    private static readonly TimeSpan s_unsettledAge = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_readTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_refreshTimeout = TimeSpan.FromMinutes(1);

    private string OwnName => cluster.Status!.Node;

    /// <summary>Asks through the node agents.</summary>
    public static SurveySharing Of(OperationContext context, ClusterFacts cluster) =>
        new(cluster, (node, refreshes) => Call(context, node, refreshes));

    /// <summary>This node's last survey if it needs no renewal yet, or else null.</summary>
    public HealthSurvey? KeepIfRecent(HealthSurvey? own)
    {
        // During a recovery, the processors belong to the recovery.
        var isBusy = cluster.Status is { Transition.IsRunning: true };
        if (own is null || !own.IsYoungerThan(HealthSurvey.RefreshAge * (isBusy ? 2 : 1), cluster.Time)) return null;
        return isBusy || (own.Situation == cluster.Situation && own.IsSettled(cluster)) ? own : null;
    }

    /// <summary>Another member's survey of the present situation that is newer than this node's, or else null.</summary>
    public HealthSurvey? Fetch(HealthSurvey? own)
    {
        var earlier = cluster.Members.Select(node => node.Name).Where(name => string.CompareOrdinal(name, OwnName) < 0);
        var silent = 0;
        foreach (var member in earlier.Order(StringComparer.Ordinal))
        {
            try
            {
                if (ask(member, false) is not { } stored) continue;
                var survey = IsNews(stored.Survey, own) ? stored.Survey : ask(member, true)?.Survey;
                return IsNews(survey, own) && HoldsHere(survey!, member) ? Adopt(survey!, member) : null;
            }
            catch (HostException)
            {
                silent++;
                if (silent == SilentMembersMax) return null;
            }
        }

        return null;
    }

    private static HealthMemory? Call(OperationContext context, string node, bool refreshes)
    {
        using var session = new HostSession(context, new HostOptions { RequestTimeout = refreshes ? s_refreshTimeout : s_readTimeout });
        if (session.Peers.IsLocal(node)) return null;
        if (session.Peers.AskIfKnown(node, OwnCalls.Survey.With(refreshes)) is not { } json) return null;
        return HealthJson.TryRead<HealthMemory>(json) ?? HealthMemory.Empty;
    }

    private static HealthSurvey Adopt(HealthSurvey survey, string member)
    {
        if (survey.MadeBy is not null) return survey;
        return survey with { MadeBy = member, Hosts = [.. survey.Hosts.Select(NameAsker)] };

        // The reason for a silence may speak of "this host".
        InspectedHost NameAsker(InspectedHost host) => host.Problem is { } reason
            ? host with { Problem = Message.Of("health-reported-by", $"{member:node} reports: {reason:reason}") }
            : host;
    }

    private bool IsNews(HealthSurvey? survey, HealthSurvey? own) => survey is not null
        && survey.Situation == cluster.Situation
        && (own is null || survey.Time > own.Time)
        && survey.IsYoungerThan(survey.IsSettled(cluster) ? HealthSurvey.RefreshAge : s_unsettledAge, cluster.Time);

    // Another release has other checks, and another clock would falsify the survey's age and its findings about clocks.
    private bool HoldsHere(HealthSurvey survey, string member)
    {
        var here = survey.Hosts.FirstOrDefault(host => host.Node == OwnName);
        var there = survey.Hosts.FirstOrDefault(host => host.Node == member);
        return here is { Inspection: { } inspection, SkewMs: <= Checkup.SkewMaxSeconds * 1000 }
            && inspection.Version == there?.Inspection?.Version;
    }
}

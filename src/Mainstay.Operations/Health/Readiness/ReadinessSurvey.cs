using Mainstay.Hosts.Calls;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Health.Readiness.Probes;
using Mainstay.Operations.Health.Rules;
using Mainstay.Operations.Hosts;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Health.Readiness;

/// <summary>Asks all nodes at once whether they could run their services, and compares their answers.</summary>
/// <param name="present">The running cluster.</param>
/// <param name="ask">Sends a request to a node. It returns null if the node does not know the call.</param>
public sealed class ReadinessSurvey(ClusterFacts present, Func<string, ReadinessRequest, ReadinessAnswer?> ask)
{
    private readonly System.Collections.Concurrent.ConcurrentDictionary<(string, string), PeerAnswer<ReadinessAnswer?>> _answers = [];

    /// <summary>Whether the nodes also check their boot and the programs of the alerts.</summary>
    public bool IncludesHosts { get; init; }

    /// <summary>The survey of the running cluster through its node agents.</summary>
    public static ReadinessSurvey Of(OperationContext context, ClusterFacts present, bool includesHosts = false) =>
        new(present, (node, request) => Call(context, node, request)) { IncludesHosts = includesHosts };

    /// <summary>Checks a configuration. A node is asked again only if its request has changed.</summary>
    /// <param name="wanted">The present configuration, or a draft.</param>
    /// <param name="hosts">The inspections. A member that has not answered its own is not asked.</param>
    public ClusterReadiness Run(ClusterFacts wanted, IReadOnlyList<InspectedHost> hosts)
    {
        if (present.IsLimitedByAcls || present.IsSeenFromRemoteNode) return ClusterReadiness.None;
        var questions = new ReadinessQuestions(wanted, present);
        var requests = wanted.State.Nodes.Where(node => !node.IsBundleNode)
            .ToDictionary(node => node.Name, node => questions.For(node, IncludesHosts), StringComparer.Ordinal);
        var silent = hosts.Where(host => host.Inspection is null).Select(host => host.Node);
        var reachable = requests.Keys.Except(silent, StringComparer.Ordinal)
            .Where(node => present.State.FindNode(node) is { Online: true, Unclean: false })
            .Where(node => IncludesHosts || requests[node].Services.Count > 0);
        var answers = Peers.All(reachable, node => AskOnce(node, requests[node]));
        var judge = new ReadinessJudge(questions);
        foreach (var answer in answers.Where(answer => answer.Value is not null))
        {
            var isMember = present.State.FindNode(answer.Name)?.Kind == NodeKind.Cluster;
            judge.Add(answer.Name, requests[answer.Name], isMember ? answer.Value! : RemoteAnswers.Restrict(answer.Value!));
        }

        var (issues, gaps) = judge.Conclude();
        return new ClusterReadiness(
            requests.ToDictionary(pair => pair.Key, pair => NamesOf(pair.Value), StringComparer.Ordinal),
            [.. answers.Where(answer => answer.Value is not null).Select(answer => answer.Name)],
            [.. issues, .. answers.Where(answer => answer.Value is null).Select(OfSilence)],
            gaps)
        {
            Units = judge.Units,
            Settings = answers.ToDictionary(
                answer => answer.Name, answer => questions.DigestsOf(requests[answer.Name]), StringComparer.Ordinal),
        };
    }

    private static IReadOnlyList<string> NamesOf(ReadinessRequest request) =>
        [.. request.Services.Select(service => service.Resource)];

    internal static ReadinessAnswer? Call(OperationContext context, string node, ReadinessRequest request)
    {
        using var session = new HostSession(context, new HostOptions { RequestTimeout = HostProbe.Limit + TimeSpan.FromSeconds(10) });
        var call = OwnCalls.Readiness.With(HealthJson.Write(request));
        return HealthJson.TryRead<ReadinessAnswer>(session.Peers.AskIfKnown(node, call));
    }

    private PeerAnswer<ReadinessAnswer?> AskOnce(string node, ReadinessRequest request)
    {
        var key = (node, HealthJson.Write(request));
        if (_answers.TryGetValue(key, out var known)) return known;
        var answer = Peers.Try(node, name => ask(name, request));
        _answers[key] = answer;
        return answer;
    }

    private ReadinessIssue OfSilence(PeerAnswer<ReadinessAnswer?> answer)
    {
        // A remote node needs no node agent, and an upgrade passes through mixed releases. Neither is a fault.
        var isExpected = answer.Failure is null || present.State.FindNode(answer.Name)?.Kind != NodeKind.Cluster;
        var reason = answer.Failure?.Detail ?? Message.Of(
            "health-agent-too-old", "its node agent runs a different release, and cannot inspect the host");
        var kind = isExpected ? ReadinessIssueKind.NotAsked : ReadinessIssueKind.Unknown;
        return new ReadinessIssue(kind, Resource: null, answer.Name, Subject: null, reason, MemberRules.Doctor);
    }
}

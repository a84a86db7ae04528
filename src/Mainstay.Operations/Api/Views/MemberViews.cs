using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Hosts.Calls;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Sessions;

namespace Mainstay.Operations.Api.Views;

/// <summary>Questions that all nodes answer about their own hosts. They work while the cluster is down.</summary>
public static class MemberViews
{
    private const int NeedsMax = 50;
    private static readonly HostOptions s_options = new() { RequestTimeout = TimeSpan.FromSeconds(10) };
    private static readonly HostOptions s_briefOptions = new() { RequestTimeout = TimeSpan.FromSeconds(4) };

    /// <summary>The newest lines that contain all words of a search.</summary>
    /// <param name="session">The caller.</param>
    /// <param name="search">The words, the period and the severity.</param>
    /// <param name="node">The only node to ask, which may be a remote node, or null for all members.</param>
    public static ClusterLog Logs(ApiSession session, LogSearch search, string? node)
    {
        session.DemandNoAcls(Message.Of("logs-subject", "reading the logs"));
        if (search.Severity is not (null or "info" or "warning" or "error"))
        {
            throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                "logs-severity-invalid", $"'{search.Severity:value}' is not a severity: use info, warning or error"));
        }

        using var hosts = new HostSession(session.Context, s_options);
        var nodes = node is null ? NodesOf(session) : [.. AllNodes(session).Where(name => name == node).Take(1)];
        if (nodes.Count == 0)
        {
            throw new ApiException(ApiCodes.NotFound, Message.Of("api-node-not-found", $"there is no node '{node:id}'"));
        }

        var answers = Peers.Each(nodes, name => Ask(hosts, name, OwnCalls.Log.With(search)));

        // The log of the node agent repeats the audit log.
        var seesAudit = session.Scopes.Contains(ApiScopes.Access, StringComparer.Ordinal);
        var lines = answers.SelectMany(answer => (answer.Value ?? []).Select(line => line with { Node = answer.Name }))
            .Where(line => seesAudit || line.Daemon != "mainstay-node")
            .Where(search.Admits)
            .OrderBy(line => line.Time)
            .Reverse()
            .ToList();
        var missing = answers.Select(answer => answer.Problem ?? MissedPeriod(answer, search)).OfType<Message>().Select(problem =>
            ApiReport.Of("warning", ApiCodes.Unreachable, Message.Of("logs-lack-host", $"a log is missing: {problem:problem}")));
        return new ClusterLog([.. lines.Take(LogCall.LinesMax)], lines.Count > LogCall.LinesMax, [.. missing]);
    }

    /// <summary>The members, and then the remote and guest nodes.</summary>
    public static IEnumerable<string> AllNodes(ApiSession session)
    {
        foreach (var member in NodesOf(session)) yield return member;
        if (session.Stored is not { } cib) yield break;
        foreach (var remote in RemoteNodeList.Read(cib.Section("resources")).Nodes) yield return remote.Name;
    }

    /// <summary>The present figures of each member's host.</summary>
    public static IReadOnlyList<HostView> Vitals(ApiSession session)
    {
        using var hosts = new HostSession(session.Context, s_briefOptions);
        var answers = Peers.Each(NodesOf(session), name => Ask(hosts, name, OwnCalls.Vitals.With(NoData.Value)));
        return answers.ConvertAll(answer => new HostView(answer.Name, answer.Value, answer.Problem));
    }

    /// <summary>Whether each node has what a planned service needs.</summary>
    public static IReadOnlyList<HostCheckResult> Check(ApiSession session, HostCheckRequest request)
    {
        session.DemandNoAcls(Message.Of("host-checks-subject", "checking the hosts"));
        if (request.Needs.Count > NeedsMax || request.Needs.Any(need => need is null))
        {
            throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                "host-checks-too-many", $"a check may have up to {NeedsMax:limit} needs, and each must be an object"));
        }

        using var hosts = new HostSession(session.Context, s_options);
        var call = OwnCalls.Needs.With(request);
        var results = new List<HostCheckResult>();
        foreach (var answer in Peers.Each(NodesOf(session), name => Ask(hosts, name, call)))
        {
            if (answer.Problem is { } problem) results.Add(new HostCheckResult(answer.Name, IsMet: null, problem));
            else results.AddRange(answer.Value!.Select(result => result with { Node = answer.Name }));
        }

        return results;
    }

    // An earlier release ignores the period, and sends its newest lines.
    private static Message? MissedPeriod(PeerAnswer<IReadOnlyList<LogEntry>> answer, LogSearch search)
    {
        var lines = answer.Value!;
        var isMissed = lines.Count > LogCall.LinesMax && lines[^1].Time > search.To && lines[0].Time > (search.From ?? 0);
        return isMissed
            ? Message.Of("logs-period-missed", $"{answer.Name:node} runs an earlier release, which sends only its newest lines")
            : null;
    }

    private static List<string> NodesOf(ApiSession session) => [.. session.Paths.ReadConf()?.NodeNames ?? [session.Paths.Name]];

    private static T Ask<T>(HostSession hosts, string node, PreparedCall<T> call)
        where T : class => hosts.Peers.AskIfKnown(node, call)
            ?? throw new HostException(Message.Of("agent-lacks-call", "its node agent runs an earlier release: upgrade it"));
}

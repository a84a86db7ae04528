using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.ServiceFiles;

/// <summary>How a standby's files compare with those of the node that runs the service. It holds no digest of a file.</summary>
/// <param name="Node">The standby.</param>
/// <param name="Paths">The first few paths with a real difference.</param>
/// <param name="Count">The number of all those paths.</param>
/// <param name="Signature">Changes with each edit of those paths, so that an accepted difference covers no later one.</param>
/// <param name="Newer">Who has changed them.</param>
public sealed record StandbyFiles(string Node, IReadOnlyList<string> Paths, int Count, string Signature, NewerSide Newer)
{
    /// <summary>Why the node could not be compared, or null.</summary>
    public Message? Failure { get; init; }

    /// <summary>Whether that is only because it runs another release.</summary>
    public bool IsOfOtherRelease { get; init; }

    /// <summary>What a sync cannot repair, such as a full disk.</summary>
    public IReadOnlyList<Message> Problems { get; set; } = [];
}

/// <summary>What a survey has found of one running service's files.</summary>
/// <param name="Service">Its name.</param>
/// <param name="Home">The node on which it runs.</param>
/// <param name="FileCount">The number of files that it is known to have.</param>
/// <param name="LocalData">Where it keeps data on that node's own disks.</param>
/// <param name="Standbys">The other nodes that are online.</param>
public sealed record SurveyedFiles(
    string Service, string Home, int FileCount, IReadOnlyList<DataPlace> LocalData, IReadOnlyList<StandbyFiles> Standbys)
{
    /// <summary>Why the files could not be learnt, or null.</summary>
    public Message? Failure { get; init; }

    /// <summary>Whether that is only because the node runs another release.</summary>
    public bool IsOfOtherRelease { get; init; }

    /// <summary>The first few files that have changed since the service has started, and that no test has proven.</summary>
    public IReadOnlyList<string> Unproven { get; set; } = [];

    /// <summary>Changes with each edit of those files, so that an acceptance covers no later one.</summary>
    public string? UnprovenSignature { get; init; }

    /// <summary>Whether the server's test refuses them.</summary>
    public bool IsRefused { get; init; }
}

/// <summary>Compares the files of all running services, in two calls to each node. It copies nothing.</summary>
internal sealed class FileSurvey(OperationContext context)
{
    private const int PathsMax = 3;

    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(25);

    private readonly Dictionary<(string Node, string Service), PeerAnswer<FileReport>> _reports = [];

    /// <summary>The paths that the survey has compared, or that are meant to differ, by the ids of the services' primitives.</summary>
    private readonly Dictionary<string, FileScope> _scopes = new(StringComparer.Ordinal);

    /// <summary>Whether a difference that the readiness checks have seen lies in a file that this survey has judged.</summary>
    public bool Settles(ReadinessIssue issue) => issue is { Kind: ReadinessIssueKind.Difference, Resource: { } id, Subject: { } subject }
        && _scopes.TryGetValue(id, out var scope)
        && (scope.Covers(subject) || scope.Covers($"/etc/systemd/system/{subject}"));

    /// <param name="all">The services of the cluster.</param>
    /// <param name="online">Its members.</param>
    /// <param name="reachable">The members whose node agents answer.</param>
    public List<SurveyedFiles> Run(List<FileService> all, List<string> online, IReadOnlyList<string> reachable)
    {
        var services = all.FindAll(service => service is { Home: not null, Nodes.Count: > 1 });
        if (services.Count == 0) return [];
        using var session = new HostSession(context, new HostOptions { RequestTimeout = s_limit });
        var calls = new ServiceFileCalls(session);
        Ask(calls, reachable, services.Select(service => (service.Home!, new FileQuestion(service.Subject, List: null))));
        Ask(
            calls,
            reachable,
            from service in services
            let list = ReportOf(service.Home!, service).Value?.Snapshot.List
            where list is not null
            from node in service.Nodes
            where node != service.Home
            select (node, new FileQuestion(service.Subject, list)));
        var agreements = services.SelectMany(Agreements).ToLookup(entry => entry.Node, entry => entry.Agreement, StringComparer.Ordinal);
        Peers.Each(agreements.Select(node => node.Key), node => calls.Tell(node, new FileRequest.Note([.. agreements[node]])));
        return services.ConvertAll(service => Summarize(service, online));
    }

    /// <summary>What the nodes should note: the paths on which all of them agree, and at their first check all paths.</summary>
    public static IEnumerable<(string Node, FileAgreement Agreement)> Agreements(
        string service, IReadOnlyDictionary<string, FileReport> reports, bool isComplete)
    {
        var model = reports.Values.First().Snapshot;
        var differing = reports.Values.SelectMany(report => FileChange.Between(model.Entries, report.Snapshot.Entries))
            .Select(change => change.Path)
            .ToHashSet(StringComparer.Ordinal);
        return from pair in reports
               let agreed = pair.Value.Unnoted.Where(path => isComplete && !differing.Contains(path)).ToList()
               where agreed.Count > 0 || pair.Value.Edited is null
               select (pair.Key, new FileAgreement(service, model.List, pair.Value.Snapshot.Fingerprint(), agreed));
    }

    private static bool IsOfOtherRelease(HostException? failure) => failure?.Detail.Code == "host-needs-upgrade";

    // A digest of the content would let a reader of the report guess a password.
    private static string SignatureOf(IEnumerable<FileEntry?> entries)
    {
        var states = entries.Select(
            entry => $"{entry?.Path} {entry?.Size} {(entry?.Kind == EntryKind.Folder ? 0 : entry?.Modified)} {entry?.Rights}");
        return HostInspector.DigestOf(string.Join('\0', states))[..8];
    }

    private static StandbyFiles Compare(FileReport model, PeerAnswer<FileReport> answer)
    {
        if (answer.Value is not { } report)
        {
            return new StandbyFiles(answer.Name, [], 0, "", NewerSide.Neither)
            {
                Failure = answer.Failure!.Detail,
                IsOfOtherRelease = IsOfOtherRelease(answer.Failure),
            };
        }

        var comparison = new FileComparison(model, report);
        var paths = comparison.RealChanges.ConvertAll(change => change.Path);
        var signature = SignatureOf(comparison.RealChanges.SelectMany(change => new[] { change.Before, change.After }));
        return new StandbyFiles(answer.Name, [.. paths.Take(PathsMax)], paths.Count, signature, comparison.Newer)
        {
            Problems = comparison.Problems,
        };
    }

    private IEnumerable<(string Node, FileAgreement Agreement)> Agreements(FileService service)
    {
        var reports = service.Nodes.Select(node => ReportOf(node, service)).Where(answer => answer.Value is not null)
            .ToDictionary(answer => answer.Name, answer => answer.Value!, StringComparer.Ordinal);
        return reports.Count == 0 ? [] : Agreements(service.Name, reports, isComplete: reports.Count == service.Nodes.Count);
    }

    private PeerAnswer<FileReport> ReportOf(string node, FileService service) => _reports.GetValueOrDefault((node, service.Name))
        ?? new(node, Value: null, new HostException(Message.Of("preview-need-not-inspected", "the node has not checked for it")));

    private void Ask(ServiceFileCalls calls, IReadOnlyList<string> reachable, IEnumerable<(string Node, FileQuestion Question)> all)
    {
        var questions = all.Where(entry => reachable.Contains(entry.Node, StringComparer.Ordinal))
            .ToLookup(entry => entry.Node, entry => entry.Question, StringComparer.Ordinal);
        foreach (var answer in Peers.Each(questions.Select(node => node.Key), node => calls.Look(node, [.. questions[node]])))
        {
            foreach (var (index, question) in questions[answer.Name].Index())
            {
                var failure = answer.Value?[index].Problem is { } problem ? new HostException(problem) : answer.Failure;
                _reports[(answer.Name, question.Subject.Name)] = new(answer.Name, answer.Value?[index].Value, failure);
            }
        }
    }

    private SurveyedFiles Summarize(FileService service, List<string> online)
    {
        var answer = ReportOf(service.Home!, service);
        if (answer.Value is not { } model)
        {
            return new SurveyedFiles(service.Name, service.Home!, FileCount: 0, [], [])
            {
                Failure = answer.Failure!.Detail,
                IsOfOtherRelease = IsOfOtherRelease(answer.Failure),
            };
        }

        var list = model.Snapshot.List;
        var perNode = service.Choices.PerNode.Select(path => new FileRoot(path, RootSource.Added));
        foreach (var id in service.Resources) _scopes[id] = new FileScope(new FileList([.. list.Roots, .. perNode], list.Data, []));
        var entries = model.Snapshot.Entries.ToLookup(entry => entry.Path, StringComparer.Ordinal);
        var standbys = service.Nodes.Where(node => node != service.Home && online.Contains(node));
        return new SurveyedFiles(
            service.Name,
            service.Home!,
            model.Snapshot.Entries.Count(entry => entry.Kind != EntryKind.Folder),
            list.LocalData(),
            [.. standbys.Select(node => Compare(model, ReportOf(node, service)))])
        {
            Unproven = [.. model.Unproven.Take(PathsMax)],
            UnprovenSignature = SignatureOf(model.Unproven.Select(path => entries[path].FirstOrDefault())),
            IsRefused = model.Refusal is not null,
        };
    }
}

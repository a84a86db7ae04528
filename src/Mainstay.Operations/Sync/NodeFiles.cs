using Mainstay.Operations.Hosts;
using Mainstay.Operations.ServiceFiles;

namespace Mainstay.Operations.Sync;

/// <summary>What the nodes of one service have of its files, all by the same list.</summary>
internal sealed class NodeFiles
{
    private readonly ServiceFileCalls _calls;
    private readonly List<string> _online;

    /// <summary>Learns the list on the node that runs the service, and asks the other nodes.</summary>
    /// <exception cref="CommandFailure">That node does not answer.</exception>
    public NodeFiles(HostSession session, FileService service, IEnumerable<string> online, string? preferred)
    {
        _calls = new ServiceFileCalls(session);
        _online = [.. service.Nodes.Intersect(online, StringComparer.Ordinal)];
        Service = service;
        Model = service.Home ?? preferred ?? _online.Find(session.Peers.IsLocal) ?? _online.FirstOrDefault() ?? throw CommandFailure.Of(
            "sync-no-node", $"no node of {service.Name:resource} is online: start one, and run the command again");
        var learnt = Peers.One(Model, node => _calls.Look(node, service.Subject, list: null));
        Running = service.Home is null ? [] : learnt.Running;
        HasTest = learnt.HasTest;
        Refusal = learnt.Refusal;
        Reports[Model] = learnt;
        Collect(learnt.Snapshot.List, _online.Where(node => node != Model));
    }

    public FileService Service { get; }

    /// <summary>The node that runs the service, or else another one to begin with.</summary>
    public string Model { get; }

    public IReadOnlyList<RunningUnit> Running { get; }

    public bool HasTest { get; }

    /// <summary>Why the running server's test refuses the files that its node has now, or null.</summary>
    public Message? Refusal { get; }

    public SortedDictionary<string, FileReport> Reports { get; } = new(StringComparer.Ordinal);

    /// <summary>Why some nodes that are online have not answered.</summary>
    public List<PeerAnswer<FileReport>> Failures { get; } = [];

    /// <summary>The nodes that are offline.</summary>
    public List<string> Offline => [.. Service.Nodes.Except(_online, StringComparer.Ordinal)];

    public bool IsComplete => Reports.Count == Service.Nodes.Count;

    public FileList List => Reports[Model].Snapshot.List;

    /// <summary>Adds the files that only another node's configuration names.</summary>
    public void LearnFrom(string node)
    {
        if (node == Model) return;
        var learnt = Peers.One(node, _ => _calls.Look(node, Service.Subject, list: null));
        Use(List.Union(learnt.Snapshot.List));
    }

    /// <summary>Spares the data that a node keeps within a compared folder, if the source has never had that place.</summary>
    /// <returns>Those places.</returns>
    public List<string> SpareDataOfOthers(string source)
    {
        var scope = new FileScope(List);
        var known = Reports[source].Snapshot.Entries.Select(entry => entry.Path).ToHashSet(StringComparer.Ordinal);
        var losers = Reports.Keys.Where(node => Compare(source, node).Changes.Exists(change => change.After is null));
        var places = Peers.All(losers, node => _calls.Look(node, Service.Subject, list: null).Snapshot.List.LocalData())
            .SelectMany(found => found)
            .Where(place => scope.RoleOf(place.Path) == PathRole.Compared && !known.Contains(place.Path))
            .Select(place => place.Path)
            .ToList();
        if (places.Count > 0) Use(List.Without(places));
        return places;
    }

    /// <summary>Asks all nodes again, by another list.</summary>
    public void Use(FileList list)
    {
        var nodes = Reports.Keys.ToList();
        var reports = Peers.All(nodes, node => _calls.Look(node, Service.Subject, list));
        foreach (var (node, report) in nodes.Zip(reports)) Reports[node] = report;
    }

    public FileComparison Compare(string model, string other) => new(Reports[model], Reports[other]);

    /// <summary>Lets the nodes note what they agree on, so that the next edit is seen as one. A failure harms nothing.</summary>
    public void Note()
    {
        var agreements = FileSurvey.Agreements(Service.Name, Reports, IsComplete)
            .ToDictionary(entry => entry.Node, entry => entry.Agreement, StringComparer.Ordinal);
        Peers.Each(agreements.Keys, node => _calls.Tell(node, new FileRequest.Note([agreements[node]])));
    }

    private void Collect(FileList list, IEnumerable<string> nodes)
    {
        foreach (var answer in Peers.Each(nodes, node => _calls.Look(node, Service.Subject, list)))
        {
            if (answer.Value is { } report) Reports[answer.Name] = report;
            else Failures.Add(answer);
        }
    }
}

using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Client;
using Mainstay.Operations.Sessions;

namespace Mainstay.Operations.History;

/// <summary>The stored revisions that lead to the present configuration.</summary>
internal sealed class RevisionLog
{
    private readonly IRevisionStore _store;
    private readonly IReadOnlyList<CibRevision> _files;
    private readonly string _node;

    /// <summary>Lists the revisions of this node.</summary>
    public RevisionLog(ApiSession session)
    {
        _store = ManagerRevisions.Of(session.Context);
        _node = session.Paths.Name;
        var newest = CibVersion.Of(session.Source.ReadForPlanning().PackedRoot);
        _files = _store.ListRevisions();
        foreach (var file in _files)
        {
            if (file.IsDropped || !CibVersion.TryParse(file.Version, out var stored)) continue;
            var version = stored with { NumUpdates = 0 };

            // A node stores a change before it is in force. If the change is given up, its version is used again.
            if (version > newest) continue;
            var revision = new StoredRevision(file, version);
            if (NewestFirst.Count > 0) NewestFirst[^1].Previous = revision;
            NewestFirst.Add(revision);
            newest = version with { Epoch = version.Epoch - 1 };
        }
    }

    /// <summary>The revisions.</summary>
    public List<StoredRevision> NewestFirst { get; } = [];

    /// <summary>Whether access control lists may hide parts of the revisions from the caller.</summary>
    public bool IsFiltered => _files.Any(file => file.IsFiltered);

    /// <summary>Each fork once, as this node keeps it if it does.</summary>
    public List<ConfigurationFork> ListForks() => [.. _store.ListForks().DistinctBy(fork => fork.Name, StringComparer.Ordinal)];

    /// <summary>Finds a fork whose revisions this node keeps. Returns null if no fork has that name.</summary>
    /// <exception cref="ApiException">Only another node keeps them.</exception>
    public ConfigurationFork? FindFork(string name)
    {
        var fork = Forks.IsFork(name) ? ListForks().Find(fork => fork.Name == name) : null;
        if (fork is not { LastNumber: null }) return fork;
        throw new ApiException(ApiCodes.NotFound, Message.Of(
            "fork-kept-elsewhere", $"the dropped changes of {name:revision} are kept on {fork.Node:node}: run the command there"));
    }

    /// <summary>Whether <see cref="Read(ConfigurationFork)"/> finds the files that it needs.</summary>
    public bool Keeps(ConfigurationFork fork) => _files.Any(file => file.Number == fork.LastNumber)
        && (fork.CommonNumber is null || _files.Any(file => file.Number == fork.CommonNumber));

    /// <summary>Reads the configuration with the dropped changes, and the one without them.</summary>
    public (XDocument Before, XDocument After) Read(ConfigurationFork fork)
    {
        var common = fork.CommonNumber is { } number ? _store.ReadRevision(number) : new XDocument(CibDocument.CreateEmpty().Root);
        return (_store.ReadRevision(fork.LastNumber!.Value), common);
    }

    /// <summary>Finds a revision by its name.</summary>
    /// <exception cref="ApiException">This node does not have it.</exception>
    public StoredRevision Find(string name) => NewestFirst.Find(revision => revision.Name == name)
        ?? throw new ApiException(ApiCodes.NotFound, Message.Of(
            "revision-unknown",
            $"{_node:node} has no revision '{name:id}': give one that 'mainstay history' lists, such as 0.12, "
            + $"or ask a node that was online then"));

    /// <summary>Reads a revision.</summary>
    public XDocument Read(StoredRevision revision) => _store.ReadRevision(revision.File.Number);

    /// <summary>
    /// Reads a revision with the author that the manager gave it. A user who may write the root of the CIB can edit
    /// the author afterwards, which stores the revision again with a higher count of updates.
    /// </summary>
    /// <returns>Null if this node has only such a later copy.</returns>
    public XDocument? ReadOriginal(StoredRevision revision)
    {
        var configuration = CibTree.Configuration(Read(revision));
        return _files.Reverse()
            .Where(file => CibVersion.TryParse(file.Version, out var stored) && stored == revision.Version)
            .Select(file => _store.ReadRevision(file.Number))
            .FirstOrDefault(cib => XNode.DeepEquals(CibTree.Configuration(cib), configuration));
    }
}

using Mainstay.Operations.ServiceFiles;
using Mainstay.Operations.ServiceFiles.Host;

namespace Mainstay.Operations.Sync;

/// <summary>The files that each node is to have, and how the running service takes them up.</summary>
/// <param name="Files">What the nodes have now.</param>
/// <param name="Wanted">What each node that takes part is to have.</param>
/// <param name="Source">The node that has those files; null for a rollback, in which each node has its own.</param>
/// <param name="Choice">What the administrator allows.</param>
internal sealed record SyncPlan(NodeFiles Files, IReadOnlyDictionary<string, FileSnapshot> Wanted, string? Source, ReloadChoice Choice)
{
    /// <summary>The node from which the others fetch the contents that they lack, or null if each has its own.</summary>
    public string? Holder { get; init; }

    /// <summary>The node that goes first, and whose server tests the files.</summary>
    public string First => Service.Home is { } home && Wanted.ContainsKey(home) ? home : Source ?? Wanted.Keys.First();

    /// <summary>Whether nothing would change, not even for a node that is away.</summary>
    public bool IsEmpty => !HasNews && !Restarts;

    /// <summary>Whether a node or the running service gets other files. Only that may replace what a rollback would bring back.</summary>
    public bool HasNews => Wanted.Keys.Any(node => ChangesOn(node).Count > 0)
        || (NewToService.Count > 0 && (Restarts || Reloads.Count > 0))
        || (!Files.IsComplete && Source is not null && Files.Reports[Source] is not { Revision: not null, Unnoted: [] });

    /// <summary>Whether the running service has to be restarted.</summary>
    public bool NeedsRestart => Choice switch
    {
        ReloadChoice.Never => false,
        ReloadChoice.Restart when Files.Running.Count > 0 => First == Service.Home,
        _ => NewToService.Exists(path => IsOfSocket(path) || Files.Running.Any(unit => !unit.CanReload || NeedsStart(unit, path))),
    };

    public bool Restarts => NeedsRestart && Service.IsManaged;

    public List<string> Reloads => Choice == ReloadChoice.Never || Restarts || NewToService.Count == 0
        ? []
        : [.. Files.Running.Where(unit => unit.CanReload).Select(unit => unit.Name)];

    /// <summary>Whether the servers of a database read the files. Its standbys run too.</summary>
    public bool ReloadsDatabase => Service.IsDatabase && Choice != ReloadChoice.Never;

    private FileService Service => Files.Service;

    /// <summary>The paths that the running service has not read yet. A standby that only catches up must not disturb it.</summary>
    private List<string> NewToService => field ??= Service.Home is { } home && Wanted.ContainsKey(home) ? FindNew(home) : [];

    public List<FileChange> ChangesOn(string node) => FileTransaction.ChangesOf(Files.Reports[node].Snapshot, Wanted[node]);

    public IEnumerable<Message> Describe(DifferenceText text)
    {
        yield return Source is null
            ? Message.Of("sync-plan-rollback", $"Give each node the files of {Service.Name:resource} that it had before the last sync.")
            : Message.Of("sync-plan-source", $"Make the files of {Service.Name:resource} equal to those of {Source:node}.");
        foreach (var line in Wanted.Keys.SelectMany(node => text.Of(ChangesOn(node), node, Source))) yield return line;
        if (Restarts)
        {
            yield return Message.Of(
                "sync-plan-restart", $"Restart the service on {First:node}, which interrupts it. --no-reload leaves that out.");
        }

        if (Reloads.Count > 0)
        {
            yield return Message.Of("sync-plan-reload", $"Reload {Message.Join(ListStyle.And, Reloads):units} on {First:node}.");
            if (!Files.HasTest)
            {
                yield return Message.Of(
                    "sync-plan-untested", "No test of this server's files is known. Only --restart proves that it can start with them.");
            }
        }

        if (ReloadsDatabase) yield return Message.Of("sync-plan-database", "Reload the servers, beginning with the primary.");
        var absent = Service.Nodes.Except(Files.Reports.Keys, StringComparer.Ordinal).ToList();
        if (absent.Count == 0) yield break;
        yield return Message.Of(
            "sync-plan-absent", $"{Message.Join(ListStyle.And, absent):nodes} cannot take part now, and will catch up.");
    }

    private static bool IsOfSocket(string path) => FileReceiver.IsOfSystemd(path) && path.Contains(".socket", StringComparison.Ordinal);

    private static bool NeedsStart(RunningUnit unit, string path) =>
        FileReceiver.IsOfSystemd(path) || unit.ReadAtStart.Contains(path, StringComparer.Ordinal);

    private List<string> FindNew(string home)
    {
        var differing = Wanted.Keys.SelectMany(ChangesOn).Select(change => change.Path).ToHashSet(StringComparer.Ordinal);
        var hasAllWitnesses = Files.IsComplete && Wanted.Count > 1;
        var edited = (Files.Reports[home].Edited ?? []).Where(path => home == Source && (!hasAllWitnesses || differing.Contains(path)));
        return [.. ChangesOn(home).Where(change => change.IsReal).Select(change => change.Path), .. edited];
    }
}

using Mainstay.Operations.Databases;
using Mainstay.Operations.Health;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Resources;
using Mainstay.Operations.ServiceFiles.Host;

namespace Mainstay.Operations.ServiceFiles;

/// <summary>
/// Gives this node the syncs that it has missed. It takes the files as they were synchronised, and never a later edit of another node.
/// </summary>
public sealed class CatchUp(HostSession session)
{
    private readonly FileHost _host = new(session);
    private readonly ServiceFileCalls _calls = new(session);

    /// <summary>Undoes a sync of a service that was cut off on this node. It asks nobody.</summary>
    public void Recover(string service)
    {
        if (_host.StoreOf(service).MayBeUnfinished) _host.Receive(service, receiver => receiver.Transaction.Recover());
    }

    /// <summary>Catches up with one service, or with all.</summary>
    /// <exception cref="CommandFailure">The node stays behind with at least one.</exception>
    public void Run(string? name)
    {
        if (name is not null) Recover(name);
        var cluster = ClusterFacts.ReadLive(session.Context, isBrief: true);
        var own = cluster.Status!.Node;
        var services = FileService.AllOf(cluster).Where(service => name is null || service.Name == name);
        var online = cluster.Members.ConvertAll(node => node.Name);
        var wanted = services.Where(service => service.RevisionId is not null && service.Nodes.Contains(own, StringComparer.Ordinal));
        var others = online.FindAll(node => node != own);
        var answers = wanted.Select(service => Peers.Try(service.Name, _ =>
        {
            var hasCaughtUp = Run(service, own!, [.. service.Nodes.Intersect(others, StringComparer.Ordinal)]);
            ClearMark(service, own!);
            return hasCaughtUp;
        }));
        Peers.Require([.. answers]);
    }

    private void ClearMark(FileService service, string node) => CibSource.Of(session.Context).Rewrite(cib =>
    {
        var draft = new ResourceDraft(session.Context, cib);
        BehindMarks.Clear(draft, service.Name, node);
        return draft.Cib;
    });

    private bool Run(FileService service, string node, List<string> others)
    {
        Recover(service.Name);
        var own = _host.StoreOf(service.Name).Read().Synced?.Revision;
        if (own is not null && own.Ancestors.Append(own.Id).Contains(service.RevisionId, StringComparer.Ordinal)) return false;
        var (source, stored) = FindHolder(service, others);

        // The service may have got a shared disk, or a file of each node, since that sync.
        var synced = stored with { Snapshot = stored.Snapshot.Without([.. service.Choices.PerNode, .. service.Mounts]) };
        var report = _host.Look(new FileQuestion(service.Subject, synced.Snapshot.List));
        var changes = FileTransaction.ChangesOf(report.Snapshot, synced.Snapshot).FindAll(change => change.IsReal);
        var hasEdits = changes.Select(change => change.Path).Intersect(report.Edited ?? [], StringComparer.Ordinal).Any();
        if (hasEdits || (changes.Count > 0 && !synced.Revision.Supersedes(own)))
        {
            throw new HostException(Message.Of(
                "files-catch-up-conflict", $"the files have changed here too: run 'mainstay sync {service.Name:resource}' to choose"));
        }

        // Nobody is there to agree to a restart, and the next start reads the files anyway.
        var running = changes.Count > 0 ? _host.Look(new FileQuestion(service.Subject, List: null)).Running : [];
        var commit = new FileRequest.Commit(service.Subject, synced.Snapshot, report.Snapshot.Fingerprint(), synced.Revision)
        {
            Tests = running.Count > 0,
            Reloads = [.. running.Where(unit => unit.CanReload).Select(unit => unit.Name)],
        };
        _host.Receive(service.Name, receiver =>
        {
            // The start of the service and the node agent can both have come for the same sync.
            if (_host.StoreOf(service.Name).Read().Synced?.Revision.Id != own?.Id) return;
            receiver.Prepare(synced.Snapshot, source);
            receiver.Commit(commit);
        });
        if (service.IsDatabase && changes.Count > 0) new DatabaseReload(session.Context, service.Name).AfterStart(node);
        session.Emit(Report.Info("files-caught-up", $"{service.Name:resource} has got the files of its last sync from {source:node}."));
        if (running.Any(unit => !unit.CanReload))
        {
            session.Emit(Report.Warning(
                "files-restart-needed",
                $"the service still uses its earlier files: run 'mainstay resource restart {service.Name:resource}'"));
        }

        return true;
    }

    private (string Node, SyncedFiles Files) FindHolder(FileService service, List<string> others)
    {
        foreach (var node in others.OrderBy(node => node != service.Home))
        {
            var synced = Peers.Try(node, _ => _calls.Ask<SyncedFiles>(node, new FileRequest.ReadSynced(service.Name))).Value;
            if (synced is not null && synced.Revision.Id == service.RevisionId) return (node, synced);
        }

        throw new HostException(Message.Of("files-no-holder", "no node that has the files of the last sync answers"));
    }
}

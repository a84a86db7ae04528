using Mainstay.Operations.Databases;
using Mainstay.Operations.Guided;
using Mainstay.Operations.Health;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Resources;
using Mainstay.Operations.ServiceFiles;

namespace Mainstay.Operations.Sync;

/// <summary>
/// <c>sync</c>: makes a service's files equal on its nodes. The running service takes them up first, and the standbys get them only
/// if it has survived that. Files that stop the service thus never reach the node to which it then fails over.
/// </summary>
public sealed class ServiceSync
{
    private readonly HostSession _session;
    private readonly FileService _service;
    private readonly IReadOnlyList<string> _online;
    private readonly SyncWish _wish;
    private readonly ISetupDialogue _dialogue;
    private readonly OperationContext _context;
    private readonly ServiceFileCalls _calls;

    internal ServiceSync(HostSession session, FileService service, IReadOnlyList<string> online, SyncWish wish, ISetupDialogue dialogue)
    {
        _session = session;
        _service = service;
        _online = online;
        _wish = wish;
        _dialogue = dialogue;
        _context = session.Context;
        _calls = new ServiceFileCalls(session);
    }

    /// <summary>The name of the sync, once it is done.</summary>
    internal FileRevision? Revision { get; private set; }

    private static Message NothingChanged => Message.Of("sync-nothing-changed", "no node has got new files");

    /// <summary>Prepares the sync of a service that the cluster has.</summary>
    /// <exception cref="CommandFailure">There is no such service, or the wish names a wrong path.</exception>
    public static ServiceSync Of(HostSession session, string name, SyncWish wish, ISetupDialogue dialogue)
    {
        wish.Choices.Check();
        var cluster = ClusterFacts.ReadLive(session.Context, isBrief: true);
        var stored = FileService.Find(cluster, name);
        if (stored.IsDatabase && wish.Reload == ReloadChoice.Restart)
        {
            throw CommandFailure.Of(
                "sync-database-restart", $"leave --restart out, and run 'mainstay database restart {stored.Name:resource}' afterwards");
        }

        var service = stored with { Choices = stored.Choices.With(wish.Choices) };
        return new ServiceSync(session, service, cluster.Members.ConvertAll(node => node.Name), wish, dialogue);
    }

    /// <summary>Prints the files and the data of the service.</summary>
    public void List()
    {
        var node = _service.Home ?? _service.Nodes.FirstOrDefault(_session.Peers.IsLocal) ?? _session.Paths.Name;
        var report = Peers.One(node, _ => _calls.Look(node, _service.Subject, list: null));
        foreach (var line in FileListText.Full(report.Snapshot, _service.Choices)) _session.Emit(new Report(ReportSeverity.Info, line));
    }

    /// <summary>Shows the plan, and carries it out. Returns false after a preview.</summary>
    public bool Run()
    {
        var files = new NodeFiles(_session, _service, _online, _online.Contains(_wish.From, StringComparer.Ordinal) ? _wish.From : null);
        foreach (var failure in files.Failures) _session.Emit(Report.Warning("sync-node-silent", $"{failure.Problem:problem}"));
        var plan = _wish.IsRollback ? PlanRollback(files) : PlanCopy(files);
        WarnOfProblems(files, plan.Source ?? files.Model);
        var changesList = _service.Resources.Count > 0 && !StoredChoices().IsSameAs(_service.Choices);
        if (plan.IsEmpty && !changesList)
        {
            files.Note();
            var nodes = Message.Join(ListStyle.And, files.Reports.Keys);
            _session.Emit(Report.Info(
                "sync-nothing-to-do", $"{_service.Name:resource} has the same files on {nodes:nodes}. Nothing was changed."));
            return true;
        }

        var list = changesList ? FileListText.Full(plan.Wanted[plan.First], _service.Choices) : [];
        var verdict = plan.Restarts
            ? Message.Of("sync-verdict-restart", "the service is interrupted once")
            : Message.Of("sync-verdict-harmless", "the service keeps running");
        if (!_dialogue.Approve([.. list, .. plan.Describe(new DifferenceText(_session, files))], verdict)) return false;
        if (plan.HasNews || changesList) Apply(plan);
        else TakeRestart(plan);
        return true;
    }

    /// <summary>The id of the newest sync. One that has failed after its first node is newer than the one in the configuration.</summary>
    internal static string? LastRevision(IEnumerable<FileReport> reports, string? published)
    {
        var later = reports.Select(report => report.Revision).OfType<FileRevision>()
            .Where(revision => published is null || revision.Ancestors.Contains(published, StringComparer.Ordinal))
            .ToList();
        return later.Find(revision => !later.Exists(other => other.Supersedes(revision)))?.Id ?? published;
    }

    private void WarnOfProblems(NodeFiles files, string model)
    {
        if (files.Refusal is { } refusal)
        {
            _session.Emit(Report.Warning("sync-files-refused", $"on {files.Model:node}, {refusal:reason}"));
        }

        var problems = files.Reports.Keys.SelectMany(node => files.Compare(model, node).Problems, (node, problem) => (node, problem));
        foreach (var (node, problem) in problems)
        {
            _session.Emit(Report.Warning("sync-node-unfit", $"the sync does not make {node:node} ready: {problem:reason}"));
        }
    }

    private FileChoices StoredChoices() => FileChoices.Of(CibTree.FindResource(CibSource.Of(_context).Read(), _service.Name));

    private SyncPlan PlanCopy(NodeFiles files)
    {
        var source = new SourceChoice(_session, files, _dialogue).Choose(_wish.From);
        files.LearnFrom(source);
        foreach (var path in files.SpareDataOfOthers(source).Select(DifferenceText.Printable))
        {
            _session.Emit(Report.Warning(
                "sync-data-spared", $"{path:path} stays on a standby, because it may hold data: remove it, or mark it with --node-file"));
        }

        var wanted = files.Reports.ToDictionary(pair => pair.Key, _ => files.Reports[source].Snapshot, StringComparer.Ordinal);
        return new SyncPlan(files, wanted, source, _wish.Reload) { Holder = source };
    }

    private SyncPlan PlanRollback(NodeFiles files)
    {
        var name = _service.Name;
        var last = LastRevision(files.Reports.Values, _service.RevisionId);
        var nodes = files.Reports.Keys.Where(node => last is not null && files.Reports[node].Revision?.Id == last).ToList();
        var undos = nodes.Zip(Peers.All(nodes, node => _calls.Ask<List<FileChange>>(node, new FileRequest.ReadUndo(name))))
            .Where(pair => pair.Second is not null)
            .ToDictionary(pair => pair.First, pair => pair.Second!, StringComparer.Ordinal);
        if (nodes.Where(undos.ContainsKey).OrderBy(node => node != _service.Home).FirstOrDefault() is not { } holder)
        {
            throw CommandFailure.Of("sync-nothing-to-undo", $"no node that is online has taken part in a sync of {name:resource}");
        }

        // What a standby had before a sync may never have served a client.
        if (_service.Home is { } home && holder != home && nodes.Contains(home))
        {
            throw CommandFailure.Of(
                "sync-no-earlier-files", $"{home:node} runs the service, and has no earlier files: correct them there, and run a sync");
        }

        var synced = Peers.One(holder, node => _calls.Ask<SyncedFiles>(node, new FileRequest.ReadSynced(name))!);
        files.Use(synced.Snapshot.List.Union(files.List));
        var wanted = nodes.ToDictionary(node => node, node => Undone(undos.ContainsKey(node) ? node : holder), StringComparer.Ordinal);
        return new SyncPlan(files, wanted, Source: null, _wish.Reload) { Holder = undos.Count < nodes.Count ? holder : null };

        FileSnapshot Undone(string node)
        {
            var present = files.Reports[node].Snapshot;
            var scope = new FileScope(present.List);
            return present with { Entries = FileChange.Apply(present.Entries, undos[node].FindAll(change => scope.Covers(change.Path))) };
        }
    }

    private void Apply(SyncPlan plan)
    {
        var revision = FileRevision.After(plan.Files.Reports.Values.Select(report => report.Revision), _context.Now);
        _session.Peers.Claim(plan.Wanted.Keys);
        var unchanged = new RepeatableSteps(_session, NothingChanged);
        unchanged.Take(Message.Of("sync-step-prepare", "Preparing the nodes"), () =>
        {
            if (plan.Holder is { } holder)
            {
                Peers.One(holder, _ => _calls.Tell(holder, new FileRequest.Keep(_service.Name, plan.Wanted[holder])));
            }

            Peers.All(plan.Wanted.Keys, node => _calls.Tell(node, new FileRequest.Prepare(_service.Name, plan.Wanted[node], plan.Holder)));
        });
        var first = CommitOf(plan, plan.First, revision) with { Tests = !_session.IsForced, Reloads = plan.Reloads };
        var title = (plan.Files.HasTest || plan.ReloadsDatabase, plan.Reloads.Count > 0 || plan.ReloadsDatabase) switch
        {
            (true, true) => Message.Of("sync-step-reload", $"Testing the files and reloading the service on {plan.First:node}"),
            (true, false) => Message.Of("sync-step-test", $"Testing the files on {plan.First:node}"),
            (false, true) => Message.Of("sync-step-only-reload", $"Reloading the service on {plan.First:node}"),
            _ => Message.Of("sync-step-first", $"Taking the files on {plan.First:node}"),
        };
        unchanged.Take(title, () =>
        {
            Peers.One(plan.First, node => _calls.Tell(node, first));
            if (plan.ReloadsDatabase) ReloadPrimary(plan);
        });
        var unfinished = new RepeatableSteps(_session, Message.Of(
            "sync-unfinished", $"each node has either all new files or none: run 'mainstay sync {_service.Name:resource}' again"));
        if (plan.Restarts) unfinished.Take(RestartTitle(plan), () => Restart(plan));
        unfinished.Take(Message.Of("sync-step-copy", "Changing the files of the other nodes"), () =>
        {
            if (_service.Resources.Count > 0) Publish(plan, revision);
            Peers.All(plan.Wanted.Keys.Where(node => node != plan.First), node => _calls.Tell(node, CommitOf(plan, node, revision)));
        });
        Revision = revision;

        // A regular check does not test files of other users, so this look records their proof.
        if (plan.Files.HasTest && plan.First != plan.Source) Peers.Try(plan.First, node => _calls.Look(node, _service.Subject, list: null));
        if (plan.ReloadsDatabase) new DatabaseReload(_context, _service.Name).On(plan.Wanted.Keys.Where(node => node != plan.First));
        ReportEnd(plan);
    }

    private FileRequest.Commit CommitOf(SyncPlan plan, string node, FileRevision revision) =>
        new(_service.Subject, plan.Wanted[node], plan.Files.Reports[node].Snapshot.Fingerprint(), revision)
        {
            IsSource = node == plan.Source,
        };

    private void Publish(SyncPlan plan, FileRevision revision) => CibSource.Of(_context).Rewrite(cib =>
    {
        var draft = new ResourceDraft(_context, cib);
        if (CibTree.FindResource(draft.Cib, _service.Name) is not { } resource) return draft.Cib;
        _wish.Choices.AddTo(draft, resource, revision);

        // A negative score would keep a standby from running at all.
        foreach (var node in _service.IsDatabase ? [] : _service.Nodes)
        {
            if (plan.Wanted.ContainsKey(node)) BehindMarks.Clear(draft, _service.Name, node);
            else BehindMarks.Set(draft, _service.Name, node);
        }

        return draft.Cib;
    });

    private void ReloadPrimary(SyncPlan plan)
    {
        try
        {
            new DatabaseReload(_context, _service.Name).On([plan.First]);
        }
        catch (CommandFailure refusal) when (_session.IsForced)
        {
            foreach (var report in refusal.Reports) _session.Emit(report.AsWarning());
        }
        catch (CommandFailure) when (plan.First != plan.Source)
        {
            TakeBack(plan);
            throw;
        }
    }

    private static Message RestartTitle(SyncPlan plan) => Message.Of("sync-step-restart", $"Restarting the service on {plan.First:node}");

    private void TakeRestart(SyncPlan plan)
    {
        if (plan.Files.Refusal is not null && !_session.IsForced)
        {
            throw CommandFailure.Of("sync-restart-refused", "the service would not start again: correct its files, or add --force");
        }

        new RepeatableSteps(_session, NothingChanged).Take(RestartTitle(plan), () => Restart(plan));
    }

    private void Restart(SyncPlan plan)
    {
        var restart = new ResourceRestart(_context, [_service.Resources[0]])
        {
            Wait = () => ClusterSettling.Wait(_context, ClusterSettling.DefaultTimeout),
        };
        var outcome = restart.Run();
        var proof = new StartProof(
            plan.Files.Running,
            look: () => Peers.One(plan.First, node => _calls.Look(node, _service.Subject, list: null)).Running,
            pause: () => new Waiter(_context.Clock, _context.Cancellation).Pause(TimeSpan.FromSeconds(1)));
        var hasStayed = outcome == RestartOutcome.Restarted && proof.Holds();
        var cluster = ClusterFacts.ReadLive(_context, isBrief: true);
        var units = _service.Resources.SelectMany(id => Scheduler.ResourceStatus.Find(cluster.State, id));
        var runs = units.All(unit => unit is { IsFailed: false, ActiveNodes: [var node] } && node.Name == plan.First);
        if (hasStayed && runs) return;

        // The files that a rollback has replaced are more likely the cause than those that it has brought.
        if (plan is { Source: not null, HasNews: true } && plan.First != plan.Source) TakeBack(plan);
        throw CommandFailure.Of(
            "sync-restart-failed",
            $"the service has not come back on {plan.First:node} with the new files, so the other nodes keep theirs: "
            + $"see 'mainstay explain {_service.Name:resource}', and correct the files");
    }

    private void TakeBack(SyncPlan plan)
    {
        var earlier = plan.Files.Reports[plan.First];
        var commit = new FileRequest.Commit(_service.Subject, earlier.Snapshot, plan.Wanted[plan.First].Fingerprint(), earlier.Revision)
        {
            DropsEarlierFiles = true,
        };
        Peers.One(plan.First, node => _calls.Tell(node, commit));
    }

    private void ReportEnd(SyncPlan plan)
    {
        var name = _service.Name;
        var nodes = Message.Join(ListStyle.And, plan.Wanted.Keys);
        _session.Emit(plan.Source is null
            ? Report.Info("sync-rolled-back", $"{name:resource} has its earlier files on {nodes:nodes}.")
            : Report.Info("sync-done", $"{name:resource} has the same files on {nodes:nodes}."));
        if (_service.Resources.Count > 0)
        {
            _session.Emit(Report.Info("sync-undo-hint", $"To undo this: {$"mainstay sync {name} --rollback":command}"));
        }

        if (plan.NeedsRestart && !plan.Restarts)
        {
            _session.Emit(Report.Warning(
                "sync-not-restarted", $"the cluster does not manage {name:resource} now, so it was not restarted: restart it yourself"));
        }
    }
}

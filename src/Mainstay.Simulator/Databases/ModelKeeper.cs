using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Keeping;
using Mainstay.Keeping.Core;
using Mainstay.Manager.Core.Records;

namespace Mainstay.Simulator.Databases;

/// <summary>The shell around a real <see cref="Keeper"/>. Time can pass, and anything can crash, before and after each step.</summary>
internal sealed class ModelKeeper(ModelHost host, DatabaseWorld world)
{
    private const long WriteLimitMs = 6000;

    private static readonly Message s_failure = Message.Verbatim("the step has failed");

    private readonly Keeper _core = new(wasPromoted: host.IsPromoted);
    private (KeeperStep Step, long Version, string Kind)? _next;
    private (KeeperStep Step, long Request, long Since)? _writing;
    private KeeperStep.Compare? _comparison;
    private KeeperStep.Rebuild? _rebuild;
    private LogPosition? _fetched;

    public bool IsRebuilding => _rebuild is not null;

    /// <summary>Whether it is between a look at the server and the end of the step that it has chosen.</summary>
    public bool IsBusy => _next is not null || _writing is not null;

    /// <summary>Whether a whole cycle without the promoted role has left the server unable to accept writes.</summary>
    public bool HasDemoted { get; set; }

    public void Advance()
    {
        if (_comparison is { } comparison && world.Chance(70)) Compare(comparison);
        if (_rebuild is { } rebuild && world.Chance(30)) Continue(rebuild);
        if (_writing is not null && !FinishWrite()) return;
        if (_next is null) Decide();
        if (_next is not var (step, version, kind) || world.Chance(20)) return;
        _next = null;
        var isRare = step is KeeperStep.Rebuild or KeeperStep.CancelRebuild or KeeperStep.NoteCopy or KeeperStep.Stop or KeeperStep.Fail;
        world.Faults.MayCrash(host, $"before {kind}", isRare);
        if (host.Keeper != this) return;
        world.Log($"{host.Name}: {kind}");
        if (step is KeeperStep.WriteRecord write) _writing = (step, world.Write(host, version, write.Record), world.Now);
        else _core.NoteStep(world.Now, step, CarryOut(step) ? null : s_failure);
        world.Faults.MayCrash(host, $"after {kind}", isRare);
    }

    private static string KindOf(KeeperStep step, DatabaseRecord? old) => (step as KeeperStep.WriteRecord)?.Record switch
    {
        null => step.GetType().Name,
        { Candidate: not null } => "OpenElection",
        var next when next.Generation != old!.Generation => "CloseElection",
        var next when next.Members.Count > old!.Members.Count => old.Members.Count == 0 ? "AddFirstMember" : "AddMember",
        var next when next.Members.Count < old!.Members.Count => next.Members.Count == 0 ? "RemoveLastMember" : "RemoveMember",
        _ => "WriteRecord",
    };

    private void Decide()
    {
        var (record, version) = world.Read(host);
        var server = host.Server.Observe();
        if (server.State == ServerState.Writable && host.IsPromoted) host.StartsSinceRole = 0;
        if (server.Source is not null) host.StartsSinceRole = null;
        var view = new KeeperView(world.Now, host.Name, world.Policy, record, world.PeersOf(host), server)
        {
            StartsSinceRole = host.StartsSinceRole,
            FailedPromotions = host.FailedPromotions,
            IsPromoted = host.IsPromoted,
            Copy = host.Copy,
        };
        var decision = _core.Decide(DeceivedViews.Of(world.Mutation, view));
        var report = decision.Report;
        if (host.IsOnline && (report.Phase, report.Score, report.Problem) != (host.Report?.Phase, host.Report?.Score, host.Report?.Problem))
        {
            world.Log($"{host.Name} reports {report.Phase} {report.Score} {report.Problem}");
        }

        if (host.IsOnline) host.Report = report;
        if (report.Phase is KeeperPhase.Primary or KeeperPhase.Following) host.FailedPromotions = null;
        HasDemoted = !host.IsPromoted && !_core.MayAcceptWrites;
        if (decision.Step is { } step) _next = (step, version, KindOf(step, record));
    }

    private bool FinishWrite()
    {
        var (step, request, since) = _writing!.Value;
        var isAnswered = host.Member.Replies.Remove(request, out var outcome);
        if (!isAnswered && world.Now - since < WriteLimitMs) return false;
        _writing = null;
        _core.NoteStep(world.Now, step, isAnswered && outcome == RecordOutcome.Stored ? null : s_failure);
        return true;
    }

    private bool CarryOut(KeeperStep step)
    {
        var server = host.Server;
        var state = server.IsFrozen ? ServerState.Silent : server.State;
        switch (step)
        {
            case KeeperStep.NoteCopy note: host.Copy = note.State; break;
            case KeeperStep.Start start: Start(start); break;
            case KeeperStep.Stop: server.Kill(); break;
            case KeeperStep.Demote: server.Demote(); break;
            case KeeperStep.PrepareDemotion: break;
            case KeeperStep.Detach detach when state == ServerState.ReadOnly: server.Detach(detach.Hurries); break;
            case KeeperStep.Follow follow when state == ServerState.ReadOnly: server.Follow(follow.Source); break;
            case KeeperStep.SetRule set when state == ServerState.Writable: server.SetRule(set.Rule); break;
            case KeeperStep.Promote promote when state == ServerState.ReadOnly:
                host.StartsSinceRole = 0;
                server.Promote(promote.Rule);
                world.Checker.NotePromotion(host);
                break;
            case KeeperStep.Compare compare: _comparison = compare; break;
            case KeeperStep.Rebuild rebuild:
                _rebuild = rebuild.AfterStop(server.FinalPosition);
                server.Kill();
                if (_rebuild != rebuild) host.Copy = CopyState.Diverged;
                break;
            case KeeperStep.CancelRebuild: EndRebuild(s_failure); break;
            case KeeperStep.Fail failure:
                host.FailedPromotions = failure.Promotions ?? host.FailedPromotions;
                server.Kill();
                host.HasFailed = true;
                host.Keeper = null;
                break;
            default: return false;
        }

        return true;
    }

    private void Start(KeeperStep.Start start)
    {
        world.Checker.Require(!host.IsHalfBuilt, $"{host.Name} starts half-built data");
        var server = host.Server;
        if (start.DropsWaitingCommits && server.Applied.Ranges is [.., var last] && last.Last > 1 && world.Chance(50))
        {
            // The truncation may take an acknowledged commit too.
            world.Checker.NoteDestruction(host, keepsData: true);
            server.Replace(new LogPosition([.. server.Applied.Ranges.SkipLast(1), last with { Last = last.Last - 1 }]));
        }

        host.StartsSinceRole++;
        server.Start();
    }

    private void Compare(KeeperStep.Compare step)
    {
        _comparison = null;
        var source = world[step.Source].Server;
        var relation = host.Server.IsOutOfReach ? CopyRelation.LogGone : CopyRelation.Contained;
        if (!source.Applied.Contains(step.Own)) relation = CopyRelation.HasSurplus;
        if (CanRead(source)) _core.NoteComparison(world.Now, step, relation, failure: null);
        else _core.NoteComparison(world.Now, step, relation: null, s_failure);
    }

    private bool CanRead(ModelServer source) => host.Server.Reaches(source) && source.State == ServerState.Writable;

    private void Continue(KeeperStep.Rebuild job)
    {
        var source = world[job.Source].Server;
        if (!CanRead(source))
        {
            EndRebuild(s_failure);
        }
        else if (_fetched is null)
        {
            _fetched = source.Applied;
            var keepsData = job.OldData == OldDataFate.Keep && world.Mutation != DatabaseMutation.DropsOldData;
            world.Checker.NoteDestruction(host, keepsData);
            world.Checker.Require(keepsData || !host.Server.HasHiddenWrite, $"{host.Name} destroys a write that its position hides");
            host.Server.ForgetLocalWrites();
            if (world.Mutation != DatabaseMutation.LacksMarker) host.Copy = CopyState.Missing;
            host.IsHalfBuilt = true;
            host.Server.Replace(LogPosition.Empty);
            world.Faults.MayCrash(host, "during Rebuild", isRare: true);
        }
        else
        {
            host.Server.Replace(_fetched);
            host.Server.Start();
            host.StartsSinceRole = null;
            host.IsHalfBuilt = false;
            host.Copy = CopyState.Complete;
            EndRebuild(failure: null);
        }
    }

    private void EndRebuild(Message? failure)
    {
        if (_rebuild is null) return;
        _rebuild = null;
        _fetched = null;
        _core.NoteRebuild(world.Now, failure);
    }
}

using static Mainstay.Databases.Core.Keeping.KeeperDecision;

namespace Mainstay.Databases.Core.Keeping;

/// <summary>
/// One promotion. The node opens an election, fetches what it lacks from the best voter, and records itself as the primary. Only
/// then does its server accept writes. So the scheduler may choose any member, and constraints keep their meaning.
/// </summary>
internal sealed class Candidacy
{
    private const long PatienceMs = 10_000;
    private const long OutsiderPatienceMs = 2000;

    private readonly List<string> _uselessSources = [];
    private readonly ConditionTimer _impasse = new();
    private readonly Drainer _drainer = new();
    private (string Node, ulong Count, long Since)? _fetch;
    private long? _electionGeneration;
    private long? _wonGeneration;
    private long _opened;
    private bool _isPlanned;
    private IReadOnlyList<string> _firstStandbys = [];

    public KeeperDecision Decide(KeeperView view, bool ownsRecord)
    {
        if (view.Record is not { } record) return Stuck(KeeperPhase.Promoting, KeeperProblems.RecordUnknown);
        if (record.Generation == _wonGeneration && record is { Candidate: null } && record.Primary == view.Node && view.Server.IsDrained)
        {
            return Next(ownsRecord ? new KeeperStep.Promote(FirstRule(view, record), _isPlanned) : new KeeperStep.WriteRecord(record));
        }

        if (record.Candidate == view.Node && record.Generation == _electionGeneration) return Count(view, record);

        // The manager has demoted or fenced the primary. An election would block its commits if that was not true.
        if (view.ServingPrimary is not null) return Stuck(KeeperPhase.Promoting, KeeperProblems.OtherPrimary(record.Primary));
        _electionGeneration = record.Generation + 1;
        _wonGeneration = null;
        _opened = view.Now;
        _isPlanned = (record.Successor ?? record.Primary) == view.Node;
        return Next(
            new KeeperStep.WriteRecord(record with { Generation = record.Generation + 1, Candidate = view.Node, Successor = null }));
    }

    private static KeeperDecision Next(KeeperStep? step) => Of(KeeperPhase.Promoting, step);

    private KeeperDecision Count(KeeperView view, DatabaseRecord record)
    {
        var ballot = new Ballot(view, record);
        var own = view.Server.Applied;
        if (IsStillFetching(view, ballot)) return Next(step: null);
        if (!view.Server.IsDrained) return Stuck(KeeperPhase.Promoting, KeeperProblems.Backlog, _drainer.Step(view, hurries: true));
        var best = ballot.Votes
            .Where(vote => vote.Value.Position.Contains(own) && !own.Contains(vote.Value.Position) && !_uselessSources.Contains(vote.Key))
            .OrderByDescending(vote => vote.Value.Position.Count)
            .Select(vote => vote.Key)
            .FirstOrDefault();

        // MariaDB refuses a replica that has applied more than its source.
        if (best is not null && !ballot.Votes[best].IsApplied) return Stuck(KeeperPhase.Promoting, KeeperProblems.AwaitsVotes([best]));
        if (best is not null)
        {
            _fetch = (best, own.Count, view.Now);
            return Next(new KeeperStep.Follow(new ReplicationSource(best, Acknowledges: false)));
        }

        if (ballot.Proves(own)) return Next(AwaitsOptionalVote(view, record, ballot) ? null : Close(view, record, ballot));
        var missing = record.Members.Where(node => !ballot.Covers(own, node)).ToList();
        var problem = missing.Count > 0 ? KeeperProblems.AwaitsVotes(missing) : KeeperProblems.NotComplete;
        var isBusy = missing.Exists(node => view.ReportOf(node) is { Vote: not { IsApplied: true } } report && report.CanVote());
        var givesUp = _impasse.HasLasted(!isBusy, view.Now, PatienceMs);
        return Stuck(KeeperPhase.Promoting, problem, givesUp ? new KeeperStep.Fail(problem) : null);
    }

    private bool IsStillFetching(KeeperView view, Ballot ballot)
    {
        if (_fetch is not var (source, count, since)) return false;
        _fetch = null;
        var applied = view.Server.Applied;
        if (!ballot.Votes.TryGetValue(source, out var vote) || applied.Contains(vote.Position)) return false;
        if (applied.Count != count) since = view.Now;
        if (view.Now - since < PatienceMs) _fetch = (source, applied.Count, since);
        else _uselessSources.Add(source);
        return _fetch is not null;
    }

    /// <summary>
    /// The members' votes reveal a primary whose data was replaced by a backup. Without synchronous replication, only the vote of the
    /// former primary makes a switchover lossless.
    /// </summary>
    private bool AwaitsOptionalVote(KeeperView view, DatabaseRecord record, Ballot ballot)
    {
        if (view.Now - _opened >= PatienceMs) return false;
        if (ballot.MayBeRestored && AwaitsOutsider(view, record)) return true;
        if (record.Primary == view.Node || ballot.MayBeRestored) return record.Members.Any(IsAboutToVote);
        return record.IsAsynchronous && IsAboutToVote(record.Primary);

        bool IsAboutToVote(string node) => !ballot.Votes.ContainsKey(node)
            && (view.ReportOf(node) is { } report ? report.CanVote() || report.Phase == KeeperPhase.Starting : !view.IsDown(node));
    }

    /// <summary>A standby that misses the election can go on receiving. It then looks as if it had a surplus, and needs a copy.</summary>
    private bool AwaitsOutsider(KeeperView view, DatabaseRecord record) => view.Now - _opened < OutsiderPatienceMs
        && view.Peers.Any(peer => peer.Report is { } report && report.CanVote() && report.Vote?.Generation != record.Generation);

    private KeeperStep.WriteRecord Close(KeeperView view, DatabaseRecord record, Ballot ballot)
    {
        var own = view.Server.Applied;
        var suspects = view.Peers.Select(peer => SuspectAfter(peer, record, ballot, own)).OfType<SuspectCopy>().ToList();
        _wonGeneration = record.Generation + 1;
        _firstStandbys = [.. view.Peers.Select(peer => peer.Node).Where(node => ballot.Covers(own, node))];

        // After a restart in place, the members still have every acknowledged commit. They can take over if the restart fails.
        var members = record.Primary == view.Node ? record.Members : [];
        if (suspects.Exists(suspect => record.IsMember(suspect.Node)))
        {
            // The suspect may be the only member with some commits, so another one stays only if it has all of them.
            members = [.. members.Where(node => ballot.Covers(own, node) && ballot.Votes[node].Position.Contains(own))];
        }

        return new KeeperStep.WriteRecord(record.Clear(view.Node) with
        {
            Generation = record.Generation + 1,
            Primary = view.Node,
            Candidate = null,
            IsBeingAdopted = false,
            IsRestored = false,
            Served = null,
            Seal = record.Primary == view.Node ? record.Seal : null,
            Members = members,
            Base = members.Count > 0 ? record.Base : own,
            Suspects = suspects,
        });
    }

    private static SuspectCopy? SuspectAfter(KeeperPeer peer, DatabaseRecord record, Ballot ballot, LogPosition own)
    {
        var node = peer.Node;
        if (record.SuspectOf(node) is { } earlier)
        {
            var fork = earlier.Fork ?? own;
            if (own.Contains(fork)) return earlier with { Fork = fork };

            // Either the primary was restored, or this failover drops the end of the log that the primary had at the fork.
            return new SuspectCopy(node, ballot.CoversPrimary(own) ? SurplusKind.Unknown : SurplusKind.Unobserved) { Fork = own };
        }

        if (ballot.Covers(own, node)) return null;
        if (ballot.CoversPrimary(own))
        {
            return DoubtAbout(peer, record, ballot, own) is { } doubt ? new SuspectCopy(node, doubt) { Fork = own } : null;
        }

        var surplus = record.IsAsynchronous ? SurplusKind.AcceptedLoss : SurplusKind.Unacknowledged;
        return new SuspectCopy(node, surplus) { Fork = own, WasPrimary = node == record.Primary };
    }

    /// <summary>
    /// A primary that was restored from a backup gives its new changes the numbers of the lost ones. A later comparison with it
    /// proves nothing, so a standby that has not shown its position has to compare itself with the position of this election.
    /// </summary>
    private static SurplusKind? DoubtAbout(KeeperPeer peer, DatabaseRecord record, Ballot ballot, LogPosition own)
    {
        if (record.IsBeingAdopted) return null;
        return peer switch
        {
            { IsDown: true } or { Report.Phase: KeeperPhase.Stopped } => SurplusKind.Unknown,
            { Report: null or { Phase: KeeperPhase.Starting or KeeperPhase.Failing } } => SurplusKind.Unobserved,
            { Report.Vote: { } vote } when vote.Generation == record.Generation => own.Contains(vote.Position) ? null : SurplusKind.Unknown,
            _ => ballot.MayBeRestored ? SurplusKind.Unobserved : null,
        };
    }

    private CommitRule FirstRule(KeeperView view, DatabaseRecord record)
    {
        if (record is { Members.Count: > 0, IsAsynchronous: false }) return new CommitRule(Waits: true, record.Members);
        var mode = view.Policy.Mode;
        var waits = mode == ReplicationMode.Strict || (mode == ReplicationMode.Synchronous && _firstStandbys.Count > 0);
        return new CommitRule(waits, _firstStandbys);
    }
}

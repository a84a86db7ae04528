using Mainstay.Api;
using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Hosting;
using Mainstay.Keeping.Core;

namespace Mainstay.Operations.Databases;

/// <summary>Says whether a database works and could fail over. It calls a failover possible only if the election would succeed.</summary>
internal sealed class DatabaseVerdict
{
    private readonly DatabaseFacts _facts;
    private readonly DatabaseRecord? _record;
    private readonly DatabaseNode? _primary;
    private readonly DatabasePromise _promise;
    private readonly string _name;

    public DatabaseVerdict(DatabaseFacts facts)
    {
        _facts = facts;
        _record = facts.Record;
        _name = facts.Database.Name;
        _promise = new DatabasePromise(facts);
        _primary = facts.Nodes.FirstOrDefault(node => node.Report?.Phase == KeeperPhase.Primary);
    }

    /// <summary>A sentence about a copy that is neither serving nor caught up.</summary>
    public static Message Describe(string database, DatabaseCopyView copy)
    {
        var reason = copy.Problem ?? copy.Activity switch
        {
            CopyActivity.Offline => Message.Of("database-copy-offline", "the node is offline"),
            CopyActivity.Stopped => Message.Of("database-copy-stopped", "the server is stopped"),
            CopyActivity.Starting => Message.Of("database-copy-starting", "the server is starting"),
            CopyActivity.CatchingUp =>
                Message.Of("database-copy-behind", $"it is catching up, with a lag of at least {copy.LagSeconds:seconds} s"),
            CopyActivity.Queued => Message.Of("database-copy-queued", "it waits for its turn to be rebuilt"),
            CopyActivity.Rewinding => Message.Of("database-copy-rewinding", "it undoes changes that were never acknowledged"),
            CopyActivity.Copying => Message.Of("database-copy-copying", $"it copies the primary's data ({copy.Percent ?? 0:percent}%)"),
            CopyActivity.Promoting => Message.Of("database-copy-promoting", "it is being promoted"),
            CopyActivity.Replicating => Message.Of("database-copy-unlisted", "the primary has not recorded it as a candidate yet"),
            _ => Message.Of("database-copy-waiting", "it does not replicate from a primary"),
        };
        return Message.Of("database-copy-state", $"{database:resource} on {copy.Node:node}: {reason:reason}.");
    }

    public DatabaseView View()
    {
        var (condition, verdict) = Judge();
        var database = _facts.Database;
        List<DatabaseCopyView> copies = _facts.Stored is null ? [] : [.. _facts.Nodes.Select(CopyOf)];
        return new DatabaseView(
            _name, $"{database.Server.Engine}", DatabaseParameters.WordOf(database.Policy.Mode), condition, verdict, copies)
        {
            Primary = _primary?.Name,
            WaitsFor = condition == DatabaseCondition.Waiting ? Awaited() : [],
            LosesNoCommit = condition == DatabaseCondition.Protected ? _promise.Holds : null,
            Timeline = _primary?.Report?.Survey?.Timeline,
        };
    }

    private static Message And(IEnumerable<string> nodes) => Message.Join(ListStyle.And, nodes);

    private static Message? RestartReason(ServerSurvey? survey) => survey switch
    {
        { PendingSettings: [_, ..] settings } =>
            Message.Of("database-pending-settings", $"only a restart applies the change of {And(settings):names}"),
        { RunsOldProgram: true } => Message.Of("database-pending-program", "it still runs the program of an earlier package"),
        _ => null,
    };

    private List<string> SilentMembers() => [.. (_record?.Members ?? []).Where(node => _facts.ReportOf(node)?.CanVote() != true)];

    private List<string> Awaited()
    {
        if (_facts.Stored is { IsCurrent: false }) return [.. _facts.Nodes.Where(node => !node.IsOnline).Select(node => node.Name)];
        return _record is null ? [] : [_record.Primary, .. SilentMembers()];
    }

    private (DatabaseCondition, Message) Judge()
    {
        if (_facts.Stored is not { } stored)
        {
            return (DatabaseCondition.Unknown, Message.Of(
                "database-state-hidden",
                $"The state of {_name:resource} is unknown, because only root on a member can read its record here."));
        }

        if (_facts.IsDisabled) return (DatabaseCondition.Disabled, Message.Of("database-disabled", $"{_name:resource} is disabled."));
        if (_primary is not null) return WithPrimary(_primary, stored.IsCurrent);
        var promoted = _facts.Nodes.FirstOrDefault(node => node.Report is { Score: KeeperScores.Promoted, Phase: KeeperPhase.Failing });
        if (promoted is not null) return (DatabaseCondition.Unknown, Describe(_name, CopyOf(promoted)));
        var candidates = _facts.Nodes.Where(node => node.Report?.Score is not null).Select(node => node.Name).ToList();
        if (candidates.Count > 0 && stored.IsCurrent && _record is not null)
        {
            return (DatabaseCondition.Electing, Message.Of(
                "database-electing",
                $"{_name:resource} has no primary yet. {Message.Join(ListStyle.Or, candidates):nodes} can be promoted."));
        }

        return (DatabaseCondition.Waiting, Message.Of(
            "database-waiting",
            $"{_name:resource} has no primary, because no running copy is known to be complete. {Wait(stored.IsCurrent):reason}"));
    }

    private Message Wait(bool isCurrent)
    {
        if (!isCurrent)
        {
            return Awaited() is [_, ..] absent
                ? Message.Of("database-awaits-record", $"The cluster waits for {And(absent):nodes}, which may have gone on alone.")
                : Message.Of("database-record-unconfirmed", "Too few nodes can confirm the database's record.");
        }

        if (_record is null) return Message.Of("database-record-missing", "The cluster has no record of the copies, as after a restore.");
        var awaited = _facts.Nodes.Where(node => node.Name == _record.Primary || _record.IsMember(node.Name));
        if (awaited.FirstOrDefault(node => node.Report is { Phase: KeeperPhase.Failing, Problem: not null }) is { } broken)
        {
            return Message.Of(
                "database-awaits-repair",
                $"The cluster waits for the server on {broken.Name:node}, which needs a repair: {broken.Report!.Problem!:reason}.");
        }

        return SilentMembers() is [_, ..] silent
            ? Message.Of(
                "database-awaits-either", $"The cluster waits for the last primary {_record.Primary:node}, or for {And(silent):nodes}.")
            : Message.Of("database-awaits-primary", $"The cluster waits for the last primary {_record.Primary:node}.");
    }

    private (DatabaseCondition, Message) WithPrimary(DatabaseNode primary, bool isCurrent)
    {
        if (_record is null)
        {
            return (DatabaseCondition.Unknown, Message.Of(
                "database-without-record",
                $"{_name:resource} runs on {primary.Name:node} without a record of its copies, so it cannot fail over, and its commits "
                + $"may wait. Confirm this primary with 'mainstay database promote'."));
        }

        var policy = _facts.Database.Policy;
        var mustWait = policy.Mode == ReplicationMode.Strict || _record is { Members.Count: > 0, IsAsynchronous: false };
        if (mustWait && primary.Report!.Standbys is null or [])
        {
            var blocked = Message.Of(
                "database-blocked", $"The commits of {_name:resource} on {primary.Name:node} wait, because no standby can store them.");
            var wayOut = Message.Of(
                "database-blocked-way-out", "If the other nodes will not return, confirm this primary with 'mainstay database promote'.");
            return (DatabaseCondition.Blocked, isCurrent ? blocked : Message.Join(ListStyle.Sentences, [blocked, wayOut]));
        }

        var candidates = _facts.Nodes.Where(IsCandidate).Select(node => node.Name).ToList();
        Message? obstacle = (isCurrent, SilentMembers()) switch
        {
            (false, _) => Message.Of("database-no-record-quorum", "too few nodes can confirm its record"),
            (_, [_, ..] silent) => Message.Of("database-members-silent", $"only {And(silent):nodes} may have some of its commits"),
            _ when candidates.Count == 0 => Message.Of("database-no-candidate", "no standby has caught up"),
            _ when _facts.IsUnmanaged => Message.Of("database-unmanaged", "it is unmanaged or in maintenance"),
            _ => _facts.ClusterObstacle?.Value,
        };
        if (obstacle is not null)
        {
            return (DatabaseCondition.Degraded, Message.Of(
                "database-degraded",
                $"{_name:resource} runs on {primary.Name:node}. No failover is possible now, because {obstacle:reason}."));
        }

        return (DatabaseCondition.Protected, _promise.Verdict(primary.Name, Message.Join(ListStyle.Or, candidates)));
    }

    private bool IsCandidate(DatabaseNode node) => _record?.IsMember(node.Name) == true && node.Report?.Score is not null;

    private DatabaseCopyView CopyOf(DatabaseNode node)
    {
        var lag = _primary?.Report?.LagOf(node.Name);
        var activity = node.Report?.Phase switch
        {
            _ when !node.IsOnline => CopyActivity.Offline,
            KeeperPhase.Starting => CopyActivity.Starting,
            KeeperPhase.Following when lag is not null => lag.HasCaughtUp ? CopyActivity.Replicating : CopyActivity.CatchingUp,
            KeeperPhase.Following or KeeperPhase.Waiting => CopyActivity.Waiting,
            KeeperPhase.Promoting => CopyActivity.Promoting,
            KeeperPhase.Primary => CopyActivity.Serving,
            KeeperPhase.AwaitingRebuild => CopyActivity.Queued,
            KeeperPhase.Rewinding when node.Report.Percent is null => CopyActivity.Rewinding,
            KeeperPhase.Rewinding or KeeperPhase.Copying => CopyActivity.Copying,
            KeeperPhase.Held => CopyActivity.Held,
            KeeperPhase.Failing => CopyActivity.Failing,
            _ => CopyActivity.Stopped,
        };
        var survey = node.Report?.Survey;
        var replicates = activity is CopyActivity.Replicating or CopyActivity.CatchingUp;
        var backlogs = (_primary?.Report?.Survey?.Backlogs ?? []).Concat(survey?.Backlogs ?? []);
        return new DatabaseCopyView(node.Name, activity, IsCandidate(node))
        {
            LagSeconds = replicates ? lag?.Seconds : null,
            LagBytes = replicates ? backlogs.FirstOrDefault(backlog => backlog.Node == node.Name)?.Bytes : null,
            Concerns = [.. (survey?.Concerns ?? []).Select(concern => concern.Text)],
            PendingRestart = RestartReason(survey),
            Percent = node.Report?.Percent,
            Problem = node.Report?.Problem,
            Crashes = node.Report?.Crashes ?? 0,
        };
    }
}

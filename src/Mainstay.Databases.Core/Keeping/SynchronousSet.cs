namespace Mainstay.Databases.Core.Keeping;

/// <summary>
/// Changes the members in the record and the rule of the server, in an order that is safe after every step. While the record has
/// members, the server waits, and only members can acknowledge. A set gets smaller, or its first members, only after a catch-up.
/// </summary>
internal sealed class SynchronousSet(LagMeter lags, long born)
{
    private readonly ConditionTimer _silence = new();

    /// <summary>A position of the primary from after a rule took effect.</summary>
    private (CommitRule Rule, LogPosition Position)? _mark;

    /// <summary>Whether a change waits for a standby to store the mark.</summary>
    public bool IsChanging { get; private set; }

    public KeeperStep? Next(KeeperView view, DatabaseRecord record)
    {
        IsChanging = false;
        var server = view.Server;
        if (_mark is var (rule, _) && (!server.Rule.Fulfils(rule) || server.HasForeignAcknowledger)) _mark = null;
        var isAsynchronous = view.Policy.Mode == ReplicationMode.Asynchronous;
        if (record.IsAsynchronous != isAsynchronous) return Write(record with { IsAsynchronous = isAsynchronous }, []);
        List<string> wanted = [.. view.Peers.Where(peer => IsWanted(peer, record, server.Rule)).Select(peer => peer.Node)];
        var isSilent = _silence.HasLasted(!wanted.Exists(lags.IsResponsive), view.Now, LagMeter.PatienceMs);
        if (isAsynchronous) return WithoutWaiting(view, record, wanted);
        return record.Members.Count > 0 ? WithMembers(view, record, wanted, isSilent) : WithoutMembers(view, record, wanted, isSilent);
    }

    private static KeeperStep.WriteRecord Write(DatabaseRecord record, IEnumerable<string> members) =>
        new(record with { Members = [.. members.Order(StringComparer.Ordinal)] });

    private bool IsWanted(KeeperPeer peer, DatabaseRecord record, CommitRule rule)
    {
        if (record.SuspectOf(peer.Node) is not null || record.Rebuilding == peer.Node) return false;
        var isAdmitted = record.IsMember(peer.Node) || NodeLists.Includes(rule.Standbys ?? [], [peer.Node]);

        // A report is also missing while a manager restarts, which does not disturb the server.
        if (peer.Report is not { } report) return isAdmitted && !peer.IsDown && lags.IsResponsive(peer.Node);
        return report.Phase == KeeperPhase.Following || (isAdmitted && report.CanVote());
    }

    private KeeperStep? WithMembers(KeeperView view, DatabaseRecord record, List<string> wanted, bool isSilent)
    {
        // Somebody has changed the server, so it may have acknowledged commits that no member has.
        var rule = view.Server.Rule;
        var isBroken = !rule.Waits || !NodeLists.Includes(record.Members, rule.Standbys ?? []) || view.Server.HasForeignAcknowledger;
        if (isBroken) return Write(record, []);
        if (!NodeLists.Includes(record.Members, wanted)) return Write(record, record.Members.Union(wanted, StringComparer.Ordinal));
        var phases = record.Members.Select(node => view.ReportOf(node)?.Phase).ToList();
        var givesUp = view.Policy.Mode == ReplicationMode.Strict
            ? wanted.Count == 0 && phases.Contains(KeeperPhase.AwaitingRebuild)
            : isSilent || (wanted.Count == 0 && !phases.Contains(KeeperPhase.Starting));
        if (givesUp) return Write(record, []);
        return wanted.Count == 0 ? null : MoveTo(view, record, wanted);
    }

    private KeeperStep? WithoutMembers(KeeperView view, DatabaseRecord record, List<string> wanted, bool isSilent)
    {
        var waits = view.Policy.Mode == ReplicationMode.Strict
            || wanted.Exists(lags.IsClose)
            || (view.Server.Rule.Waits && wanted.Count > 0 && !isSilent);
        return waits ? MoveTo(view, record, wanted) : Enforce(view, new CommitRule(Waits: false, wanted));
    }

    /// <summary>Changes the server, waits until one of the standbys has all earlier commits, and then changes the record.</summary>
    private KeeperStep? MoveTo(KeeperView view, DatabaseRecord record, List<string> wanted)
    {
        var rule = new CommitRule(Waits: true, wanted);
        if (Enforce(view, rule) is { } change) return change;
        if (NodeLists.AreEqual(record.Members, wanted) || view.Server.HasForeignAcknowledger)
        {
            _mark = null;
            return null;
        }

        IsChanging = wanted.Exists(lags.IsResponsive);
        if (!view.Server.IsSettled) return null;
        _mark ??= (rule, view.Server.Applied);
        var mark = _mark.Value.Position;
        return wanted.Exists(node => lags.HasStored(node, mark)) ? Write(record, wanted) : null;
    }

    private KeeperStep.SetRule? Enforce(KeeperView view, CommitRule rule)
    {
        if (view.Server.Rule.Fulfils(rule)) return null;
        _mark = null;
        return new KeeperStep.SetRule(rule);
    }

    private KeeperStep? WithoutWaiting(KeeperView view, DatabaseRecord record, List<string> wanted)
    {
        var limit = view.Policy.MaxLagSeconds * 1000L;
        var members = wanted.FindAll(
            node => record.IsMember(node) ? (lags.StoreLagMs(node) ?? view.Now - born) <= limit : lags.IsClose(node));
        return NodeLists.AreEqual(record.Members, members) ? Enforce(view, new CommitRule(Waits: false, wanted)) : Write(record, members);
    }
}

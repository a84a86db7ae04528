using System.Diagnostics;
using Mainstay.Agents.Processes;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>The upkeep that must not race with a promotion, a demotion or a new commit rule. It runs on the keeper's thread.</summary>
internal sealed class MySqlChores(LocalDatabase database, MySqlDialect dialect, SqlSession session, PeerDirectory peers)
{
    private static readonly TimeSpan s_accountInterval = TimeSpan.FromSeconds(1);

    /// <summary>Clients wait until a new primary has reported, so its upkeep begins later.</summary>
    private static readonly TimeSpan s_restAfterPromotion = TimeSpan.FromSeconds(1);

    private readonly MySqlAccounts _accounts = new(session, dialect, peers);
    private readonly ConnectionRoom _room = new(database, session);
    private readonly string _promoted = database.Keeper.Promoted;
    private readonly Chore _accountChore = new(database, "bring its accounts up to date");
    private readonly Chore _eventChore = new(database, "look after the events");
    private readonly Chore _roomChore = new(database, "make room for a standby");
    private readonly Chore _portChore = new(database, "close its extra port to other hosts");
    private readonly Chore _statementChore = new(database, "examine the server's own transactions");
    private readonly Chore _positionChore = new(database, "drop the position from before a reset of the log");
    private readonly Chore _relayChore = new(database, "note the place of the relay log");
    private readonly RelayLogPlace _relayPlace = new(database);
    private ProcessIdentity? _withRelayNote;
    private ProcessIdentity? _private;
    private int _tendedResets;
    private long _lastAccounts;
    private long _lastPromotion;

    public ScheduledEvents Events => field ??= new ScheduledEvents(database, session);

    public HarmlessStatements Statements { get; } = new(database, dialect, session);

    public void NotePromotion()
    {
        _lastPromotion = Stopwatch.GetTimestamp();
        Statements.Reset();
    }

    /// <summary>The keeper is about to drop the relay log, so the next start must not take that for a loss.</summary>
    public void ForgetRelayLog()
    {
        _relayPlace.Forget();
        _withRelayNote = null;
    }

    public void OfAnyServer()
    {
        if (!dialect.IsMariaDb || database.Process.Main == _private) return;
        _private = database.Process.Main;
        _portChore.Try(() => ReservePort.MakePrivate(database));
    }

    /// <param name="runsEvents">Whether the scheduler runs.</param>
    /// <param name="connected">The standbys that are logged in.</param>
    /// <param name="logResets">How often its binary log was reset.</param>
    public void OfPrimary(bool runsEvents, IReadOnlyList<string> connected, int logResets)
    {
        Statements.Reset();

        // Somebody may have made a standby writable.
        if (!File.Exists(_promoted) || Stopwatch.GetElapsedTime(_lastPromotion) < s_restAfterPromotion) return;
        if (dialect.IsMariaDb && logResets > _tendedResets) _positionChore.Try(() => DropOldPosition(logResets));
        var isAwaited = peers.Reports.Any(peer =>
            peer.Report?.Phase is KeeperPhase.Waiting or KeeperPhase.Following or KeeperPhase.Copying
            && !connected.Contains(peer.Node, StringComparer.Ordinal));
        _roomChore.Try(() => _room.Tend(isAwaited));
        _eventChore.Try(() => Events.Lead(runsEvents));
        TendAccounts(isPrimary: true);
    }

    /// <summary>Returns whether the server's position has changed.</summary>
    public bool OfStandby(ReplicaStatus? status, LogPosition applied)
    {
        var primary = peers.Reports.Select(peer => peer.Report).FirstOrDefault(report => report?.Phase == KeeperPhase.Primary);
        _roomChore.Try(() => _room.Tend(isNeeded: false));

        // A server that does not replicate may be a former primary whose data must stay as it is, and commits may wait for it.
        if (primary is not null && status is { IsConnected: true })
        {
            _eventChore.Try(() => Events.Follow(primary.Events));
            TendAccounts(isPrimary: false);
            if (_withRelayNote != database.Process.Main) _relayChore.Try(NoteRelayPlace);
        }

        var areDue = false;
        _statementChore.Try(() => areDue = Statements.AreDue(status, applied));

        // If this fails, so does the look. The keeper would otherwise see these transactions, and hold the copy for good.
        if (areDue) Statements.TakeBack(status);
        return areDue;
    }

    /// <summary>
    /// RESET MASTER begins the numbers again, but leaves the position that MariaDB had as a standby. A copy would get that higher
    /// number, and would refuse all later changes.
    /// </summary>
    private void DropOldPosition(int logResets)
    {
        try
        {
            session.Run("SET GLOBAL gtid_strict_mode = 0; SET GLOBAL gtid_slave_pos = ''");
        }
        finally
        {
            session.Run("SET GLOBAL gtid_strict_mode = 1");
        }

        _tendedResets = logResets;
    }

    private void NoteRelayPlace()
    {
        _relayPlace.Note(session);
        _withRelayNote = database.Process.Main;
    }

    private void TendAccounts(bool isPrimary)
    {
        if (Stopwatch.GetElapsedTime(_lastAccounts) < s_accountInterval) return;
        _lastAccounts = Stopwatch.GetTimestamp();
        _accountChore.Try(() => _accounts.Tend(isPrimary));
    }
}

using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Keeping;

namespace Mainstay.Simulator.Databases;

/// <summary>
/// A database server with the worst traits of the three real ones. It keeps a waiting commit through a crash, drops its backlog when
/// it gets another source, follows a source although it has diverged, and obeys a new rule only after a while.
/// </summary>
internal sealed class ModelServer(ModelHost host, DatabaseWorld world)
{
    private readonly List<LogPosition> _waiting = [];
    private CommitRule _rule = new(Waits: false, []);
    private CommitRule _obeyed = new(Waits: false, []);
    private string _origin = "";
    private ulong _lastNumber;
    private bool _knowsReceived;
    private bool _isRestored;
    private bool _isWrittenSinceStart;
    private bool _hasCommittedSinceStart;
    private bool _hasSource;

    /// <summary>The chance in percent that the server receives something in a tick.</summary>
    private int _speed;

    public ServerState State { get; set; }

    public LogPosition Received { get; private set; } = LogPosition.Empty;

    public LogPosition Applied { get; private set; } = LogPosition.Empty;

    public ReplicationSource? Source { get; private set; }

    public bool IsFrozen { get; set; }

    public bool IsPortBlocked { get; set; }

    public bool IsApplierHeld { get; set; }

    /// <summary>Whether the other servers have dropped the log that this one needs.</summary>
    public bool IsOutOfReach { get; set; }

    /// <summary>Whether an administrator has switched the waiting off, which suspends the promise.</summary>
    public bool IsTamperedWith { get; private set; }

    /// <summary>Whether it has changes whose numbers a restored primary uses again. No position shows that.</summary>
    public bool HasLostChanges { get; private set; }

    /// <summary>Whether a client has written on it without a trace in its position.</summary>
    public bool HasHiddenWrite { get; private set; }

    /// <summary>Whether a local write has the number of a commit that it lacks.</summary>
    public bool HasReusedNumber { get; private set; }

    /// <summary>What it can prove about its data in the moment in which a rebuild stops it.</summary>
    public LogPosition? FinalPosition => world.CanHideWrites && (_isWrittenSinceStart || !Answers) ? null : Applied;

    public int WaitingCommits => _waiting.Count;

    private bool Answers => State is ServerState.ReadOnly or ServerState.Writable && !IsFrozen;

    private ModelServer? Upstream =>
        Source is { } source && world[source.Node].Server is var other && Reaches(other) && !IsOutOfReach ? other : null;

    private IEnumerable<ModelHost> Standbys =>
        world.Hosts.Where(other => other.Server.Source is { Acknowledges: true } && other.Server.Upstream == this);

    public bool Reaches(ModelServer other) => other.Answers && !IsFrozen && !IsPortBlocked && !other.IsPortBlocked;

    public ServerFacts Observe() => IsFrozen ? new ServerFacts(ServerState.Silent) : new ServerFacts(State)
    {
        Applied = Applied,
        Received = _knowsReceived ? Received : null,
        Source = Source,
        IsReceiving = Upstream is not null,
        CanHideWrites = world.CanHideWrites,
        CanReuseNumbers = world.CanHideWrites,
        IsUnwrittenSinceStart = !_isWrittenSinceStart && !_hasSource,
        HasCommittedSinceStart = world.CanHideWrites && _hasCommittedSinceStart && !_hasSource,
        Rule = _rule,
        IsSettled = ReferenceEquals(_rule, _obeyed),
        Links = State == ServerState.Writable ? [.. Standbys.Select(other => other.Server.Link())] : [],
    };

    public void Start()
    {
        State = ServerState.Starting;
        _isWrittenSinceStart = false;
        _hasCommittedSinceStart = false;
    }

    public void Kill()
    {
        State = ServerState.Stopped;
        Source = null;
        IsFrozen = false;
        IsApplierHeld = false;
        _knowsReceived = false;
        _waiting.Clear();
    }

    public void Detach(bool hurries)
    {
        Source = null;
        IsApplierHeld &= !hurries;
    }

    public void Follow(ReplicationSource source)
    {
        Received = Applied;
        Source = source;
        _hasSource = true;
        _speed = world.Pick([20, 70, 90]);
    }

    public void Promote(CommitRule rule)
    {
        Received = Applied;
        State = ServerState.Writable;
        _hasSource = false;
        _isWrittenSinceStart = true;
        _hasCommittedSinceStart = true;

        // On a primary, such a write counts as one that has opted out of the promise.
        HasHiddenWrite = false;
        ChooseNumbers();
        SetRule(rule);
        _obeyed = rule;
        IsTamperedWith = false;
    }

    public void SetRule(CommitRule rule) => _rule = rule;

    public void SwitchWaitingOff()
    {
        _rule = _rule with { Waits = false };
        _obeyed = _rule;
        IsTamperedWith = true;
    }

    public void Demote()
    {
        if (world.Mutation == DatabaseMutation.ReleasesCommits) _waiting.ForEach(world.Checker.Acknowledge);
        if (_waiting.Count > 0 || !Answers || world.Chance(50)) Kill();
        else State = ServerState.ReadOnly;
    }

    public void Replace(LogPosition data)
    {
        Received = data;
        Applied = data;
        IsOutOfReach = false;
        HasLostChanges = false;
    }

    public void Restore(LogPosition backup)
    {
        Replace(backup);
        _isRestored = true;
    }

    /// <summary>Adds a change that no primary has made.</summary>
    public LogPosition WriteErrantly() => Append(new LogRange(world.NewOrigin(), 1, 1));

    public void WriteHidden()
    {
        HasHiddenWrite = true;
        _isWrittenSinceStart = true;
    }

    /// <summary>Writes on a former primary under its next number, if a start has dropped the commit with that number.</summary>
    public void ReuseNumber(LogPosition fork)
    {
        var next = Applied.Ranges.FirstOrDefault(range => range.Origin == _origin).Last + 1;
        var change = new LogRange(_origin, next, next);
        if (_hasSource || next == 1 || !fork.Contains(new LogPosition([change]))) return;
        Append(change);
        WriteHidden();
        HasReusedNumber = true;
        _hasCommittedSinceStart = true;
    }

    public void ForgetLocalWrites()
    {
        HasHiddenWrite = false;
        HasReusedNumber = false;
    }

    public void Commit()
    {
        if (State != ServerState.Writable || IsFrozen) return;
        _lastNumber++;
        _waiting.Add(Append(new LogRange(_origin, _lastNumber, _lastNumber)));
    }

    public void Advance()
    {
        if (IsFrozen) return;
        if (State == ServerState.Starting && world.Chance(40)) FinishStart();
        if (State == ServerState.Writable) Acknowledge();
        if (State != ServerState.ReadOnly) return;
        if (Upstream is { } upstream && world.Chance(_speed)) Received = Approach(Received, upstream.Applied);
        if (!IsApplierHeld && world.Chance(70)) Applied = Approach(Applied, Received);
        _knowsReceived |= Applied.Contains(Received);
    }

    private StandbyLink Link() => new(host.Name, Received, Applied, Received.Count);

    private void ChooseNumbers()
    {
        if (_isRestored && Applied.Ranges is [.., var last] && last.Origin == _origin)
        {
            _lastNumber = last.Last;
            foreach (var other in world.Hosts) other.Server.HasLostChanges = !Applied.Contains(other.Server.Received);
        }
        else
        {
            _origin = world.NewOrigin();
            _lastNumber = 0;
        }

        _isRestored = false;
    }

    private void FinishStart()
    {
        State = ServerState.ReadOnly;
        if (world.Mutation == DatabaseMutation.StartsWritable && _origin.Length > 0) Promote(_rule);
    }

    private LogPosition Append(LogRange range)
    {
        var change = new LogPosition([range]);
        Received = Received.Union(change);
        Applied = Applied.Union(change);
        return change;
    }

    /// <summary>Takes the next changes of a position, in the order in which they were made.</summary>
    private LogPosition Approach(LogPosition own, LogPosition goal)
    {
        if (own.Contains(goal)) return own;
        if (world.Chance(70)) return goal.Contains(own) ? goal : own.Union(goal);
        var lacking = goal.Ranges.First(range => !own.Contains(new LogPosition([range])));
        var next = own.Ranges.FirstOrDefault(range => range.Origin == lacking.Origin).Last + 1;
        return own.Union(new LogPosition([lacking with { Last = next }]));
    }

    private void Acknowledge()
    {
        if (world.Chance(50)) _obeyed = _rule;
        if (IsTamperedWith && _obeyed.Waits) IsTamperedWith = false;
        if (_waiting.Count == 0) return;
        var names = (_obeyed.Standbys ?? []).Take(world.Mutation == DatabaseMutation.WaitsForOneName ? 1 : int.MaxValue);
        var hearsAll = world.Mutation == DatabaseMutation.ServerBeforeRecord;
        var heard = Standbys.Where(other => hearsAll || names.Contains(other.Name, StringComparer.Ordinal)).ToList();
        var waits = _obeyed.Waits && !(world.Mutation == DatabaseMutation.DegradesWithoutRecord && world.Chance(5));
        while (_waiting is [var commit, ..] && (!waits || heard.Exists(other => other.Server.Received.Contains(commit))))
        {
            if (!IsTamperedWith) world.Checker.Acknowledge(commit);
            _waiting.RemoveAt(0);
        }
    }
}

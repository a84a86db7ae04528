using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Keeping;
using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Databases;

/// <summary>Checks the promises to the clients against the true data of all servers.</summary>
internal sealed class DatabaseChecker(DatabaseWorld world)
{
    /// <summary>Changes that no primary has, and that nobody may destroy: errant writes, and commits whose loss was accepted.</summary>
    private readonly List<LogPosition> _precious = [];
    private readonly List<LogPosition> _commits = [];
    private LogPosition _promised = LogPosition.Empty;
    private ModelHost? _lastPrimary;

    /// <summary>A loss can show in the record at every tick, and then at the promotion. It counts once.</summary>
    private bool _isLossCounted;
    private bool _hadSeveralRebuilds;

    public string? Violation { get; private set; }

    /// <summary>The promotions of another node than the last primary.</summary>
    public int Failovers { get; private set; }

    /// <summary>How often a node has given up data.</summary>
    public int Destructions { get; private set; }

    /// <summary>Why the next promotion may lack acknowledged commits. Null if it must have all.</summary>
    public Excuse? LossExcuse { get; set; }

    /// <summary>The excuse that the mode of replication gives for every promotion, or null.</summary>
    public Excuse? LossExcuseOfMode => world.Policy.Mode == ReplicationMode.Asynchronous ? Excuses.AsynchronousLoss : null;

    /// <summary>What the checks have let pass.</summary>
    public ExcuseCounts Excused { get; } = new();

    /// <summary>Counts a harm that has happened, and that an excuse lets pass.</summary>
    public void LetPass(Excuse excuse, string harm)
    {
        world.Log($"EXCUSED {excuse.Name}: {harm}");
        Excused.Add(excuse);
    }

    public void Require(bool condition, string violation)
    {
        if (!condition) Violation ??= violation;
    }

    public void Acknowledge(LogPosition commit)
    {
        _commits.Add(commit);
        _promised = _promised.Union(commit);
    }

    public void NoteErrantWrite(LogPosition change) => _precious.Add(change);

    public void NotePromotion(ModelHost host)
    {
        if (_lastPrimary is not null && _lastPrimary != host) Failovers++;
        _lastPrimary = host;
        var data = host.Server.Applied;
        if (!data.Contains(_promised))
        {
            NoteLoss($"{host.Name} is promoted with {data}, but clients have seen {_promised} succeed");

            // A restore may have erased the only copy of a commit. Its number will then belong to another change.
            var dropped = _commits.Where(commit => !data.Contains(commit));
            _precious.AddRange(dropped.Where(commit => world.Hosts.Exists(other => other.Server.Received.Contains(commit))));
            _commits.RemoveAll(commit => !data.Contains(commit));
            _promised = new LogPosition(_commits.SelectMany(commit => commit.Ranges));
        }

        if (LossExcuse is not null) LossExcuse = LossExcuseOfMode;
        _isLossCounted = false;
    }

    public void NoteDestruction(ModelHost host, bool keepsData)
    {
        Destructions++;
        var others = world.Hosts.FindAll(other => other != host);
        Require(others.Exists(other => other.Server.Received.Contains(_promised)), $"{host.Name} replaces the last complete copy");
        var own = _precious.FindAll(host.Server.Received.Contains);
        var existElsewhere = own.TrueForAll(change => others.Exists(other => other.Server.Received.Contains(change)));
        if (keepsData) _precious.RemoveAll(own.Contains);
        else Require(existElsewhere, $"{host.Name} destroys changes that only it has");
    }

    public void Check()
    {
        Require(world.Hosts.Count(host => host.Server.State == ServerState.Writable) <= 1, "two servers accept writes");
        CheckRebuilds();
        if (world.Hosts.Find(host => host.Server.HasLostChanges && world.Record.IsMember(host.Name)) is { } diverged)
        {
            Violation ??= $"{diverged.Name} is a member, although it has changes that the restored primary has lost";
        }

        if (world.Hosts.Find(host => host.Server.HasReusedNumber && world.Record.IsMember(host.Name)) is { } written)
        {
            Violation ??= $"{written.Name} is a member, although a local write has taken the number of a commit";
        }

        if (world.Record is not { Members.Count: > 0, IsAsynchronous: false } record) return;

        // A member whose data was replaced never votes, so an election then needs the primary.
        if (record.Members.Any(node => world[node].Copy == CopyState.Replaced || world[node].Server.Received.Contains(_promised))) return;
        NoteLoss($"clients have seen {_promised} succeed, but none of the members {string.Join(", ", record.Members)} has that");
    }

    private void NoteLoss(string harm)
    {
        if (LossExcuse is null)
        {
            Violation ??= harm;
        }
        else if (!_isLossCounted)
        {
            _isLossCounted = true;
            LetPass(LossExcuse, harm);
        }
    }

    private void CheckRebuilds()
    {
        const string Harm = "two nodes rebuild at once";
        var areSeveral = world.Hosts.Count(host => host.Keeper is { IsRebuilding: true }) > 1;
        Require(!areSeveral || world.HasForced, Harm);
        if (areSeveral && world.HasForced && !_hadSeveralRebuilds) LetPass(Excuses.RebuildsAfterForce, Harm);
        _hadSeveralRebuilds = areSeveral;
    }
}

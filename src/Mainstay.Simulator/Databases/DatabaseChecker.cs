using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Keeping;

namespace Mainstay.Simulator.Databases;

/// <summary>Checks the promises to the clients against the true data of all servers.</summary>
internal sealed class DatabaseChecker(DatabaseWorld world)
{
    /// <summary>Changes that no primary has, and that nobody may destroy: errant writes, and commits whose loss was accepted.</summary>
    private readonly List<LogPosition> _precious = [];
    private readonly List<LogPosition> _commits = [];
    private LogPosition _promised = LogPosition.Empty;
    private ModelHost? _lastPrimary;

    public string? Violation { get; private set; }

    /// <summary>The promotions of another node than the last primary.</summary>
    public int Failovers { get; private set; }

    /// <summary>How often a node has given up data.</summary>
    public int Destructions { get; private set; }

    /// <summary>Whether the next promotion may lack acknowledged commits.</summary>
    public bool AcceptsLoss { get; set; }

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
            Require(AcceptsLoss, $"{host.Name} is promoted with {data}, but clients have seen {_promised} succeed");

            // A restore may have erased the only copy of a commit. Its number will then belong to another change.
            var dropped = _commits.Where(commit => !data.Contains(commit));
            _precious.AddRange(dropped.Where(commit => world.Hosts.Exists(other => other.Server.Received.Contains(commit))));
            _commits.RemoveAll(commit => !data.Contains(commit));
            _promised = new LogPosition(_commits.SelectMany(commit => commit.Ranges));
        }

        AcceptsLoss &= world.Policy.Mode == ReplicationMode.Asynchronous;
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
        Require(world.Hosts.Count(host => host.Keeper is { IsRebuilding: true }) <= 1 || world.HasForced, "two nodes rebuild at once");
        if (world.Hosts.Find(host => host.Server.HasLostChanges && world.Record.IsMember(host.Name)) is { } diverged)
        {
            Violation ??= $"{diverged.Name} is a member, although it has changes that the restored primary has lost";
        }

        if (world.Record is not { Members.Count: > 0, IsAsynchronous: false } record || AcceptsLoss) return;
        if (record.Members.Any(node => world[node].Server.Received.Contains(_promised))) return;
        Violation ??= $"clients have seen {_promised} succeed, but none of the members {string.Join(", ", record.Members)} has that";
    }
}

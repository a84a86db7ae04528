using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Keeping;
using Mainstay.Keeping.Core;
using Mainstay.Manager.Core.Records;

namespace Mainstay.Simulator.Databases;

/// <summary>A cluster with one database, in virtual time.</summary>
internal sealed class DatabaseWorld
{
    private const string RecordName = "database";

    private readonly Prng _random;
    private readonly TextWriter? _trace;

    /// <summary>Every record that was proposed. The replicas store an index into this list.</summary>
    private readonly List<DatabaseRecord> _records = [];
    private long _newestVersion;
    private int _origins;

    public DatabaseWorld(ulong seed, DatabaseMutation mutation, TextWriter? trace)
    {
        _random = new Prng(seed, stream: 0);
        _trace = trace;
        Mutation = mutation;
        Ring = new RecordRing(Pick([2, 2, 2, 3, 3, 3, 3, 3, 4, 5]), _random);
        Hosts = Ring.Members.ConvertAll(member => new ModelHost(member, this));
        Policy = DatabasePolicy.Default with { Mode = Chance(60) ? ReplicationMode.Synchronous : Pick(Enum.GetValues<ReplicationMode>()) };
        CanHideWrites = seed % 2 == 0;
        Manager = new ModelManager(this);
        Checker = new DatabaseChecker(this);
        Checker.LossExcuse = Checker.LossExcuseOfMode;
        Faults = new DatabaseFaults(this);
        Record = DatabaseRecord.First(Hosts[0].Name);
        _records.Add(Record);
        var snapshot = new RecordSnapshot(
            Term: 1, Sequence: 1, Ring.Members.ConvertAll(member => member.Id), [new(RecordName, Version: 1, "0")]);
        FirstFile = RecordFile.Empty with { Promised = 1, Snapshot = snapshot };
        foreach (var member in Ring.Members) member.Disk = FirstFile;
        Hosts[0].Copy = CopyState.Complete;
    }

    public DatabaseMutation Mutation { get; }

    public DatabasePolicy Policy { get; }

    /// <summary>Whether the servers let a privileged client write on a standby unseen, as MariaDB does.</summary>
    public bool CanHideWrites { get; }

    public RecordRing Ring { get; }

    public RecordFile FirstFile { get; }

    public List<ModelHost> Hosts { get; }

    public ModelManager Manager { get; }

    public DatabaseChecker Checker { get; }

    public DatabaseFaults Faults { get; }

    public long Now { get; private set; }

    public bool IsStormy { get; set; }

    public bool HasForced { get; set; }

    /// <summary>The newest record that any node has seen confirmed.</summary>
    public DatabaseRecord Record { get; private set; }

    public ModelHost? Primary => Hosts.Find(host => host.Server.State == ServerState.Writable);

    /// <summary>Whether all other nodes are members that follow the primary, and have nothing that it lacks.</summary>
    public bool IsWhole => Primary is { Report.Phase: KeeperPhase.Primary } primary
        && Record is { Successor: null, Candidate: null, Orders: [] } && Record.Members.Count == Hosts.Count - 1
        && Hosts.TrueForAll(host => host.Report?.Score is not null && !host.HasFailed
            && (host == primary || (host.Server.Observe().IsReceiving && primary.Server.Applied.Contains(host.Server.Received))));

    public ModelHost this[string name] => Hosts[name[1] - '1'];

    public bool Chance(int percent) => _random.Below(100) < percent;

    public T Pick<T>(IReadOnlyList<T> items) => items[_random.Below(items.Count)];

    public void Log(string text) => _trace?.WriteLine($"{Now,8} {text}");

    public string NewOrigin()
    {
        _origins++;
        return $"o{_origins:000}";
    }

    public List<KeeperPeer> PeersOf(ModelHost host) =>
    [
        .. from peer in Hosts
           where peer != host
           select new KeeperPeer(peer.Name, host.IsOnline && peer.IsOnline ? peer.Report : null, IsDown: !peer.IsOnline && !peer.IsUnclean),
    ];

    public (DatabaseRecord? Record, long Version) Read(ModelHost host) =>
        host.Member.Replica?.Current?.Entries[0] is { } entry ? (_records[int.Parse(entry.Value)], entry.Version) : (null, 0);

    /// <summary>Proposes a record, and returns the number of the request.</summary>
    public long Write(ModelHost host, long version, DatabaseRecord record)
    {
        var request = _records.Count;
        _records.Add(record);
        if (host.Member.Replica is { } replica) replica.Write(request, RecordName, version, $"{request}");
        else host.Member.Replies[request] = RecordOutcome.Unknown;
        return request;
    }

    /// <summary>Changes the record as a command does. A null result leaves it alone.</summary>
    public void Change(ModelHost host, Func<DatabaseRecord, DatabaseRecord?> change)
    {
        if (Read(host) is ({ } record, var version) && change(record) is { } next) Write(host, version, next);
    }

    public void Tick()
    {
        const int WaitingCommitsMax = 4;
        Now += _random.Between(20, 400);
        Ring.Advance(_random.Below(Hosts.Count * Hosts.Count * 12));
        Manager.Advance();
        foreach (var host in Hosts)
        {
            if (host.Server.WaitingCommits < WaitingCommitsMax && Chance(40)) host.Server.Commit();
            host.Server.Advance();
            NoteRecord(host);
            Faults.MayWriteOnFormerPrimary(host);
            if (Chance(85)) host.Keeper?.Advance();
        }

        Checker.Check();
    }

    private void NoteRecord(ModelHost host)
    {
        if (Read(host) is not ({ } record, var version) || version < _newestVersion) return;
        Checker.Require(version > _newestVersion || ReferenceEquals(record, Record), "one version of the record has two values");
        if (version > _newestVersion) _trace?.WriteLine($"{Now,8} record {DatabaseJson.Write(record)}");
        _newestVersion = version;
        Record = record;
    }
}

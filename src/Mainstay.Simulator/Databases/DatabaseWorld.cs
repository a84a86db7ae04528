using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Keeping;
using Mainstay.Keeping.Core;
using Mainstay.Manager.Core.Records;

namespace Mainstay.Simulator.Databases;

/// <summary>A cluster with one database, in virtual time.</summary>
internal sealed class DatabaseWorld
{
    private readonly Prng _random;
    private readonly TextWriter? _trace;
    private readonly RingRecord<DatabaseRecord> _record;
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
        _record = new RingRecord<DatabaseRecord>(Ring, DatabaseRecord.First(Hosts[0].Name));
        Hosts[0].Copy = CopyState.Complete;
    }

    public DatabaseMutation Mutation { get; }

    public DatabasePolicy Policy { get; }

    /// <summary>Whether the servers let a privileged client write on a standby unseen, as MariaDB does.</summary>
    public bool CanHideWrites { get; }

    public RecordRing Ring { get; }

    public RecordFile FirstFile => _record.FirstFile;

    public List<ModelHost> Hosts { get; }

    public ModelManager Manager { get; }

    public DatabaseChecker Checker { get; }

    public DatabaseFaults Faults { get; }

    public long Now { get; private set; }

    public bool IsStormy { get; set; }

    public bool HasForced { get; set; }

    /// <summary>The newest record that any node has seen confirmed.</summary>
    public DatabaseRecord Record => _record.Newest;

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

    public (DatabaseRecord? Record, long Version) Read(ModelHost host) => _record.Read(host.Member);

    public long Write(ModelHost host, long version, DatabaseRecord record) => _record.Write(host.Member, version, record);

    public void Change(ModelHost host, Func<DatabaseRecord, DatabaseRecord?> change) => _record.Change(host.Member, change);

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
        var version = _record.NewestVersion;
        Checker.Require(_record.Note(host.Member), "one version of the record has two values");
        if (_record.NewestVersion > version) _trace?.WriteLine($"{Now,8} record {DatabaseJson.Write(Record)}");
    }
}

using System.Runtime.CompilerServices;
using Mainstay.Keeping.Core;
using Mainstay.Simulator.Databases;
using Mainstay.Volumes.Core;
using Mainstay.Volumes.Core.Keeping;

namespace Mainstay.Simulator.Volumes;

/// <summary>A cluster with one volume, in virtual time.</summary>
internal sealed class VolumeWorld
{
    private readonly Prng _random;
    private readonly TextWriter? _trace;
    private int _lastId = GenerationIds.Blank;

    public VolumeWorld(ulong seed, VolumeMutation mutation, TextWriter? trace)
    {
        _random = new Prng(seed, stream: 0);
        _trace = trace;
        Mutation = mutation;
        Ring = new RecordRing(Pick([2, 2, 3]), _random);
        Hosts = Ring.Members.ConvertAll(member => new MirrorHost(member, this));
        Copies = Hosts[..2];
        var backing = new VolumeBacking(BackingKind.VolumeGroup, "vg0");
        var copies = Copies.ConvertAll(host => new VolumeCopy(host.Name, backing, $"192.0.2.{host.Member.Id}"));
        Settings = new VolumeSettings("volume", copies[0], copies[1], Minor: 0, Port: 7789, "ext4", "/srv/data") { HangSeconds = 10 };
        Record = new RingRecord<VolumeRecord>(Ring, VolumeRecord.First(Settings, Pick(Copies).Name));
        Replication = new ModelReplication(Copies[0].Drbd, Copies[1].Drbd, this);
        Manager = new ModelVolumeManager(this, hasArbiter: Chance(50));
        Checker = new VolumeChecker(this);
        Faults = new VolumeFaults(this);
        Administrator = new VolumeAdministrator(this);
    }

    public VolumeMutation Mutation { get; }

    public VolumeSettings Settings { get; }

    public RecordRing Ring { get; }

    public RingRecord<VolumeRecord> Record { get; }

    public List<MirrorHost> Hosts { get; }

    /// <summary>The two hosts with a copy.</summary>
    public List<MirrorHost> Copies { get; }

    public ModelReplication Replication { get; }

    public ModelVolumeManager Manager { get; }

    public VolumeChecker Checker { get; }

    public VolumeFaults Faults { get; }

    public VolumeAdministrator Administrator { get; }

    public long Now { get; private set; }

    public bool IsStormy { get; set; }

    public bool IsTracing => _trace is not null;

    /// <summary>How many blocks the service writes. A block that is left alone keeps a fault visible.</summary>
    public int BlocksInUse { get; set; } = ModelDisk.Size;

    public MirrorHost? Primary => Copies.Find(host => host.Agent.IsMounted);

    /// <summary>Whether the volume is mounted and mirrored, and either node could be promoted.</summary>
    public bool IsWhole => Replication.IsIdle && Primary is { Agent.IsBusy: false, Report.Phase: KeeperPhase.Primary } primary
        && Record.Newest is { Mode: VolumeMode.Mirrored, Successor: null, Verifying: null, Builds: [] } record
        && record.Primary == primary.Name && IsProven(primary, record) && IsProven(primary.Peer, record);

    public bool Chance(int percent) => _random.Below(100) < percent;

    public int Below(int bound) => _random.Below(bound);

    public T Pick<T>(IReadOnlyList<T> items) => items[_random.Below(items.Count)];

    /// <summary>A number for a write, a generation or a keeper. Each is higher than all before.</summary>
    public int NewId() => ++_lastId;

    public void Log([InterpolatedStringHandlerArgument("")] ref TraceLine line) => _trace?.WriteLine($"{Now,8} {line.ToText()}");

    public VolumePeer PeerOf(MirrorHost host)
    {
        var peer = host.Peer;
        var isMember = host is { IsOnline: true, Member.Replica: not null };
        return new VolumePeer(peer.Name, isMember ? peer.Report : null, IsDown: isMember && !peer.IsOnline && !peer.IsUnclean);
    }

    /// <summary>Lets up to <paramref name="longestMs"/> pass.</summary>
    public void Tick(long longestMs)
    {
        Now += _random.Between(20, longestMs);
        Ring.Advance(_random.Below(Hosts.Count * Hosts.Count * 8));
        Hosts.ForEach(NoteRecord);
        Manager.Advance();
        Replication.Advance();
        foreach (var host in Copies)
        {
            if (host.HasPower) Advance(host);
        }

        Checker.Check();
    }

    private static bool IsProven(MirrorHost host, VolumeRecord record) =>
        host is { Drbd.State: DiskState.UpToDate, IsUnclean: false, Report.Score: not null, Published.Score: not null, LateWrite: null }
        && host.Keeper?.ValidToken is { } token && record.TokenOf(host.Name) == token;

    private void Advance(MirrorHost host)
    {
        host.Agent.Advance();
        if (host.IsUsedByHand && Chance(35)) host.Drbd.StartWrite(Below(BlocksInUse));
        host.Drbd.Advance();
        host.Keeper?.Advance();
        if (host is { IsOnline: true, Member.Replica: not null } && Chance(IsStormy ? 50 : 90)) host.Report = host.Published;
        if (host.LateWrite is not var (record, version) || !Chance(8)) return;
        host.LateWrite = null;
        Record.Write(host.Member, version, record);
    }

    private void NoteRecord(MirrorHost host)
    {
        var version = Record.NewestVersion;
        Checker.Require(Record.Note(host.Member), $"one version of the record has two values");
        if (Record.NewestVersion == version) return;
        Log($"record {VolumeJson.Write(Record.Newest)}");
        Administrator.NoteRecord(Record.Newest);
    }
}

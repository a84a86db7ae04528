using Mainstay.Manager.Core.Records;

namespace Mainstay.Simulator.Databases;

/// <summary>One record on a <see cref="RecordRing"/>.</summary>
internal sealed class RingRecord<T>
    where T : class
{
    private const string Name = "record";

    /// <summary>Every value that was proposed. The replicas store an index into this list.</summary>
    private readonly List<T> _values = [];

    public RingRecord(RecordRing ring, T first)
    {
        _values.Add(first);
        Newest = first;
        var snapshot = new RecordSnapshot(Term: 1, Sequence: 1, ring.Members.ConvertAll(member => member.Id), [new(Name, Version: 1, "0")]);
        FirstFile = RecordFile.Empty with { Promised = 1, Snapshot = snapshot };
        foreach (var member in ring.Members) member.Disk = FirstFile;
    }

    public RecordFile FirstFile { get; }

    /// <summary>The newest value that any node has seen confirmed.</summary>
    public T Newest { get; private set; }

    public long NewestVersion { get; private set; }

    public (T? Record, long Version) Read(RecordRing.Member member) =>
        member.Replica?.Current?.Entries[0] is { } entry ? (_values[int.Parse(entry.Value)], entry.Version) : (null, 0);

    /// <summary>Proposes a value, and returns the number of the request.</summary>
    public long Write(RecordRing.Member member, long version, T value)
    {
        var request = _values.Count;
        _values.Add(value);
        if (member.Replica is { } replica) replica.Write(request, Name, version, $"{request}");
        else member.Replies[request] = RecordOutcome.Unknown;
        return request;
    }

    /// <summary>Changes the record as a command does. A null result leaves it alone.</summary>
    public void Change(RecordRing.Member member, Func<T, T?> change)
    {
        if (Read(member) is ({ } value, var version) && change(value) is { } next) Write(member, version, next);
    }

    /// <summary>Takes note of what a node reads. Returns false if one version has two values.</summary>
    public bool Note(RecordRing.Member member)
    {
        if (Read(member) is not ({ } value, var version) || version < NewestVersion) return true;
        var agrees = version > NewestVersion || ReferenceEquals(value, Newest);
        NewestVersion = version;
        Newest = value;
        return agrees;
    }
}

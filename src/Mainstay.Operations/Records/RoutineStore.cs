using System.Text.Json;
using System.Xml.Linq;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Records;

/// <summary>
/// Keeps the latest routine in a cluster property, which managers of all releases replicate and store. The manager
/// refuses a write that is based on an older configuration, so the property is also the lock between administrators.
/// </summary>
/// <param name="source">The CIB.</param>
/// <param name="readKey">Reads the key that seals a routine. It returns null if this host has none.</param>
public sealed class RoutineStore(CibSource source, Func<Guid, byte[]?> readKey)
{
    private const string Property = ReservedRecords.RoutineProperty;

    /// <summary>The latest routine in a CIB, or null. Its seal is not checked.</summary>
    /// <exception cref="CommandFailure">The record is damaged, or has a later format.</exception>
    public static RoutineRecord? Read(XDocument cib)
    {
        if (RoutineEdits.Property(cib, Property) is not { } text) return null;
        return Parse(text) ?? throw CommandFailure.Of(
            "routine-record-unreadable",
            $"the cluster property {Property:name} is damaged or comes from a later release: use a node with that "
            + $"release, or remove it with 'crm_attribute --name {Property:_} --delete'");
    }

    /// <summary>The latest routine, or null.</summary>
    public RoutineRecord? Read() => Authenticate(source.Read());

    /// <summary>Writes a new record, and what the function has changed in the CIB, in one change.</summary>
    internal RoutineRecord Change(Func<RoutineRecord?, XDocument, RoutineRecord> change) => CibSource.RetryOvertaken(_ =>
    {
        var before = source.Read();
        var after = new XDocument(before);
        var record = change(Authenticate(before), after);
        var json = JsonSerializer.Serialize(record, RoutineJson.Default.RoutineRecord);
        RoutineEdits.SetProperty(after, Property, record.Key is null ? json : RoutineSeal.Add(json, record.Key));
        source.Write(before, after);
        return record;
    });

    private RoutineRecord? Authenticate(XDocument cib)
    {
        var record = Read(cib);
        if (record is null || readKey(record.Id) is not { } key) return record;
        return RoutineSeal.IsIntact(RoutineEdits.Property(cib, Property)!, key) ? record with { Key = key } : record;
    }

    private static RoutineRecord? Parse(string text)
    {
        try
        {
            var record = JsonSerializer.Deserialize(text, RoutineJson.Default.RoutineRecord);
            return record is { Format: RoutineRecord.PresentFormat } && RoutineLimits.AreKept(record) ? record : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

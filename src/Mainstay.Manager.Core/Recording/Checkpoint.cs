using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Mainstay.Leases;

namespace Mainstay.Manager.Core;

/// <summary>
/// The fields of a core as JSON, by name. One list of fields serves for saving and for restoring, so that the two cannot drift apart. A
/// field that another release did not save, or saved in another form, keeps the value of a new core.
/// </summary>
/// <param name="fields">The fields saved so far, or the fields to restore.</param>
/// <param name="isRestoring">True to restore, and false to save.</param>
/// <param name="prefix">The part of the core that the fields belong to.</param>
internal sealed class Checkpoint(IDictionary<string, string[]> fields, bool isRestoring, string prefix = "")
{
    public bool IsRestoring => isRestoring;

    /// <summary>Returns a checkpoint for the fields of one part of the core.</summary>
    public Checkpoint Of(string part) => new(fields, isRestoring, $"{prefix}{part}.");

    /// <summary>Saves or restores a value.</summary>
    public void Keep<T>(ref T value, [CallerArgumentExpression(nameof(value))] string name = "") => value = Pass(value, name);

    /// <summary>
    /// Saves a value and returns it, or returns the restored value. Use this for properties and other expressions.
    /// </summary>
    public T Pass<T>(T value, [CallerArgumentExpression(nameof(value))] string name = "")
    {
        List<T> items = [value];
        Keep(items, name);
        return items is [var only] ? only : value;
    }

    /// <summary>Saves or restores the items of a collection in place, so that it keeps its comparer.</summary>
    public void Keep<T>(ICollection<T> items, [CallerArgumentExpression(nameof(items))] string name = "")
    {
        var type = CheckpointJson.Default.GetTypeInfo(typeof(T)) as JsonTypeInfo<T>
            ?? throw new InvalidOperationException($"{nameof(CheckpointJson)} does not list {typeof(T)}, the type of {name}");
        if (!isRestoring)
        {
            fields.Add(prefix + name, [.. items.Select(item => JsonSerializer.Serialize(item, type))]);
        }
        else if (fields.TryGetValue(prefix + name, out var saved) && TryRead(saved, type) is { } restored)
        {
            items.Clear();
            foreach (var item in restored) items.Add(item);
        }
    }

    /// <summary>Saves or restores a map.</summary>
    public void Keep<TKey, TValue>(SortedDictionary<TKey, TValue> map, [CallerArgumentExpression(nameof(map))] string name = "")
        where TKey : notnull
    {
        var keys = map.Keys.ToList();
        var values = map.Values.ToList();
        Keep(keys, name + ".keys");
        Keep(values, name + ".values");
        if (!isRestoring) return;
        map.Clear();
        foreach (var (key, value) in keys.Zip(values)) map[key] = value;
    }

    private static List<T>? TryRead<T>(string[] saved, JsonTypeInfo<T> type)
    {
        try
        {
            return [.. saved.Select(item => JsonSerializer.Deserialize(item, type)!)];
        }
        catch (Exception exception) when (exception is JsonException or NotSupportedException)
        {
            // The replay shows a difference wherever the field matters.
            return null;
        }
    }
}

/// <summary>Source-generated metadata of what a <see cref="Checkpoint"/> holds.</summary>
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(ulong))]
[JsonSerializable(typeof(long?))]
[JsonSerializable(typeof(int?))]
[JsonSerializable(typeof(long[]))]
[JsonSerializable(typeof(SortedSet<uint>))]
[JsonSerializable(typeof(CoreTime))]
[JsonSerializable(typeof(ReplicaMode))]
[JsonSerializable(typeof(StateSnapshot))]
[JsonSerializable(typeof(StoredConfiguration))]
[JsonSerializable(typeof(CibChanged))]
[JsonSerializable(typeof(PossibleCopy))]
[JsonSerializable(typeof(RingQuorum))]
[JsonSerializable(typeof(WatchdogFacts))]
[JsonSerializable(typeof(FeedWatchdog))]
[JsonSerializable(typeof(WatchdogPromise))]
[JsonSerializable(typeof(RingTimings))]
[JsonSerializable(typeof(LeaseTerms))]
[JsonSerializable(typeof(LeaseOrder))]
[JsonSerializable(typeof(HeardAnswer))]
[JsonSerializable(typeof(WaitView))]
[JsonSerializable(typeof(BegunRestart))]
[JsonSerializable(typeof(ManagerCore.ObservedAction))]
[JsonSerializable(typeof(ManagerCore.AttributeWait))]
[JsonSerializable(typeof(ManagerCore.FencingPause))]
[JsonSerializable(typeof(ResetWaits.Wait))]
[JsonSerializable(typeof(ResetWaits.ManagerBoot))]
[JsonSerializable(typeof(RefusedStarts.Refusal))]
[JsonSerializable(typeof(RemoteLink))]
[JsonSerializable(typeof(RemoteLinks.PromiseAnnouncement))]
[JsonSerializable(typeof(RemoteResets.Wait), TypeInfoPropertyName = "RemoteResetWait")]
[JsonSerializable(typeof(PulseBook.Sent))]
[JsonSerializable(typeof(PulseBook.Heard))]
internal sealed partial class CheckpointJson : JsonSerializerContext;

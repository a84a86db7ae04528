using System.Text.Json;

namespace Mainstay.Simulator.Excusing;

/// <summary>How often each excuse was used in a run or a campaign. Runs on several threads may add to one instance.</summary>
public sealed class ExcuseCounts
{
    private readonly Lock _gate = new();
    private readonly SortedDictionary<string, long> _byName = new(StringComparer.Ordinal);

    /// <summary>Counts one use.</summary>
    public void Add(Excuse excuse) => Add(excuse.Name, 1);

    /// <summary>Adds the counts of another run.</summary>
    public void Add(ExcuseCounts other)
    {
        foreach (var (name, count) in other.Snapshot()) Add(name, count);
    }

    /// <summary>Writes the property <c>excuses</c>, with the count of each excuse that was used.</summary>
    public void WriteJson(Utf8JsonWriter writer)
    {
        writer.WriteStartObject("excuses");
        foreach (var (name, count) in Snapshot()) writer.WriteNumber(name, count);
        writer.WriteEndObject();
    }

    /// <summary>The line of a report, such as <c>excuses: 3 (earlier-fault 2, split-of-two 1)</c>.</summary>
    public override string ToString()
    {
        var used = Snapshot();
        if (used.Count == 0) return "excuses: 0";
        var names = string.Join(", ", used.Select(pair => $"{pair.Key} {pair.Value}"));
        return $"excuses: {used.Sum(pair => pair.Value)} ({names})";
    }

    private void Add(string name, long count)
    {
        lock (_gate) _byName[name] = _byName.GetValueOrDefault(name) + count;
    }

    private List<KeyValuePair<string, long>> Snapshot()
    {
        lock (_gate) return [.. _byName];
    }
}

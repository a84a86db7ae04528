using System.Text.Json;
using System.Text.Json.Serialization;

namespace Mainstay.Agents.Fencing;

/// <summary>The last real fencing that this host has carried out with a device.</summary>
/// <param name="Agent">The device's agent. The time says nothing about another device of the same name.</param>
/// <param name="DurationMs">How long the agent ran, without the delay before it.</param>
/// <param name="Time">When it ended, in milliseconds since 1970.</param>
public sealed record FenceRun(string Agent, int DurationMs, long Time)
{
    /// <summary>The durations of the runs before it, newest first.</summary>
    public IReadOnlyList<int>? EarlierMs { get; init; }

    /// <summary>The longest of the durations. One quick run proves little, because its target may have been off already.</summary>
    [JsonIgnore]
    public int SlowestMs => Math.Max(DurationMs, EarlierMs?.DefaultIfEmpty().Max() ?? 0);
}

/// <summary>The file in which a host remembers how long its fence devices take. Its loss only makes those times unknown.</summary>
/// <param name="stateDirectory">The manager's state directory.</param>
public sealed class FenceTimes(string stateDirectory)
{
    private const int EarlierRunsKept = 4;

    private readonly string _file = Path.Combine(stateDirectory, "fence-times.json");
    private readonly Lock _writing = new();

    /// <summary>The runs by the id of the device. A file that is missing or damaged has none.</summary>
    public Dictionary<string, FenceRun> Read()
    {
        try
        {
            return JsonSerializer.Deserialize(File.ReadAllBytes(_file), FenceTimesJson.Default.DictionaryStringFenceRun)
                ?? [with(StringComparer.Ordinal)];
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException)
        {
            return [with(StringComparer.Ordinal)];
        }
    }

    /// <summary>Stores a run of a device, with the durations of the last ones before it.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">This user may not write the file.</exception>
    public void Record(string device, FenceRun run)
    {
        lock (_writing)
        {
            var runs = Read();
            int[] earlierMs = runs.GetValueOrDefault(device) is { } last && last.Agent == run.Agent
                ? [last.DurationMs, .. last.EarlierMs ?? []]
                : [];
            runs[device] = run with { EarlierMs = [.. earlierMs.Take(EarlierRunsKept)] };
            var content = JsonSerializer.SerializeToUtf8Bytes(runs, FenceTimesJson.Default.DictionaryStringFenceRun);
            DurableFile.Write(_file, content, FileWriteOptions.Unflushed);
        }
    }
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(Dictionary<string, FenceRun>))]
internal sealed partial class FenceTimesJson : JsonSerializerContext;

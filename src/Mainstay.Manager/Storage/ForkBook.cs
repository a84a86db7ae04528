using System.Text.Json;
using System.Threading.Channels;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Storage;

/// <summary>A revision by the number of its file and by its name in the history.</summary>
internal sealed record RevisionPlace(long Number, string Name);

/// <summary>Committed revisions that this node has given up.</summary>
/// <param name="Name">Its name in the history.</param>
/// <param name="Time">When that happened, in seconds since 1970.</param>
/// <param name="Common">The last revision before the dropped ones; null if this node has none.</param>
/// <param name="Last">The last dropped revision.</param>
/// <param name="WasOnMinority">Whether no majority of the nodes ever had that revision.</param>
/// <param name="IsSettled">Whether the changes were brought back or dismissed.</param>
internal sealed record StoredFork(string Name, long Time, RevisionPlace? Common, RevisionPlace Last, bool WasOnMinority, bool IsSettled)
{
    public bool Drops(long number) => number > (Common?.Number ?? 0) && number <= Last.Number;

    public bool Needs(long number) => !IsSettled && (number == Common?.Number || number == Last.Number);
}

/// <summary>The content of <c>forks.json</c>.</summary>
internal sealed record ForkFile(int Format, IReadOnlyList<StoredFork> Forks);

/// <summary>The forks of this node's history. Readers never wait for the disk.</summary>
internal sealed class ForkBook(string directory, ILogger logger)
{
    private const int Format = 1;

    private readonly string _path = Path.Combine(directory, "forks.json");
    private readonly Lock _writing = new();
    private readonly Channel<bool> _changes = Channel.CreateBounded<bool>(1);
    private volatile IReadOnlyList<StoredFork> _forks = [];

    /// <summary>The forks, the oldest first.</summary>
    public IReadOnlyList<StoredFork> All => _forks;

    /// <exception cref="IOException">The file cannot be read now.</exception>
    public void Load()
    {
        if (StoredFile.Read(_path) is not { } bytes) return;
        try
        {
            var header = JsonSerializer.Deserialize(bytes, StorageJson.Default.FormatHeader);
            if (header?.Format > Format) throw StoredFile.OfLaterFormat(_path);
            var content = JsonSerializer.Deserialize(bytes, StorageJson.Default.ForkFile);
            _forks = [.. content?.Forks.OfType<StoredFork>() ?? []];
        }
        catch (JsonException exception)
        {
            logger.Broken("storage", $"{_path} is damaged ({exception.Message}). The files fork-*.xml still have the dropped changes");
            File.Move(_path, _path + StoredFile.DamagedSuffix, overwrite: true);
        }
    }

    /// <summary>Adds a fork, or replaces the one of its name.</summary>
    /// <exception cref="IOException">The fork is not stored.</exception>
    public void Put(StoredFork fork)
    {
        lock (_writing)
        {
            List<StoredFork> forks = [.. _forks.Where(other => other.Name != fork.Name).Append(fork).OrderBy(item => item.Last.Number)];
            DurableFile.Write(_path, JsonSerializer.SerializeToUtf8Bytes(new ForkFile(Format, forks), StorageJson.Default.ForkFile));
            _forks = forks;
        }

        _changes.Writer.TryWrite(true);
    }

    /// <summary>Returns when the book has changed since the last call.</summary>
    public Task AwaitChangeAsync(CancellationToken stopping) => _changes.Reader.ReadAsync(stopping).AsTask();
}

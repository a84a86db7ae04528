using System.Text.Json;
using System.Threading.Channels;
using Mainstay.Manager.Core;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Storage;

/// <summary>
/// Keeps on the disk what each node has promised about its watchdog, and writes it off the core's loop.
/// </summary>
/// <remarks>
/// While the disk refuses them, the promises are in the run directory. A restarted manager needs the lease in them to
/// keep its services. After a boot no service runs, so missing promises do no harm then.
/// </remarks>
internal sealed class PromiseStore(string stateDirectory, string runDirectory, ILogger logger)
{
    private const int Format = 1;

    private static readonly TimeSpan s_retryTime = TimeSpan.FromSeconds(5);

    private readonly string _path = Path.Combine(stateDirectory, "promises.json");
    private readonly string _fallbackPath = Path.Combine(runDirectory, "unstored-promises.json");
    private readonly Channel<StorePromises> _waiting = Channel.CreateUnbounded<StorePromises>();

    private bool IsUnstored => !File.Exists(_path) && File.Exists(_fallbackPath);

    public static PromiseStore Of(ManagerArguments arguments, ILogger logger) =>
        new(arguments.StateDirectory, arguments.RunDirectory, logger);

    /// <summary>The stored promises. The result is null if there is no file or if it is damaged.</summary>
    /// <exception cref="IOException">The file cannot be read now. Other nodes may rely on a promise in it.</exception>
    public StoredPromises? Load()
    {
        if (StoredFile.Read(_path) is { } stored) return Parse(_path, stored);
        return StoredFile.Read(_fallbackPath) is { } unstored ? Parse(_fallbackPath, unstored) : null;
    }

    /// <summary>Queues a write.</summary>
    public void Enqueue(StorePromises order) => _waiting.Writer.TryWrite(order);

    /// <summary>Carries out the queued writes in their order, and answers each one.</summary>
    public async Task RunAsync(Action<PromisesStoredInput> answer, CancellationToken stopping)
    {
        try
        {
            while (true)
            {
                var order = await NextOrderAsync(stopping).ConfigureAwait(false);
                var error = Write(order.Promises);
                answer(new PromisesStoredInput(order.Ticket, error) { IsRemoved = !File.Exists(_path) });
            }
        }
        finally
        {
            // The last order of a manager that ends must not be lost, or the next one would read older promises.
            while (_waiting.Reader.TryRead(out var order)) _ = Write(order.Promises);
        }
    }

    /// <summary>Replaces the file. If that fails, it is removed, and the promises go to the run directory.</summary>
    /// <returns>Null if no file holds older promises any longer, and otherwise the reason.</returns>
    public string? Write(StoredPromises promises)
    {
        var content = JsonSerializer.SerializeToUtf8Bytes(new PromiseFile(Format, promises), StorageJson.Default.PromiseFile);
        if (TryWrite(_path, content))
        {
            // The file on the disk hides the other one, so a failure has no effect here.
            _ = Remove(_fallbackPath);
            return null;
        }

        // The file on the disk goes last, so that its removal never uncovers older promises.
        var isKept = Holds(_fallbackPath, content) || TryWrite(_fallbackPath, content);
        var error = isKept ? null : Remove(_fallbackPath);
        return error ?? Remove(_path);
    }

    /// <summary>Until an order comes, this tries to store the promises that the disk has refused.</summary>
    private async Task<StorePromises> NextOrderAsync(CancellationToken stopping)
    {
        var arrival = _waiting.Reader.ReadAsync(stopping).AsTask();
        while (IsUnstored && !arrival.IsCompleted)
        {
            MoveToDisk();
            await Task.WhenAny(arrival, Task.Delay(s_retryTime, stopping)).ConfigureAwait(false);
        }

        return await arrival.ConfigureAwait(false);
    }

    private void MoveToDisk()
    {
        try
        {
            DurableFile.Write(_path, File.ReadAllBytes(_fallbackPath));
            DurableFile.Delete(_fallbackPath);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The first refusal is in the log, and the next attempt follows.
        }
    }

    private StoredPromises? Parse(string path, byte[] bytes)
    {
        try
        {
            var header = JsonSerializer.Deserialize(bytes, StorageJson.Default.FormatHeader);
            if (header?.Format > Format) throw StoredFile.OfLaterFormat(path);
            var content = JsonSerializer.Deserialize(bytes, StorageJson.Default.PromiseFile);
            if (content?.Format == Format && content.Promises.Nodes.All(node => node is not null))
            {
                return content.Promises;
            }

            logger.PromisesUnreadable(path, "its content is damaged");
        }
        catch (JsonException exception)
        {
            logger.PromisesUnreadable(path, exception.Message);
        }

        return null;
    }

    private bool TryWrite(string path, byte[] content)
    {
        try
        {
            DurableFile.Write(path, content);
            return true;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            logger.PromisesNotStored(path, exception.Message);
            return false;
        }
    }

    private static bool Holds(string path, byte[] content)
    {
        try
        {
            return StoredFile.Read(path) is { } held && held.AsSpan().SequenceEqual(content);
        }
        catch (IOException)
        {
            return false;
        }
    }

    private static string? Remove(string path)
    {
        try
        {
            DurableFile.Delete(path);
            return null;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return exception.Message;
        }
    }
}

/// <summary>The content of the file of promises.</summary>
internal sealed record PromiseFile(int Format, StoredPromises Promises);

using System.Text.Json;
using System.Threading.Channels;
using Mainstay.Manager.Core;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Storage;

/// <summary>
/// Keeps on the disk what each node has promised about its watchdog, and writes it off the core's loop.
/// </summary>
internal sealed class PromiseStore(string stateDirectory, ILogger logger)
{
    private const int Format = 1;

    private readonly string _path = Path.Combine(stateDirectory, "promises.json");
    private readonly Channel<StorePromises> _waiting = Channel.CreateUnbounded<StorePromises>();

    /// <summary>The stored promises. The result is null if there is no file or if it is damaged.</summary>
    /// <exception cref="IOException">The file cannot be read now. Other nodes may rely on a promise in it.</exception>
    public StoredPromises? Load()
    {
        if (StoredFile.Read(_path) is not { } bytes) return null;
        try
        {
            var header = JsonSerializer.Deserialize(bytes, StorageJson.Default.FormatHeader);
            if (header?.Format > Format) throw StoredFile.OfLaterFormat(_path);
            var content = JsonSerializer.Deserialize(bytes, StorageJson.Default.PromiseFile);
            if (content?.Format == Format && content.Promises.Nodes.All(node => node is not null))
            {
                return content.Promises;
            }

            logger.PromisesUnreadable(_path, "its content is damaged");
        }
        catch (JsonException exception)
        {
            logger.PromisesUnreadable(_path, exception.Message);
        }

        return null;
    }

    /// <summary>Queues a write.</summary>
    public void Enqueue(StorePromises order) => _waiting.Writer.TryWrite(order);

    /// <summary>Carries out the queued writes in their order, and answers each one.</summary>
    public async Task RunAsync(Action<PromisesStoredInput> answer, CancellationToken stopping)
    {
        try
        {
            await foreach (var order in _waiting.Reader.ReadAllAsync(stopping).ConfigureAwait(false))
            {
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

    /// <summary>Replaces the file, or removes it if that fails.</summary>
    /// <returns>Null if the disk no longer holds older promises, and otherwise the reason.</returns>
    public string? Write(StoredPromises promises)
    {
        try
        {
            var content = new PromiseFile(Format, promises);
            DurableFile.Write(_path, JsonSerializer.SerializeToUtf8Bytes(content, StorageJson.Default.PromiseFile));
            return null;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            logger.PromisesNotStored(_path, exception.Message);
            return Remove();
        }
    }

    private string? Remove()
    {
        try
        {
            DurableFile.Delete(_path);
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

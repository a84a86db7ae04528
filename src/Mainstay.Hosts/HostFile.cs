using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Mainstay.Api;

namespace Mainstay.Hosts;

/// <summary>Files of a host: replaced whole and durably, and every failure names the file.</summary>
public static class HostFile
{
    /// <summary>0400.</summary>
    public const UnixFileMode Secret = UnixFileMode.UserRead;

    /// <summary>0600.</summary>
    public const UnixFileMode Private = Secret | UnixFileMode.UserWrite;

    /// <summary>0644.</summary>
    public const UnixFileMode Open = Private | UnixFileMode.GroupRead | UnixFileMode.OtherRead;

    private const int WouldBlock = 11;
    private static readonly TimeSpan s_lockLimit = TimeSpan.FromSeconds(10);

    /// <summary>The content; null where there is no such file.</summary>
    public static byte[]? Read(string path) => Guarded("read", path, () => File.Exists(path) ? File.ReadAllBytes(path) : null);

    /// <inheritdoc cref="Read"/>
    public static string? ReadText(string path) => Guarded("read", path, () => File.Exists(path) ? File.ReadAllText(path) : null);

    /// <summary>A JSON file; null where it is missing or empty.</summary>
    public static JsonNode? ReadJson(string path) => Guarded("read", path, () =>
    {
        if (ReadText(path)?.Trim() is not { Length: > 0 } text) return null;
        return JsonBound.Check(text) is { } excess ? throw new JsonException(excess.Text) : JsonNode.Parse(text);
    });

    /// <summary>The content of a small file, such as a key; null if there is none, or if it is larger.</summary>
    public static byte[]? ReadSmall(string path, int sizeMax) => Guarded("read", path, () =>
    {
        if (!File.Exists(path)) return null;
        using var stream = File.OpenRead(path);
        var content = new byte[sizeMax + 1];
        var size = stream.ReadAtLeast(content, content.Length, throwOnEndOfStream: false);
        return size > sizeMax ? null : content[..size];
    });

    /// <summary>Replaces the content. A link stays a link.</summary>
    public static void Write(string path, byte[] content, UnixFileMode mode = Private) => Guarded("write", path, () =>
    {
        var target = Path.GetFullPath(path);
        if (File.Exists(target)) target = File.ResolveLinkTarget(target, returnFinalTarget: true)?.FullName ?? target;
        DurableFile.CreateDirectory(Path.GetDirectoryName(target)!);
        DurableFile.Write(path, content, mode);
        return true;
    });

    /// <inheritdoc cref="Write(string, byte[], UnixFileMode)"/>
    public static void Write(string path, string text, UnixFileMode mode = Private) => Write(path, Encoding.UTF8.GetBytes(text), mode);

    /// <summary>Saves a file that a user has edited. It keeps its owner and mode, and a new one is readable by all.</summary>
    public static void WriteUserFile(string path, byte[] content) => Guarded("write", path, () =>
    {
        if (File.Exists(path)) DurableFile.Write(path, content, new FileWriteOptions { IsUserPath = true });
        else Write(path, content, Open);
        return true;
    });

    /// <summary>Removes a file or a folder, so that a power cut does not bring it back.</summary>
    /// <returns>Whether it was there.</returns>
    public static bool Delete(string path) => Guarded("remove", path, () =>
    {
        if (!Path.Exists(path)) return false;
        if (Directory.Exists(path)) Directory.Delete(path, recursive: true);
        else File.Delete(path);
        FlushName(path);
        return true;
    });

    /// <summary>Moves a file or a folder. A file takes the place of one that is there.</summary>
    public static void Move(string path, string destination) => Guarded("move", path, () =>
    {
        if (Directory.Exists(path)) Directory.Move(path, destination);
        else File.Move(path, destination, overwrite: true);
        FlushName(destination);
        FlushName(path);
        return true;
    });

    /// <summary>Puts on disk that a name was made, replaced or removed.</summary>
    /// <exception cref="IOException">It may not be on disk.</exception>
    private static void FlushName(string path) =>
        DurableFile.FlushDirectory(Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(Path.GetFullPath(path)))!);

    /// <summary>Changes a JSON file that the tool and the agent may both be at.</summary>
    public static void Change<T>(string path, T empty, Action<T> change)
        where T : JsonNode
    {
        using var held = Lock(path);
        var document = ReadJson(path) is { } found ? found as T ?? throw new HostException(Message.Of(
            "host-file-damaged", $"'{path:file}' is damaged: remove it")) : empty;
        var before = document.ToJsonString();
        change(document);
        if (document.ToJsonString() != before) Write(path, document + "\n");
    }

    /// <summary>Waits for the lock that belongs to a file.</summary>
    public static IDisposable Lock(string path, TimeSpan? timeout = null)
    {
        IDisposable? held = null;
        Waiter.Uninterrupted.Until(timeout ?? s_lockLimit, () => (held = TryLock(path)) is not null);
        return held ?? throw new HostException(Message.Of(
            "host-file-locked", $"'{path:file}' is being changed by another process: try again"));
    }

    /// <summary>The lock that belongs to a file; null where somebody has it. It ends with its process.</summary>
    public static IDisposable? TryLock(string path) => Guarded("lock", path, () =>
    {
        DurableFile.CreateDirectory(Path.GetDirectoryName(path)!);
        try
        {
            var options = new FileStreamOptions
            {
                Mode = FileMode.OpenOrCreate,
                Access = FileAccess.Write,
                Share = FileShare.None,
                UnixCreateMode = Private,
            };
            return new FileStream(path + ".lock", options);
        }
        catch (IOException error) when (error.HResult == WouldBlock)
        {
            return null;
        }
    });

    internal static T Guarded<T>(string verb, string path, Func<T> action)
    {
        try
        {
            return action();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException)
        {
            throw new HostException(Message.Of(
                "host-file-failed", $"Unable to {verb:_} '{path:file}': {error.Message:reason}"));
        }
    }
}

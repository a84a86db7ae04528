using System.Globalization;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using Mainstay.Client;
using Mainstay.RemoteProtocol;
using Mainstay.Reports;

namespace Mainstay.Remote.Tools;

/// <summary>A request of one of Mainstay's tools.</summary>
/// <param name="Method">The HTTP method.</param>
/// <param name="Path">The parts of the path.</param>
/// <param name="Query">The parameters by their names.</param>
/// <param name="Body">The JSON, or nothing.</param>
internal sealed record ToolCall(string Method, string[] Path, Dictionary<string, string> Query, byte[] Body)
{
    /// <summary>A parameter; null if it is missing or empty.</summary>
    public string? Parameter(string name) => Query.GetValueOrDefault(name) is { Length: > 0 } value ? value : null;
}

/// <summary>
/// The manager's socket on a remote node, so that Mainstay's tools and the agents that call them work here too. It speaks only as much
/// HTTP as those tools do, one request for each connection, because a web server would double the daemon's memory.
/// </summary>
internal sealed partial class ToolServer : IDisposable
{
    private const int HeadSizeMax = 16 * 1024;
    private const string GroupName = "haclient";

    private readonly Socket _listener = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private readonly string _path;
    private readonly ToolRoutes _routes;
    private readonly RemoteLog _log;

    /// <summary>Listens on the socket, which root and the group <c>haclient</c> may use.</summary>
    public ToolServer(string path, ToolRoutes routes, RemoteLog log)
    {
        _path = path;
        _routes = routes;
        _log = log;
        File.Delete(path);
        _listener.Bind(new UnixDomainSocketEndPoint(path));
        var isShared = FindGroup() is { } group && ChangeOwner(path, uint.MaxValue, group) == 0;
        var groupAccess = isShared ? UnixFileMode.GroupRead | UnixFileMode.GroupWrite : UnixFileMode.None;
        File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | groupAccess);
        _listener.Listen();
    }

    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            try
            {
                var socket = await _listener.AcceptAsync(stopping);
                _ = Task.Run(() => ServeAsync(socket, stopping), stopping);
            }
            catch (SocketException error)
            {
                _log.Warning($"The connection of a tool cannot be accepted: {error.Message}");
                await Task.Delay(TimeSpan.FromSeconds(1), stopping);
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _listener.Dispose();
        File.Delete(_path);
    }

    private static uint? FindGroup()
    {
        const string file = "/etc/group";
        var entry = File.Exists(file) ? File.ReadLines(file).Select(line => line.Split(':')).FirstOrDefault(IsMeant) : null;
        return uint.TryParse(entry?[2], CultureInfo.InvariantCulture, out var id) ? id : null;

        static bool IsMeant(string[] fields) => fields is [GroupName, _, _, ..];
    }

    private static async Task<ToolCall> ReadAsync(Stream stream, CancellationToken stopping)
    {
        var buffer = new byte[HeadSizeMax];
        var length = 0;
        int end;
        while ((end = buffer.AsSpan(0, length).IndexOf("\r\n\r\n"u8)) < 0)
        {
            var count = length < buffer.Length ? await stream.ReadAsync(buffer.AsMemory(length), stopping) : 0;
            length += count > 0 ? count : throw new IOException("the request is incomplete");
        }

        var lines = Encoding.ASCII.GetString(buffer, 0, end).Split("\r\n");
        if (lines[0].Split(' ') is not [var method, var target, _]) throw new IOException("the request is no HTTP");
        var body = new byte[BodySize(lines)];
        var received = Math.Min(length - end - 4, body.Length);
        buffer.AsSpan(end + 4, received).CopyTo(body);
        await stream.ReadExactlyAsync(body.AsMemory(received), stopping);

        var parts = target.Split('?', 2);
        var query = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var pair in parts.Skip(1).SelectMany(text => text.Split('&')).Select(text => text.Split('=', 2)))
        {
            query[pair[0]] = Uri.UnescapeDataString(pair.ElementAtOrDefault(1) ?? "");
        }

        var path = parts[0].Split('/', StringSplitOptions.RemoveEmptyEntries).Select(Uri.UnescapeDataString);
        return new ToolCall(method, [.. path], query, body);
    }

    private static int BodySize(string[] lines)
    {
        const string name = "Content-Length:";
        var header = Array.Find(lines, line => line.StartsWith(name, StringComparison.OrdinalIgnoreCase));
        if (header is null) return 0;
        var isNumber = uint.TryParse(header.AsSpan(name.Length), CultureInfo.InvariantCulture, out var size);
        return isNumber && size <= FrameFormat.SizeMax ? (int)size : throw ToolErrors.TooLarge();
    }

    private static ManagerError ErrorOf(Exception error) => error switch
    {
        ManagerException refusal => refusal.Error,
        OperationCanceledException => ManagerError.Of(ManagerExitCodes.Timeout, Message.Of(
            "manager-request-timed-out", "The cluster did not answer in time; whether the request took effect is not known.")),
        _ => ManagerError.Of(ToolErrors.Usage, Message.Of(
            "manager-request-malformed", $"The request cannot be parsed: {error.Message:reason}")),
    };

    [LibraryImport("libc", EntryPoint = "chown", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int ChangeOwner(string path, uint user, uint group);

    private async Task ServeAsync(Socket socket, CancellationToken stopping)
    {
        await using var stream = new NetworkStream(socket, ownsSocket: true);
        using var gone = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        var reply = new ToolReply(stream);
        try
        {
            try
            {
                var call = await ReadAsync(stream, stopping);
                var answering = _routes.AnswerAsync(call, reply, gone.Token);

                // A tool that is interrupted closes its connection, and its sessions with the cluster must end then.
                await Task.WhenAny(answering, stream.ReadAsync(new byte[1], gone.Token).AsTask());
                await gone.CancelAsync();
                await answering;
            }
            catch (Exception error) when (error is not IOException)
            {
                await reply.RefuseAsync(JsonSerializer.SerializeToUtf8Bytes(ErrorOf(error), ApiJson.Default.ManagerError));
            }
        }
        catch (IOException)
        {
            // The client has disconnected, or is not a Mainstay tool.
        }
    }
}

using System.Net.Sockets;
using System.Text;
using Mainstay.Hosts;

namespace Mainstay.Qdevice;

/// <summary>
/// The local socket for the tools. As with Corosync's daemons, a request is one line, and the reply is "OK" or "Error"
/// followed by text.
/// </summary>
internal sealed class ControlSocket(string path, CancellationTokenSource ending) : IDisposable
{
    private readonly IDisposable _alone = HostFile.TryLock(Path.GetFullPath(path))
        ?? throw new HostException($"another instance is running with the socket {path}");
    private readonly Socket _listener = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private Func<List<string>, string?> _answer = _ => null;

    /// <summary>
    /// Sets the handler of requests and starts listening. The handler returns null for an unknown command.
    /// </summary>
    public void Serve(Func<List<string>, string?> answer)
    {
        _answer = answer;
        if (_listener.IsBound) return;
        HostFile.Delete(path);
        _listener.Bind(new UnixDomainSocketEndPoint(path));
        if (OperatingSystem.IsLinux()) File.SetUnixFileMode(path, HostFile.Private);
        _listener.Listen();
        _ = AcceptAsync();
    }

    public void Dispose()
    {
        _listener.Dispose();
        _alone.Dispose();
    }

    private async Task AcceptAsync()
    {
        while (true) _ = AnswerAsync(await QnetConnection.AcceptAsync(_listener, ending.Token));
    }

    private async Task AnswerAsync(Socket socket)
    {
        await using var stream = new NetworkStream(socket, ownsSocket: true);
        using var reader = new StreamReader(stream);
        if (await reader.ReadLineAsync(ending.Token) is not { } line) return;
        var words = QuotedWords.Split(line);
        var text = words is ["shutdown"] ? "" : _answer(words);
        await stream.WriteAsync(Encoding.UTF8.GetBytes(text is null ? "Error\nUnknown command\n" : "OK\n" + text), ending.Token);
        if (words is ["shutdown"]) await ending.CancelAsync();
    }
}

using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;

namespace Mainstay.Databases.Keeping;

/// <summary>The keeper's end of the socket on which the agent asks.</summary>
/// <param name="files">Has the socket.</param>
/// <param name="asked">Wakes the keeper's thread.</param>
/// <param name="reload">Reloads the server beside that thread, and returns the reason for a failure.</param>
internal sealed class AgentQuestions(KeeperFiles files, Action asked, Func<Message?> reload)
{
    private readonly ConcurrentQueue<(Socket Socket, DatabasePolicy Policy)> _arrived = new();
    private readonly List<Socket> _taken = [];

    public async Task ListenAsync()
    {
        File.Delete(files.SocketPath);
        using var listener = KeeperFiles.NewSocket();
        listener.Bind(new UnixDomainSocketEndPoint(files.SocketPath));
        listener.Listen();
        while (true) _ = ReadAsync(await listener.AcceptAsync());
    }

    /// <summary>Takes the questions that the next answer is for. Returns the newest policy, or null if nobody has asked.</summary>
    public DatabasePolicy? Take()
    {
        DatabasePolicy? policy = null;
        while (_arrived.TryDequeue(out var question))
        {
            _taken.Add(question.Socket);
            policy = question.Policy;
        }

        return policy;
    }

    /// <summary>Lets the next answer also serve the questions that have come since, unless one brings another policy.</summary>
    public void TakeLate(DatabasePolicy policy)
    {
        while (_arrived.TryPeek(out var question) && question.Policy == policy && _arrived.TryDequeue(out _)) _taken.Add(question.Socket);
    }

    public void Answer(KeeperAnswer answer)
    {
        foreach (var socket in _taken)
        {
            // An agent that has timed out no longer listens, so an error is of no interest.
            socket.Send(JsonSerializer.SerializeToUtf8Bytes(answer, LocalJson.Default.KeeperAnswer), SocketFlags.None, out _);
            socket.Dispose();
        }

        _taken.Clear();
    }

    private async Task ReadAsync(Socket socket)
    {
        using var reader = new StreamReader(new NetworkStream(socket));
        var line = await reader.ReadLineAsync();
        if (line == KeeperFiles.ReloadRequest)
        {
            var failure = await OwnThread.Run(reload);
            socket.Send(Encoding.UTF8.GetBytes($"{failure?.Text.ReplaceLineEndings(" ")}\n"), SocketFlags.None, out _);
        }

        if (DatabaseJson.TryRead(line, LocalJson.Default.DatabasePolicy) is not { } policy)
        {
            socket.Dispose();
            return;
        }

        _arrived.Enqueue((socket, policy));
        asked();
    }
}

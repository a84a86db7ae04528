using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Mainstay.Keeping;

/// <summary>The keeper's end of the socket on which the agent asks.</summary>
/// <param name="files">Has the socket.</param>
/// <param name="policyType">Reads the settings that each question carries.</param>
/// <param name="answerType">Writes an answer.</param>
/// <param name="asked">Wakes the keeper's thread.</param>
internal sealed class AgentQuestions<TPolicy, TAnswer>(
    KeeperFiles files, JsonTypeInfo<TPolicy> policyType, JsonTypeInfo<TAnswer> answerType, Action asked)
    where TPolicy : class
{
    private readonly ConcurrentQueue<(Socket Socket, TPolicy Policy)> _arrived = new();
    private readonly List<Socket> _taken = [];

    /// <summary>Reloads the server beside the keeper's thread, and returns the reason for a failure.</summary>
    public Func<Message?>? Reload { get; init; }

    public async Task ListenAsync()
    {
        File.Delete(files.SocketPath);
        using var listener = KeeperFiles.NewSocket();
        listener.Bind(new UnixDomainSocketEndPoint(files.SocketPath));
        listener.Listen();
        while (true) _ = ReadAsync(await listener.AcceptAsync());
    }

    /// <summary>Takes the questions that the next answer is for. Returns the newest policy, or null if nobody has asked.</summary>
    public TPolicy? Take()
    {
        TPolicy? policy = null;
        while (_arrived.TryDequeue(out var question))
        {
            _taken.Add(question.Socket);
            policy = question.Policy;
        }

        return policy;
    }

    /// <summary>Lets the next answer also serve the questions that have come since, unless one brings another policy.</summary>
    public void TakeLate(TPolicy policy)
    {
        while (_arrived.TryPeek(out var question) && question.Policy.Equals(policy) && _arrived.TryDequeue(out _))
        {
            _taken.Add(question.Socket);
        }
    }

    public void Answer(TAnswer answer)
    {
        foreach (var socket in _taken)
        {
            // An agent that has timed out no longer listens, so an error is of no interest.
            socket.Send(JsonSerializer.SerializeToUtf8Bytes(answer, answerType), SocketFlags.None, out _);
            socket.Dispose();
        }

        _taken.Clear();
    }

    private async Task ReadAsync(Socket socket)
    {
        using var reader = new StreamReader(new NetworkStream(socket));
        var line = await reader.ReadLineAsync();
        if (line == KeeperFiles.ReloadRequest && Reload is { } reload)
        {
            var failure = await OwnThread.Run(reload);
            socket.Send(Encoding.UTF8.GetBytes($"{failure?.Text.ReplaceLineEndings(" ")}\n"), SocketFlags.None, out _);
        }

        if (KeeperJson.TryRead(line, policyType) is not { } policy)
        {
            socket.Dispose();
            return;
        }

        _arrived.Enqueue((socket, policy));
        asked();
    }
}

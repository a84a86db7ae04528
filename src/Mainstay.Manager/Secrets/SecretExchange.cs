using System.Text.Json;
using System.Threading.Channels;
using Mainstay.Manager.Local;
using Mainstay.Ring.Client;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Secrets;

/// <summary>
/// Synchronises the CIB secrets of all nodes. Changes are multicast in the ring's order, and a joining node fetches the
/// secrets that it lacks. One task owns the state, and handles requests and ring events from one queue.
/// </summary>
internal sealed class SecretExchange : IRingListener
{
    /// <summary>Name of the process group.</summary>
    public const string Group = "mainstay-secrets";

    /// <summary>The maximum length of a secret's value.</summary>
    public const int ValueSizeMax = 1 << 20;

    private readonly SecretBook _book;
    private readonly uint _nodeId;
    private readonly ILogger _logger;
    private readonly RingSession _session;
    private readonly Channel<Action> _work = Channel.CreateUnbounded<Action>(new UnboundedChannelOptions { SingleReader = true });
    private readonly TaskCompletionSource _joined = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _ready = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Dictionary<string, Waiting> _waiting = new(StringComparer.Ordinal);
    private readonly HashSet<SecretName> _wanted = [];
    private HashSet<uint> _members = [];
    private HashSet<uint> _silent = [];

    public SecretExchange(Func<CancellationToken, Task<IRing>> connect, string place, uint nodeId, SecretBook book, ILogger logger)
    {
        _book = book;
        _nodeId = nodeId;
        _logger = logger;
        _session = new RingSession(connect, place, Group, this, logger);
    }

    /// <summary>Completes when this node first joins the group, which shows that the ring has formed.</summary>
    public Task Joined => _joined.Task;

    /// <summary>Completes when this node has the secrets of the others, for the first time.</summary>
    public Task Ready => _ready.Task;

    /// <summary>Runs until stopped; the group is left then.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        var session = Task.Run(() => ConnectAsync(stopping), stopping);
        var working = Task.Run(() => WorkAsync(stopping), stopping);
        var first = await Task.WhenAny(session, working).ConfigureAwait(false);
        await (stopping.IsCancellationRequested ? Task.WhenAll(session, working) : first).ConfigureAwait(false);
    }

    /// <summary>Sets (or with null deletes) a secret on all nodes of the partition.</summary>
    /// <returns>The outcome on each node.</returns>
    /// <exception cref="IOException">The ring or this node's own secrets cannot be reached.</exception>
    public Task<SecretSpread> ChangeAsync(SecretName name, string? value, CancellationToken cancellationToken) =>
        SendAsync(() => [_book.Change(name, value, Now())], cancellationToken);

    /// <summary>Sends all secrets of this node to the other nodes, with new timestamps.</summary>
    /// <inheritdoc cref="ChangeAsync"/>
    public Task<SecretSpread> SpreadAsync(CancellationToken cancellationToken) => SendAsync(
        () => [.. Give(_book.List().Select(version => version.Name)).Select(secret => _book.Change(secret.Name, secret.Value, Now()))],
        cancellationToken);

    /// <inheritdoc/>
    public void Deliver(RingEvent item)
    {
        if (item is RingGroupChange change) _work.Writer.TryWrite(() => Take(change));
        else if (item is RingMessage message) _work.Writer.TryWrite(() => Take(message));
    }

    /// <inheritdoc/>
    public void Disconnected(string reason, Action acknowledge) => _work.Writer.TryWrite(() =>
    {
        acknowledge();
        _members = [];
        foreach (var waiting in _waiting.Values) waiting.Answer.TrySetException(new IOException(reason));
        _waiting.Clear();
    });

    private async Task ConnectAsync(CancellationToken stopping) =>
        await _session.RunAsync(await _session.ConnectAsync(stopping).ConfigureAwait(false), stopping).ConfigureAwait(false);

    private async Task WorkAsync(CancellationToken stopping)
    {
        await foreach (var work in _work.Reader.ReadAllAsync(stopping).ConfigureAwait(false))
        {
            try
            {
                work();
            }
            catch (Exception exception) when (exception is not OutOfMemoryException)
            {
                // Whatever is wrong with the secrets, the cluster goes on.
                _logger.SecretsFailed(exception.Message);
            }
        }
    }

    private static long Now() => DateTimeOffset.UtcNow.ToUnixTimeSeconds();

    private async Task<SecretSpread> SendAsync(Func<List<SecretChange>> make, CancellationToken cancellationToken)
    {
        var request = Guid.NewGuid().ToString();
        var waiting = new Waiting();
        _work.Writer.TryWrite(() =>
        {
            try
            {
                if (_members.Count == 0) throw new IOException("this node is not connected to the ring");
                var secrets = make();
                waiting.Expect(_members, Math.Max(1, secrets.Count));
                _waiting[request] = waiting;
                if (secrets.Count == 0) Send(new PutSecrets([], request));
                Put(secrets, request);
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                waiting.Answer.TrySetException(new IOException(exception.Message));
            }
        });
        try
        {
            return await waiting.Answer.Task.WaitAsync(cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            _work.Writer.TryWrite(() => _waiting.Remove(request));
        }
    }

    private void Take(RingGroupChange change)
    {
        _members = [.. change.Members.Select(member => member.NodeId)];
        _joined.TrySetResult();
        if (change.Joined.Any(arrival => arrival.Member.NodeId == _nodeId)) _silent = [.. _members.Where(id => id != _nodeId)];
        _silent.IntersectWith(_members);
        foreach (var waiting in _waiting.Values) waiting.Forget(_members);

        // A node that was asked for secrets may have left, so every node announces its secrets again.
        _wanted.Clear();
        Send(new HaveSecrets(_book.List()));
        CheckReady();
    }

    private void Take(RingMessage message)
    {
        var sender = message.Sender.NodeId;
        switch (JsonSerializer.Deserialize(message.Payload.Span, SecretJson.Default.SecretMessage))
        {
            case HaveSecrets have when sender != _nodeId:
                _silent.Remove(sender);
                List<SecretName> lacking = [.. have.Secrets.Where(_book.Lacks).Select(version => version.Name).Where(_wanted.Add)];
                if (lacking.Count > 0) Send(new WantSecrets(sender, lacking));
                break;
            case WantSecrets want when want.From == _nodeId:
                Put(Give(want.Names), request: null);
                break;
            case PutSecrets put:
                Take(put, sender);
                break;
            case TookSecrets took when _waiting.TryGetValue(took.Request, out var waiting):
                waiting.Take(sender, took.Problem);
                break;
            default:
                break;
        }

        CheckReady();
    }

    private void Take(PutSecrets put, uint sender)
    {
        string? problem = null;
        foreach (var secret in put.Secrets)
        {
            _wanted.Remove(secret.Name);
            try
            {
                if (_book.Take(secret)) _logger.SecretTaken(secret.Name.ToString(), secret.Value is null ? "deleted" : "set", sender);
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                problem = exception.Message;
                _logger.SecretsFailed(problem);
            }
        }

        if (put.Request is { } request) Send(new TookSecrets(request, problem));
    }

    private IEnumerable<SecretChange> Give(IEnumerable<SecretName> names) => names.Select(_book.Give).OfType<SecretChange>();

    private void CheckReady()
    {
        if (_members.Count > 0 && _silent.Count == 0 && _wanted.Count == 0) _ready.TrySetResult();
    }

    /// <summary>
    /// Sends each secret in its own message, because all of them together may exceed the message size.
    /// </summary>
    private void Put(IEnumerable<SecretChange> secrets, string? request)
    {
        foreach (var secret in secrets) Send(new PutSecrets([secret], request));
    }

    private void Send(SecretMessage message) =>
        _session.Multicast(JsonSerializer.SerializeToUtf8Bytes(message, SecretJson.Default.SecretMessage));

    /// <summary>A request that nodes have still to answer.</summary>
    private sealed class Waiting
    {
        private readonly SortedDictionary<uint, string?> _answers = [];
        private readonly Dictionary<uint, int> _missing = [];

        public TaskCompletionSource<SecretSpread> Answer { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <summary>Every node answers each message.</summary>
        public void Expect(IEnumerable<uint> nodes, int messages)
        {
            foreach (var node in nodes) _missing[node] = messages;
        }

        public void Take(uint node, string? problem)
        {
            _answers[node] = problem ?? _answers.GetValueOrDefault(node);
            if (_missing.TryGetValue(node, out var messages) && messages > 1) _missing[node] = messages - 1;
            else _missing.Remove(node);
            Check();
        }

        /// <summary>Stops waiting for nodes that have left. They get the secrets when they rejoin.</summary>
        public void Forget(HashSet<uint> members)
        {
            foreach (var gone in _missing.Keys.Where(node => !members.Contains(node)).ToList()) _missing.Remove(gone);
            Check();
        }

        private void Check()
        {
            if (_missing.Count == 0) Answer.TrySetResult(new SecretSpread(_answers));
        }
    }
}

/// <summary>
/// The outcome of a change on each node, which is null for success or else the reason for the failure.
/// </summary>
internal sealed record SecretSpread(IReadOnlyDictionary<uint, string?> Nodes);

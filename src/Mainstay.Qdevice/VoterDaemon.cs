using System.Net.Sockets;
using System.Threading.Channels;
using Mainstay.Hosts;
using Mainstay.Qnetd.Voting;
using Mainstay.Qnetd.Wire;
using Mainstay.Ring.Client;

namespace Mainstay.Qdevice;

/// <summary>
/// The I/O layer around <see cref="Voter"/>, for one connection to the ring daemon. All events pass through one queue.
/// </summary>
internal sealed class VoterDaemon(DeviceArguments arguments, RingClient ring, Voter core, Lazy<QnetIdentity> identity) : IDisposable
{
    private readonly Channel<Step> _steps = Channel.CreateUnbounded<Step>();
    private readonly string _name = arguments["votequorum_device_name"] ?? "Qdevice";
    private readonly VoterText _text = new(core);
    private readonly Lock _gate = new();
    private CancellationTokenSource _attempt = new();
    private CancellationTokenSource _heuristics = new();
    private QnetConnection? _connection;
    private bool _wantsTls;

    private static long Now => Environment.TickCount64;

    /// <summary>
    /// Runs the daemon. It survives a restart of the ring daemon, and then reads the configuration again.
    /// </summary>
    public static async Task RunAsync(DeviceArguments arguments, ControlSocket control, CancellationToken ending)
    {
        var socket = Environment.GetEnvironmentVariable(RingClient.SocketVariable) ?? new LocalHost(arguments.Paths).Ring.SocketPath;
        for (string? told = null; ; await Task.Delay(500, ending))
        {
            try
            {
                await using var ring = await RingClient.ConnectAsync(socket, ending);
                var changes = await ring.Map.TrackAsync("config.reload_in_progress", isPrefix: false, RingMapChangeKinds.All, ending);
                var settings = await ReadAsync(ring, ending);
                using var daemon = new VoterDaemon(arguments, ring, new Voter(settings), Prepare(arguments, settings));
                told = null;
                control.Serve(daemon.Answer);
                await daemon.VoteAsync(changes, ending);
            }
            catch (Exception error) when (error is RingException or IOException)
            {
                control.Serve(_ => QnetWords.Line("State", 24, "Waiting for the ring"));
                var isNew = error.Message != told;
                told = error.Message;
                if (isNew) await Console.Error.WriteLineAsync($"waiting for the ring: {told}", CancellationToken.None);
            }
        }
    }

    public void Dispose()
    {
        _steps.Writer.TryComplete();
        while (_steps.Reader.TryRead(out var step)) step.Done.SetCanceled(CancellationToken.None);
        _attempt.Cancel();
        _heuristics.Cancel();
    }

    private static Lazy<QnetIdentity> Prepare(DeviceArguments arguments, VoterSettings settings)
    {
        if (settings.Problems.Count > 0) throw new HostException(string.Join("; ", settings.Problems));
        if (settings.Algorithm == QnetAlgorithm.Test && !arguments.IsOn("net_test_algorithm_enabled", usual: false))
        {
            throw new HostException("the algorithm 'test' gives the vote to every side: -S net_test_algorithm_enabled=on allows it");
        }

        // Existing certificates are loaded at once. Otherwise loading is tried whenever an arbiter offers TLS, until it
        // succeeds.
        return settings.Tls != QnetTls.Unsupported && arguments.Database.Exists
            ? new(Load())
            : new(Load, LazyThreadSafetyMode.PublicationOnly);

        QnetIdentity Load() => QnetIdentity.Load(arguments.Database, needsOwn: false);
    }

    private static async Task<VoterSettings> ReadAsync(RingClient ring, CancellationToken ending)
    {
        var keys = (await ring.Map.ListAsync("", ending)).ToDictionary(key => key.Key, key => key.Value.ToString(), StringComparer.Ordinal);

        // Ids that the file does not give are made from the addresses.
        var lacksIds = !keys.ContainsKey("nodelist.node.0.nodeid");
        foreach (var (index, node) in ring.Identity.Nodes.Index().Where(_ => lacksIds))
        {
            keys[$"nodelist.node.{index}.nodeid"] = $"{node.NodeId}";
        }

        return new VoterSettings(ring.Identity.LocalNodeId, keys);
    }

    private string? Answer(List<string> words)
    {
        lock (_gate)
        {
            return words switch
            {
                ["status", ..] => _text.Status(words.Contains("verbose"), Now),
                [ArbiterLink.ConnectedRequest] => core.IsConnected ? "true\n" : "false\n",
                [ArbiterLink.OutvotedRequest] => core.IsOutvoted ? "true\n" : "false\n",
                _ => null,
            };
        }
    }

    private async Task VoteAsync(RingMapTrack changes, CancellationToken ending)
    {
        await ring.Votes.RegisterDeviceAsync(_name, ending);
        await ring.Votes.SetDeviceMasterWinsAsync(_name, core.Settings.MasterWins, ending);
        await ring.RelayRenewalsAsync(ending);
        _ = FollowRingAsync(ending);
        _ = FollowReloadsAsync(changes, ending);
        await using var timer = new Timer(_ => _ = DoAsync(() => core.HandleTime(Now)));
        try
        {
            await foreach (var step in _steps.Reader.ReadAllAsync(ending))
            {
                lock (_gate) step.Input();
                foreach (var output in core.Outbox) await CarryOutAsync(output, ending);
                core.Outbox.Clear();
                timer.Change(Math.Clamp(core.NextDeadline - Now, 1, int.MaxValue), Timeout.Infinite);
                step.Done.SetResult();
            }
        }
        catch (OperationCanceledException)
        {
            // The vote is withdrawn before the arbiter can grant it to another partition. The poll also releases a ring
            // that is waiting for the vote.
            using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(3));
            await CarryOutAsync(new VoterOutput.Poll(Casts: false, core.Ring), limit.Token);
            await ring.Votes.UnregisterDeviceAsync(_name, limit.Token);
            throw;
        }
    }

    /// <summary>Queues an input. The task completes when its outputs have been carried out.</summary>
    private Task DoAsync(Action input)
    {
        var step = new Step(input, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        return _steps.Writer.TryWrite(step) ? step.Done.Task : Task.FromCanceled(new CancellationToken(canceled: true));
    }

    private async Task FollowRingAsync(CancellationToken ending)
    {
        await foreach (var item in ring.Events.ReadAllAsync(ending))
        {
            if (item is RingArbiterRequest request) await DoAsync(() => core.HandleRenewal(Now, request.Datagram));
            if (item is RingDevicePollWanted wanted) await DoAsync(() => core.HandleMembership(Now, Of(wanted.Ring), wanted.Members));
            if (item is not RingQuorumChange { Members.Count: > 0 } counted) continue;
            _text.ExpectedVotes = counted.ExpectedVotes;
            await DoAsync(() => core.HandleQuorum(Now, Of(counted.Ring), counted.Members, counted.IsQuorate));
        }

        _steps.Writer.TryComplete();

        static QnetRing Of(RingConfigurationId id) => new(id.Representative, id.Sequence);
    }

    private async Task FollowReloadsAsync(RingMapTrack changes, CancellationToken ending)
    {
        await foreach (var _ in changes.Changes.ReadAllAsync(ending))
        {
            var latest = await ReadAsync(ring, ending);
            await DoAsync(() => core.HandleConfiguration(Now, latest));
        }
    }

    private async Task CarryOutAsync(VoterOutput output, CancellationToken ending)
    {
        switch (output)
        {
            case VoterOutput.Connect connect:
                _attempt = new CancellationTokenSource();
                _ = RunConnectionAsync(connect.IsUrgent, _attempt.Token);
                break;
            case VoterOutput.Close: await _attempt.CancelAsync(); break;
            case VoterOutput.Send send: _connection?.Send(send.Bytes); break;
            case VoterOutput.Relay relay: await ring.PassArbiterAnswerAsync(relay.Datagram, ending); break;
            case VoterOutput.Secure: _wantsTls = true; break;
            case VoterOutput.Log line: await Console.Error.WriteLineAsync(LogLine.Of(line), CancellationToken.None); break;
            case VoterOutput.Concede: await ring.Map.SetAsync(ArbiterLink.WaiverKey, RingMapValue.Of((byte)0), ending); break;
            case VoterOutput.RunHeuristics run:
                await _heuristics.CancelAsync();
                _heuristics = new CancellationTokenSource(TimeSpan.FromMilliseconds(run.TimeoutMs));
                _ = RunHeuristicsAsync(run.Run, _heuristics.Token);
                break;
            case VoterOutput.Poll poll:
                try
                {
                    await ring.Votes.PollDeviceAsync(
                        _name, poll.Casts, new RingConfigurationId(poll.Ring.Representative, poll.Ring.Sequence), ending);
                    _text.LastPoll = $"{DateTimeOffset.Now:s}{(poll.Casts ? " (cast vote)" : "")}";
                }
                catch (RingException error) when (error.Error != RingError.InvalidParameter)
                {
                    // The ring has changed or stopped meanwhile, and the corresponding event will follow.
                }

                break;
        }
    }

    private async Task RunHeuristicsAsync(long run, CancellationToken end)
    {
        var hasPassed = await Task.Run(() => HeuristicsRun.PassesAsync(core.Settings.Commands, Console.Error, end), CancellationToken.None);
        await DoAsync(() => core.HandleHeuristics(Now, run, hasPassed));
    }

    private async Task RunConnectionAsync(bool isUrgent, CancellationToken attempt)
    {
        var reason = "it has closed the connection";
        try
        {
            var family = core.Settings.IpVersion switch
            {
                4 => AddressFamily.InterNetwork,
                6 => AddressFamily.InterNetworkV6,
                _ => AddressFamily.Unspecified,
            };
            var period = isUrgent ? TimeSpan.FromMilliseconds(400) : Timeout.InfiniteTimeSpan;
            using var socket = await OverlappingAttempts.FirstAsync(
                each => TcpDialer.ConnectAsync(core.Settings.Host, core.Settings.Port, family, each), period, attempt);
            using var connection = new QnetConnection(socket);
            await using var closing = attempt.Register(connection.Close);
            await PostUnlessCancelled(() => (_connection, _wantsTls) = (connection, false));
            await PostUnlessCancelled(() => core.HandleConnected(Now));
            while (await connection.ReadAsync() is { } message)
            {
                await PostUnlessCancelled(() => core.HandleMessage(Now, message));
                if (!_wantsTls || core.IsSecure) continue;
                var secure = await connection.SecureAsync();
                await identity.Value.ConnectAsync(secure, arguments["net_nss_qnetd_cn"] ?? "Qnetd Server", Console.Error);
                _text.HasSentCertificate = secure.IsMutuallyAuthenticated;
                await PostUnlessCancelled(() => core.HandleSecured(Now));
            }
        }
        catch (Exception error) when (QnetConnection.IsEnd(error) || error is HostException or ArgumentException)
        {
            reason = error.GetBaseException().Message;
        }

        await PostUnlessCancelled(() => core.HandleClosed(Now, reason));

        Task PostUnlessCancelled(Action input) => DoAsync(() =>
        {
            if (!attempt.IsCancellationRequested) input();
        }).WaitAsync(attempt);
    }

    private sealed record Step(Action Input, TaskCompletionSource Done);
}

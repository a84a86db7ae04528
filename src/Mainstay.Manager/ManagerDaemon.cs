using Mainstay.Agents;
using Mainstay.Agents.Alerts;
using Mainstay.Agents.Fencing;
using Mainstay.Agents.Systemd;
using Mainstay.Client;
using Mainstay.Manager.Alerts;
using Mainstay.Manager.Api;
using Mainstay.Manager.Core;
using Mainstay.Manager.Libraries;
using Mainstay.Manager.Local;
using Mainstay.Manager.Recording;
using Mainstay.Manager.Records;
using Mainstay.Manager.Remote;
using Mainstay.Manager.Secrets;
using Mainstay.Manager.Storage;
using Mainstay.Manager.Watchdog;
using Mainstay.RemoteProtocol;
using Mainstay.Ring.Client;
using Microsoft.Extensions.Logging;
using CoreCancel = Mainstay.Manager.Core.CancelAction;
using Stopwatch = System.Diagnostics.Stopwatch;

namespace Mainstay.Manager;

/// <summary>
/// A node's manager. It connects the loop, the ring, the agents, the storage and the API, and executes the core's
/// outputs. If an essential task fails, the process logs the reason and exits, and the next manager takes over.
/// </summary>
internal sealed class ManagerDaemon : IOutputSink, IAsyncDisposable
{
    /// <summary>
    /// How long a starting node waits for the other nodes' secrets. A resource whose secrets are missing fails
    /// permanently.
    /// </summary>
    private static readonly TimeSpan SecretsWait = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan RingWait = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MembershipWait = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MembershipPoll = TimeSpan.FromMilliseconds(50);

    private readonly ILogger _logger;
    private readonly ConfigurationStore _store;
    private readonly StoreQueue _storing;
    private readonly FlightRecorder? _recorder;
    private readonly IncidentRecorder _incidents;
    private readonly AgentRuntime _runtime;
    private readonly Executor _executor;
    private readonly UnitGuardWatch? _unitGuards;
    private readonly ManagedAddressWatch _managedAddresses;
    private readonly TimerStampWatch? _timerStamps;
    private readonly AgentBridge _agents;
    private readonly RemoteBridge _remotes;
    private readonly AlertDispatcher _alerts;
    private readonly AlertOutcomes _alertOutcomes;
    private readonly SchedulerPlanner _planner = new();
    private readonly RingSession _ring;
    private readonly IReadOnlyList<ListedNode> _firstNodes;
    private readonly WatchdogKeeper? _watchdog;
    private readonly LeaseOrders _leases;
    private readonly LateStarts _lateStarts = new();
    private readonly SbdGuard? _sbd;
    private readonly Func<string>? _resetHost;
    private readonly PromiseStore _promises;
    private readonly EventFeed _events = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly CancellationTokenSource _hurrying = new();
    private readonly TaskCompletionSource<EndProcess> _end = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public ManagerDaemon(
        ManagerIdentity identity,
        IReadOnlyList<ListedNode> nodes,
        ManagerArguments arguments,
        StoredConfiguration? stored,
        ConfigurationStore store,
        Func<CancellationToken, Task<IRing>> connect,
        AgentOptions agentOptions,
        ILogger logger,
        WatchdogKeeper? watchdog = null,
        Func<string>? resetHost = null,
        Func<CancellationToken, Task<IRing>>? connectCore = null)
    {
        _logger = logger;
        _watchdog = watchdog;
        _leases = new LeaseOrders(() => watchdog?.CanFeedByLease(identity.NodeId) != false);
        _sbd = arguments.IsHostsOwn ? new SbdGuard(SbdDaemon.Look, SbdDaemon.IsPostponed, logger) : null;
        _resetHost = resetHost;
        _promises = PromiseStore.Of(arguments, logger);
        _store = store;
        Identity = identity;
        Arguments = arguments;
        if (arguments.RecordingMegabytes > 0)
        {
            _recorder = new FlightRecorder(
                Path.Combine(arguments.StateDirectory, "flight"), (long)arguments.RecordingMegabytes << 20, logger, TimeProvider.System);
        }

        var incidentWriter = new IncidentWriter(arguments.StateDirectory, identity.Incarnation);
        _incidents = new IncidentRecorder(identity, nodes, incidentWriter.Write, logger, TimeProvider.System);
        Loop = new ManagerLoop(new ManagerCore(identity, nodes, stored, _planner), _recorder, _incidents);
        _storing = new StoreQueue(store, Loop.Post, TimeProvider.System);
        _runtime = new AgentRuntime(agentOptions);
        var fencer = new LocalFencer(_runtime);
        _executor = new Executor(_runtime, fencer) { Guards = arguments.IsHostsOwn ? UnitGuards.OfHost(_runtime) : null };
        _unitGuards = _executor.Guards is { } guards ? new UnitGuardWatch(guards, identity.NodeName) : null;
        _managedAddresses = new ManagedAddressWatch(_runtime, identity.NodeName);
        _timerStamps = _unitGuards is null ? null : new TimerStampWatch(identity.NodeName, change => Loop.Post(new RequestInput(change)));
        _runtime.TimerStamps = _timerStamps?.Stamps;
        _agents = new AgentBridge(fencer, _executor, new FenceTimes(arguments.StateDirectory), Loop, logger);
        var remoteSettings = RemoteSettings.Read(Environment.GetEnvironmentVariable);
        _remotes = new RemoteBridge(new RemoteServices(Loop, identity, remoteSettings, _runtime.Catalog, fencer, logger));
        var alertRunner = new AlertRunner(_runtime, FindAlertUser, TimeProvider.System);
        _alertOutcomes = new AlertOutcomes(alertRunner.RunAsync, TimeProvider.System);
        _alerts = new AlertDispatcher(_alertOutcomes.RunAsync, TimeProvider.System, logger);
        _ring = new RingSession(connect, arguments.RunDirectory, RingInputs.Group, new RingInputs(Loop), logger)
        {
            Reconnect = connectCore,
        };
        NodeNames = nodes.ToDictionary(node => node.NodeId, node => node.Name);
        _firstNodes = nodes;
        SecretFiles = new SecretFiles(agentOptions.SecretsDirectory);
        var deleted = new SecretFiles(Path.Combine(arguments.StateDirectory, "deleted-secrets"));
        Secrets = new SecretExchange(connect, arguments.RunDirectory, identity.NodeId, new SecretBook(SecretFiles, deleted), logger);
        Records = new RecordService(this, connect, logger);
    }

    public ManagerIdentity Identity { get; }

    public ManagerArguments Arguments { get; }

    public ManagerLoop Loop { get; }

    public EventFeed Events => _events;

    /// <summary>The configured nodes.</summary>
    public IReadOnlyDictionary<uint, string> NodeNames { get; private set; }

    /// <summary>This node's CIB secrets.</summary>
    public SecretFiles SecretFiles { get; }

    /// <summary>Synchronises the CIB secrets of all nodes.</summary>
    public SecretExchange Secrets { get; }

    /// <summary>The durable records.</summary>
    public RecordService Records { get; }

    public ConfigurationStore Store => _store;

    /// <summary>Adds to a status what is measured outside the core. Access control lists may hide the alerts.</summary>
    public ManagerStatus AddMeasurements(ManagerStatus status, bool showsAlerts) => status with
    {
        StorageError = status.StorageError ?? _storing.Stall,
        SlowestPlanMs = _planner.SlowestPlanMs,
        AlertFailures = showsAlerts ? _alertOutcomes.Failures : null,
    };

    /// <summary>Runs until the core ends the process, an essential task fails or the process is told to end at once.</summary>
    /// <returns>The exit code.</returns>
    public async Task<int> RunAsync(IRing ring)
    {
        await using var api = new ApiServer(this, PeerAccess.OfHost(), _logger);
        await api.StartAsync(Arguments.SocketPath).ConfigureAwait(false);
        var timings = await RingTimingsWatch.ReadAsync(ring, _stopping.Token).ConfigureAwait(false)
            ?? RingTimings.Default;
        TakeTimings(timings);
        if (_promises.Load() is { } promises) Loop.Post(new PromisesLoadedInput(promises));
        _watchdog?.Report(facts => Loop.Post(new WatchdogInput(facts)));
        var startState = PacemakerVariables.Read(Environment.GetEnvironmentVariable, _logger);

        // An upgrade does not count as a start of the node, so a hand-over overrides the start state.
        if ((HandOver.Take(Arguments.RunDirectory, DateTime.UtcNow) ?? startState) is { } inherited) Loop.Post(inherited);
        if (_sbd?.NoticeAtJoin is { } notice) Loop.Post(notice);
        var servicesNote = ServicesNote.Begin(Arguments.RunDirectory);
        var alerting = Task.Run(_alerts.RunAsync);
        await _agents.AdoptAsync().ConfigureAwait(false);
        Task[] essential =
        [
            Loop.RunAsync(this, _stopping.Token),
            Task.Run(() => Secrets.RunAsync(_stopping.Token)),
            Task.Run(() => Records.RunAsync(_stopping.Token)),
            Task.Run(() => JoinAsync(ring)),
            Task.Run(() => _storing.RunAsync(_stopping.Token)),
            Task.Run(() => new StorageWatch(Loop, _store, Identity.NodeName, _logger).RunAsync(_stopping.Token)),
            Task.Run(() => _promises.RunAsync(Loop.Post, _stopping.Token)),
            Task.Run(() => RingTimingsWatch.RunAsync(_ring.ConnectAsync, timings, TakeTimings, _stopping.Token)),
            Task.Run(() => _leases.RunAsync(_ring.ConnectAsync, Loop.Post, _stopping.Token)),
            Task.Run(() => new TrialWatch(Loop, Arguments.SocketPath, _logger).RunAsync(_stopping.Token)),
            Task.Run(() => _agents.PumpResultsAsync(_stopping.Token)),
            Task.Run(() => _agents.LiftAddressBansAsync(_stopping.Token)),
            Task.Run(ServeLibrariesAsync),
            _unitGuards?.RunAsync(_stopping.Token) ?? Task.Delay(Timeout.Infinite, _stopping.Token),
            _timerStamps?.RunAsync(_stopping.Token) ?? Task.Delay(Timeout.Infinite, _stopping.Token),
            new IdleTrimmer().RunAsync(_stopping.Token),
            _sbd?.RunAsync(Loop, Identity.NodeName, _stopping.Token) ?? Task.Delay(Timeout.Infinite, _stopping.Token),
        ];
        var watching = ServiceWatchdog.Find(Environment.GetEnvironmentVariable)?
            .RunAsync(() => Loop.QueryAsync(static _ => true), _stopping.Token) ?? Task.CompletedTask;
        var first = await Task.WhenAny([_end.Task, .. essential]).ConfigureAwait(false);
        var end = first == _end.Task
            ? await _end.Task.ConfigureAwait(false)
            : new EndProcess(ExitCodes.Failed, first.Exception?.GetBaseException().ToString() ?? "an essential task ended");
        if (end.ExitCode == ExitCodes.Failed) _logger.Failing(end.Reason);
        _logger.Ending(end.ExitCode, end.Reason);
        await servicesNote.EndAsync(Loop, end.ExitCode).ConfigureAwait(false);

        // The others fence a node at once if its manager leaves with resources running. After a crash they wait a moment for the
        // next manager, so a manager that has failed only drops its connection, and does not wait for its alerts.
        if (end.ExitCode == ExitCodes.Failed) await _hurrying.CancelAsync().ConfigureAwait(false);
        else await Task.WhenAll(_ring.LeaveAsync(), Records.LeaveAsync()).ConfigureAwait(false);
        await _stopping.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(essential.Append(watching).Select(AwaitEndAsync)).ConfigureAwait(false);
        await _alerts.EndAsync(alerting, _hurrying.Token).ConfigureAwait(false);
        return end.ExitCode;
    }

    /// <summary>Asks for an orderly shutdown; the second time the process ends at once, with resources running.</summary>
    public void RequestShutdown(bool isImpatient)
    {
        if (isImpatient)
        {
            _hurrying.Cancel();
            _end.TrySetResult(new EndProcess(0, "received a second signal to end: exiting with resources still running"));
            return;
        }

        Supervise(ShutDownAsync());
    }

    /// <summary>
    /// Waits a limited time for this manager to join, because only a member can move its resources away in a shutdown.
    /// A manager is briefly not a member after it or its ring daemon has restarted.
    /// </summary>
    public async Task AwaitMembershipAsync(CancellationToken cancellationToken)
    {
        var started = Stopwatch.GetTimestamp();
        while (await Loop.QueryAsync(static views => views.Mode).ConfigureAwait(false) != ReplicaMode.Member)
        {
            if (Stopwatch.GetElapsedTime(started) >= MembershipWait)
            {
                _logger.EndingOutsideCluster(MembershipWait.TotalSeconds);
                return;
            }

            await Task.Delay(MembershipPoll, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <inheritdoc/>
    public void CarryOut(CoreOutput output)
    {
        switch (output)
        {
            case Multicast multicast: _ring.Queue(multicast.Payload); break;
            case StoreRevision store: _storing.Enqueue(store); break;
            case NoteCommitted note: _storing.Enqueue(note); break;
            case RunAction action: Run(action); break;
            case CoreCancel cancel: _agents.Cancel(cancel); break;
            case ForgetResource forget: _agents.Forget(forget); break;
            case RemoteOutput remote: _remotes.CarryOut(remote); break;
            case RegisterDevices devices: _agents.Register(devices); break;
            case FindDevices find: Supervise(_agents.FindAsync(find, _stopping.Token)); break;
            case RunFence fence: Supervise(_agents.FenceAsync(fence, _stopping.Token)); break;
            case Respond respond: Loop.Answer(respond); break;
            case Trace trace: Report(trace); break;
            case FeedWatchdog feed: _lateStarts.NoteOrder(_watchdog?.Order(feed, () => Loop.NowMs) != false); break;
            case ReleaseWatchdog: _watchdog?.Release(); break;
            case StorePromises promises: _promises.Enqueue(promises); break;
            case OrderLeases leases: _leases.Enqueue(leases); break;
            case ResetHost reset: Reset(reset); break;
            case Alert or ConfigureAlerts: _alerts.Take(output); break;
            case EndProcess end: End(end); break;
            default: throw new InvalidOperationException($"no way to carry out {output.GetType().Name}");
        }
    }

    /// <inheritdoc/>
    public void Flush()
    {
        _ring.Flush();
        _lateStarts.EndTurn();
        _unitGuards?.Follow(Loop.Views);
        _managedAddresses.Follow(Loop.Views);
        _timerStamps?.Follow(Loop.Views);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _remotes.Dispose();
        if (_recorder is not null) await _recorder.DisposeAsync().ConfigureAwait(false);
        await _incidents.DisposeAsync().ConfigureAwait(false);
        await _executor.DisposeAsync().ConfigureAwait(false);
        await _runtime.DisposeAsync().ConfigureAwait(false);
        _stopping.Dispose();
        _hurrying.Dispose();
    }

    /// <summary>Where agents are and what they inherit.</summary>
    public static AgentOptions AgentOptionsFor(ManagerArguments arguments, string node, ILogger logger) => new()
    {
        NodeName = node,
        StateDirectory = Path.Combine(arguments.RunDirectory, "agents"),
        ParameterFile = Path.Combine(arguments.RunDirectory, "parameters.json"),
        AdoptionDirectory = Path.Combine(arguments.RunDirectory, "runs"),
        ServiceFile = Path.Combine(arguments.RunDirectory, "services"),
        WorkingDirectory = Path.Combine(arguments.StateDirectory, "cores"),
        SecretsDirectory = arguments.SecretsDirectory,
        SyncStateDirectory = arguments.StateDirectory,
        ExtraEnvironment = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            [ManagerClient.SocketVariable] = arguments.SocketPath,
            [RingClient.SocketVariable] = Path.Combine(arguments.RunDirectory, "ring.sock"),
        },
        Log = entry =>
        {
            var level = entry.Level == AgentLogLevel.Warning ? LogLevel.Warning : LogLevel.Information;
            if (entry.Level >= AgentLogLevel.Information) logger.AgentSays(level, entry.Subject, entry.Message);
        },
    };

    /// <summary>Root runs alert agents as the user that owns the cluster's files, if there is one.</summary>
    private static AlertUser? FindAlertUser() =>
        Environment.IsPrivilegedProcess && new SystemUserDirectory().FindUser(PeerAccess.DaemonName) is { } user
            ? new AlertUser(user.Name, user.Id, user.Group)
            : null;

    private async Task JoinAsync(IRing ring)
    {
        try
        {
            // While the ring is forming, the managers' group cannot be joined either.
            await Secrets.Joined.WaitAsync(RingWait, _stopping.Token).ConfigureAwait(false);
            await Secrets.Ready.WaitAsync(SecretsWait, _stopping.Token).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            _logger.SecretsLate();
        }

        await TakeAddressesAsync(ring).ConfigureAwait(false);
        var following = NodeListWatch.RunAsync(_ring, _firstNodes, TakeNodeList, TakeAddressesAsync, _stopping.Token);
        await _ring.RunAsync(ring, _stopping.Token).ConfigureAwait(false);
        await following.ConfigureAwait(false);

        async Task TakeAddressesAsync(IRing connection) =>
            _runtime.RingAddresses = await RingAddresses.ReadAsync(connection, _stopping.Token).ConfigureAwait(false);
    }

    /// <summary>A host has each of these sockets only once, so the managers of a demo must leave them alone.</summary>
    private Task ServeLibrariesAsync() => Arguments.IsHostsOwn
        ? PacemakerServices.RunAsync(this, _logger, _stopping.Token)
        : Task.Delay(Timeout.Infinite, _stopping.Token);

    private async Task ShutDownAsync()
    {
        await AwaitMembershipAsync(CancellationToken.None).ConfigureAwait(false);
        Loop.Post(new RequestInput(new ShutDown(0)));
    }

    private void TakeTimings(RingTimings timings)
    {
        _runtime.RingPause = TimeSpan.FromMilliseconds(timings.TokenMs);
        Loop.Post(new RingTimingsInput(timings));
    }

    private void Run(RunAction action)
    {
        var refusal = _lateStarts.Refuse(action) ?? _sbd?.Refuse(action, Loop.Views.GetConfiguration()?.Root);
        if (refusal is null) _agents.Run(action);
        else Loop.Post(new ActionResultInput(refusal));
    }

    private void End(EndProcess end)
    {
        // The manager may leave its group before this turn ends, so the queued messages start now.
        _ring.Flush();
        _end.TrySetResult(end);
    }

    private void Reset(ResetHost reset)
    {
        _ring.Flush();
        _logger.ResettingHost(reset.Reason);
        _watchdog?.Condemn();
        _logger.HostNotReset(_resetHost?.Invoke() ?? "this manager has a run directory of its own, as in a demo");
    }

    private void TakeNodeList(IReadOnlyList<ListedNode> nodes)
    {
        NodeNames = nodes.ToDictionary(node => node.NodeId, node => node.Name);
        Loop.Post(new NodeListInput(nodes));
        Records.FollowNodeList();
    }

    private static async Task AwaitEndAsync(Task task)
    {
        try
        {
            await task.ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            // The expected end.
        }
        catch (Exception) when (task.IsFaulted)
        {
            // Reported by the supervisor as the reason of the end.
        }
    }

    private void Supervise(Task task) => _ = task.ContinueWith(
        failed => _end.TrySetResult(
            new EndProcess(ExitCodes.Failed, failed.Exception?.GetBaseException().ToString() ?? "a background task failed")),
        CancellationToken.None,
        TaskContinuationOptions.OnlyOnFaulted,
        TaskScheduler.Default);

    private static bool IsVolumeReport(string? attribute) => attribute?.StartsWith("mainstay-volume-", StringComparison.Ordinal) == true;

    private void Report(Trace trace)
    {
        switch (trace.Level)
        {
            case TraceLevel.Error: _logger.Broken(trace.KindName, trace.Text); break;
            case TraceLevel.Warning: _logger.Degraded(trace.KindName, trace.Text); break;
            case TraceLevel.Information when trace.IsRoutine && trace.Node != Identity.NodeName: break;

            // The report of a volume's keeper changes every few seconds, and the keeper logs what matters in it.
            case TraceLevel.Information when trace.Kind == TraceTopic.Attribute && IsVolumeReport(trace.Subject): break;
            default: _logger.Happened(trace.KindName, trace.Text); break;
        }

        if (_events.HasListeners) _events.Publish(ApiViews.Event(trace, DateTimeOffset.UtcNow.ToUnixTimeMilliseconds()));
    }
}

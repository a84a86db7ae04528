using System.Reflection;
using System.Runtime.InteropServices;
using Mainstay.Agents.Processes;
using Mainstay.Manager;
using Mainstay.Manager.Core;
using Mainstay.Manager.Storage;
using Mainstay.Manager.Watchdog;
using Mainstay.Platform.Watchdog;
using Mainstay.Ring.Client;
using Mainstay.Ring.Client.Corosync;
using Microsoft.Extensions.Logging;

if (ManagerArguments.TryParse(args, out var problem) is not { } arguments)
{
    await Console.Error.WriteLineAsync($"mainstay-manager: {problem}\n{ManagerArguments.Usage}");
    return ExitCodes.Usage;
}

var version = Assembly.GetExecutingAssembly().GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion
    ?? "unknown";
if (arguments.ShowsHelp || arguments.ShowsVersion)
{
    await Console.Out.WriteLineAsync(arguments.ShowsHelp ? ManagerArguments.Usage : $"mainstay-manager {version}");
    return ExitCodes.Done;
}

if (arguments.HandsOver) return await HandOver.PrepareAsync(arguments);
if (arguments.WatchdogTask is { } task) return WatchdogTasks.Run(task, arguments, Console.Out, Console.Error);

if (FirstProcess.GiveWayToShell(args) is { } obstacle)
{
    await Console.Error.WriteLineAsync($"mainstay-manager: {obstacle}");
    return ExitCodes.Usage;
}

ProgramPages.ReleaseStartupData();
DescriptorLimit.Raise();
ThreadReserve.Fill();

// If inherited from an administrator's shell, this variable would direct the agents' tools to another cluster.
Environment.SetEnvironmentVariable("MAINSTAY_API", null);

using var factory = LoggerFactory.Create(ConsoleLog.Configure);
var logger = factory.CreateLogger("mainstay-manager");

// systemd would kill a manager that paging has stalled. The next one would start too slowly, and the node would be fenced.
if (arguments.IsHostsOwn && HostPrivileges.Host.LockMemory() is { } refusal)
{
    logger.Degraded("start", $"Memory cannot be locked ({refusal}), so paging may get this node fenced. Give the daemon CAP_IPC_LOCK.");
}

// systemd's watchdog runs from the start of the process, and the wait for the ring has no limit.
using var waiting = new CancellationTokenSource();
_ = ServiceWatchdog.Find(Environment.GetEnvironmentVariable)?.RunAsync(() => Task.CompletedTask, waiting.Token);

// The mark of a postponed sbd is gone once the readiness is announced, so it is read first.
_ = SbdDaemon.IsPostponed;
var readiness = new ServiceReadiness(TimeProvider.System);
if (NotifySocket.FindAddress(Environment.GetEnvironmentVariable) is { } systemd) _ = readiness.AnnounceAsync(systemd);

using var starting = new CancellationTokenSource();
ManagerDaemon? daemon = null;
var signals = 0;
void OnSignal(PosixSignalContext context)
{
    context.Cancel = true;
    var count = Interlocked.Increment(ref signals);
    if (daemon is null) starting.Cancel();
    else daemon.RequestShutdown(isImpatient: count > 1);
}

using var term = PosixSignalRegistration.Create(PosixSignal.SIGTERM, OnSignal);
using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, OnSignal);

var socket = arguments.RingSocket;
Func<CancellationToken, Task<IRing>> connect = arguments.UsesCorosync
    ? async cancellationToken => await CorosyncRing.ConnectAsync(cancellationToken)
    : async cancellationToken => await RingClient.ConnectAsync(socket, cancellationToken);
Func<CancellationToken, Task<IRing>> connectCore = arguments.UsesCorosync
    ? connect
    : async cancellationToken => await RingClient.OpenAsync(socket, isDirect: true, cancellationToken);

var retry = new StartRetry(reason => logger.Broken("start", reason), TimeProvider.System);
try
{
    await using var runLock = await retry.InsistAsync(
        arguments.RunDirectory, () => ManagerLock.TryTake(arguments.RunDirectory), starting.Token);
    if (runLock is null)
    {
        await Console.Error.WriteLineAsync(
            $"mainstay-manager: another manager uses {arguments.RunDirectory} (its process id is in manager.pid there). "
            + "Stop it, or give another --run-dir.");
        return ExitCodes.AlreadyRunning;
    }

    // This must precede all slow steps, because the watchdog may have been counting down since the last manager exited.
    var watchdogFiles = WatchdogFiles.Of(arguments);
    var readSettings = () => WatchdogSettings.Read(arguments.WatchdogDevice, arguments.IsHostsOwn);
    var watchdogHost = new LinuxWatchdogHost(watchdogFiles, arguments.IsHostsOwn);
    using var watchdog = new WatchdogKeeper(watchdogHost, readSettings, watchdogFiles, logger);
    watchdog.Start();
    var feedingPriority = new FeedingPriority(HostPrivileges.Host, warning => logger.Degraded("watchdog", warning));
    using var watchdogThreads = new WatchdogThreads(watchdog, feedingPriority);

    // The daemon reads the promises when it runs, and would end if it could not.
    _ = await retry.InsistAsync(arguments.StateDirectory, PromiseStore.Of(arguments, logger).Load, starting.Token);
    var store = await retry.InsistAsync(
        arguments.StateDirectory, () => new ConfigurationStore(arguments.StateDirectory, logger), starting.Token);
    var stored = await retry.InsistAsync(arguments.StateDirectory, () => store.Load(), starting.Token);
    if (stored is null && (arguments.ImportFile ?? FirstConfiguration.Find(arguments)) is { } import)
    {
        try
        {
            stored = ConfigurationStore.Import(import);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            await Console.Error.WriteLineAsync($"mainstay-manager: {exception.Message}");
            return ExitCodes.Usage;
        }
    }

    var ring = await RingStart.InsistAsync(connectCore, logger, starting.Token);
    var nodeLockFile = arguments.UsesCorosync ? "/run/corosync.manager" : ManagerLock.OfRing(socket);
    await using var nodeLock = await retry.InsistAsync(nodeLockFile, () => ManagerLock.TryLock(nodeLockFile), starting.Token);
    if (nodeLock is null)
    {
        await Console.Error.WriteLineAsync(
            $"mainstay-manager: node {ring.Identity.LocalNodeId} has a manager already (its process id is in {nodeLockFile}); two would "
            + $"run every action twice. Stop it, or check --run-dir and {RingClient.SocketVariable}.");
        return ExitCodes.AlreadyRunning;
    }

    var identity = RingStart.Identify(ring.Identity, arguments.NodeName, out var mismatch);
    if (identity is null)
    {
        await Console.Error.WriteLineAsync($"mainstay-manager: {mismatch}");
        return ExitCodes.Usage;
    }

    identity = identity with
    {
        UsesWatchdog = await RingStart.IsChosenAsync(ring, "watchdog", starting.Token),
        UsesLeases = true,
        UsesQuarantine = await RingStart.IsChosenAsync(ring, "quarantine", starting.Token),
    };
    logger.Starting(version, identity.NodeName, identity.NodeId, arguments.StateDirectory);
    await using var running = new ManagerDaemon(
        identity,
        [.. ring.Identity.Nodes.Select(node => new ListedNode(node.NodeId, node.Name, node.Votes))],
        arguments,
        stored,
        store,
        connect,
        ManagerDaemon.AgentOptionsFor(arguments, identity.NodeName, logger),
        logger,
        watchdog,
        arguments.IsHostsOwn ? HostReset.Now : null,
        connectCore);
    daemon = running;
    readiness.Expect(running.Loop.Joined);

    // From here on, systemd's watchdog is notified only while the core responds.
    await waiting.CancelAsync();
    return await running.RunAsync(ring);
}
catch (UnauthorizedAccessException exception)
{
    await Console.Error.WriteLineAsync($"mainstay-manager: {exception.Message} Run it as the user of the ring daemon.");
    return ExitCodes.Usage;
}
catch (IOException exception)
{
    await Console.Error.WriteLineAsync($"mainstay-manager: {exception.Message}");
    return daemon is null && StartRetry.IsWrongPath(exception) ? ExitCodes.Usage : ExitCodes.Failed;
}
catch (OperationCanceledException) when (starting.IsCancellationRequested)
{
    return ExitCodes.Done;
}

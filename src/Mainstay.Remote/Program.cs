using System.Net.Sockets;
using System.Runtime.InteropServices;
using Mainstay.Agents.Processes;
using Mainstay.Remote;

if (RemoteArguments.TryParse(args, out var problem) is not { } arguments)
{
    await Console.Error.WriteLineAsync($"mainstay-remote: {problem}\n{RemoteArguments.Usage}");
    return RemoteExitCodes.Usage;
}

if (arguments.ShowsHelp || arguments.ShowsVersion)
{
    await Console.Out.WriteLineAsync(arguments.ShowsHelp ? RemoteArguments.Usage : $"mainstay-remote {RemoteDaemon.Version}");
    return RemoteExitCodes.Done;
}

if (FirstProcess.GiveWayToShell(args) is { } obstacle)
{
    await Console.Error.WriteLineAsync($"mainstay-remote: {obstacle}");
    return RemoteExitCodes.Usage;
}

ProgramPages.ReleaseStartupData();
DescriptorLimit.Raise();
ThreadReserve.Fill();

// A daemon that paging stalls gets its node fenced. Containers usually refuse the lock, so a refusal is not logged.
_ = HostPrivileges.Host.LockMemory();

// If inherited from an administrator's shell, this variable would point the agents' tools at another cluster.
Environment.SetEnvironmentVariable("MAINSTAY_API", null);
await using var log = new RemoteLog(Console.Error, TimeProvider.System);
try
{
    // This is also the manager's lock. A host cannot be a member and a remote node, because its tools would reach only one.
    var retry = new StartRetry(log.Error, TimeProvider.System);
    await using var runLock = await retry.InsistAsync(
        arguments.RunDirectory, () => ManagerLock.TryTake(arguments.RunDirectory), CancellationToken.None);
    if (runLock is null)
    {
        log.Error($"mainstay-manager or another mainstay-remote uses {arguments.RunDirectory}. Its process id is in manager.pid there. "
            + "Stop it, or give another --run-dir.");
        return RemoteExitCodes.AlreadyRunning;
    }

    await using var daemon = new RemoteDaemon(arguments, Environment.GetEnvironmentVariable, log);
    using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, OnSignal);
    using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, OnSignal);
    return await daemon.RunAsync();

    void OnSignal(PosixSignalContext context)
    {
        context.Cancel = true;
        daemon.RequestShutdown();
    }
}
catch (Exception error) when (error is IOException or UnauthorizedAccessException or SocketException)
{
    log.Error(error.Message);
    return RemoteExitCodes.Usage;
}

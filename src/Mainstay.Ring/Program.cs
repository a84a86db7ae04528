using System.Net.Sockets;
using System.Reflection;
using System.Runtime.InteropServices;
using Mainstay.Ring;
using Mainstay.Ring.Core.Configuration;

const int Usage = 1;
const int Failed = 15;
const int AlreadyRunning = 18;
const int PauseMaxS = 16;

if (RingArguments.TryParse(args, out var wrong) is not { } arguments)
{
    Console.Error.WriteLine($"mainstay-ring: {wrong}");
    Console.Error.WriteLine(RingArguments.Usage);
    return Usage;
}

if (arguments.ShowsHelp)
{
    Console.WriteLine(RingArguments.Usage);
    return 0;
}

if (arguments.ShowsVersion)
{
    Console.WriteLine($"mainstay-ring {Assembly.GetExecutingAssembly().GetName().Version?.ToString(3)}");
    return 0;
}

ProgramPages.ReleaseStartupData();
DescriptorLimit.Raise();

// A start that fails for a reason outside the file is tried again, after pauses of 1, 2, 4 ... seconds.
for (var pauseS = 1; ; pauseS = Math.Min(2 * pauseS, PauseMaxS))
{
    if (Attempt(arguments, out var mayPass) is not { } status) continue;
    if (!mayPass || !arguments.IsSupervised || arguments.ChecksOnly) return status;
    Journal.WriteError(LogPriority.Warning, $"the host is not ready for the ring; the next attempt is in {pauseS} s");
    await Task.Delay(TimeSpan.FromSeconds(pauseS));
}

// Returns the exit status, or null if the configuration has changed during the start.
static int? Attempt(RingArguments arguments, out bool mayPass)
{
    var files = new ReadFiles();
    var configuration = ConfigurationFile.Load(arguments, null, out var problems, files);
    PrintProblems(problems);

    // An unresolved name can cause other errors, so they are final only once the name resolves.
    mayPass = problems.Any(p => p.MayPass);
    if (configuration is null) return problems.First(p => p.Severity == ProblemSeverity.Error).ExitStatus;
    if (OptionProblems.TryCreate(configuration, 0, 0, out var refused) is null)
    {
        PrintProblems(refused);
        return ConfigurationProblem.FileExitStatus;
    }

    if (arguments.PrintsFingerprint) Console.WriteLine(JoinFingerprint.Of(configuration));
    if (arguments.ChecksOnly) return 0;
    using var log = new RingLog("mainstay-ring");
    log.Apply(configuration.Logging);
    return Start(arguments, configuration, files, log, out mayPass);
}

static void PrintProblems(IEnumerable<ConfigurationProblem> problems)
{
    foreach (var problem in problems)
    {
        Journal.WriteError(problem.Severity == ProblemSeverity.Error ? LogPriority.Error : LogPriority.Warning, problem.ToString());
    }
}

static int? Start(RingArguments arguments, RingConfiguration configuration, ReadFiles files, RingLog log, out bool mayPass)
{
    mayPass = false;
    try
    {
        Directory.CreateDirectory(arguments.RunDirectory);
        using var runLock = RunLock.TryTake(arguments.RunDirectory, out var holder);
        if (runLock is null)
        {
            log.Error($"another mainstay-ring{holder} uses {arguments.RunDirectory}: stop it, or give this one its own --run-dir");
            return AlreadyRunning;
        }

        using var store = RingStore.Open(arguments.StateDirectory, configuration.LocalNode.NodeId);
        if (store.WasTorn) log.Warning($"the ring id file in {arguments.StateDirectory} was too short and is treated as new");
        if (OptionProblems.TryCreate(configuration, store.Sequence, store.ExpectedVotes, out var refused) is not { } options)
        {
            foreach (var problem in refused) log.Error(problem.ToString());
            return ConfigurationProblem.FileExitStatus;
        }

        using var daemon = new RingDaemon(arguments, configuration, options, store, log);

        // Nobody could ask for a reload until the socket was open. The daemon has sent nothing yet, so it can still begin again.
        if (files.FindChanged() is { } changed)
        {
            log.Notice($"{changed} has changed during the start, and is read again");
            return null;
        }

        return RunOnItsThread(daemon, configuration, log);
    }
    catch (SocketException problem)
    {
        var local = configuration.LocalNode;
        mayPass = problem.SocketErrorCode != SocketError.AddressAlreadyInUse;
        log.Error($"node {local.NodeId} cannot use {local.ResolvedAddress} port {configuration.Totem.Port}: {problem.Message}"
            + (mayPass ? " (does this host have the address of each link?)"
                : " (is another ring daemon, corosync or mainstay-ring, running on this address?)"));
        return mayPass ? Failed : AlreadyRunning;
    }
    catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
    {
        log.Error(problem.Message);
        mayPass = true;
        return Failed;
    }
}

static int RunOnItsThread(RingDaemon daemon, RingConfiguration configuration, RingLog log)
{
    using var term = PosixSignalRegistration.Create(PosixSignal.SIGTERM, context => End(context, "terminated"));
    using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, context => End(context, "interrupted"));
    Native.HeedHangUp();
    using var hangup = PosixSignalRegistration.Create(PosixSignal.SIGHUP, context =>
    {
        context.Cancel = true;
        daemon.Post(() => daemon.BeginReload(0));
    });
    var exitCode = Failed;
    var thread = new Thread(() =>
    {
        var wantsRoundRobin = !configuration.Keys.TryGetValue("system.sched_rr", out var wanted) || wanted.Text != "no";
        var moves = configuration.Keys.TryGetValue("system.move_to_root_cgroup", out var move) ? move.Text : "auto";
        RealTime.Raise(wantsRoundRobin, HostPrivileges.Host, log.Warning, moves);
        var local = configuration.LocalNode;
        log.Notice($"node {local.NodeId} ({local.Name}) of cluster \"{configuration.Totem.ClusterName}\" starts on"
            + $" {local.ResolvedAddress}:{configuration.Totem.Port}, {configuration.Nodes.Count} nodes configured");
        exitCode = daemon.Run();
    })
    { Name = "ring" };
    thread.Start();
    thread.Join();
    return exitCode;

    void End(PosixSignalContext context, string reason)
    {
        context.Cancel = true;
        daemon.Post(() => daemon.Stop(reason));
    }
}

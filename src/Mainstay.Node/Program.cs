using Mainstay.Hosts;
using Mainstay.Node;

switch (args)
{
    case [] or ["--foreground"]:
        break;
    case ["--state-dir", var folder]:
        Environment.SetEnvironmentVariable("MAINSTAY_STATE_DIR", folder);
        break;
    case ["--version"]:
        Console.WriteLine($"Mainstay {NodeServer.Version}");
        return 0;
    default:
        var isAsked = args is ["--help" or "-h"];
        (isAsked ? Console.Out : Console.Error).WriteLine("""
            usage: mainstay-node [--foreground | --state-dir DIR | --version | --help]

            The node agent: lets other hosts set up, start and stop the cluster on this one, and serves the API and the web
            interface. It stays in the foreground.
            PCSD_PORT (2224) and PCSD_BIND_ADDR (all addresses), in the environment or /etc/default/pcsd, say where it listens.
            """);
        return isAsked ? 0 : 1;
}

ProgramPages.ReleaseStartupData();
DescriptorLimit.Raise();
using var log = QueuedLog.ReplaceStandardError();
try
{
    var host = new LocalHost(HostPaths.Of(Environment.GetEnvironmentVariable));
    var settings = new AgentSettings(host.Paths, Environment.GetEnvironmentVariable);
    var accounts = new SystemAccounts();
    await using var server = new NodeServer(host, settings, accounts, TimeProvider.System, Console.Error);
    await server.StartAsync();
    using var trimmer = new MemoryTrimmer(TimeProvider.System);
    _ = Task.Run(() => NodeUpkeep.RunAsync(host, accounts, Console.Error));
    await server.WaitForSignalAsync();
    return 0;
}
catch (HostException error)
{
    Console.Error.WriteLine("mainstay-node: " + error.Message);
    return 2;
}

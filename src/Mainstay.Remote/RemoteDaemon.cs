using System.Reflection;
using Mainstay.Agents;
using Mainstay.Agents.Fencing;
using Mainstay.Client;
using Mainstay.Remote.Tools;
using Mainstay.Remote.Watchdog;
using Mainstay.RemoteProtocol;

namespace Mainstay.Remote;

/// <summary>Composes the daemon, and decides when it ends (spec/remote.md sections 1 and 8).</summary>
internal sealed class RemoteDaemon : IAsyncDisposable
{
    /// <summary>How long the cluster may take to say whether it will stop the resources.</summary>
    private static readonly TimeSpan s_answerLimit = TimeSpan.FromSeconds(20);

    /// <summary>A daemon that stops takes no new connection, so no member can replace an owner that has lost its power.</summary>
    private static readonly TimeSpan s_lostOwnerLimit = TimeSpan.FromSeconds(120);

    private readonly RemoteLog _log;
    private readonly string _agentsDirectory;
    private readonly AgentRuntime _runtime;
    private readonly Executor _executor;
    private readonly ClientList _clients;
    private readonly SelfReset _selfReset;
    private readonly ExecutorService _service;
    private readonly MemberListener _listener;
    private readonly ToolServer _tools;
    private readonly CancellationTokenSource _listening = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly TaskCompletionSource<int> _end = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _signals;

    public RemoteDaemon(RemoteArguments arguments, Func<string, string?> environment, RemoteLog log)
    {
        _log = log;
        _agentsDirectory = Path.GetFullPath(Path.Combine(arguments.RunDirectory, "..", "resource-agents"));
        var socketPath = Path.Combine(arguments.RunDirectory, "manager.sock");
        var settings = RemoteSettings.Read(environment);
        _listener = new MemberListener(arguments.Address ?? environment("PCMK_remote_address"), arguments.Port, settings, log);
        _runtime = new AgentRuntime(AgentOptionsFor(arguments, socketPath, log));
        _executor = new Executor(_runtime, new LocalFencer(_runtime));
        _clients = new ClientList(log);
        var cluster = new ClusterCalls(_clients);
        var activity = new ActiveResources(Path.Combine(arguments.RunDirectory, "active-resources"));
        _selfReset = new SelfReset(new WatchdogAccess(arguments, log), activity, cluster.IsWantedAsync, TimeProvider.System, log);
        _service = new ExecutorService(_executor, _clients, _selfReset, log)
        {
            StartState = environment("PCMK_node_start_state")?.ToLowerInvariant(),
            Refuse = () => _end.TrySetResult(RemoteExitCodes.NoWatchdog),
        };
        _tools = new ToolServer(socketPath, new ToolRoutes(cluster), log);
    }

    public static string Version { get; } =
        typeof(RemoteDaemon).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion ?? "unknown";

    /// <summary>Runs until the daemon is told to end, or cannot go on.</summary>
    /// <returns>The exit code.</returns>
    public async Task<int> RunAsync()
    {
        _selfReset.Resume();
        CreateAgentsDirectory();
        _log.Info($"mainstay-remote {Version} listens on {_listener.EndPoint}");
        Task[] essential =
        [
            _listener.RunAsync(channel => _service.ServeAsync(channel, _stopping.Token), _listening.Token, _stopping.Token),
            _service.ReportResultsAsync(_stopping.Token),
            _tools.RunAsync(_stopping.Token),
            _selfReset.RunAsync(_stopping.Token),
        ];
        var first = await Task.WhenAny([_end.Task, .. essential]);
        if (first != _end.Task) _log.Error($"The daemon has failed: {first.Exception?.GetBaseException()}");
        var exitCode = first == _end.Task ? await _end.Task : RemoteExitCodes.Failed;
        await _stopping.CancelAsync();
        await Task.WhenAll(essential).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _selfReset.End();
        return exitCode;
    }

    /// <summary>Asks the cluster to stop this node's resources first. The second request ends the daemon at once.</summary>
    public void RequestShutdown()
    {
        if (Interlocked.Increment(ref _signals) == 1) _ = Task.Run(ShutDownAsync);
        else End("A second signal has arrived: the daemon ends, and leaves the resources as they are.");
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _listener.Dispose();
        _tools.Dispose();
        await _executor.DisposeAsync();
        await _runtime.DisposeAsync();
        _listening.Dispose();
        _stopping.Dispose();
    }

    private static AgentOptions AgentOptionsFor(RemoteArguments arguments, string socketPath, RemoteLog log)
    {
        // The daemon does not know its node's name. The cluster sends it with every action.
        var options = new AgentOptions
        {
            NodeName = Environment.MachineName,
            StateDirectory = Path.Combine(arguments.RunDirectory, "agents"),
            ParameterFile = Path.Combine(arguments.RunDirectory, "parameters.json"),
            AdoptionDirectory = Path.Combine(arguments.RunDirectory, "runs"),
            ServiceFile = Path.Combine(arguments.RunDirectory, "services"),
            ExtraEnvironment = new Dictionary<string, string>(StringComparer.Ordinal) { [ManagerClient.SocketVariable] = socketPath },
            Log = entry =>
            {
                if (entry.Level == AgentLogLevel.Warning) log.Warning($"{entry.Subject}: {entry.Message}");
                if (entry.Level == AgentLogLevel.Information) log.Info($"{entry.Subject}: {entry.Message}");
            },
        };

        // The images of bundles keep their agents' variables in this file.
        return options with { EnvironmentFiles = ["/etc/pacemaker/pcmk-init.env", .. options.EnvironmentFiles] };
    }

    /// <summary>Agents keep their state in <c>/run/resource-agents</c>. A host creates it at boot, but a container does not.</summary>
    private void CreateAgentsDirectory()
    {
        try
        {
            Directory.CreateDirectory(_agentsDirectory);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            _log.Warning($"Agents may fail, because {_agentsDirectory} cannot be created: {error.Message}");
        }
    }

    private void End(string reason)
    {
        if (_end.TrySetResult(RemoteExitCodes.Done)) _log.Info(reason);
    }

    private async Task ShutDownAsync()
    {
        await _listening.CancelAsync();
        if (_clients.Provider is not { } owner)
        {
            End("No member is connected: the daemon ends, and leaves the resources as they are.");
            return;
        }

        _log.Info("The daemon asks the cluster to stop the resources of this node.");
        var answer = owner.AskForShutdownAsync();
        Task first = Task.WhenAny(answer, owner.Closed);
        await first.WaitAsync(s_answerLimit).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!answer.IsCompleted)
        {
            End("The cluster has not answered: the daemon ends, and leaves the resources as they are.");
        }
        else if (await answer)
        {
            owner.LimitSilence(s_lostOwnerLimit);
            await owner.Closed;
            End("The cluster has closed the connection: the daemon ends.");
        }
        else
        {
            _selfReset.Withdraw();
            End("This node is in maintenance: the daemon ends, and leaves the resources running.");
        }
    }
}

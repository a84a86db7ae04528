using Mainstay.Agents.Addresses;
using Mainstay.Agents.Processes;
using Mainstay.Agents.Services;
using Mainstay.Agents.Systemd;

namespace Mainstay.Agents;

/// <summary>
/// The services needed to run agents: child processes, the connection to systemd and the meta-data cache. Each process
/// has one instance, shared by <see cref="Executor"/> and <see cref="Fencing.LocalFencer"/>. It is thread-safe.
/// </summary>
public sealed class AgentRuntime : IAsyncDisposable
{
    private const int LoggedLinesMax = 100;

    /// <summary>
    /// The minimum tolerated pause. A short failover goal shortens the ring's timeouts, but a service or a network card
    /// still takes as long to restart.
    /// </summary>
    private static readonly TimeSpan ToleratedPauseMin = TimeSpan.FromSeconds(3);

    private readonly SystemdManager _systemd;

    /// <summary>Prepares to run agents; starts nothing yet.</summary>
    /// <param name="options">Where agents are and how to run them.</param>
    public AgentRuntime(AgentOptions options)
    {
        Options = options;
        Environment = new AgentEnvironment(options);
        Processes = new ProcessHost(options.WorkingDirectory, message => Log(AgentLogLevel.Warning, "agents", message));
        _systemd = new SystemdManager(message => Log(AgentLogLevel.Debug, "systemd", message));
        Catalog = new AgentCatalog(this);
        Announcer = new AddressAnnouncer(Time, (resource, message) => Log(AgentLogLevel.Warning, resource, message));
    }

    /// <summary>The options given.</summary>
    public AgentOptions Options { get; }

    /// <summary>The addresses of the nodes on the ring.</summary>
    public NodeAddresses RingAddresses { get; set; } = new([], []);

    /// <summary>How long a host may be silent before the ring gives it up. It is zero outside a ring.</summary>
    public TimeSpan RingPause { get; set; }

    /// <summary>The address resources that the cluster manages on this node. It is empty outside a manager.</summary>
    public IReadOnlySet<string> ManagedAddresses { get; set; } = new HashSet<string>(StringComparer.Ordinal);

    /// <summary>Lets the last run of a timer follow it to other nodes; null outside a manager.</summary>
    public TimerStamps? TimerStamps { get; set; }

    /// <summary>Installed agents and their meta-data.</summary>
    public AgentCatalog Catalog { get; }

    internal AgentEnvironment Environment { get; }

    internal ProcessHost Processes { get; }

    internal SystemdManager Systemd => _systemd;

    /// <summary>Detects that a service has exited. It is null if services are not watched.</summary>
    internal ServiceWatch? Services { get; set; }

    /// <summary>Detects that an address was lost. It is null if addresses are not watched.</summary>
    internal AddressWatch? Addresses { get; set; }

    /// <summary>Lifts the bans of addresses; null outside a manager.</summary>
    internal AddressBans? AddressBans { get; set; }

    /// <summary>A disturbance of a resource that is shorter than this is no failure.</summary>
    internal TimeSpan ToleratedPause => RingPause > ToleratedPauseMin ? RingPause : ToleratedPauseMin;

    internal AddressAnnouncer Announcer { get; }

    internal TimeProvider Time => Options.Time;

    /// <summary>Whether an address resource is known to be managed. The id may have the number of a clone's instance.</summary>
    internal bool IsManaged(string resource) => ManagedAddresses.Contains(resource.Split(':')[0]);

    /// <summary>Stops the helper threads. Running alerts are killed, and other agents are left alone.</summary>
    public async ValueTask DisposeAsync()
    {
        Processes.Dispose();
        Announcer.Dispose();
        await _systemd.DisposeAsync();
    }

    internal void Log(AgentLogLevel level, string subject, string message) =>
        Options.Log(new AgentLogEntry(level, subject, LongText.Shorten(message)));

    /// <summary>Logs the first lines of a program's output.</summary>
    internal void LogLines(AgentLogLevel level, string subject, string text)
    {
        var count = 0;
        foreach (var line in text.AsSpan().EnumerateLines())
        {
            if (line.IsWhiteSpace()) continue;
            if (++count > LoggedLinesMax)
            {
                Log(level, subject, "(more output was left out)");
                return;
            }

            Log(level, subject, line.ToString());
        }
    }

    /// <summary>Monotonic time since the first use of the clock.</summary>
    internal TimeSpan Elapsed() => Time.GetElapsedTime(0);

    /// <summary>
    /// Finds the <c>mainstay</c> executable and its leading arguments for the services of built-in agents. Returns null
    /// if it is not found.
    /// </summary>
    internal IReadOnlyList<string>? FindMainstayCommand()
    {
        if (Options.MainstayCommand is { Count: > 0 } given) return given;
        if (System.Environment.GetEnvironmentVariable("MAINSTAY_COMMAND") is { Length: > 0 } named) return [named];
        var folders = (System.Environment.GetEnvironmentVariable("PATH") ?? string.Empty).Split(':', StringSplitOptions.RemoveEmptyEntries);
        return folders.Prepend(AppContext.BaseDirectory)
            .Select(folder => Path.Combine(folder, "mainstay"))
            .Where(File.Exists)
            .Select(path => new[] { path })
            .FirstOrDefault();
    }
}

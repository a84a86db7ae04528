using System.Collections.Concurrent;

namespace Mainstay.Agents.Systemd;

/// <summary>
/// This node's systemd; connects on first use, and again when the connection was lost (spec/agents.md
/// section 8).
/// </summary>
internal sealed class SystemdManager(Action<string> log) : IAsyncDisposable
{
    public const string ManagerInterface = "org.freedesktop.systemd1.Manager";

    /// <summary>The folder of units created at run time. It exists if and only if systemd runs the host.</summary>
    public const string RuntimeFolder = "/run/systemd/system";

    private const string Service = "org.freedesktop.systemd1";
    private const string ManagerPath = "/org/freedesktop/systemd1";
    private const string UnitInterface = "org.freedesktop.systemd1.Unit";
    private const string ServiceInterface = "org.freedesktop.systemd1.Service";
    private const string SocketInterface = "org.freedesktop.systemd1.Socket";
    private const string JobInterface = "org.freedesktop.systemd1.Job";
    private const string PropertiesInterface = "org.freedesktop.DBus.Properties";
    private const int RememberedJobsMax = 256;

    /// <summary>
    /// The interval for polling an unfinished job. systemd sends no signals while it re-executes itself.
    /// </summary>
    private static readonly TimeSpan JobCheckPeriod = TimeSpan.FromSeconds(2);

    private static readonly string[] Suffixes = [".service", ".socket", ".mount", ".timer", ".path"];

    private readonly Lock _gate = new();
    private readonly Dictionary<string, TaskCompletionSource<string>> _jobs = new(StringComparer.Ordinal);
    private readonly Queue<(string Job, string Result)> _removedJobs = new();
    private readonly Dictionary<string, SortedSet<string>> _watched = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, UnitLife> _lives = new(StringComparer.Ordinal);
    private SdBusConnection? _connection;

    /// <summary>Gets a resource whose unit may have changed. It must not block.</summary>
    public Action<string>? UnitChanged { get; set; }

    /// <summary>Whether systemd runs this host (it need not be reachable).</summary>
    public bool IsPresent => Directory.Exists(RuntimeFolder);

    /// <summary>The unit of an agent type: <c>.service</c> is appended if no known suffix is given.</summary>
    public static string UnitName(string type) =>
        Path.GetExtension(type) is var suffix && (suffix == ".target" || Suffixes.Contains(suffix)) ? type : type + ".service";

    /// <summary>Whether a unit is a template without an instance (<c>getty@.service</c>): nothing that could run.</summary>
    public static bool IsTemplate(string unit) => unit.LastIndexOf('.') is > 0 and var dot && unit[dot - 1] == '@';

    /// <summary>The unit to ask about when a template without instance is named.</summary>
    public static string QueryUnitName(string type)
    {
        var unit = UnitName(type);
        return IsTemplate(unit) ? unit.Insert(unit.LastIndexOf('.'), "pacemaker") : unit;
    }

    /// <summary>What the earlier actions of a resource have seen of its unit.</summary>
    public UnitLife LifeOf(string resource) => _lives.GetOrAdd(resource, static _ => new UnitLife());

    /// <summary>Object path of a unit, or an error.</summary>
    public Task<BusReply> LoadUnitAsync(string unit, CancellationToken cancellationToken) =>
        CallManagerAsync("LoadUnit", [unit], ReplyShape.ObjectPath, cancellationToken);

    /// <summary>A property of a unit.</summary>
    public Task<BusReply> GetPropertyAsync(
        string unitPath, string property, CancellationToken cancellationToken, ReplyShape shape = ReplyShape.VariantString) =>
        CallAsync(new BusCall(Service, unitPath, PropertiesInterface, "Get", [UnitInterface, property], shape), cancellationToken);

    /// <summary>A property of a service. Other kinds of unit answer with an error.</summary>
    public Task<BusReply> GetServicePropertyAsync(
        string unitPath, string property, ReplyShape shape, CancellationToken cancellationToken) =>
        CallAsync(new BusCall(Service, unitPath, PropertiesInterface, "Get", [ServiceInterface, property], shape), cancellationToken);

    /// <summary>A property of the unit of a name.</summary>
    public async Task<BusReply> ReadAsync(string unit, string property, ReplyShape shape, CancellationToken cancellationToken)
    {
        var path = await LoadUnitAsync(unit, cancellationToken);
        return path.IsError ? path : await GetPropertyAsync(path.Values[0], property, cancellationToken, shape);
    }

    /// <summary>Whether a socket starts an instance of its service for each connection.</summary>
    public Task<BusReply> GetAcceptAsync(string unitPath, CancellationToken cancellationToken) => CallAsync(
        new BusCall(Service, unitPath, PropertiesInterface, "Get", [SocketInterface, "Accept"], ReplyShape.VariantBoolean),
        cancellationToken);

    /// <summary>The names of all units that systemd has in its memory.</summary>
    public Task<BusReply> ListLoadedAsync(CancellationToken cancellationToken) =>
        CallManagerAsync("ListUnits", [], ReplyShape.UnitNames, cancellationToken);

    /// <summary>Queues the stop of a unit, and does not wait for it.</summary>
    public Task<BusReply> QueueStopAsync(string unit, CancellationToken cancellationToken) =>
        CallManagerAsync("StopUnit", [unit, "replace"], ReplyShape.ObjectPath, cancellationToken);

    /// <summary>Kills all processes of a unit.</summary>
    public Task<BusReply> KillAsync(string unit, CancellationToken cancellationToken) => CallAsync(
        new BusCall(Service, ManagerPath, ManagerInterface, "KillUnit", [unit, "all"], ReplyShape.Empty)
        {
            LastArgument = Processes.NativeMethods.SIGKILL,
        },
        cancellationToken);

    /// <summary>Reports changes of a resource's unit to <see cref="UnitChanged"/> while the connection lasts.</summary>
    public void Watch(string unitPath, string resource)
    {
        lock (_gate)
        {
            if (_connection is not { IsClosed: false }) return;
            if (!_watched.TryGetValue(unitPath, out var resources))
            {
                _watched[unitPath] = resources = new SortedSet<string>(StringComparer.Ordinal);
                AddMatch(_connection, $"path='{unitPath}',interface='{PropertiesInterface}',member='PropertiesChanged'");
            }

            resources.Add(resource);
        }
    }

    /// <summary>Makes systemd read its units again.</summary>
    public Task<BusReply> ReloadAsync(CancellationToken cancellationToken) =>
        CallManagerAsync("Reload", [], ReplyShape.Empty, cancellationToken);

    /// <summary>
    /// Queues a job (<c>StartUnit</c>, <c>StopUnit</c>, <c>RestartUnit</c>) and waits for its result (<c>done</c>,
    /// <c>failed</c>, <c>timeout</c> ...).
    /// </summary>
    /// <param name="method">The kind of job.</param>
    /// <param name="unit">The unit.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <param name="whileWaiting">Is called now and then while the job waits for another one.</param>
    public async Task<BusReply> RunJobAsync(
        string method, string unit, CancellationToken cancellationToken, Func<Task>? whileWaiting = null)
    {
        var reply = await CallManagerAsync(method, [unit, "replace"], ReplyShape.ObjectPath, cancellationToken);
        if (reply.IsError) return reply;
        var result = await EndOfJobAsync(reply.Values[0], whileWaiting, cancellationToken);
        return result.Length == 0
            ? BusReply.Failure(SdBusConnection.Disconnected, "the connection to the system bus was lost while the job ran")
            : new BusReply(string.Empty, string.Empty, [result]);
    }

    /// <summary>Whether there is a unit of that name (loaded or masked).</summary>
    public async Task<bool> ExistsAsync(string type, CancellationToken cancellationToken)
    {
        if (!IsPresent) return false;
        var unit = await LoadUnitAsync(QueryUnitName(type), cancellationToken);
        if (unit.IsError) return false;
        var state = await GetPropertyAsync(unit.Values[0], "LoadState", cancellationToken);
        return !state.IsError && state.Values[0] is "loaded" or "masked";
    }

    /// <summary>A unit's description, or null if there is none of that name.</summary>
    public async Task<string?> DescribeAsync(string type, CancellationToken cancellationToken)
    {
        if (!await ExistsAsync(type, cancellationToken)) return null;
        var unit = await LoadUnitAsync(QueryUnitName(type), cancellationToken);
        if (unit.IsError) return null;
        var description = await GetPropertyAsync(unit.Values[0], "Description", cancellationToken);
        return description.IsError ? null : description.Values[0];
    }

    /// <summary>Unit files of the known kinds, <c>.service</c> stripped, sorted.</summary>
    public async Task<IReadOnlyList<string>> ListUnitsAsync(CancellationToken cancellationToken)
    {
        if (!IsPresent) return [];
        var reply = await CallManagerAsync("ListUnitFiles", [], ReplyShape.UnitFiles, cancellationToken);
        return
        [
            .. reply.Values.Select(path => Path.GetFileName(path))
                .Where(name => Array.Exists(Suffixes, s => name.EndsWith(s, StringComparison.Ordinal)))
                .Select(name => name.EndsWith(".service", StringComparison.Ordinal) ? name[..^".service".Length] : name)
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];
    }

    public ValueTask DisposeAsync()
    {
        lock (_gate) _connection?.Dispose();
        return ValueTask.CompletedTask;
    }

    private Task<BusReply> CallManagerAsync(
        string method, IReadOnlyList<string> arguments, ReplyShape shape, CancellationToken cancellationToken) =>
        CallAsync(new BusCall(Service, ManagerPath, ManagerInterface, method, arguments, shape), cancellationToken);

    private Task<BusReply> CallAsync(BusCall call, CancellationToken cancellationToken)
    {
        SdBusConnection? connection;
        string problem;
        lock (_gate) connection = Connect(out problem);
        return connection is null
            ? Task.FromResult(BusReply.Failure(SdBusConnection.Disconnected, problem))
            : connection.CallAsync(call).WaitAsync(cancellationToken);
    }

    private async Task<string> EndOfJobAsync(string job, Func<Task>? whileWaiting, CancellationToken cancellationToken)
    {
        var end = WaitForJobAsync(job);
        while (true)
        {
            try
            {
                return await end.WaitAsync(JobCheckPeriod, cancellationToken);
            }
            catch (TimeoutException)
            {
                var question = new BusCall(Service, job, PropertiesInterface, "Get", [JobInterface, "State"], ReplyShape.VariantString);
                var state = await CallAsync(question, cancellationToken);

                // The job is gone. Its result is unknown, unless the signal has arrived in the meantime.
                if (state.IsError) return end.IsCompleted ? await end : string.Empty;
                if (state.Values is ["waiting"] && whileWaiting is not null) await whileWaiting();
            }
        }
    }

    /// <summary>The private socket refuses this call, but sends all signals anyway.</summary>
    private static void AddMatch(SdBusConnection connection, string rule) => _ = connection.CallAsync(new BusCall(
        "org.freedesktop.DBus",
        "/org/freedesktop/DBus",
        "org.freedesktop.DBus",
        "AddMatch",
        [$"type='signal',sender='{Service}',{rule}"],
        ReplyShape.Empty));

    private SdBusConnection? Connect(out string problem)
    {
        problem = string.Empty;
        if (_connection is { IsClosed: false }) return _connection;
        FailJobs();
        EndWatches();
        _connection = SdBusConnection.TryOpen(HandleJobRemoved, HandleUnitChanged, HandleLost, out problem);
        if (_connection is null) return null;
        log("connected to systemd");
        AddMatch(_connection, $"interface='{ManagerInterface}',path='{ManagerPath}'");
        _ = _connection.CallAsync(new BusCall(Service, ManagerPath, ManagerInterface, "Subscribe", [], ReplyShape.Empty));
        return _connection;
    }

    private Task<string> WaitForJobAsync(string job)
    {
        lock (_gate)
        {
            foreach (var (removed, result) in _removedJobs)
            {
                if (removed == job) return Task.FromResult(result);
            }

            if (_connection is null or { IsClosed: true }) return Task.FromResult(string.Empty);
            var waiter = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
            _jobs[job] = waiter;
            return waiter.Task;
        }
    }

    private void HandleUnitChanged(string unitPath)
    {
        string[] resources;
        lock (_gate) resources = _watched.TryGetValue(unitPath, out var known) ? [.. known] : [];
        foreach (var resource in resources) UnitChanged?.Invoke(resource);
    }

    private void HandleLost()
    {
        lock (_gate)
        {
            if (_connection is { IsClosed: true }) EndWatches();
        }
    }

    /// <summary>
    /// Triggers the monitors of all watched units, because changes are missed until the next connection. Each monitor
    /// then renews its watch.
    /// </summary>
    private void EndWatches()
    {
        foreach (var resource in _watched.Values.SelectMany(resources => resources)) UnitChanged?.Invoke(resource);
        _watched.Clear();
    }

    private void HandleJobRemoved(string job, string result)
    {
        lock (_gate)
        {
            if (_jobs.Remove(job, out var waiter))
            {
                waiter.TrySetResult(result);
                return;
            }

            // The signal may arrive before the reply that contains the job's name.
            _removedJobs.Enqueue((job, result));
            if (_removedJobs.Count > RememberedJobsMax) _removedJobs.Dequeue();
        }
    }

    private void FailJobs()
    {
        foreach (var waiter in _jobs.Values) waiter.TrySetResult(string.Empty);
        _jobs.Clear();
        _removedJobs.Clear();
    }
}

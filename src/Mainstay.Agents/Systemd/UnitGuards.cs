using Mainstay.Agents.Processes;
using Microsoft.Win32.SafeHandles;

namespace Mainstay.Agents.Systemd;

/// <summary>A service whose units only the cluster may start.</summary>
/// <param name="Resources">The ids of all its resources.</param>
/// <param name="Units">The types of those that are systemd units.</param>
public sealed record GuardedService(IReadOnlyList<string> Resources, IReadOnlyList<string> Units);

/// <summary>
/// Keeps systemd from starting the units of a service that the cluster does not run on this node. A drop-in skips each start while
/// a mark exists, so deleting the mark lifts the guard at once, also on a full disk. In any doubt there is no guard. It is thread-safe.
/// </summary>
/// <remarks>
/// systemd sees the marks through a link to a descriptor of this process, so no guard outlives it. The manager's unit could not ensure
/// that: the package of an earlier release replaces the unit before it kills the manager.
/// </remarks>
public sealed class UnitGuards : IDisposable
{
    /// <summary>The name of the drop-in.</summary>
    public const string DropInName = "50-mainstay-guard.conf";

    private const string HostLink = "/run/mainstay/guarded-units";
    private const UnixFileMode Readable = FileWriteOptions.OwnerOnly | UnixFileMode.GroupRead | UnixFileMode.OtherRead;
    private const UnixFileMode Searchable = UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    private readonly Lock _gate = new();
    private readonly HashSet<int> _work = [];
    private readonly HashSet<string> _used = new(StringComparer.Ordinal);
    private readonly HashSet<string> _marked = new(StringComparer.Ordinal);
    private readonly HashSet<string> _withDropIn = new(StringComparer.Ordinal);
    private readonly string _link;
    private readonly string _marks;
    private readonly string _unitFolder;
    private readonly Func<string, CancellationToken, Task<bool>> _isDown;
    private readonly Action _reload;
    private IReadOnlyList<GuardedService> _services = [];
    private SafeFileHandle? _openMarks;
    private long _changes;

    internal UnitGuards(string link, string unitFolder, Func<string, CancellationToken, Task<bool>> isDown, Action reload)
    {
        _link = link;
        _marks = $"{link}.d";
        _unitFolder = unitFolder;
        _isDown = isDown;
        _reload = reload;
        Try(() => _marked.UnionWith(Directory.GetFiles(_marks).Select(file => Path.GetFileName(file))));
        _withDropIn.UnionWith(_marked);
        LiftAll();
    }

    /// <summary>The guards of this host, or null if it has no systemd.</summary>
    public static UnitGuards? OfHost(AgentRuntime runtime)
    {
        var systemd = runtime.Systemd;
        if (!systemd.IsPresent) return null;
        return new UnitGuards(HostLink, SystemdManager.RuntimeFolder, IsDownAsync, () => _ = systemd.ReloadAsync(CancellationToken.None));

        async Task<bool> IsDownAsync(string unit, CancellationToken cancellationToken)
        {
            try
            {
                var state = await systemd.ReadAsync(unit, "ActiveState", ReplyShape.VariantString, cancellationToken);
                return state is { IsError: false, Values: ["inactive" or "failed"] };
            }
            catch (Exception error) when (Shortage.Is(error))
            {
                return false;
            }
        }
    }

    /// <summary>Names the services to guard. The guards of all others are lifted before this call returns.</summary>
    public void Want(IReadOnlyList<GuardedService> services)
    {
        lock (_gate)
        {
            _services = services;
            _changes++;
            foreach (var unit in _marked.Except(services.SelectMany(UnitsOf), StringComparer.Ordinal).ToList()) Lift(unit);
        }
    }

    /// <summary>Guards the services of which nothing runs here, and removes the drop-ins of all others. Calls must not overlap.</summary>
    public async Task RenewAsync(CancellationToken cancellationToken)
    {
        var (idle, changes) = FindIdle();
        var units = new HashSet<string>(StringComparer.Ordinal);
        foreach (var service in idle)
        {
            // A guard would turn the restart of a running unit into a stop.
            var answers = await Task.WhenAll(UnitsOf(service).Select(unit => IsMarkedOrDownAsync(unit, cancellationToken)));
            if (Array.TrueForAll(answers, isDown => isDown)) units.UnionWith(UnitsOf(service));
        }

        lock (_gate)
        {
            if (_work.Count == 0 && changes == _changes) Apply(units);
        }
    }

    /// <summary>Ends all guards, as the end of the process does.</summary>
    public void Dispose()
    {
        lock (_gate) _openMarks?.Dispose();
    }

    /// <summary>Lifts the guard of a unit for a start outside the manager, as by <c>resource debug-start</c>.</summary>
    internal static void LiftOnHost(string unit) => Try(() => File.Delete(Path.Combine(HostLink, unit)));

    /// <summary>Lifts all guards for an action that may start something, because any resource may need any unit.</summary>
    internal void Begin(int runId, ResourceAction action)
    {
        lock (_gate)
        {
            if (action is { Name: "stop" } or { Name: "monitor", IsRecurring: false })
            {
                _used.Remove(action.ResourceId);
                return;
            }

            var isNew = _used.Add(action.ResourceId);
            if (!action.IsRecurring) _work.Add(runId);
            if (isNew || !action.IsRecurring) LiftAll();
        }
    }

    internal void End(int runId)
    {
        lock (_gate) _work.Remove(runId);
    }

    private static IEnumerable<string> UnitsOf(GuardedService service) => service.Units.Select(SystemdManager.UnitName);

    private static bool Try(Action change)
    {
        try
        {
            change();
            return true;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The folder may be missing or full. The unit then has no guard, and the next renewal tries again.
            return false;
        }
    }

    private (List<GuardedService> Services, long Changes) FindIdle()
    {
        lock (_gate) return ([.. _services.Where(service => !service.Resources.Any(_used.Contains))], _changes);
    }

    // A marked unit cannot have started, so a quiet standby asks systemd nothing.
    private Task<bool> IsMarkedOrDownAsync(string unit, CancellationToken cancellationToken) =>
        File.Exists(MarkOf(unit)) ? Task.FromResult(true) : _isDown(unit, cancellationToken);

    private string MarkOf(string unit) => Path.Combine(_marks, unit);

    private string DropInOf(string unit) => Path.Combine(_unitFolder, $"{unit}.d", DropInName);

    private void Apply(HashSet<string> units)
    {
        if (units.Count > 0 && _openMarks is null && !Try(LinkMarks)) return;
        var needsReload = false;
        foreach (var unit in _withDropIn.Except(units, StringComparer.Ordinal).ToList())
        {
            Lift(unit);
            needsReload |= Try(() => File.Delete(DropInOf(unit)));
            _withDropIn.Remove(unit);
        }

        foreach (var unit in units.Where(unit => !File.Exists(MarkOf(unit))))
        {
            if (!_withDropIn.Contains(unit) && !Try(() => WriteDropIn(unit))) continue;
            needsReload |= _withDropIn.Add(unit);
            _marked.Add(unit);
            Try(() => Write(MarkOf(unit), text: ""));
        }

        if (needsReload) _reload();
    }

    private void LinkMarks()
    {
        Directory.CreateDirectory(_marks, Readable | Searchable);
        var descriptor = NativeMethods.open(_marks, NativeMethods.O_CLOEXEC);
        if (descriptor < 0) throw new IOException($"{_marks} cannot be opened");
        var folder = new SafeFileHandle(descriptor, ownsHandle: true);
        try
        {
            File.Delete(_link);
            File.CreateSymbolicLink(_link, FormattableString.Invariant($"/proc/{Environment.ProcessId}/fd/{descriptor}"));
            _openMarks = folder;
        }
        catch
        {
            folder.Dispose();
            throw;
        }
    }

    // An assertion would be louder than a condition, but it would make the scripts of some packages fail.
    private void WriteDropIn(string unit) => Write(DropInOf(unit), $"""
        # Mainstay manages this unit. Only the cluster starts it on this node, except in maintenance.
        [Unit]
        ConditionPathExists=!{Path.Combine(_link, unit)}

        """);

    private static void Write(string file, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(file)!, Readable | Searchable);
        File.WriteAllText(file, text);
        File.SetUnixFileMode(file, Readable);
    }

    private void LiftAll()
    {
        _changes++;
        foreach (var unit in _marked.ToList()) Lift(unit);
    }

    private void Lift(string unit)
    {
        Try(() => File.Delete(MarkOf(unit)));
        _marked.Remove(unit);
    }
}

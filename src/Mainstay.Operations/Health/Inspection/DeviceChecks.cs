using Mainstay.Operations.Fencing;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Health.Inspection;

/// <summary>Which fence devices an inspection logs in to.</summary>
public enum DeviceCheckScope
{
    /// <summary>It only reports the last results.</summary>
    None,

    /// <summary>It checks the devices that are new or changed, and those whose last check is too old.</summary>
    Due,

    /// <summary>It checks all devices.</summary>
    All,
}

/// <summary>The harmless checks of the fence devices that this host may use, with their schedule.</summary>
public sealed class DeviceChecks
{
    private const string IntervalSetting = "MAINSTAY_DEVICE_CHECK_HOURS";
    private const ushort DefaultIntervalHours = 24;

    private static readonly TimeSpan s_gracePeriod = TimeSpan.FromDays(1);
    private static readonly TimeSpan s_lockTimeout = TimeSpan.FromMinutes(4);
    private static readonly TimeSpan s_lossDetection = TimeSpan.FromMinutes(2);

    private readonly OperationContext _context;
    private readonly ClusterFacts _cluster;
    private readonly IReadOnlyDictionary<string, string?> _digests;
    private readonly string _file;
    private readonly TimeSpan _interval;
    private readonly List<EnabledFenceDevice> _devices;
    private readonly List<string> _nodes;

    /// <summary>Reads the last results.</summary>
    /// <param name="context">The caller.</param>
    /// <param name="cluster">The running cluster.</param>
    /// <param name="digests">The agents and secrets of this host.</param>
    public DeviceChecks(OperationContext context, ClusterFacts cluster, IReadOnlyDictionary<string, string?> digests)
    {
        var paths = HostPaths.Of(context.Environment);
        _context = context;
        _cluster = cluster;
        _digests = digests;
        _file = Path.Combine(paths.RunDir, "device-checks.json");
        _interval = ReadInterval(new AgentSettings(paths, context.Environment));
        _nodes = [.. cluster.State.Nodes.Where(node => !node.IsGuest).Select(node => node.Name)];
        _devices = cluster.DevicesOf(cluster.Status!.Node).FindAll(IsInstalled);
        Results = ReadResults();
    }

    /// <summary>The last result for each device whose settings have not changed since.</summary>
    public List<DeviceCheck> Results { get; private set; }

    /// <summary>The devices that are not checked now, because they have just refused another node's login.</summary>
    public IReadOnlyList<string> Spared { get; init; } = [];

    /// <summary>Whether a device waits for its check.</summary>
    public bool IsAnyDue => _devices.Exists(IsDue);

    /// <summary>Checks devices, and stores the results.</summary>
    /// <param name="scope">Which devices are checked.</param>
    /// <param name="isUndisturbed">Asks whether the members are still the same, and no fencing has begun.</param>
    public void Run(DeviceCheckScope scope, Func<bool> isUndisturbed)
    {
        // Many devices accept one login at a time, and a real fencing must get that one.
        if (scope == DeviceCheckScope.None || _cluster.IsFencingNeeded) return;

        // All rounds visit the hosts in the same order. One that waits here does not overtake another.
        using var held = HostFile.Lock(_file, s_lockTimeout);
        var known = Results.Select(check => (check.Device, check.Time)).ToHashSet();
        Results = ReadResults();
        var justRefused = Results.FindAll(check => check.RefusedLogins > 0 && !known.Contains((check.Device, check.Time)));
        foreach (var device in _devices.FindAll(device => scope == DeviceCheckScope.All || IsDue(device)))
        {
            if (Spared.Contains(device.Id, StringComparer.Ordinal)) continue;
            if (justRefused.Exists(check => check.Device == device.Id)) continue;
            if (!isUndisturbed()) return;
            var result = Check(device, isUndisturbed);

            // A device is right to report a node as off that was lost during the check.
            if (!isUndisturbed()) return;
            Results.RemoveAll(earlier => earlier.Device == device.Id);
            Results.Add(result);
            HostFile.Write(_file, HealthJson.Write(Results));
        }
    }

    private static TimeSpan ReadInterval(AgentSettings settings)
    {
        if (settings[IntervalSetting] is not { } text) return TimeSpan.FromHours(DefaultIntervalHours);
        if (ushort.TryParse(text, out var hours)) return TimeSpan.FromHours(hours);
        throw CommandFailure.Of(
            "health-interval-invalid",
            $"{IntervalSetting:setting} is '{text:value}': give a number of hours, or 0 for no regular checks");
    }

    private List<DeviceCheck> ReadResults()
    {
        var stored = HealthJson.TryRead<List<DeviceCheck>>(HostFile.ReadText(_file)) ?? [];
        var present = _devices.Select(DigestOf).ToHashSet(StringComparer.Ordinal);
        stored.RemoveAll(MayHaveMetDeadNode);
        return stored.FindAll(check => present.Contains(check.Digest) && AgeOf(check) < _interval + s_gracePeriod);
    }

    /// <summary>
    /// A device reports a dead node as off before the cluster has noticed the loss. Such a failure says nothing about the device,
    /// so the check is repeated.
    /// </summary>
    private bool MayHaveMetDeadNode(DeviceCheck check) => check is { Problem: not null, RefusedLogins: 0 }
        && _cluster.Fencing
            .Where(fencing => fencing.Action != "on" && check.Covered.Contains(fencing.Target, StringComparer.Ordinal))
            .Select(fencing => TimeSpan.FromSeconds(fencing.Requested - (check.Time / 1000)))
            .Any(delay => delay >= TimeSpan.Zero && delay <= s_lossDetection);

    private TimeSpan AgeOf(DeviceCheck check) =>
        (_context.Now - DateTimeOffset.FromUnixTimeMilliseconds(check.Time)).Duration();

    private IEnumerable<Prerequisite> NeedsOf(EnabledFenceDevice device) =>
        _cluster.Prerequisites.Where(needed => needed.Resource == device.Id);

    // A missing agent or secret is a finding of its own.
    private bool IsInstalled(EnabledFenceDevice device) =>
        NeedsOf(device).All(needed => _digests[needed.Key] is not null);

    private bool IsDue(EnabledFenceDevice device)
    {
        if (_interval == TimeSpan.Zero) return false;
        if (Results.Find(check => check.Device == device.Id) is not { } last) return true;
        return AgeOf(last) >= (last.Problem is null ? _interval : DeviceLoginPolicy.PauseAfter(last, _interval));
    }

    private string DigestOf(EnabledFenceDevice device)
    {
        var parameters = device.Parameters.Select(pair => $"{pair.Key}={pair.Value}").Order(StringComparer.Ordinal);
        var files = NeedsOf(device).Select(needed => _digests[needed.Key]);
        string?[] parts = [device.Id, device.Agent, .. parameters, .. files, .. _nodes];
        return HostInspector.DigestOf(string.Join('\0', parts));
    }

    private bool IsOnline(string node) => _cluster.State.FindNode(node) is { Online: true };

    private DeviceCheck Check(EnabledFenceDevice device, Func<bool> isUndisturbed)
    {
        var definitions = Cib.EffectiveResource.Primitives(_cluster.Cib.Section("resources"));

        // The plug of a node that is off for repair says nothing about the fencing of the others.
        var test = new DeviceTest(_context, device, IsOnline)
        {
            AsksPowerOf = node => node != _cluster.Status!.Node && IsOnline(node) && isUndisturbed(),
            TimeoutMs = DeviceTest.TimeoutOf(definitions.First(definition => definition.Id == device.Id)),
        };
        var result = test.RunAsync(_nodes).GetAwaiter().GetResult();
        var reasons = result.Failures.Select(failure => failure.Message);
        return new DeviceCheck(
            device.Id,
            DigestOf(device),
            _context.Now.ToUnixTimeMilliseconds(),
            [.. result.Covered.Select(covered => covered.Node)],
            result.Failures.Count == 0 ? null : Message.Join(ListStyle.Clauses, reasons))
        {
            AnswerMs = test.SlowestAnswerMs,
            RefusedLogins = result.HasAnswered ? 0 : 1 + (Results.Find(last => last.Device == device.Id)?.RefusedLogins ?? 0),
        };
    }
}

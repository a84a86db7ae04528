namespace Mainstay.Hosts.Setup;

/// <summary>What a unit is to the service that pulls it in. Hosts exchange the numbers, so a new value goes to the end.</summary>
public enum UnitRole
{
    /// <summary>It has to stay active, so a monitor can watch it.</summary>
    Worker,

    /// <summary>It may end or be idle, as a job or the server behind a socket. Or it has no process.</summary>
    Job,

    /// <summary>It also serves the host, as a database does.</summary>
    Shared,
}

/// <summary>A unit that another one starts.</summary>
/// <param name="Name">The unit.</param>
/// <param name="Role">What it is to the service.</param>
/// <param name="IsDeclared">Whether the units themselves say that it belongs to the service, as with <c>PartOf=</c>.</param>
/// <param name="StartsFirst">Whether its holder cannot be active without it.</param>
public sealed record HeldUnit(string Name, UnitRole Role, bool IsDeclared, bool StartsFirst);

/// <summary>Finds the units behind a wrapper, a target or a trigger.</summary>
/// <param name="read">Reads the properties of a unit.</param>
public sealed class UnitFamily(Func<string, ShownUnit> read)
{
    private const int UnitsMax = 200;

    private static readonly string[] s_vitalPrefixes =
    [
        "mainstay-", "systemd-", "dbus", "sbd.", "ssh.", "sshd.", "NetworkManager.", "networking.", "network.", "wicked", "chrony",
    ];

    private static readonly string[] s_hostTargets =
    [
        "multi-user", "default", "graphical", "basic", "sysinit", "sockets", "timers", "paths", "local-fs", "remote-fs", "getty",
        "network-online", "network-pre", "nss-lookup", "nss-user-lookup", "time-sync", "rpcbind", "remote-fs-pre",
    ];

    private readonly HashSet<string> _family = new(StringComparer.Ordinal);
    private readonly List<HeldUnit> _found = [];

    /// <summary>Whether every node needs a unit.</summary>
    public static bool IsVital(string unit) =>
        IsHostTarget(unit) || s_vitalPrefixes.Any(prefix => unit.StartsWith(prefix, StringComparison.Ordinal));

    /// <summary>Whether a unit is one of the targets that a boot reaches.</summary>
    public static bool IsHostTarget(string unit) =>
        Path.GetExtension(unit) == ".target" && s_hostTargets.Contains(Path.GetFileNameWithoutExtension(unit), StringComparer.Ordinal);

    /// <summary>All units that a unit starts, directly or through others. An instance serves one call.</summary>
    public IReadOnlyList<HeldUnit> Behind(ShownUnit root)
    {
        _family.Add(root.Name);
        if (!IsVital(root.Name)) Visit(root, isOnDemand: false, hasActiveAncestor: false);
        return [.. _found.Where(unit => unit.Role != UnitRole.Shared || !_family.Contains(unit.Name))
            .DistinctBy(unit => unit.Name, StringComparer.Ordinal)];
    }

    private static bool IsWrapper(ShownUnit unit) => unit.OutlivesItsProcesses && unit["Type"] is "" or "oneshot" && !unit.HasProcess;

    private static string Stem(string unit) => unit.Split('-', '_', '@', '.')[0];

    private static bool IsDeclared(ShownUnit holder, ShownUnit unit) =>
        unit.Units("PartOf", "BindsTo").Contains(holder.Name, StringComparer.Ordinal)
        || (holder.IsTrigger && holder.Units("Triggers").Contains(unit.Name, StringComparer.Ordinal));

    // A unit that is inactive behind an active one has ended, or its condition is not met.
    private static bool HasToLast(ShownUnit unit, bool isBehindActiveUnit)
    {
        if (unit.OutlivesItsProcesses) return unit.HasProcess;
        var isTriggered = unit.Units("TriggeredBy").Any(trigger => Path.GetExtension(trigger) != ".socket");
        if (unit["Type"] == "oneshot" || isTriggered) return false;
        return !isBehindActiveUnit || unit["ActiveState"] != "inactive";
    }

    private void Visit(ShownUnit holder, bool isOnDemand, bool hasActiveAncestor)
    {
        // The instances of a socket with Accept=yes come and go with its connections.
        if (holder["Accept"] == "yes") return;

        // systemd also pulls in the units of a holder that it skips for a condition.
        var isBehindActiveUnit = hasActiveAncestor || holder["ActiveState"] == "active";
        var pulled = holder.Units("Wants", "Requires", "BindsTo", "Upholds", "Triggers").ToList();
        var names = pulled.Union(holder.Units("ConsistsOf"), StringComparer.Ordinal).Where(IsCandidate).Order(StringComparer.Ordinal);
        foreach (var unit in names.Select(read).Where(unit => unit["LoadState"] == "loaded"))
        {
            var isDeclared = IsDeclared(holder, unit);
            var isUsed = pulled.Contains(unit.Name) || unit.IsActive || unit.Units("WantedBy", "RequiredBy").Any();
            if (!isUsed || _family.Count >= UnitsMax) continue;
            if (!isDeclared && !IsPrivate(holder, unit, pulled))
            {
                if (IsWrapper(holder) && unit.Name.EndsWith(".service", StringComparison.Ordinal)) Add(unit, UnitRole.Shared);
                continue;
            }

            if (!_family.Add(unit.Name)) continue;
            var isJob = isOnDemand || holder.IsTrigger;
            Add(unit, !isJob && HasToLast(unit, isBehindActiveUnit) ? UnitRole.Worker : UnitRole.Job);
            Visit(unit, isJob, isBehindActiveUnit);
        }

        void Add(ShownUnit unit, UnitRole role)
        {
            var startsFirst = holder.Units("Requires", "BindsTo").Contains(unit.Name, StringComparer.Ordinal)
                && !unit.Units("After").Contains(holder.Name, StringComparer.Ordinal);
            _found.Add(new HeldUnit(unit.Name, role, IsDeclared(holder, unit), startsFirst));
        }
    }

    private bool IsCandidate(string unit) => Path.GetExtension(unit) is ".service" or ".socket" or ".timer" or ".path" or ".target"
        && !_family.Contains(unit)
        && !IsVital(unit)
        && HostUnit.CheckName(unit) is null;

    /// <summary>Whether only a wrapper has a use for a unit. A service that waits for a unit of another name just needs it.</summary>
    private bool IsPrivate(ShownUnit holder, ShownUnit unit, List<string> pulled)
    {
        var users = unit.Units("WantedBy", "RequiredBy", "BoundBy", "TriggeredBy");
        if (!IsWrapper(holder) || !users.All(user => _family.Contains(user) || pulled.Contains(user))) return false;
        if (Stem(unit.Name) == Stem(holder.Name)) return true;
        if (Path.GetExtension(unit.Name) == ".target") return false;
        return Path.GetExtension(holder.Name) == ".target" || !holder.Units("After").Contains(unit.Name, StringComparer.Ordinal);
    }
}

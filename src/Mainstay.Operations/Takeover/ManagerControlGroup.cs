namespace Mainstay.Operations.Takeover;

/// <summary>
/// Gives Mainstay's manager its own control group, by whose name the journal files its lines. The services that Pacemaker has started
/// keep the group pacemaker.service alive, and systemd hands that group to the unit that has the name as an alias.
/// </summary>
internal static class ManagerControlGroup
{
    /// <summary>A condition that holds if the manager's unit has Pacemaker's group.</summary>
    public const string IsInherited = $"{Path} | grep -q '/pacemaker.service$'";

    /// <summary>
    /// Moves the services to the group in which Mainstay would have started them, and starts a manager that has no configuration yet.
    /// A scope would not do, because systemd would kill it at a shutdown before the cluster has stopped the services.
    /// A process may fork during the move, hence the rounds. An old systemd gives an empty group up only when the unit stops.
    /// </summary>
    public const string StartInOwnGroup = $$"""
        group=$({{Path}})
        for hierarchy in /sys/fs/cgroup /sys/fs/cgroup/unified /sys/fs/cgroup/systemd; do
            [ -d "$hierarchy$group" ] || continue
            own=$hierarchy${group%/*}/mainstay-manager.service
            mkdir -p "$own" || continue
            for round in 1 2 3 4 5; do
                for pid in $(cat "$hierarchy$group/cgroup.procs" 2>/dev/null); do
                    echo "$pid" >"$own/cgroup.procs" || true
                done
            done
        done
        systemctl start mainstay-manager
        if {{IsInherited}}; then systemctl restart mainstay-manager; fi
        """;

    private const string Path = "systemctl show --property=ControlGroup --value mainstay-manager";
}

namespace Mainstay.Simulator.Manager;

/// <summary>The remote hosts and guests of a simulated cluster, and what runs on them.</summary>
internal sealed record RemoteSetup
{
    private const int MemberWatchdogMs = 5000;

    public int Remotes { get; init; } = 2;

    public int Guests { get; init; }

    /// <summary>The number of single resources. Each prefers one remote host or guest, and may run anywhere.</summary>
    public int Singles { get; init; } = 4;

    /// <summary>A promotable clone has a copy on each remote host and guest.</summary>
    public bool HasPromotable { get; init; }

    public bool GuestsMigrate { get; init; }

    /// <summary>A further service moves live. It prefers the remote hosts and guests to the members.</summary>
    public bool HasMigratable { get; init; }

    /// <summary>The machines of guests never run on remote hosts, but may be probed there.</summary>
    public bool ProbesMachinesOnRemotes { get; init; }

    public bool TellsUptime { get; init; } = true;

    /// <summary>No device can fence the remote hosts. They reset themselves.</summary>
    public bool HasWatchdogs { get; init; }

    /// <summary>The <c>reconnect_interval</c> of the remote nodes; 0 for none.</summary>
    public int ReconnectSeconds { get; init; }

    public List<string> HostNames => [.. RemoteNames, .. GuestNames];

    public List<string> RemoteNames => [.. Enumerable.Range(1, Remotes).Select(number => $"remote{number}")];

    private List<string> GuestNames => [.. Enumerable.Range(1, Guests).Select(number => $"guest{number}")];

    /// <summary>No number is drawn for the migratable service, so most recorded seeds keep their runs.</summary>
    public static RemoteSetup Draw(Prng random)
    {
        var setup = DrawHosts(random);
        return setup with { HasMigratable = setup.Singles % 3 == 0 };
    }

    private static RemoteSetup DrawHosts(Prng random) => new()
    {
        Remotes = (int)random.Between(1, 3),
        Guests = random.Below(3),
        Singles = (int)random.Between(4, 10),
        HasPromotable = random.Below(3) == 0,
        GuestsMigrate = random.Below(2) == 0,
        TellsUptime = random.Below(2) == 0,
        HasWatchdogs = random.Below(6) == 0,
        ReconnectSeconds = random.Below(5) == 0 ? 30 : 0,
        ProbesMachinesOnRemotes = random.Below(2) == 0,
    };

    /// <summary>The configuration.</summary>
    public ServicePlans Compose(int members)
    {
        var plans = new ServicePlans();
        plans.AddDevice(members, isUnfencing: false, HasWatchdogs ? [] : RemoteNames);
        if (HasWatchdogs) plans.Options[SelfFencingFaults.Option] = SelfFencingFaults.Automatic;
        AddHosts(plans);
        var hosts = HostNames;
        for (var index = 0; index < Singles; index++)
        {
            var id = $"svc{index + 1}";
            plans.AddSingle(id);
            plans.Locate(id, hosts[index % hosts.Count], "50");
        }

        if (HasMigratable) AddMigratable(plans, members);
        if (!HasPromotable) return plans;
        plans.AddPromotable("pg", notifies: Singles % 2 == 0, address: "vip");
        for (var member = 1; member <= members; member++) plans.Locate("pg-clone", $"node{member}", "-INFINITY");
        return plans;
    }

    /// <summary>Adds the connections of the remote hosts, and the machines of the guests.</summary>
    public void AddHosts(ServicePlans plans)
    {
        foreach (var name in RemoteNames) plans.AddConnection(name, ReconnectSeconds);
        foreach (var name in GuestNames)
        {
            plans.AddMachine(MachineOf(name), name, GuestsMigrate);
            RemoteNames.ForEach(remote => plans.Locate(MachineOf(name), remote, "-INFINITY", ProbesMachinesOnRemotes ? "always" : "never"));
        }
    }

    /// <summary>Adds the hosts to a cluster that has not started yet.</summary>
    public void Equip(SimCluster cluster)
    {
        if (HasWatchdogs) cluster.Nodes.ForEach(member => member.Watchdog.Device.TimeoutMs = MemberWatchdogMs);
        foreach (var name in RemoteNames)
        {
            cluster.AddRemote(id => new SimRemoteHost(cluster, id, name) { TellsUptime = TellsUptime, HasWatchdog = HasWatchdogs });
        }

        foreach (var name in GuestNames)
        {
            var guest = cluster.AddRemote(id => new SimRemoteHost(cluster, id, name)
            {
                TellsUptime = TellsUptime,
                Machine = MachineOf(name),
            });
            cluster.Add(new GuestPower(guest));
        }
    }

    private void AddMigratable(ServicePlans plans, int members)
    {
        plans.AddMigratable("vm", members);
        foreach (var (index, host) in HostNames.Index()) plans.Locate("vm", host, FormattableString.Invariant($"{500 + (10 * index)}"));
    }

    private static string MachineOf(string guest) => $"{guest}-vm";
}

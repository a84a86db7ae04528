namespace Mainstay.Databases.Systemd;

/// <summary>
/// The systemd scope of a server. It gives the server the resource controls of its unit, and a share of the journal of its own.
/// </summary>
internal static class ServerScope
{
    private static readonly string[] s_controls =
    [
        "AllowedCPUs", "AllowedMemoryNodes", "BlockIOWeight", "CPUShares", "CPUWeight", "IODeviceWeight", "IOReadBandwidthMax",
        "IOReadIOPSMax", "IOWeight", "IOWriteBandwidthMax", "IOWriteIOPSMax", "MemoryHigh", "MemoryLimit", "MemoryLow", "MemoryMax",
        "MemoryMin", "MemorySwapMax", "Slice",
    ];

    public static IEnumerable<string> Properties => [.. s_controls, "CPUQuotaPerSecUSec", "OOMPolicy", "TasksMax"];

    /// <summary>The words that make a command run in a new scope, under the same process id.</summary>
    /// <param name="database">The name of the database.</param>
    /// <param name="unit">The unit that the server had.</param>
    /// <param name="anyScope">Shows which properties this version of systemd has for scopes.</param>
    public static List<string> Prefix(string database, UnitProperties unit, UnitProperties anyScope)
    {
        // A script that an earlier server has left behind keeps that server's scope, and so its name.
        var name = $"mainstay-database-{database}-{Environment.TickCount64:x}.scope";
        return
        [
            "systemd-run", "--scope", "--quiet", "--collect", $"--unit={name}", $"--description=Server of the database {database}",
            .. Settings(unit, anyScope).Select(setting => $"--property={setting}"), "--",
        ];
    }

    public static IEnumerable<string> Settings(UnitProperties unit, UnitProperties anyScope)
    {
        // At a shutdown, the manager demotes and stops the server before systemd turns to the scope.
        yield return "Before=mainstay-manager.service";
        yield return $"TasksMax={(unit.Number("TasksMax") is { } tasks ? tasks : "infinity")}";

        // PostgreSQL recovers by itself if the kernel kills one of its processes.
        if (anyScope["OOMPolicy"].Length > 0) yield return "OOMPolicy=continue";
        if (UnitText.Seconds(unit["CPUQuotaPerSecUSec"]) is > 0 and var share) yield return $"CPUQuota={Math.Max(1, share * 100):F0}%";
        foreach (var control in s_controls)
        {
            foreach (var value in unit.All(control).Where(value => !IsDefault(control, value))) yield return $"{control}={value}";
        }
    }

    private static bool IsDefault(string control, string value) =>
        control is "MemoryLow" or "MemoryMin" ? value == "0" : value is "infinity" or "18446744073709551615";
}

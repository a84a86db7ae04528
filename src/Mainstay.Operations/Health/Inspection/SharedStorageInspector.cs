using System.Globalization;
using Mainstay.Operations.Health.Rules;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Health.Inspection;

/// <summary>What a host has found out about its sbd.</summary>
/// <param name="IsRunning">Whether the daemon runs.</param>
/// <param name="AsksManager">Whether its settings let it ask the manager when it has lost its disks.</param>
/// <param name="Disks">The disks that its settings name.</param>
/// <param name="Unreadable">Those of them whose header cannot be read.</param>
public sealed record SbdInspectionResult(
    bool IsRunning, bool AsksManager, IReadOnlyList<string> Disks, IReadOnlyList<string> Unreadable)
{
    /// <summary>The shortest watchdog timeout in the headers of the disks; null if it is unknown.</summary>
    public int? WatchdogSeconds { get; init; }
}

/// <summary>Inspects what sbd and DLM need on this host.</summary>
internal static class SharedStorageInspector
{
    private const int DiskLimitSeconds = 5;

    /// <summary>Returns null if the cluster does not fence through sbd's disks.</summary>
    public static SbdInspectionResult? InspectSbd(LocalHost host, ClusterFacts cluster)
    {
        if (!cluster.Prerequisites.Exists(needed => needed.Agent.Type is "fence_sbd" or "external/sbd")) return null;
        var settings = AgentSettings.Assignments(HostFile.ReadText(host.Paths.SbdConf) ?? "").ToList();
        string Setting(string name) => settings.LastOrDefault(pair => pair.Key == name).Value ?? "";

        var disks = Setting("SBD_DEVICE").Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var asksManager = Setting("SBD_PACEMAKER").ToLowerInvariant() is not ("no" or "n" or "false" or "off" or "0");

        // A dead disk takes its time, so all disks are read at once.
        var headers = Peers.All(disks, ReadHeader);
        return new SbdInspectionResult(host.Sbd.IsRunning, asksManager, disks, [.. disks.Where((_, index) => headers[index] is null)])
        {
            WatchdogSeconds = headers.Min(WatchdogSecondsIn),
        };
    }

    /// <summary>Reads the watchdog's timeout from the output of <c>sbd dump</c>.</summary>
    private static int? WatchdogSecondsIn(string? header)
    {
        var line = header?.Split('\n').FirstOrDefault(text => text.StartsWith("Timeout (watchdog)", StringComparison.Ordinal));
        return int.TryParse(line?.Split(':')[^1], CultureInfo.InvariantCulture, out var seconds) ? seconds : null;
    }

    /// <summary>Whether DLM will call <c>dlm_stonith</c>, and this host lacks the library that the program loads.</summary>
    public static bool LacksDlmFencing(LocalHost host, ClusterFacts cluster)
    {
        if (SharedStorageRules.FindDlm(cluster) is null) return false;
        var lines = (HostFile.ReadText(host.Paths.InEtc("dlm/dlm.conf")) ?? "").Split('\n');
        var agents = lines.Where(line => line.Split(' ', '\t')[0] is "fence_all" or "device");
        if (agents.Any(line => !line.Contains("dlm_stonith", StringComparison.Ordinal))) return false;
        return !HostProgram.Require("ldconfig", "--print-cache").Contains("libstonithd.so.", StringComparison.Ordinal);
    }

    private static string? ReadHeader(string disk)
    {
        try
        {
            var dump = HostProgram.Run("sbd", ["-d", disk, "dump"], limit: TimeSpan.FromSeconds(DiskLimitSeconds));
            return dump.Code == 0 ? dump.Output : null;
        }
        catch (HostException)
        {
            return null;
        }
    }
}

using Mainstay.Api;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Finds out why the manager of a member does not answer. A missing socket does not prove that the cluster is stopped.</summary>
internal static class SilentManagerRule
{
    /// <summary>The report, or null if the host shows no other cause than a stopped cluster.</summary>
    public static HealthReport? Find(LocalHost host)
    {
        try
        {
            return OfMissingKey(host) ?? OfMissingSocket(host);
        }
        catch (HostException)
        {
            // This user may be unable to read the files of the daemons.
            return null;
        }
    }

    private static HealthReport? OfMissingKey(LocalHost host)
    {
        if (host.Paths.ReadConf()?.Find("totem") is not { } totem || host.Ring.IsRunning) return null;
        var isEncrypted = totem["crypto_hash"] is { } hash ? hash != "none" : totem["secauth"] == "on";
        var file = totem["keyfile"] ?? (totem["key"] is null ? host.Paths.RingKey : null);
        if (!isEncrypted || file is null || !IsAbsent(file)) return null;
        var summary = Message.Of(
            "health-ring-key-missing", $"The cluster cannot start on {host.Paths.Name:node}, because the key {file:path} is missing.");
        var advice = Message.Of("health-ring-key-advice", "Run 'mainstay cluster sync' on another node first, which copies the key.");
        return ReportOf(ApiCodes.ClusterDown, host, summary, advice, "mainstay cluster start");
    }

    private static HealthReport? OfMissingSocket(LocalHost host)
    {
        if (!IsAbsent(host.Paths.ManagerSocket) || !host.Manager.IsRunning) return null;
        var summary = Message.Of(
            "health-socket-missing",
            $"The manager runs on {host.Paths.Name:node}, but its socket {host.Paths.ManagerSocket:path} is missing.");
        var advice = Message.Of(
            "health-socket-advice",
            "Services may run here. Check them from another node. A restart of the daemons moves them away, and restores the socket.");
        const string Restart = "systemctl stop mainstay-manager mainstay-ring && mainstay cluster start";
        return ReportOf("socket-missing", host, summary, advice, Restart);
    }

    // A file in a folder that only root can read also seems to be missing.
    private static bool IsAbsent(string path)
    {
        try
        {
            _ = File.GetAttributes(path);
            return false;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return error is FileNotFoundException or DirectoryNotFoundException;
        }
    }

    private static HealthReport ReportOf(string code, LocalHost host, Message summary, Message advice, string command)
    {
        var finding = new HealthFinding(code, HealthSeverity.Critical, HealthArea.Cluster, summary)
        {
            Node = host.Paths.Name,
            Evidence = [advice],
            Command = command,
        };
        return HealthRules.OfUnseenCluster(finding, WayOutKind.Command);
    }
}

using Mainstay.Operations.Hosts;
using Mainstay.Operations.Sites;

namespace Mainstay.Cli.Commands.Crm.Cluster;

/// <summary><c>cluster geo_*</c>: sites that share tickets by booth.</summary>
internal static class GeoSites
{
    /// <summary>The options of all three.</summary>
    public static readonly Option[] Options =
    [
        new('s', "clusters", "'NAME=ADDRESS...'", "The cluster name and the address of each site"),
        new('t', "tickets", "'TICKET...'", "The tickets that the sites share"),
        new('a', "arbitrator", "ADDRESS", "The address of the arbitrator"),
        new('c', "cluster-node", "NODE", "Fetch booth's files from this host"),
        new('y', "yes"),
        new('q', "quiet"),
    ];

    /// <summary><c>geo_init</c>.</summary>
    public static void Init(CrmShell shell, GivenOptions given)
    {
        var (sites, own) = Sites(shell, given);
        using var hosts = shell.OpenHosts("cluster geo_init");
        var booth = new BoothInstance(hosts);
        booth.SetUp(sites, [.. given.All("arbitrator")]);
        var options = new Dictionary<string, string>(StringComparer.Ordinal) { ["expire"] = "600" };
        foreach (var ticket in Words(given["tickets"])) booth.AddTicket(ticket, options);
        Serve(shell, booth, own);
    }

    /// <summary><c>geo_join</c>.</summary>
    public static void Join(CrmShell shell, GivenOptions given)
    {
        var own = Sites(shell, given).Own;
        using var hosts = shell.OpenHosts("cluster geo_join");
        Serve(shell, Pull(shell, hosts, given), own);
    }

    /// <summary><c>geo_init_arbitrator</c>.</summary>
    public static void Arbitrate(CrmShell shell, GivenOptions given)
    {
        using var hosts = shell.OpenHosts("cluster geo_init_arbitrator");
        var booth = Pull(shell, hosts, given);
        booth.Daemon.SetEnabled(isEnabled: true);
        booth.StartArbitrator();
    }

    private static string[] Words(string? text) => (text ?? "").Split([' ', ',', ';'], StringSplitOptions.RemoveEmptyEntries);

    private static (string[] All, string Own) Sites(CrmShell shell, GivenOptions given)
    {
        var sites = Array.ConvertAll(Words(given["clusters"]), word => word.Split('='));
        var name = shell.Paths.ReadConf()?.ClusterName;
        if (sites.Length == 0 || Array.Exists(sites, site => site.Length != 2))
        {
            throw new UsageMistake(
                Message.Of("crm-expected-clusters", "Expected --clusters 'NAME=ADDRESS NAME=ADDRESS'"));
        }

        return (Array.ConvertAll(sites, site => site[1]),
            Array.Find(sites, site => site[0] == name)?[1]
                ?? throw CommandFailure.Of(
                    "crm-site-not-listed", $"this cluster is called '{name:name}', and --clusters does not name it"));
    }

    private static BoothInstance Pull(CrmShell shell, HostSession hosts, GivenOptions given)
    {
        var node = (given["cluster-node"] ?? throw new UsageMistake(
            Message.Of("crm-expected-cluster-node", "Expected --cluster-node"))).Split('@')[^1];
        shell.LogInAtUnknown([node]);
        var booth = new BoothInstance(hosts);
        booth.Pull(node);
        return booth;
    }

    private static void Serve(CrmShell shell, BoothInstance booth, string address)
    {
        booth.Sync();
        shell.OnHosts("booth create", hosts => new BoothResources(booth).Create(shell.Context, address, hosts));
    }
}

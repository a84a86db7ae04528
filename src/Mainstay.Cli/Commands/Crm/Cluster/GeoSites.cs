namespace Mainstay.Cli.Commands.Crm.Cluster;

/// <summary><c>cluster geo_*</c>: sites that share tickets by booth.</summary>
internal static class GeoSites
{
    /// <summary>The options of all three.</summary>
    public static readonly Option[] Options =
    [
        new('s', "clusters", "'NAME=ADDRESS...'", "The sites, by the names of their clusters"),
        new('t', "tickets", "'TICKET...'", "The tickets"),
        new('a', "arbitrator", "ADDRESS", "The arbitrator"), new('c', "cluster-node", "NODE", "A host that has booth's files"),
        new('y', "yes"), new('q', "quiet"),
    ];

    /// <summary><c>geo_init</c>.</summary>
    public static void Init(CrmShell shell, GivenOptions given)
    {
        var (sites, own) = Sites(shell, given);
        shell.Call(["mainstay", "--", "booth", "setup", "sites", .. sites, .. given.All("arbitrator")
            .SelectMany(address => new[] { "arbitrators", address })]);
        foreach (var ticket in Words(given["tickets"])) shell.Call("mainstay", "--", "booth", "ticket", "add", ticket, "expire=600");
        Serve(shell, own);
    }

    /// <summary><c>geo_join</c>.</summary>
    public static void Join(CrmShell shell, GivenOptions given)
    {
        var own = Sites(shell, given).Own;
        Pull(shell, given);
        Serve(shell, own);
    }

    /// <summary><c>geo_init_arbitrator</c>.</summary>
    public static void Arbitrate(CrmShell shell, GivenOptions given)
    {
        Pull(shell, given);
        shell.Call("mainstay", "booth", "enable");
        shell.Call("mainstay", "booth", "start");
    }

    private static string[] Words(string? text) => (text ?? "").Split([' ', ',', ';'], StringSplitOptions.RemoveEmptyEntries);

    private static (string[] All, string Own) Sites(CrmShell shell, GivenOptions given)
    {
        var (sites, name) = (Array.ConvertAll(Words(given["clusters"]), word => word.Split('=')), shell.Paths.ReadConf()?.ClusterName);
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

    private static void Pull(CrmShell shell, GivenOptions given)
    {
        var node = (given["cluster-node"] ?? throw new UsageMistake(
            Message.Of("crm-expected-cluster-node", "Expected --cluster-node"))).Split('@')[^1];
        new HostLinks(shell, isIpv6: false).Introduce([node]);
        shell.Call("mainstay", "--", "booth", "pull", node);
    }

    private static void Serve(CrmShell shell, string address)
    {
        shell.Call("mainstay", "booth", "sync");
        shell.Call("mainstay", "--", "booth", "create", "ip", address);
    }
}

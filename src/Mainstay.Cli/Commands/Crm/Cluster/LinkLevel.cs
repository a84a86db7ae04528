using Mainstay.Cli.Text.Ring;
using Mainstay.Operations.Ring;

namespace Mainstay.Cli.Commands.Crm.Cluster;

/// <summary><c>corosync link</c>.</summary>
internal static class LinkLevel
{
    /// <summary>The commands of the level.</summary>
    public static CrmCommand[] All() =>
    [
        new("show", "", "Show nodes, links and their options",
            CrmEffect.Reads, Example: "show", Show, 0, 0),
        new("add", "NODE=ADDRESS... [options NAME=VALUE...]",
            "Add a network link to the ring"
            + "\nGive one address for each node.",
            CrmEffect.ChangesHosts, Example: "add node1=198.51.100.1 node2=198.51.100.2", Add, 1),
        new("update", "NUMBER [NODE=ADDRESS...] [options NAME=VALUE...]", "Change the addresses or options of a link",
            CrmEffect.ChangesHosts, Example: "update 1 node2=198.51.100.12", Update, 2),
        new("remove", "NUMBER",
            "Remove a link from the ring"
            + "\nAt least one link must stay.",
            CrmEffect.ChangesHosts, Example: "remove 1", Remove, 1, 1),
    ];

    private static void Show(CrmShell shell, string[] args) => shell.OnHosts(
        "cluster config show", hosts => shell.Context.Out.Write(RingConfigurationText.Summary(hosts.ReadRing())));

    private static void Add(CrmShell shell, string[] args) => shell.OnHosts("cluster link add", hosts =>
    {
        var link = LinkWords.Read(args);
        new LinkChanges(hosts).Add(link.Addresses, link.Options);
    });

    private static void Update(CrmShell shell, string[] args) => shell.OnHosts("cluster link update", hosts =>
    {
        var link = LinkWords.Read(args.Skip(1));
        new LinkChanges(hosts).Update(args[0], link.Addresses, link.Options);
    });

    private static void Remove(CrmShell shell, string[] args) =>
        shell.OnHosts("cluster link remove", hosts => new LinkChanges(hosts).Delete(args));
}

using System.Text;
using Mainstay.Cli.Commands.Pcs.Cluster;
using Mainstay.Operations.Local;
using Mainstay.Operations.Quorum;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Pcs.Status;

/// <summary><c>status nodes</c> (spec/cli-pcs.md section 17).</summary>
internal static class NodeStatusCommand
{
    /// <summary><c>status nodes [both | config]</c>.</summary>
    public static int Run(PcsSession session, IReadOnlyList<string> args)
    {
        var ringHeading = session.Heading("Corosync Nodes:", "Ring Nodes:");
        if (args is ["config"])
        {
            var nodes = ClusterConfig.Read(session).Require("nodelist").Sections.Select(n => n["name"] ?? n["ring0_addr"]);
            session.Out.Write($"{ringHeading}\n {string.Join(' ', nodes)}\n");
            return 0;
        }

        if (args is not ([] or ["both"] or ["corosync"]))
        {
            throw new UsageFailure();
        }

        if (args.Count > 0 && session.IsLive && session.Paths.ReadConf() is { } conf)
        {
            var present = QuorumReport.Ask(session.Peers, session.Paths.Name)?.Votes ?? [with(StringComparer.Ordinal)];
            var isOnline = conf.NodeNames.Order(StringComparer.Ordinal).ToLookup(present.ContainsKey, name => " " + name);
            session.Print([ringHeading, " Online:" + string.Concat(isOnline[true]), " Offline:" + string.Concat(isOnline[false])]);
            if (args[0] == "corosync") return 0;
        }

        var snapshot = SnapshotSource.Read(session.Context, session.Options.CibFile, session.Context.Now, isBrief: true);
        var isMember = snapshot.State.Nodes.ToLookup(node => node.Kind == NodeKind.Cluster);
        var text = new StringBuilder();
        Block(text, session.Heading("Pacemaker Nodes:", "Cluster Nodes:"), [.. isMember[true]]);
        Block(text, session.Heading("Pacemaker Remote Nodes:", "Remote Nodes:"), [.. isMember[false]]);
        session.Out.Write(text.ToString());
        return 0;
    }

    private static void Block(StringBuilder text, string heading, List<ClusterNode> nodes)
    {
        text.Append(heading).Append('\n');
        foreach (var (label, belongs) in new (string, Func<ClusterNode, bool>)[]
        {
            ("Online", n => n is { Online: true, Standby: false, Maintenance: false }),
            ("Standby", n => n is { Online: true, Standby: true } && n.ActiveResources.Count == 0),
            ("Standby with resource(s) running", n => n is { Online: true, Standby: true } && n.ActiveResources.Count > 0),
            ("Maintenance", n => n is { Online: true, Standby: false, Maintenance: true }),
            ("Offline", n => !n.Online),
        })
        {
            text.Append($" {label}:{string.Concat(nodes.Where(belongs).Select(n => " " + n.Name))}\n");
        }
    }
}

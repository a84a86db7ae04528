using System.Xml.Linq;
using Mainstay.Cli.Commands.Pcs.Stonith;
using Mainstay.Cli.Text.Hosts;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Logins;

namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary><c>cluster node ...</c>.</summary>
internal static class ClusterNodes
{
    /// <summary><c>cluster node add NODE [addr=A]... [watchdog=P] [device=P]...</c>.</summary>
    public static int Add(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count == 0) throw new UsageFailure();
        new ClusterMembers(session.Hosts).Add(ReadNode(session, args));
        return ClusterServices.EnableAndStart(session, [args[0]]);
    }

    /// <summary><c>cluster node add-outside MEMBER NODE ...</c>: the member does it.</summary>
    public static int AddFromOutside(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count < 2) throw new UsageFailure();
        var addition = new RelayedCommand(["cluster", "node", "add", .. args.Skip(1)], [.. session.Options.Typed]);
        var result = AgentRelay.AddNodeAt(session.Hosts, member: args[0], node: args[1], addition);
        return HostShellText.PrintRelayed(session.Context, result);
    }

    /// <summary><c>cluster node delete NODE...</c>.</summary>
    public static int Remove(PcsSession session, IReadOnlyList<string> nodes)
    {
        if (nodes.Count == 0) throw new UsageFailure();
        new ClusterMembers(session.Hosts).Remove(nodes);
        return 0;
    }

    /// <summary><c>cluster node replace OLD NEW [addr=A]...</c>.</summary>
    public static int Replace(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var old, var name, ..] || PcsArguments.IsPair(name)) throw new UsageFailure();
        var members = new ClusterMembers(session.Hosts);
        var successor = ReadNode(session, [.. args.Skip(1)]);
        members.CheckReplacement(old, successor);
        var settings = CibTree.Nodes(session.Cib).Where(node => node.Text("uname") == old).Elements().SelectMany(NvSetEditor.Pairs)
            .ToList();
        if (settings.Count > 0)
        {
            session.Emit(Report.Warning(
                "replaced-node-takes-attributes",
                $"attributes and capacities are removed with the old node: {ShellScript.Pairs(settings):attributes}"));
        }

        members.Replace(old, successor, () => NodeRenaming.InFreshCib(session, old, name));

        // Otherwise the new host would be the only one that stays out of the cluster after a reboot.
        if (session.Options.Has("enable") || session.Peers.Local.Ring.IsEnabled) ClusterServices.Enable(session, [name]);
        return session.Options.Has("start") ? ClusterServices.Start(session, [name]) : 0;
    }

    /// <summary><c>cluster node rename OLD NEW</c>.</summary>
    public static int Rename(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var old, var name]) throw new UsageFailure();
        session.Node(old);
        new ClusterMembers(session.Hosts)
            .Rename(old, name, () => NodeRenaming.InFreshCib(session, old, name), ClusterServices.Wait(session));
        return 0;
    }

    /// <summary><c>cluster node rename-corosync OLD NEW</c>.</summary>
    public static int RenameInRing(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var old, var name]) throw new UsageFailure();
        new ClusterMembers(session.Hosts).RenameInRing(old, name);
        return 0;
    }

    /// <summary><c>cluster node clear NODE</c>: a node that is in no corosync.conf any more leaves the status.</summary>
    public static int Clear(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name]) throw new UsageFailure();
        session.RequireLive();
        session.Hosts.RefuseDuringRoutine();
        if (session.Peers.Members.Contains(name, StringComparer.Ordinal))
        {
            session.Overridable(Report.Error(
                "cleared-node-is-member", $"node '{name:node}' is still in the cluster: use 'cluster node remove'"));
        }

        if (CibTree.Nodes(session.Cib).Any(node => node.Text("uname") == name))
        {
            new ClusterMembers(session.Hosts).Forget([session.Paths.Name], args);
        }

        return 0;
    }

    private static NewNode ReadNode(PcsSession session, IReadOnlyList<string> args)
    {
        var pairs = PcsArguments.PairList(args.Skip(1));
        PcsArguments.CheckNames(pairs.Select(pair => pair.Key), ["addr", "device", "watchdog"], "node ");
        var addresses = pairs.Where(pair => pair.Key == "addr").Select(pair => pair.Value).ToList();
        return new NewNode(args[0], addresses, SbdCommands.ReadHardware(session, pairs));
    }
}

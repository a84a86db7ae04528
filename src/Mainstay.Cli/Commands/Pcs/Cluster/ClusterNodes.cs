using System.Xml.Linq;
using Mainstay.Cli.Commands.Pcs.Stonith;
using Mainstay.Cli.Text.Hosts;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Logins;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Pcs.Cluster;

/// <summary><c>cluster node ...</c>.</summary>
internal static class ClusterNodes
{
    /// <summary><c>cluster node add NODE [addr=A]... [watchdog=P] [device=P]...</c>.</summary>
    public static RequestHandler Add => RequestHandler.Of<AddNodeStep>(ReadNewNode, RehearseAddition, RunAddition);

    /// <summary><c>cluster node replace OLD NEW [addr=A]...</c>.</summary>
    public static RequestHandler Replace => RequestHandler.Of<AddNodeStep>(ReadReplacement, RehearseAddition, RunAddition);

    /// <summary><c>cluster node delete NODE...</c>.</summary>
    public static RequestHandler Remove => RequestHandler.Of<RemoveNodesStep>(
        (_, nodes) => nodes.Count > 0 ? new RemoveNodesStep(nodes) : throw new UsageFailure(),
        (session, removal) => new ClusterMembers(session.Hosts).RehearseRemove(removal.Nodes),
        RunRemoval);

    /// <summary>The preview of <see cref="Remove"/>, which begins with the stop of the nodes.</summary>
    public static StepRequest PlanRemoval(PcsSession session, IReadOnlyList<string> nodes)
    {
        Remove.Rehearse(session, Remove.Read(session, nodes));
        return new UnpredictedStep(new StopNodesStep(new ChosenNodes(nodes, IsAll: false)));
    }

    /// <summary><c>cluster node add-outside MEMBER NODE ...</c>: the member does it.</summary>
    public static int AddFromOutside(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count < 2) throw new UsageFailure();
        var addition = new RelayedCommand(["cluster", "node", "add", .. args.Skip(1)], [.. session.Options.Typed]);
        var result = AgentRelay.AddNodeAt(session.Hosts, member: args[0], node: args[1], addition);
        return HostShellText.PrintRelayed(session.Context, result);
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

    private static AddNodeStep ReadAddition(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count == 0) throw new UsageFailure();
        var node = ReadNode(session, args);
        var start = session.Options.Has("start") ? ClusterServices.ReadStart(session, [node.Name]) : null;
        return new AddNodeStep(node, Replaced: null, StartsAtBoot: session.Options.Has("enable"), start);
    }

    // A preview that first introduces the host only reads this step, and needs the warning too.
    private static AddNodeStep ReadNewNode(PcsSession session, IReadOnlyList<string> args)
    {
        var addition = ReadAddition(session, args);
        if (session.IsPcs || session.Store.Load().Document is not { } cib) return addition;
        var node = addition.Node.Name;
        var means = new FencingMeans(cib, session.Context.Now.ToUnixTimeSeconds());
        var isCovered = means.AllowsWatchdogs || means.Devices.Any(device => device.IsMeans && device.Covers(node) != false);
        if (isCovered || !means.IsEnabled) return addition;
        session.Emit(Report.Warning(
            "new-node-not-fenced",
            $"no fence device covers {node:node}, so its services could not be recovered after its loss: run "
            + $"'mainstay fencing setup' when it has joined"));
        return addition;
    }

    private static AddNodeStep ReadReplacement(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var old, var name, ..] || PcsArguments.IsPair(name)) throw new UsageFailure();
        return ReadAddition(session, [.. args.Skip(1)]) with { Replaced = old };
    }

    private static void RehearseAddition(PcsSession session, AddNodeStep addition)
    {
        var members = new ClusterMembers(session.Hosts);
        if (addition.Replaced is { } old) members.RehearseReplace(old, addition.Node);
        else members.RehearseAdd(addition.Node);
    }

    private static int RunAddition(PcsSession session, AddNodeStep addition)
    {
        if (!session.IsPcs && session.Peers.AreStrangers([addition.Node.Name])) AdviseGuidedCommand(session, addition);
        if (addition.Replaced is { } old) ReplaceNode(session, old, addition.Node);
        else new ClusterMembers(session.Hosts).Add(addition.Node);

        // Otherwise a successor would be the only host that stays out of the cluster after a reboot.
        var startsAtBoot = addition.StartsAtBoot || (addition.Replaced is not null && session.Peers.Local.Ring.IsEnabled);
        if (startsAtBoot) new ClusterDaemons(session.Hosts).Enable([addition.Node.Name], includesAgent: true);
        return addition.Start is { } start ? ClusterServices.RunStart(session, start) : 0;
    }

    private static void AdviseGuidedCommand(PcsSession session, AddNodeStep addition)
    {
        var name = addition.Node.Name;
        var command = ShellScript.Words(addition.Replaced is { } old ? ["replace", old, name] : ["add", name]);
        session.Emit(Report.Warning(
            "node-add-has-guide",
            $"'mainstay cluster {command:command}' would also introduce the host, extend the fencing and copy the services' files"));
    }

    private static void ReplaceNode(PcsSession session, string old, NewNode successor)
    {
        var members = new ClusterMembers(session.Hosts);
        members.CheckReplacement(old, successor);
        var settings = CibTree.Nodes(session.Cib).Where(node => node.Text("uname") == old).Elements().SelectMany(NvSetEditor.Pairs)
            .ToList();
        if (settings.Count > 0)
        {
            session.Emit(Report.Warning(
                "replaced-node-takes-attributes",
                $"attributes and capacities are removed with the old node: {ShellScript.Pairs(settings):attributes}"));
        }

        members.Replace(old, successor, () => NodeRenaming.InFreshCib(session, old, successor.Name));
    }

    private static int RunRemoval(PcsSession session, RemoveNodesStep removal)
    {
        new ClusterMembers(session.Hosts).Remove(removal.Nodes);
        return 0;
    }

    /// <summary>Reads <c>NODE [addr=A]... [watchdog=P] [device=P]...</c>.</summary>
    public static NewNode ReadNode(PcsSession session, IReadOnlyList<string> args)
    {
        var pairs = PcsArguments.PairList(args.Skip(1));
        PcsArguments.CheckNames(pairs.Select(pair => pair.Key), ["addr", "device", "watchdog"], "node ");
        var addresses = pairs.Where(pair => pair.Key == "addr").Select(pair => pair.Value).ToList();
        return new NewNode(args[0], addresses, SbdCommands.ReadHardware(session, pairs));
    }
}

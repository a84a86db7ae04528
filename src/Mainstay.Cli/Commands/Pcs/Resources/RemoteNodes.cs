using System.Xml.Linq;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Local;
using Mainstay.Operations.Resources;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Pcs.Resources;

/// <summary>Adds and deletes remote and guest nodes. On a running cluster the commands also prepare or clear the host.</summary>
internal static class RemoteNodes
{
    /// <summary><c>cluster node add-remote NODE [ADDRESS] ...</c>.</summary>
    public static int AddRemote(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count == 0) throw new UsageFailure();
        var hasAddress = args is [_, not ("op" or "meta") and var second, ..] && !PcsArguments.IsPair(second);
        if (args.Any(word => word.StartsWith("server=", StringComparison.Ordinal)))
        {
            throw new UsageFailure(Message.Of("remote-address-form", "give the address without 'server='"));
        }

        var node = args[0];
        RemoteNodeEdits.CheckConnectionId(session, node);
        var address = hasAddress ? args[1] : DefaultAddress(session, node);
        string[] words = [$"server={address}", .. args.Skip(hasAddress ? 2 : 1)];
        var connection = Create();
        Admit(session, node, address, () => Create());
        AwaitedState.CheckNew(session, connection);
        return 0;

        XElement Create()
        {
            RemoteNodeEdits.CheckConnectionId(session, node);
            var primitive = ResourceCreate.Primitive(session, node, RemoteNodeEdits.ConnectionAgent, words);
            RemoteNodeEdits.CheckNew(session, primitive);
            ResourceEdits.Add(session, primitive);
            return primitive;
        }
    }

    /// <summary><c>cluster node add-guest NODE RESOURCE [OPTION=VALUE...]</c>.</summary>
    public static int AddGuest(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count < 2) throw new UsageFailure();
        var node = args[0];
        var options = new Dictionary<string, string>(PcsArguments.Pairs(args.Skip(2)), StringComparer.Ordinal);
        var address = options.GetValueOrDefault("remote-addr") ?? DefaultAddress(session, node);
        options["remote-addr"] = address;
        RemoteNodeEdits.AddGuest(session, node, args[1], options);
        Admit(session, node, address, () => RemoteNodeEdits.AddGuest(session, node, args[1], options));
        if (!ChangesHosts(session) || !session.Options.Has("wait") || StateOf(session).FindNode(node) is { Online: true }) return 0;
        throw CommandFailure.Of(
            "awaited-guest-offline", $"the guest node {node:node} was added, but it is not online: 'mainstay explain {node:_}' says why");
    }

    /// <summary><c>cluster node delete-remote NODE|ADDRESS</c>.</summary>
    public static int DeleteRemote(PcsSession session, IReadOnlyList<string> args) => Delete(session, args, isGuest: false);

    /// <summary><c>cluster node delete-guest NODE|ADDRESS|RESOURCE</c>.</summary>
    public static int DeleteGuest(PcsSession session, IReadOnlyList<string> args) => Delete(session, args, isGuest: true);

    /// <summary>Guest nodes come and go by their own commands.</summary>
    public static void CheckMetaChange(PcsSession session, XElement resource, Dictionary<string, string> meta)
    {
        if (session.IsLive || !meta.TryGetValue("remote-node", out var name)) return;
        if (name == (RemoteNodeEdits.NodeName(resource) ?? "")) return;
        if (session.Ids.Contains(name))
        {
            session.Emit(Report.Warning(
                "node-name-taken", $"Cannot name the node '{name:id}': that id already exists"));
        }

        var command = name.Length > 0 ? "add-guest" : "delete-guest";
        session.Emit(Report.Warning(
            "use-guest-command",
            $"this command is not sufficient for a guest node, use 'mainstay cluster node {command:command}'"));
    }

    private static bool ChangesHosts(PcsSession session) => session.IsLive && !session.Options.Has("dry-run");

    private static string DefaultAddress(PcsSession session, string node) =>
        session.IsLive ? new RemoteHosts(session.Hosts).DefaultAddress(node) : node;

    private static void Admit(PcsSession session, string node, string address, Action repeatEdit)
    {
        if (session.IsLive) new RemoteHosts(session.Hosts).RefuseMember(node, address);
        if (!ChangesHosts(session))
        {
            session.Push();
            return;
        }

        Rehearse(session);
        var secretAdvice = RemoteSecrets.ForNewNode(session.Cib, node);
        new RemoteHosts(session.Hosts).Add(node, () => session.WriteOrRepeat(repeatEdit));
        secretAdvice.ForEach(session.Emit);
        session.WaitIfAsked();
    }

    private static void Rehearse(PcsSession session)
    {
        _ = ClusterWait.Limit(session.Options["wait"]);
        session.Rehearse();
    }

    // The daemon is stopped only after its node is offline. Pacemaker 2.1.5's daemon cannot end in order, and its host would be fenced.
    private static int Delete(PcsSession session, IReadOnlyList<string> args, bool isGuest)
    {
        if (args is not [var key]) throw new UsageFailure();
        var resources = RemoteNodeEdits.Find(session, key, isGuest);
        var ids = resources.ConvertAll(resource => resource.Id());
        var nodes = resources.ConvertAll(resource => RemoteNodeEdits.NodeName(resource)!);
        Remove(session, ids, isGuest);
        if (!ChangesHosts(session))
        {
            session.Push();
            return 0;
        }

        Rehearse(session);
        session.Discard();
        var hosts = new RemoteHosts(session.Hosts);
        var reached = hosts.ReachLeaving(nodes);
        var drains = !session.Options.Has("no-stop");
        if (drains) Drain(session, nodes, isGuest);

        // While the CIB has the node, the command can be repeated. A guest's connection ends only with its definition.
        var isDisconnected = drains && !isGuest;
        if (isDisconnected) reached.ForEach(hosts.Clear);
        session.Discard();
        Remove(session, ids, isGuest);
        var constraints = RemoteNodeEdits.ConstraintsOn(session.Cib, nodes);
        session.WriteOrRepeat(() => Remove(session, ids, isGuest));
        WarnOfConstraints(session, constraints);
        if (isDisconnected || reached.Count == 0)
        {
            session.WaitIfAsked();
            return 0;
        }

        AwaitDisconnection(session, reached);
        reached.ForEach(hosts.Clear);
        return 0;
    }

    private static void Remove(PcsSession session, List<string> ids, bool isGuest)
    {
        var resources = ids.ConvertAll(session.Resource);
        if (isGuest) RemoteNodeEdits.DeleteGuest(session, resources);
        else RemoteNodeEdits.DeleteRemote(session, resources);
    }

    // The constraints are not deleted, because a host often comes back under its name, and a ban must then still hold.
    private static void WarnOfConstraints(PcsSession session, List<string> ids)
    {
        if (ids.Count == 0) return;
        var command = $"mainstay constraint delete {ShellScript.Words(ids)}";
        session.Emit(Report.Warning(
            "remote-constraints-stay",
            $"These location constraints still name the deleted node: {OptionNames.Quoted(ids):constraints}. "
            + $"'{command:command}' removes them"));
    }

    // A guest's connection cannot be disabled without its machine, so a guest goes into standby instead.
    private static void Drain(PcsSession session, List<string> nodes, bool isGuest)
    {
        foreach (var node in nodes)
        {
            session.Emit(Report.Info("remote-draining", $"Moving the resources off {node:node} before deleting it"));
            if (isGuest) NodeEdits.SetAttributes(session, session.Node(node), [new("standby", "on")]);
            else ResourceEdits.SetMeta(session, session.Resource(node), [new("target-role", "Stopped")]);
        }

        session.Write();
        ClusterWait.UntilIdle(session, session.Options["wait"]);
        var state = StateOf(session);
        foreach (var node in nodes.Where(node => isGuest ? IsInUse(state, node) : IsConnected(state, node)))
        {
            var undo = isGuest ? "node unstandby" : "resource enable";
            throw CommandFailure.Of(
                "remote-still-in-use",
                $"{node:node} is still in use, so it was not deleted: 'mainstay status' shows by what. Repeat the command "
                + $"afterwards, or keep the node with 'mainstay {undo:command} {node:_}'");
        }
    }

    private static void AwaitDisconnection(PcsSession session, List<string> nodes)
    {
        ClusterSettling.TryWait(session.Context, ClusterWait.Limit(session.Options["wait"]));
        var state = StateOf(session);
        if (nodes.Find(node => IsConnected(state, node)) is not { } connected) return;
        throw CommandFailure.Of(
            "remote-still-connected",
            $"{connected:node} was deleted, but its connection has not ended, so its daemon still runs. When 'mainstay status' no "
            + $"longer shows the node, {RemoteHosts.ClearByHand(connected):remedy}");
    }

    private static bool IsInUse(ClusterState state, string node) => state.FindNode(node) is { ActiveResources.Count: > 0 };

    private static bool IsConnected(ClusterState state, string node) =>
        IsInUse(state, node) || state.FindResource(node) is { ActiveNodes.Count: > 0 };

    private static ClusterState StateOf(PcsSession session) =>
        ClusterSnapshot.Read(session.Store.Read(), session.Context.Now.ToUnixTimeSeconds()).State;
}

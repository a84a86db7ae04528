using Mainstay.Cib;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Cluster;

/// <summary>Prepares and clears the hosts of remote and guest nodes through their node agents (spec/remote.md section 14).</summary>
public sealed class RemoteHosts(HostSession session)
{
    private const string Service = "pacemaker_remote";
    private const string KeyType = "pcmk_remote_authkey";

    private readonly Stack<(string Host, Action Undo)> _changes = new();

    /// <summary>The address at which the node agent of a host is known, or else the name. The caller is told which.</summary>
    public string DefaultAddress(string node)
    {
        var address = session.Peers.Known.Find(node)?.Address ?? node;
        session.Emit(Report.Info(
            "remote-address-assumed", $"No address was given for {node:node}, so the cluster uses '{address:address}'"));
        return address;
    }

    /// <summary>Refuses the name or the address of a member.</summary>
    public void RefuseMember(string node, string address)
    {
        foreach (var member in session.Paths.ReadConf()?.Nodes ?? [])
        {
            var taken = member.Addresses.Select(link => link.Address).Append(member.NodeName);
            if (taken.Intersect([node, address], StringComparer.OrdinalIgnoreCase).FirstOrDefault() is not { } word) continue;
            throw CommandFailure.Of(
                "remote-is-member",
                $"'{word:word}' belongs to the member {member.NodeName:node}: give the new node another name and address");
        }
    }

    /// <summary>Gives a host the key and starts its daemon, and then admits the node. A failure puts the hosts back.</summary>
    /// <param name="node">The new node.</param>
    /// <param name="admit">Writes the node into the CIB.</param>
    public void Add(string node, Action admit)
    {
        var peers = session.Peers;
        var key = HostFile.Read(session.Paths.RemoteKey);
        var members = key is null ? peers.Reach(peers.Members) : [];
        var isReached = Answers(node, Message.Of(
            "remote-prepare-by-hand",
            $"copy {session.Paths.RemoteKey:file} to {node:node}, and enable and start mainstay-remote (or pacemaker_remote) there"));
        peers.Claim(isReached ? [.. members, node] : members);
        var found = isReached ? Check(node) : default;
        try
        {
            key ??= ShareNewKey(members);
            if (isReached) Peers.One(node, host => Prepare(host, key, found));
            admit();
        }
        catch (CommandFailure failure) when (_changes.Count > 0 && failure.ExitCode != NativeExit.Disconnected)
        {
            // A manager that has not answered may have stored the node, so the hosts stay prepared in that case.
            throw new CommandFailure([.. failure.Reports, RollBack()], failure.ExitCode);
        }
    }

    /// <summary>The hosts that answer, claimed for <see cref="Clear"/>. Any other ends the operation, unless it is skipped.</summary>
    public List<string> ReachLeaving(IEnumerable<string> nodes)
    {
        var reached = nodes.Where(node => Answers(node, ClearByHand(node))).ToList();
        session.Peers.Claim(reached);
        return reached;
    }

    /// <summary>Stops and disables the daemon of a node that is offline, and removes its key.</summary>
    public void Clear(string node)
    {
        if (Peers.Try(node, StopAndRemoveKey).Error is { } error)
        {
            throw new CommandFailure([error, Report.Error(
                "remote-host-not-cleared", $"{node:node} may still accept the cluster's key: {ClearByHand(node):remedy}")]);
        }

        session.Emit(Cleared(node));
    }

    /// <summary>Clears hosts after their cluster was destroyed. It only warns of a host that it cannot clear.</summary>
    public void ClearAfterDestruction(IEnumerable<string> nodes)
    {
        foreach (var answer in Peers.Each(nodes, StopAndRemoveKey))
        {
            if (answer.Error is { } error) session.Emit(error.AsWarning());
            session.Emit(answer.Failure is null ? Cleared(answer.Name) : Remains(answer.Name, RemoteNodeKind.Remote));
        }
    }

    /// <summary>The warning about a host that has outlived its cluster.</summary>
    public static Report Remains(string node, RemoteNodeKind kind) => kind == RemoteNodeKind.Guest
        ? Report.Warning(
            "remote-guest-remains",
            $"The guest {node:node} still has the cluster's key on its disk: run 'mainstay cluster destroy' in it when it next runs")
        : Report.Warning(
            "remote-host-remains", $"{node:node} still has its daemon and the cluster's key: run 'mainstay cluster destroy' there");

    /// <summary>What an administrator does in place of <see cref="Clear"/>.</summary>
    public static Message ClearByHand(string node) => Message.Of(
        "remote-clear-by-hand",
        $"stop and disable mainstay-remote (or pacemaker_remote) on {node:node}, and remove /etc/pacemaker/authkey there");

    private static Report Cleared(string node) =>
        Report.Info("remote-host-cleared", $"{node:node}: the daemon is stopped and disabled, and the key is removed");

    private bool StopAndRemoveKey(string host)
    {
        Manage(host, "stop");
        Manage(host, "disable");
        session.Peers.Remove(host, KeyType);
        return true;
    }

    private bool Answers(string node, Message remedy)
    {
        var answer = Peers.Try(node, host => session.Peers.Call(host, "check_auth"));
        if (answer.Error is not { } error) return true;
        if (!session.Options.SkipOffline) throw new CommandFailure(error with { OverrideHint = ", use --skip-offline to override" });
        session.Emit(Report.Warning("remote-host-left-out", $"{answer.Problem:problem}. The host is left out: {remedy:remedy}"));
        return false;
    }

    private (bool IsRunning, bool IsEnabled) Check(string node)
    {
        var check = Peers.One(node, host => session.Peers.Ask(host, HostCall.Of("check_host")));
        if (!check.IsTrueAt("services", Service, "installed"))
        {
            throw CommandFailure.Of(
                "remote-daemon-missing", $"{node:node}: pacemaker_remote is not installed: install Mainstay or pacemaker-remote there");
        }

        var findings = new Findings(session);
        string[] services = ["corosync", "pacemaker", Service];
        foreach (var service in services.Where(name => check.IsTrueAt("services", name, "running")))
        {
            var error = Report.Error(
                "remote-host-runs-service",
                $"{node:node}: {service:service} runs there, so the host seems to be in a cluster: remove it from that cluster first");
            findings.Add(error, true);
        }

        if (check.IsTrueAt("cluster_configuration_exists"))
        {
            var error = Report.Error(
                "remote-host-has-cluster", $"{node:node}: the host has the files of a cluster: 'cluster destroy' there removes them");
            findings.Add(error, true);
        }

        findings.StopIfAny();
        return (check.IsTrueAt("services", Service, "running"), check.IsTrueAt("services", Service, "enabled"));
    }

    // This host comes last, because a repeated command takes a key here as proof that the members have it.
    private byte[] ShareNewKey(List<string> members)
    {
        var key = PeerFiles.NewKey();
        foreach (var member in members.OrderBy(session.Peers.IsLocal))
        {
            if (!Peers.One(member, host => session.Peers.TryPutNewKey(host, KeyType, key)))
            {
                throw CommandFailure.Of(
                    "remote-key-elsewhere",
                    $"{member:node} has a key for remote nodes, and this host has none: copy {session.Paths.RemoteKey:file} "
                    + $"from there to all members");
            }

            _changes.Push((member, () => session.Peers.Remove(member, KeyType)));
        }

        return key;
    }

    // A call may take effect although its answer is lost, so the undoing of a service's change is noted first.
    private bool Prepare(string host, byte[] key, (bool IsRunning, bool IsEnabled) found)
    {
        var outcome = session.Peers.Put(host, KeyType, key);
        if (outcome != "same_content") _changes.Push((host, () => session.Peers.Remove(host, KeyType)));
        if (!found.IsEnabled) _changes.Push((host, () => Manage(host, "disable")));
        Manage(host, "enable");
        if (!found.IsRunning) _changes.Push((host, () => Manage(host, "stop")));
        Manage(host, "start");
        session.Emit(Report.Info("remote-host-prepared", $"{host:node}: the key is in place, and the daemon is enabled and started"));
        return true;
    }

    private Report RollBack()
    {
        var left = new List<string>();
        foreach (var (host, undo) in _changes)
        {
            try
            {
                undo();
            }
            catch (HostException)
            {
                if (!left.Contains(host)) left.Add(host);
            }
        }

        var hosts = _changes.Select(change => change.Host).Distinct(StringComparer.Ordinal);
        if (left.Count == 0) return Report.Error("change-rolled-back", $"The change was rolled back on {OptionNames.Quoted(hosts):hosts}");
        var remedy = Message.Join(ListStyle.And, left.Select(ClearByHand));
        return Report.Error(
            "change-partly-rolled-back", $"The change was rolled back, except on {OptionNames.Quoted(left):hosts}: {remedy:remedy}");
    }

    private void Manage(string host, string command)
    {
        var label = $"{Service} {command}";
        var action = Json.Object(("type", "service_command"), ("service", Service), ("command", command));
        var result = session.Peers.Ask(host, HostCall.Of("manage_services", Json.Object((label, action)))).At("actions", label);
        if (result.TextAt("code") != "success") throw HostReason.Of(result);
    }
}

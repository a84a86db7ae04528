using Mainstay.Cli.Commands.Crm.Configure;
using Mainstay.Hosts;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Fencing;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Logins;
using Mainstay.Operations.Quorum;

namespace Mainstay.Cli.Commands.Crm.Cluster;

/// <summary>
/// <c>cluster init</c>, <c>join</c> and <c>remove</c>: crmsh's questions and defaults, carried out by the node agents.
/// </summary>
internal sealed class Bootstrap(CrmShell shell, GivenOptions given)
{
    private static readonly Option s_yes = new('y', "yes", Help: "Do not ask; use the defaults");
    private static readonly Option s_interface =
        new('i', "interface", "INTERFACE", "Use this interface or address for a link. Repeat it for each link");
    private static readonly Option s_member = new('c', "cluster-node", "NODE", "Contact this member of the cluster");
    private static readonly Option[] s_common = [s_yes, new('q', "quiet"), new('F', "force"), new('\0', "use-ssh-agent")];

    /// <summary>The options of <c>init</c>.</summary>
    public static readonly Option[] InitOptions =
    [
        .. s_common,
        new('n', "name", "NAME", "The name of the cluster. The default is hacluster"),
        new('N', "node", "NODE", "Add this node too. You can repeat the option"),
        new('\0', "nodes", "NODE", AliasOf: "node"),
        s_interface,
        new('t', "transport", "knet|udpu|udp", "The transport of the ring. The default is knet"),
        new('u', "unicast"),
        new('U', "multicast"),
        new('M', "multi-heartbeats", Help: "Use two links"),
        new('I', "ipv6", Help: "Use IPv6 addresses"),
        new('A', "admin-ip", "ADDRESS", "Create a floating address for administration"),
        new('s', "sbd-device", "DEVICE", "Format this shared disk for sbd. You can name up to three"),
        new('S', "enable-sbd", Help: "Fence by watchdogs, without a shared disk"),
        new('w', "watchdog", "DEVICE", "Use this watchdog device"),
        new('\0', "qnetd-hostname", "HOST", "Add a quorum device whose arbiter is this host"),
        new('\0', "qdevice-port", "PORT", "The TCP port of the arbiter"),
        new('\0', "qdevice-algo", "ffsplit|lms", "The algorithm by which the arbiter decides"),
        new('\0', "qdevice-tie-breaker", "lowest|highest|ID", "The side that wins a tie"),
        new('\0', "qdevice-tls", "on|off|required", "Whether the quorum device uses TLS"),
        new('\0', "qdevice-heuristics", "COMMAND", "Commands that check a node's health, separated by semicolons"),
        new('\0', "qdevice-heuristics-mode", "on|sync|off", "When the heuristics run"),
        new('\0', "no-overwrite-sshkey"),
        new('x', "skip-csync2-sync"),
    ];

    /// <summary>The options of <c>join</c>.</summary>
    public static readonly Option[] JoinOptions =
        [.. s_common, s_member, s_interface, new('w', "watchdog", "DEVICE", "Use this watchdog device")];

    /// <summary>The options of <c>remove</c>.</summary>
    public static readonly Option[] RemoveOptions =
        [.. s_common, s_member, new('\0', "qdevice", Help: "Remove the quorum device")];

    private readonly Questions _questions = new(shell, given.Has("yes"));
    private readonly HostLinks _links = new(shell.Paths, given.Has("ipv6"));

    /// <summary><c>cluster init [STAGE]</c>.</summary>
    public void Init()
    {
        var stage = given.Rest switch
        {
            [] => null,
            [("ssh" or "csync2" or "firewalld" or "corosync" or "sbd" or "cluster" or "admin" or "qdevice") and var word] => word,
            _ => throw new UsageMistake(
                Message.Of(
                    "crm-stage-unknown",
                    $"Unknown stage {given.Rest[^1]:stage}"
                    + $"{Suggestion.For(given.Rest[^1], ["corosync", "sbd", "cluster", "admin", "qdevice"]):hint}")),
        };
        if (stage is "ssh" or "csync2" or "firewalld")
        {
            shell.Reporter.Info(
                Report.Info(
                    "crm-stage-needless",
                    $"Nothing to do for {stage:stage}: the node agents on port 2224 carry commands and files"));
        }

        if (stage is null or "corosync") SetUp();
        var fencing = stage is null or "sbd" ? SbdLevel.Prepare(shell, given, _questions, isWanted: stage == "sbd") : [];
        if (stage is null or "cluster")
        {
            shell.Reporter.Info(Report.Info("crm-cluster-starting", "Starting the cluster"));
            HostWork.EnableAndStartAll(shell);
            Configure(["op_defaults", "timeout=600", "record-pending=true"],
                ["rsc_defaults", "build-resource-defaults:", "resource-stickiness=1", "migration-threshold=3"]);
            if (fencing.Length == 0)
            {
                shell.Reporter.Warning(
                    Report.Warning(
                        "crm-init-without-fencing",
                        "Not configuring SBD - STONITH will be disabled. Data is not safe until a fence device is "
                        + "configured."));
            }

            Configure(fencing.Length == 0 ? [["property", "stonith-enabled=false"]] : fencing);
        }
        else if (fencing.Length > 0)
        {
            SbdLevel.Activate(shell, () => Configure(fencing));
        }

        if (stage is null or "admin") AddAddress(isWanted: stage == "admin");
        if (stage is null or "qdevice") AddQuorumDevice(isWanted: stage == "qdevice");
        shell.Reporter.Info(Report.Info("crm-done", "Done"));
    }

    /// <summary><c>cluster join</c>.</summary>
    public void Join()
    {
        var member = Host(
            given["cluster-node"] ?? _questions.Text("IP address or hostname of existing node (e.g.: 192.168.1.1)", null, "-c"));
        if (new LocalHost(shell.Paths).Ring.IsRunning)
        {
            throw CommandFailure.Of(
                "crm-join-while-active",
                "Cluster is currently active - can't run; 'cluster remove' takes this node out first");
        }

        shell.LogInAtUnknown([member]);
        var memberLinks = _links.ReadRingOf(member).Nodes[0].Addresses;
        var named = given.All("interface").Select(_links.AddressOfInterface).ToList();
        var addresses = new List<string>();
        foreach (var (index, link) in memberLinks.Index())
        {
            var usual = named.ElementAtOrDefault(index) ?? HostLinks.OwnAddressNear(link.Address);
            addresses.Add(_questions.Text($"Address for ring{link.Link}", usual, "-i"));
        }

        _links.EnableAgent();
        var node = new NewNode(shell.Paths.Name, addresses, new SbdHardware([.. given.All("watchdog")], []));
        var addition = RelayedCommand.AddAndStart(node, HostWork.JoinLimit);
        shell.OnHosts(
            "cluster node add-outside",
            hosts => shell.PrintRelayed(AgentRelay.AddNodeAt(hosts, member, node.Name, addition)));
        shell.Reporter.Info(Report.Info("crm-done", "Done"));
    }

    /// <summary><c>cluster remove</c>.</summary>
    public void Remove()
    {
        var conf = shell.Paths.ReadConf() ?? throw CommandFailure.Of(
            "crm-host-in-no-cluster", "this host is not a member of any cluster");
        var isForced = given.Has("force") || shell.IsForced;
        using var hosts = shell.OpenHosts("cluster remove", isForced);
        if (given.Has("qdevice"))
        {
            if (conf.Device is null)
            {
                throw CommandFailure.Of("crm-no-quorum-device", "No QDevice configuration in this cluster");
            }

            if (!isForced) _questions.Insist("Removing QDevice service and configuration from cluster: Are you sure?");
            new QuorumDeviceSetup(hosts).Delete();
            return;
        }

        var typed = given.Rest.Concat(given.All("cluster-node")).ToList();
        if (typed.Count == 0) typed.Add(_questions.Text("IP address or hostname of cluster node (e.g.: 192.168.1.1)", null, "-c"));
        var names = typed.ConvertAll(word => conf.Nodes.FirstOrDefault(node => node.Addresses.Any(link => link.Address == word))?.NodeName
            ?? word);
        if (names.Contains(shell.Paths.Name) && !isForced)
        {
            throw new CommandFailure(
                Report.Error("crm-remove-self", "Removing self requires --force") with { CanForce = true });
        }

        if (!isForced) _questions.Insist($"Removing node \"{string.Join(' ', names)}\" from the cluster: Are you sure?");
        var isWholeCluster = conf.NodeNames.All(names.Contains);
        if (!AgentRelay.IsNeeded(shell.Context))
        {
            RemoveNodes(hosts);
            return;
        }

        var relayed = isWholeCluster ? RelayedCommand.DestroyCluster : RelayedCommand.RemoveNodes(names, isForced);
        shell.OnHostsOrThroughAgent(hosts.Options, relayed, RemoveNodes);

        void RemoveNodes(HostSession session)
        {
            if (isWholeCluster) new ClusterDaemons(session).Destroy(conf.NodeNames);
            else new ClusterMembers(session).Remove(names);
        }
    }

    // Guides name the user of ssh too.
    private static string Host(string word) => word.Split('@')[^1];

    private void Configure(params string[][] definitions)
    {
        shell.DropDraft();
        new Definitions(shell, shell.Draft)
            .Apply(Array.ConvertAll(definitions, words => (new TextPlace(null), shell.Syntax.Read(words))), isAdding: true, []);
        CrmShell.Require(DraftChecks.Verify(shell) || shell.IsForced);
        Commit.Write(shell);
    }

    private void SetUp()
    {
        var host = new LocalHost(shell.Paths);
        if (host.Ring.IsRunning)
        {
            throw CommandFailure.Of(
                "crm-init-while-active",
                "Cluster is currently active - can't run; name a stage, or stop the cluster first");
        }

        var replaces = shell.Paths.ReadConf() is not null || host.HasCib;
        if (replaces && !given.Has("force") && !shell.IsForced)
        {
            // Not by -y: it would drop a stopped cluster's configuration.
            shell.Insist(
                Message.Of("crm-ask-overwrite", $"{shell.Paths.CorosyncConf:file} already exists - overwrite?"));
        }

        var others = given.All("node").SelectMany(words => words.Split([' ', ';'], StringSplitOptions.RemoveEmptyEntries)).Select(Host)
            .Where(name => name != shell.Paths.Name).ToList();
        shell.LogInAtUnknown(others);
        var usual = given.Has("interface")
            ? given.All("interface").Select(_links.AddressOfInterface)
            : _links.OwnAddresses().Take(given.Has("multi-heartbeats") ? 2 : 1);
        var addresses = usual.DefaultIfEmpty().Select((address, link) => _questions.Text($"Address for ring{link}", address, "-i"))
            .ToList();
        var port = _questions.Text("Port for ring0", "5405", "");
        shell.Reporter.Info(Report.Info("crm-configuring-corosync", "Configuring corosync"));
        var plan = new SetupPlan(given["name"] ?? "hacluster", Transport());
        plan.Nodes.Add((shell.Paths.Name, addresses));
        foreach (var name in others)
        {
            plan.Nodes.Add((name, addresses.ConvertAll(address => _links.AddressOfHostNear(name, address))));
        }

        if (port != "5405") plan.Links.Add(new Dictionary<string, string>(StringComparer.Ordinal) { ["mcastport"] = port });
        Create(plan, replaces);
        _links.EnableAgent();
    }

    private string Transport()
    {
        if (given["transport"] is { } named) return named;
        if (given.Has("unicast")) return "udpu";
        return given.Has("multicast") ? "udp" : "knet";
    }

    private void Create(SetupPlan plan, bool replaces)
    {
        if (plan.Check() is { Count: > 0 } problems) throw new CommandFailure(problems);
        using var hosts = shell.OpenHosts("cluster init", isForced: replaces);

        // Whether hosts reset themselves is the question of the stage sbd.
        new ClusterCreation(hosts, new SetupChoices { WithoutWatchdog = true }).Run(plan);
    }

    private void AddAddress(bool isWanted)
    {
        if (!given.Has("admin-ip") && !isWanted && !_questions.Wish("Do you wish to configure a virtual IP address?")) return;
        var address = given["admin-ip"] ?? _questions.Text("Virtual IP", null, "-A");
        if (!System.Net.IPAddress.TryParse(address, out _))
        {
            throw CommandFailure.Of(
                "crm-admin-address-invalid",
                $"'{address:address}' is not an IP address: 'cluster init admin -A ADDRESS' tries again");
        }

        shell.Reporter.Info(
            Report.Info("crm-configuring-admin-address", $"Configuring virtual IP ({address:address})"));
        Configure(["primitive", "admin-ip", "IPaddr2", "ip=" + address, "op", "monitor", "interval=10", "timeout=20"]);
        CrmShell.Require(CrmOperations.TryWait(shell));
    }

    private void AddQuorumDevice(bool isWanted)
    {
        if (!given.Has("qnetd-hostname") && !isWanted && !_questions.Wish("Do you want to configure QDevice?")) return;
        var arbiter = Host(
            given["qnetd-hostname"] ?? _questions.Text("HOST or IP of the QNetd server to be used", null, "--qnetd-hostname"));
        shell.Reporter.Info(
            Report.Info(
                "crm-configuring-quorum-device", $"Configuring the quorum device with the arbiter {arbiter:host}"));
        shell.LogInAtUnknown([arbiter]);
        if (!_links.TryStartArbiter(arbiter))
        {
            shell.Reporter.Info(Report.Info(
                "crm-arbiter-runs-pcsd", $"{arbiter:host} runs pcsd: its corosync-qnetd is used unchanged"));
        }

        var checks = (given["qdevice-heuristics"] ?? "").Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var settings = new QuorumDeviceSettings();
        settings.Model["host"] = arbiter;
        settings.Model["algorithm"] = given["qdevice-algo"] ?? "ffsplit";
        if (given["qdevice-port"] is { } port) settings.Model["port"] = port;
        if (given["qdevice-tls"] is { } tls) settings.Model["tls"] = tls;
        if (given["qdevice-tie-breaker"] is { } tieBreaker) settings.Model["tie_breaker"] = tieBreaker;
        if (checks.Length > 0) settings.Heuristics["mode"] = given["qdevice-heuristics-mode"] ?? "sync";
        foreach (var (index, command) in checks.Index()) settings.Heuristics[$"exec_check{index}"] = command;

        using var hosts = shell.OpenHosts("cluster init qdevice");
        var device = new QuorumDeviceSetup(hosts);
        if (shell.Paths.ReadConf()?.Device is null) device.Add("net", settings);
        else device.Update(settings);
    }
}

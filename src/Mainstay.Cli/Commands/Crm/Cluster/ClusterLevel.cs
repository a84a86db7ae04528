using Mainstay.Cli.Text.Hosts;
using Mainstay.Cli.Text.Resilience;
using Mainstay.Cli.Tools.Declarations;
using Mainstay.Operations.Diagnosis;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Ring;

namespace Mainstay.Cli.Commands.Crm.Cluster;

/// <summary>
/// <c>cluster</c> (spec/crmsh.md section 8): crmsh's words for the commands that work through the node agents.
/// </summary>
internal static class ClusterLevel
{
    private const string Nodes = "[--all|NODE...]";

    /// <summary>The commands of the level.</summary>
    public static CrmCommand[] All() =>
    [
        WithOptions("init", "[corosync|sbd|admin|qdevice]",
            "Set up a cluster, or run one stage of the setup"
            + "\nWithout sbd, the command switches fencing off. Set up fencing before the cluster holds data. "
            + "--sbd-device formats the disk, which destroys the data on it.",
            CrmEffect.ChangesHosts, example: "init --name shop --node node2 --yes", Bootstrap.InitOptions,
            (shell, given) => new Bootstrap(shell, given).Init()),
        WithOptions("join", "",
            "Add this host to an existing cluster"
            + "\nYou need an invitation from 'mainstay host invite', or the password of hacluster.",
            CrmEffect.ChangesHosts, example: "join --cluster-node node1 --yes", Bootstrap.JoinOptions,
            (shell, given) => new Bootstrap(shell, given).Join()),
        WithOptions("remove", "[NODE...]",
            "Remove nodes or the quorum device from the cluster"
            + "\nThe command stops the cluster on the nodes, and deletes the cluster's files there.",
            CrmEffect.ChangesHosts, example: "remove node3", Bootstrap.RemoveOptions,
            (shell, given) => new Bootstrap(shell, given).Remove()),
        WithOptions("geo_init", "",
            "Make this cluster the first site of a geo cluster"
            + "\nThe sites share tickets through booth, which must be installed.",
            CrmEffect.ChangesHosts,
            example: "geo_init -s 'east=192.0.2.50 west=198.51.100.50' -a 203.0.113.5 -t site-a", GeoSites.Options,
            GeoSites.Init)
            with { Aliases = "geo-init" },
        WithOptions("geo_join", "", "Add this cluster to a geo cluster as a further site",
            CrmEffect.ChangesHosts, example: "geo_join -c east1 -s 'east=192.0.2.50 west=198.51.100.50'",
            GeoSites.Options, GeoSites.Join) with { Aliases = "geo-join" },
        WithOptions("geo_init_arbitrator", "", "Make this host the booth arbitrator of a geo cluster",
            CrmEffect.ChangesHosts, example: "geo_init_arbitrator --cluster-node east1", GeoSites.Options,
            GeoSites.Arbitrate)
            with { Aliases = "geo-init-arbitrator" },
        new("start", Nodes, "Start the cluster on this node, on the named nodes, or on all",
            CrmEffect.ChangesHosts, Example: "start --all", ServiceCommands.Start),
        new("stop", Nodes,
            "Stop the cluster on this node, on the named nodes, or on all"
            + "\nThe resources of a node stop first, and move to the nodes that stay. With --all, every service "
            + "stops.",
            CrmEffect.ChangesHosts, Example: "stop node2", ServiceCommands.Stop),
        new("restart", Nodes,
            "Stop the cluster on nodes and start it again"
            + "\nThe services of these nodes are interrupted. 'mainstay cluster rolling restart' restarts one node at "
            + "a time.",
            CrmEffect.ChangesHosts, Example: "restart node2", ServiceCommands.Restart),
        new("enable", Nodes, "Start the cluster when nodes boot",
            CrmEffect.ChangesHosts, Example: "enable --all", ServiceCommands.Enable),
        new("disable", Nodes, "Do not start the cluster when nodes boot",
            CrmEffect.ChangesHosts, Example: "disable node2", ServiceCommands.Disable),
        new("status", "", "Show the services and links of this node",
            CrmEffect.Reads, Example: "status", ServiceCommands.Status, 0, 0),
        new("health", "[hawk2|sles16] [--local] [--fix]",
            "Check hosts and network, and what the loss of a node would stop"
            + "\nhawk2 checks only the hosts, and sles16 whether the configuration is valid for Pacemaker 3.",
            CrmEffect.Reads, Example: "health", Health, 0, 3),
        new("run", "COMMAND [NODE...]", "Run a shell command as root on the named nodes, or on all",
            CrmEffect.ChangesHosts, Example: "run uptime", (shell, args) => FileCommands.Run(shell, args[0], args[1..]),
            1),
        new("copy", "FILE [NODE...]",
            "Copy a file or a folder to the named nodes, or to all others"
            + "\nThe command overwrites the files at the same paths there.",
            CrmEffect.ChangesHosts, Example: "copy /etc/exports",
            (shell, args) => FileCommands.Copy(shell, args[0], args[1..], new HostOptions()), 1),
        new("diff", "FILE [--checksum] [NODE...]", "Compare a file between the nodes",
            CrmEffect.Reads, Example: "diff /etc/exports", FileCommands.Compare, 1),
        new("rename", "NAME",
            "Change the name of the cluster"
            + "\nThe cluster must be stopped on all nodes.",
            CrmEffect.ChangesHosts, Example: "rename shop", Rename, 1, 1),
        new("wait_for_startup", "[SECONDS]", "Wait until this node has joined the cluster",
            CrmEffect.Reads, Example: "wait_for_startup 60", ServiceCommands.WaitForStartup, 0, 1),
    ];

    /// <summary><c>cluster health</c>.</summary>
    public static void Health(CrmShell shell, string[] args)
    {
        switch (args.Where(word => word is not ("--local" or "--fix" or "-f")).ToList())
        {
            case []:
                var areHostsSound = TryDoctor(shell);
                CrmShell.Require(ResilienceOutput.TryCheck(shell.Context));
                CrmShell.Require(areHostsSound);
                break;
            case ["hawk2"]:
                Explain(
                    Report.Info("crm-health-hawk", "The web interface needs no ssh keys: checking the node agents"));
                CrmShell.Require(TryDoctor(shell));
                break;
            case ["sles16"]:
                Explain(Report.Info(
                    "crm-health-upgrade",
                    "Checking the configuration by the rules of Pacemaker 3; the packages of SLES 16 are not checked"));
                CrmShell.Require(CrmOperations.TryVerify(shell));
                break;
            default: throw new UsageMistake(Message.Of("crm-expected-health-check", "Expected hawk2 or sles16"));
        }

        void Explain(Report scope)
        {
            shell.Reporter.Info(scope);
            if (args.Any(word => word is "--fix" or "-f"))
            {
                shell.Reporter.Remark(
                    Report.Warning("crm-health-fixes-nothing", "--fix changes nothing: follow the advice"));
            }
        }
    }

    private static void Rename(CrmShell shell, string[] args) =>
        shell.OnHosts($"cluster rename {args[0]}", hosts => new RingMaintenance(hosts).Rename(args[0]));

    /// <returns>Whether the hosts could be examined and have no problem.</returns>
    private static bool TryDoctor(CrmShell shell) => shell.TryOnHosts(new HostOptions(), hosts =>
    {
        var findings = new ClusterDoctor(hosts).ExamineAll();
        shell.Context.Out.Write(DoctorText.Print(findings));
        CrmShell.Require(findings.Problems.Count == 0);
    });

    /// <summary>Declares a command that takes options.</summary>
    public static CrmCommand WithOptions(
        string name, string operands, string help, CrmEffect effect, string example,
        Option[] options, Action<CrmShell, GivenOptions> run)
    {
        var shown = Array.FindAll(options, option => option.Help.Length > 0);
        var usage = string.Concat(shown.Select(Synopsis)) + operands;
        return new(name, usage, help, effect, example, ReadAndRun) { Options = [.. shown.Select(Declaration)] };

        void ReadAndRun(CrmShell shell, string[] args)
        {
            var given = OptionReader.Read(options, args);
            if (given.Mistake is { } mistake) throw new UsageMistake(mistake.Message);
            run(shell, given);
        }
    }

    private static string Synopsis(Option option) =>
        option.Argument is null ? $"[--{option.Long}] " : $"[--{option.Long} {option.Argument}] ";

    private static CommandOption Declaration(Option option) =>
        new(option.Long, option.Argument, option.Help + ".") { Letter = option.Short == '\0' ? null : option.Short };
}

using System.Text;
using Mainstay.Cli.Text.Ring;
using Mainstay.Hosts;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Logins;
using Mainstay.Operations.Quorum;
using Mainstay.Operations.Ring;

namespace Mainstay.Cli.Commands.Crm.Cluster;

/// <summary>
/// <c>corosync</c>. As with crmsh, <c>set</c> and <c>edit</c> change this host's file only, until <c>push</c> and <c>reload</c>.
/// </summary>
internal static class CorosyncLevel
{
    /// <summary>The commands of the level.</summary>
    public static CrmCommand[] All() =>
    [
        new("show", "", "Print this host's corosync.conf",
            CrmEffect.Reads, Example: "show", Show, 0, 0),
        new("get", "PATH", "Print a value of corosync.conf, such as totem.token",
            CrmEffect.Reads, Example: "get totem.token", Get, 1, 1),
        new("set", "PATH VALUE [INDEX]",
            "Set a value in this host's corosync.conf"
            + "\nRun 'corosync push' and 'corosync reload' afterwards, so that all nodes use the value.",
            CrmEffect.ChangesHosts, Example: "set totem.token 5000", Set, 2, 3),
        new("edit", "",
            "Open this host's corosync.conf in an editor"
            + "\nRun 'corosync push' and 'corosync reload' afterwards, so that all nodes use the file.",
            CrmEffect.ChangesHosts, Example: "edit", Edit, 0, 0),
        new("diff", "[--checksum] [NODE...]", "Compare corosync.conf between the nodes",
            CrmEffect.Reads, Example: "diff",
            (shell, args) => FileCommands.Compare(shell, [shell.Paths.CorosyncConf, .. args])),
        new("push", "[NODE...]",
            "Copy this host's corosync.conf to the other nodes"
            + "\nThe command overwrites their files.",
            CrmEffect.ChangesHosts, Example: "push", Push),
        new("pull", "NODE", "Overwrite this host's corosync.conf with that of another node",
            CrmEffect.ChangesHosts, Example: "pull node1", Pull, 1, 1),
        new("reload", "", "Make all nodes read their corosync.conf again",
            CrmEffect.ActsOnCluster, Example: "reload", Reload, 0, 0),
        new("status", "[ring|quorum|qdevice|qnetd|cpg]",
            "Show the state of the links, the quorum, the quorum device or the process groups",
            CrmEffect.Reads, Example: "status quorum", Status, 0, 1),
        new("log", "", "Show the ring's log",
            CrmEffect.Reads, Example: "log",
            (shell, _) => shell.Screen.Page(new LocalHost(shell.Paths).Ring.Log(20_000)), 0, 0),
        CrmCommand.Level("link", "Show and change the network links of the ring", LinkLevel.All),
    ];

    private static void Show(CrmShell shell, string[] args) =>
        shell.Screen.Page(Encoding.UTF8.GetString(Content(shell)));

    private static void Get(CrmShell shell, string[] args)
    {
        var key = args[0].Split('.')[^1];
        var sections = Sections(Read(shell), args[0], makes: false);
        var values = sections.Select(section => section[key]).OfType<string>().ToList();
        if (values.Count == 0)
        {
            throw CommandFailure.Of(
                "crm-corosync-key-unset", $"{args[0]:key} is not set in {shell.Paths.CorosyncConf:file}");
        }

        values.ForEach(shell.Context.Out.WriteLine);
    }

    private static void Push(CrmShell shell, string[] args)
    {
        var arguments = new HostArguments(args);
        shell.RefuseDuringRoutine(arguments.ToHostOptions());
        FileCommands.Copy(shell, shell.Paths.CorosyncConf, arguments.Given.Rest, arguments.ToHostOptions());
    }

    private static void Reload(CrmShell shell, string[] args)
    {
        shell.RefuseDuringRoutine();
        CrmShell.Require(RingToolOutput.Reload(shell.Context) == 0);
    }

    private static void Edit(CrmShell shell, string[] args)
    {
        shell.RefuseDuringRoutine();
        Write(shell, OutsidePrograms.Edit(shell, Content(shell), "conf"));
    }

    private static void Pull(CrmShell shell, string[] args)
    {
        shell.RefuseDuringRoutine();
        var text = "";
        shell.OnHosts("cluster corosync", hosts => text = FetchFile(shell, hosts, args[0]));
        Write(shell, Encoding.UTF8.GetBytes(text));
    }

    private static string FetchFile(CrmShell shell, HostSession hosts, string node)
    {
        if (AgentRelay.FindLogin(shell.Context) is not { } agent) return new RingMaintenance(hosts).ReadFileOf(node);
        var result = AgentRelay.Run(hosts, agent, RelayedCommand.ReadRingFile(node));
        shell.PrintRelayed(result with { Output = "" });
        return result.Output;
    }

    private static byte[] Content(CrmShell shell) => shell.ReadFile(shell.Paths.CorosyncConf);

    private static CorosyncConf Read(CrmShell shell) => Parse(shell, Content(shell));

    private static CorosyncConf Parse(CrmShell shell, byte[] content) => CorosyncConf.Parse(
        content,
        shell.Paths.CorosyncConf,
        warning => shell.Reporter.Remark(Report.Warning("crm-corosync-file-warning", $"{warning:problem}")));

    /// <summary>Finds the sections that a path names before its last part, and adds missing ones if asked to.</summary>
    private static List<CorosyncConf> Sections(CorosyncConf conf, string path, bool makes)
    {
        List<CorosyncConf> sections = [conf];
        foreach (var name in path.Split('.')[..^1])
        {
            var inner = sections.SelectMany(outer => outer.Sections).Where(section => section.Name == name).ToList();
            if (inner.Count == 0 && makes) inner.Add(sections[0].Add(name));
            sections = inner;
        }

        return sections;
    }

    private static void Set(CrmShell shell, string[] args)
    {
        shell.RefuseDuringRoutine();
        var conf = Read(shell);
        var sections = args[0].Contains('.') ? Sections(conf, args[0], makes: true) : throw new UsageMistake(
            Message.Of("crm-expected-corosync-key", "Expected SECTION.KEY"));
        if (!uint.TryParse(args.ElementAtOrDefault(2) ?? "0", out var index) || index >= sections.Count)
        {
            throw new UsageMistake(Message.Of("crm-expected-index", $"Expected an index below {sections.Count:count}"));
        }

        sections[(int)index].Set(args[0].Split('.')[^1], args[1]);
        Write(shell, Encoding.UTF8.GetBytes(conf.Print()));
    }

    private static void Write(CrmShell shell, byte[] content)
    {
        var file = shell.Paths.CorosyncConf;
        Parse(shell, content);
        HostFile.WriteUserFile(file, content);
    }

    private static void Status(CrmShell shell, string[] args)
    {
        switch (args.FirstOrDefault())
        {
            case null:
                ShowLinks(shell);
                ShowQuorum(shell);
                break;
            case "ring": ShowLinks(shell); break;
            case "quorum": ShowQuorum(shell); break;
            case "cpg": CrmShell.Require(RingToolOutput.PrintGroups(shell.Context, escapes: false) == 0); break;
            case "qdevice": ShowQuorumDevice(shell); break;
            case "qnetd": ShowArbiter(shell); break;
            default: throw new UsageMistake(Message.Of("crm-status-part-unknown", $"Unknown part {args[0]:part}"));
        }
    }

    private static void ShowLinks(CrmShell shell) => CrmShell.Require(RingToolOutput.PrintLinks(shell.Context) == 0);

    // The exit code is ignored, because a missing quorum is an answer and not a failure.
    private static void ShowQuorum(CrmShell shell) => RingToolOutput.PrintQuorum(shell.Context, new QuorumToolStyle());

    private static void ShowQuorumDevice(CrmShell shell)
    {
        var daemon = QuorumDaemon.Find(shell.Paths, "qdevice");
        var code = RingToolOutput.PrintDaemonAnswer(shell.Context, "qdevice", daemon, () => daemon.Status(isVerbose: true));
        CrmShell.Require(code == 0);
    }

    private static void ShowArbiter(CrmShell shell)
    {
        var conf = Read(shell);
        var arbiter = conf.Device?.Find("net")?["host"]
            ?? throw CommandFailure.Of("crm-no-quorum-device", "No QDevice configuration in this cluster");
        FileCommands.Run(shell, $"corosync-qnetd-tool -lv -c {ShellScript.Quote(conf.ClusterName)}", [arbiter]);
    }
}

using Mainstay.Cli.Api;
using Mainstay.Cli.Commands.Pcs;
using Mainstay.Cli.Commands.Programs;
using Mainstay.Cli.Tests.ClusterTools;
using Mainstay.Cli.Tests.Declarations;
using Mainstay.Cli.Tests.HostWork;
using Mainstay.Cli.Tests.Pcs;
using Mainstay.Cli.Tests.Routines;
using Mainstay.Cli.Tools.Declarations;
using Mainstay.Operations.Records;
using Mainstay.Operations.Routines;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Api;

/// <summary><c>--preview</c>.</summary>
public sealed class PreviewOptionTests : IDisposable
{
    private const string Form = @"(?s)Plan:\n  .*\nVerdict: (ok|caution|danger|unknown)\. [^\n]+\nThis was a preview";
    private readonly ApiConsole _console = new();

    public void Dispose() => _console.Dispose();

    [Fact]
    public void Every_changing_command_offers_it() => Declared.AssertNone(
        from command in Declared.All
        where command is not (NativeCommand or { Effect: CommandEffect.Reads or CommandEffect.TestsFenceDevice })
        where !CompletionTool.Options(command.Name.Split(' ')).Contains("--preview")
        select command.Name);

    [Theory]
    [InlineData("mainstay")]
    [InlineData("pcs")]
    [Suite(Suite.Long)]
    public void No_command_changes_the_manager_a_host_or_a_file(string program)
    {
        using var hosts = new AskedHosts();
        using var manager = new FakeManager()
            .Answer("GET /v1/cib", File.ReadAllText(_console.CibPath))
            .Answer("POST /v1/cib/operations", """{"version":"0.2.0","changed":true}""");

        // Any first contact with a host notes its certificate.
        hosts.Run("mainstay status pcsd", 0);
        var files = FilesOf(hosts);
        var shown = 0;
        foreach (var command in Declared.All.Where(command => command.UsesCommonPreview && (program != "pcs" || command is PcsCommand)))
        {
            using var text = new StringWriter();
            var host = hosts.Context(program, text);
            var context = host.With(
                name => name == "MAINSTAY_MANAGER_SOCKET" ? manager.SocketPath : host.Environment(name), new PcsConsole.TestAgents());

            var code = ToolRegistry.Run(context, [.. WordsFor(command), "--preview"]);

            Assert.DoesNotMatch("Error.*--preview", text.ToString());
            if (code != 0 && ChecksArguments(command)) continue;
            Assert.Matches(Form, text.ToString());
            shown++;
        }

        Assert.InRange(shown, 120, int.MaxValue);
        Assert.Equal(files, FilesOf(hosts));
        Assert.All(manager.Requests, request => Assert.Matches("^GET |\"dryRun\":true", request));

        // A release without an earlier claim is how a routine asks whether a host is free.
        Assert.All(hosts.Calls(@"(?<=^/remote/)\w+").Distinct(), call => Assert.Matches("^(mainstay_)?(get_|check_|release$)", call));
    }

    [Theory]
    [InlineData("node standby n2 --wait", "move     a n2 -> n", "caution. The cluster would move a and b")]
    [InlineData("resource disable b", "target-role=Stopped", "caution. The cluster would stop b.")]
    [InlineData("resource delete b", "stop     b n2", "caution. The cluster would stop b.")]
    [InlineData("resource restart b", "restart  b n2", "caution")]
    [InlineData("stonith fence n2", "fence    n2", "caution")]
    [InlineData("stonith confirm n2", "a n2 -> n", "danger. Nobody would switch n2 off")]
    [InlineData("cluster stop n2 n3", "no quorum", "danger")]
    [InlineData("property set batch-limit=3", "batch-limit=3", "unknown. Nothing would start, stop or move. A file says nothing")]
    [InlineData("cluster sync", "corosync.conf", "unknown. The preview cannot simulate")]
    public void It_prints_the_plan_and_the_verdict(string line, string plan, string verdict)
    {
        var before = File.ReadAllText(_console.CibPath);

        var text = _console.Do([.. line.Split(' '), "--preview"]);

        Assert.Matches(Form, text);
        Assert.Contains(plan, text);
        Assert.Contains("Verdict: " + verdict, text);
        Assert.Equal(before, File.ReadAllText(_console.CibPath));
    }

    [Fact]
    public void A_command_a_file_and_a_pushed_CIB_have_the_same_preview()
    {
        var before = File.ReadAllText(_console.CibPath);
        string[] command = ["constraint", "location", "add", "away", "g", "n3", "score=50"];
        var expected = _console.Do(["-f", _console.CibPath, .. command, "--preview"]);
        var copy = _console.CibPath + ".new";
        File.WriteAllText(copy, before);
        _console.Do(["-f", copy, .. command]);

        Assert.Contains("move     a n2 -> n3", expected);
        Assert.Equal(expected, _console.Do("apply", _console.Write("location away g 50: n3"u8.ToArray()), "--preview"));
        Assert.Equal(expected, _console.Do("cluster", "cib-push", copy, "--preview"));
        Assert.Equal(before, File.ReadAllText(_console.CibPath));
    }

    [Theory]
    [InlineData(RoutineKind.Restart, false, "move")]
    [InlineData(RoutineKind.Restart, true, "move move")]
    [InlineData(RoutineKind.Drill, true, "move fence move")]
    [InlineData(RoutineKind.Failover, false, "move")]
    [InlineData(RoutineKind.FailoverByFencing, true, "fence move move")]
    public void A_routine_is_played_through(RoutineKind kind, bool returns, string actions)
    {
        _console.Do("resource", "defaults", "update", "resource-stickiness=100");
        using var cluster = new OwnCluster(Declared.Context("mainstay", TextWriter.Null).With(_console.Variable), ToolRegistry.Toolbox);
        var routine = new RoutineRecord { Kind = kind, LimitSeconds = 1, Nodes = ["n2"], Service = "g", ReturnsServices = returns };

        var preview = cluster.Preview(new BeginRoutineStep(routine));

        Assert.Equal(actions.Split(' '), preview.Moves.Where(move => move.Subject is "a" or "n2").Select(move => move.Action));
        Assert.Empty(preview.Difference);
    }

    [Fact]
    public void The_checks_of_a_routine_leave_no_job_key_or_record()
    {
        var cluster = new PlayedCluster();
        var context = Declared.Context("mainstay", TextWriter.Null, cluster, cluster.Store, new PlayedHosts(cluster, new("n1", 1, "")));
        using var session = new PcsSession(context, new PcsOptions([], []));
        var control = new RoutineControl(context, session.Hosts);

        Assert.Equal(["n2", "n3", "n1"], control.Rehearse(new RoutineRequest(RoutineKind.Run, []) { Command = "true" }).Nodes);
        Assert.Empty(cluster.Jobs);
        Assert.Empty(cluster.Keys);
        Assert.Null(control.Latest());
    }

    private static bool ChecksArguments(CommandDeclaration command) =>
        command is PcsCommand { IsEdit: true } or PcsCommand { Plan: not null } or PcsCommand { Handler: not null };

    private static List<string> FilesOf(AskedHosts hosts) =>
    [
        .. Directory.EnumerateFiles(hosts.Paths.RunDir, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal)
            .Select(file => $"{file} {File.ReadAllText(file)}"),
    ];

    // The examples get the names of this cluster, and new hosts get loopback addresses. With --yes, no question holds a command up.
    private static string[] WordsFor(CommandDeclaration command)
    {
        var line = command.Name switch
        {
            "api run" => "api run cibadmin --erase",
            "cluster node add" => "cluster node add 127.0.0.4",
            "cluster node replace" => "cluster node replace n3 127.0.0.4",
            "database create" => "database create shop --from n1 --address 127.0.0.9",
            _ => command.Examples[0].Line,
        };
        var words = Declared.Split(line).Where(word => word != "--yes").Select(word => word switch
        {
            ['n', 'o', 'd', 'e', var number] => $"n{number}",
            "web" => "g",
            "address" or "mail" => "a",
            "server" => "b",
            "ipmi1" or "pdu" => "power",
            _ => word,
        });
        return ChecksArguments(command) ? [.. words, "--yes"] : [.. words];
    }
}

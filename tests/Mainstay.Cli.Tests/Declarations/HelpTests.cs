using Mainstay.Cli.Commands.Pcs;
using Mainstay.Cli.Commands.Programs;

namespace Mainstay.Cli.Tests.Declarations;

public sealed class HelpTests
{
    [Fact]
    public void Help_has_the_synopsis_the_danger_the_options_and_an_example()
    {
        var (code, text) = Declared.Run("pcs", ["stonith", "confirm", "node2", "--help"]);

        Assert.Equal(0, code);
        Assert.StartsWith("Usage: pcs stonith confirm NODE [--yes]\n\nTell the cluster that a node is off.\n", text);
        Assert.Contains("can destroy their data", text.Replace('\n', ' '));
        Assert.EndsWith(
            """
            Options:
              --yes                     Do not ask for confirmation.
              --force                   Go on although the node runs the cluster.

            Examples:
              pcs stonith confirm node2

            """,
            text);
    }

    [Theory]
    [InlineData("mainstay", "stonith confirm, stonith fence, stonith watchdog test, stonith watchdog trust, stonith sbd device setup")]
    [InlineData("mainstay", "stonith sbd device message, stonith sbd watchdog test, drill, drill failover, drill schedule trigger")]
    [InlineData("mainstay", "quorum unblock, quorum expected-votes, ring expected, cluster kill, cluster node delete, backup restore")]
    [InlineData("mainstay", "resource debug-start, resource debug-promote, resource clone, constraint ticket delete, property set")]
    [InlineData("crm", "node clearstate, node fence, cluster init, site ticket, maintenance action, configure clone, configure property")]
    public void Help_warns_where_a_command_can_destroy_data(string program, string commands) => Declared.AssertNone(
        from command in commands.Split(", ")
        where !Declared.Run(program, [.. command.Split(' '), "--help"]).Text.Contains("data", StringComparison.OrdinalIgnoreCase)
        select command);

    [Theory]
    [InlineData("stonith_admin")]
    [InlineData("crm_resource")]
    [InlineData("crm_ticket")]
    [InlineData("corosync-quorumtool")]
    public void The_man_page_of_a_tool_warns_where_it_can_destroy_data(string tool) =>
        Assert.Matches(@"(destroy|corrupt) \w+\s+data", ProgramTable.All.Single(command => command.Name == tool).Description.Replace('\n', ' '));

    [Fact]
    public void Every_command_explains_itself() => Declared.AssertNone(
        from command in Declared.All
        where command is not (NativeCommand or OwnCommand { PassesArgumentsOn: true })
        let answer = Declared.Run("mainstay", [.. command.Name.Split(' '), "--help"])
        let example = $"\n  mainstay {command.Examples[0].Line}\n"
        where answer.Code != 0 || !answer.Text.Contains(example, StringComparison.Ordinal)
        select command.Name);

    [Theory]
    [InlineData("resource group --help", "  mainstay resource group list\n      List the groups and their members\n")]
    [InlineData("resource help", "  mainstay resource unclone ID\n")]
    [InlineData("cluster nosuch --help", "  mainstay cluster kill\n")]
    [InlineData("api token --help", "  mainstay api token delete NAME\n")]
    [InlineData("api run --help", "Usage: mainstay api run COMMAND...\n")]
    [InlineData("simulate --help", "--xml-file")]
    [InlineData("cluster cib-push --help", "diff-against")]
    public void Help_goes_as_far_as_the_words(string line, string expected) =>
        Assert.Contains(expected, Declared.Run("mainstay", line.Split(' ')).Text);

    [Theory]
    [InlineData("--help")]
    [InlineData("-h")]
    [InlineData("help")]
    public void The_first_help_is_short_and_names_one_command_for_each_job(string word)
    {
        var (code, text) = Declared.Run("mainstay", [word]);

        Assert.Equal(0, code);
        Assert.Contains("The first step is:\n  mainstay cluster create ", text);
        Assert.InRange(text.Split('\n').Length, 20, 32);
        Assert.All(text.Split('\n'), line => Assert.True(line.Length <= 80, line));
        Assert.DoesNotMatch("doctor|resilience|verify|checkpoint|config backup|booth|pcs", text);
    }

    [Theory]
    [InlineData("mainstay", "help all")]
    [InlineData("pcs", "--help")]
    public void The_long_help_lists_every_first_word(string program, string line)
    {
        var text = Declared.Run(program, line.Split(' ')).Text;

        Assert.StartsWith($"Usage: {program} [options] GROUP", text);
        Assert.All(Declared.All.Where(command => command is not NativeCommand), command => Assert.Contains($"\n  {command.Pattern[0][0]} ", text));
    }

    [Fact]
    public void Help_explains_every_command_of_the_first_help() => Declared.AssertNone(
        from entry in TaskHelp.Tasks.SelectMany(task => task.Commands)
        let words = entry.Line.Split(' ').TakeWhile(word => char.IsLower(word[0])).Select(word => word.Split('|')[0]).ToList()
        let text = Declared.Run("mainstay", ["help", .. words]).Text
        where !text.StartsWith($"Usage: mainstay {string.Join(' ', words)}", StringComparison.Ordinal)
        select entry.Line);

    [Fact]
    public void Options_are_completed_for_the_command()
    {
        Assert.Contains("--off", CompletionTool.Options(["stonith", "fence", "node1"]));
        Assert.Contains("--force", CompletionTool.Options(["-f", "cib.xml", "stonith", "fence"]));
        Assert.DoesNotContain("--off", CompletionTool.Options(["stonith", "confirm"]));
        Assert.Equal(["--help", "--id", "--preview", "--timeout"], CompletionTool.Options(["agent", "run"]));
    }

    [Theory]
    [InlineData("-f cib.xml resource group", "add delete list remove")]
    [InlineData("--request-timeout = 5 resource group", "add delete list remove")]
    [InlineData("api token", "create delete list")]
    public void Words_are_completed_behind_options_and_for_own_commands(string line, string expected)
    {
        var context = Declared.Context("mainstay", TextWriter.Null);

        Assert.Equal(expected.Split(' '), CompletionTool.Words(context, line.Split(' ')));
    }
}

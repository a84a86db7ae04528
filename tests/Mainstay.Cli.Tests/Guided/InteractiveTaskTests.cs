using Mainstay.Api;
using Mainstay.Cli.Api;
using Mainstay.Cli.Tests.Api;
using Mainstay.Cli.Tests.Routines;
using Mainstay.Operations.Guided;

namespace Mainstay.Cli.Tests.Guided;

/// <summary>Guided commands as tasks of the API.</summary>
public sealed class InteractiveTaskTests
{
    private static readonly Message s_question = Message.Verbatim("Which?");
    private readonly List<TaskQuestion> _asked = [];

    [Theory]
    [InlineData("cluster create", "c n1")]
    [InlineData("cluster add", "n3")]
    [InlineData("cluster replace", "n2 n3")]
    [InlineData("fencing setup", "ipmi")]
    [InlineData("protect", "nginx")]
    [InlineData("sync", "nginx")]
    [InlineData("cluster rolling run", "true")]
    public void A_guided_command_needs_the_scope_that_equals_root(string command, string arguments)
    {
        using var api = new ApiConsole { Scopes = [.. ApiScopes.All.Where(scope => scope != ApiScopes.Hosts)] };
        var change = new ChangeRequest { Steps = [ChangeStep.Of(command, arguments.Split(' '))], Interactive = true };

        var refusal = Assert.Throws<ApiException>(() => api.Start(change));

        Assert.Equal(ApiCodes.ScopeMissing, refusal.Problem.Code);
    }

    [Theory]
    [InlineData("cluster create", "remote-shell")]
    [InlineData("cluster add", "remote-shell")]
    [InlineData("cluster replace", "password-file")]
    [InlineData("fencing setup", "password-file")]
    public void An_option_that_names_a_program_or_a_file_is_only_for_the_terminal(string command, string option)
    {
        var refusal = Assert.Throws<ApiException>(() => CommandCatalog.Resolve(ChangeStep.Of(command).With(option, "/bin/true")));

        Assert.Equal("option-unknown", refusal.Problem.Code);
    }

    [Fact]
    public void The_audit_log_gets_no_secret_of_a_guided_command()
    {
        ChangeStep[] steps =
        [
            ChangeStep.Of("fencing setup", "ipmi", "password=hunter22"),
            ChangeStep.Of("protect", "nginx").With("check", "http://localhost/?token=hunter22"),
        ];

        var lines = steps.Select(step => StepLines.Text(CommandCatalog.Resolve(step), "mainstay", masksSecrets: true));

        Assert.All(lines, line => Assert.Matches(@"(password|token)=\*{6}", line));
    }

    [Theory]
    [InlineData("curl -H 'Authorization: Bearer hunter22' -d a=b https://example.com")]
    [InlineData("sqlplus joe/hunter22@ORCL @update.sql a=b")]
    [InlineData("mysql --password hunter22 --port=3306")]
    [InlineData("mysql --password=hunter22")]
    [InlineData("PGPASSWORD=hunter22 psql")]
    [InlineData("LANG=C curl -H 'Authorization: Bearer hunter22'")]
    [InlineData("https://joe:hunter22@example.com/?a=b")]
    public void The_audit_log_gets_no_secret_of_a_shell_command(string command)
    {
        var step = CommandCatalog.Resolve(ChangeStep.Of("cluster rolling run", command));

        Assert.DoesNotContain("hunter22", StepLines.Text(step, "mainstay", masksSecrets: true), StringComparison.Ordinal);
    }

    [Fact]
    public void Fencing_is_not_set_up_if_a_member_has_dropped_out_while_the_plan_was_open()
    {
        var cluster = new Health.SampleCluster();
        var slow = new TaskDialogue(_ =>
        {
            cluster.Lose("n2");
            return TaskAnswer.Yes;
        });
        Assert.True(GuidedFencing.Approve(Answering(TaskAnswer.Yes), [], () => cluster.Facts));

        var failure = Assert.Throws<CommandFailure>(() => GuidedFencing.Approve(slow, [], () => cluster.Facts));

        Assert.StartsWith("n2 is not online", failure.Reports[0].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Questions_are_numbered_and_only_a_secret_keeps_its_blanks()
    {
        var dialogue = Answering(" a ", " b ", " ", TaskAnswer.Yes, null);

        Assert.Equal("a", dialogue.Ask(s_question));
        Assert.Equal(" b ", dialogue.Ask(s_question, isSecret: true));
        Assert.Null(dialogue.Choose(new TaskQuestion(QuestionKind.Choice, s_question)));
        Assert.True(dialogue.Agrees(s_question));
        Assert.False(dialogue.Agrees(s_question));
        Assert.Equal("1 Text, 2 Secret, 3 Choice, 4 YesNo, 5 YesNo", string.Join(", ", _asked.Select(one => $"{one.Number} {one.Kind}")));
    }

    [Fact]
    public void A_cancelled_question_ends_the_command_and_is_no_empty_answer()
    {
        var failure = Assert.Throws<CommandFailure>(() => Answering([null]).Ask(s_question));

        Assert.Equal("task-question-cancelled", failure.Reports[0].Code);
    }

    [Theory]
    [InlineData(TaskAnswer.No)]
    [InlineData(null)]
    public void Rolling_work_that_is_not_approved_touches_no_host(string? answer)
    {
        var cluster = new PlayedCluster();
        cluster.StandIns.Add(Answering([answer]));

        cluster.Expect(1, "cluster rolling run upgrade", "nothing was changed");

        Assert.Empty(cluster.Deeds);
        Assert.Empty(cluster.Jobs);
        Assert.Matches("n2, n3, n1.*running the command.*as root on each node: upgrade", string.Concat(Assert.Single(_asked).Plan));
    }

    [Fact]
    public void Approved_rolling_work_runs_the_command()
    {
        var cluster = new PlayedCluster();
        cluster.StandIns.Add(Answering(TaskAnswer.Yes));

        cluster.Expect(0, "cluster rolling run upgrade n2 n3");

        Assert.Equal(["upgrade n2", "upgrade n3"], cluster.Deeds.Where(deed => deed.StartsWith("upgrade", StringComparison.Ordinal)));
    }

    private TaskDialogue Answering(params string?[] answers) => new(question =>
    {
        _asked.Add(question);
        return answers[_asked.Count - 1];
    });
}

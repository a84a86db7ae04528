using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Microsoft.Extensions.Time.Testing;

namespace Mainstay.Node.Tests;

/// <summary>The questions of an interactive task. A shell script stands in for the worker.</summary>
public sealed class TaskQuestionTests : IAsyncLifetime
{
    // It asks for a secret and for the approval of a plan, and its output says what it has been told.
    private const string WorkerScript = """
        read -r order
        text='"text":{"code":"ask-login","text":"Login","arguments":[]}'
        echo 'task {"state":"running","summary":"guided"}'
        echo 'progress {"output":"surveyed"}'
        echo 'question {"kind":"secret","number":1,'"$text"'}'
        read -r answer
        case $answer in
          *'"value":null'*) echo 'task {"state":"failed","output":"cancelled"}'; exit ;;
          *hunter22*) ;;
          *) exit ;;
        esac
        echo 'question {"kind":"plan","number":2,'"$text"'}'
        read -r answer
        case $answer in *'"yes"'*) echo 'task {"state":"succeeded","summary":"guided","output":"applied"}' ;; esac
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("question-");
    private readonly FakeTimeProvider _clock = new();
    private readonly TestNode _node;
    private string _token = "";
    private TaskView _task = new();

    public TaskQuestionTests() => _node = new TestNode(_folder.FullName, "a", new TestAccounts(), _clock)
    {
        PrepareWorker = () => HostProgram.Prepare("sh", ["-c", WorkerScript], paths: null),
    };

    public async ValueTask InitializeAsync()
    {
        _token = NewToken("test");
        await _node.StartAsync();
        _task = await _node.AskAsync<TaskView>(_token, "POST", "/tasks?wait=60", """{"interactive":true}""");
    }

    public async ValueTask DisposeAsync()
    {
        await _node.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task A_task_waits_for_each_answer_and_the_audit_log_has_only_the_decisions()
    {
        Assert.Equal(TaskStates.Asking, _task.State);
        Assert.Equal("surveyed", _task.Output);

        Assert.Equal(QuestionKind.Plan, (await AnswerAsync(1, "hunter22")).Question!.Kind);
        var end = await AnswerAsync(2, TaskAnswer.Yes);

        Assert.Equal("applied", end.Output);
        Assert.Null(end.Question);
        var audit = string.Join('\n', new AuditLog(_node.Paths, _clock).Own().Select(entry => entry.Action));
        Assert.Matches(@"(?s)/answer \(ask-login: answered\).*/answer \(plan: yes\)", audit);
        Assert.DoesNotContain("hunter22", audit);
    }

    [Fact]
    public async Task A_repeated_answer_does_not_answer_the_next_question()
    {
        await AnswerAsync(1, "hunter22");

        Assert.Equal(ApiCodes.NotAsked, await RefusalAsync(1, TaskAnswer.Yes));
        Assert.Equal(ApiCodes.InvalidRequest, await RefusalAsync(2, "y"));
        Assert.Equal(2, (await ReadAsync()).Question!.Number);
    }

    [Fact]
    public async Task An_answer_is_one_line_of_limited_length()
    {
        Assert.Equal(ApiCodes.InvalidRequest, await RefusalAsync(1, "hunter22\naction=off"));
        Assert.Equal(ApiCodes.InvalidRequest, await RefusalAsync(1, new string('x', 4097)));
        Assert.Equal(TaskStates.Asking, (await ReadAsync()).State);
    }

    [Fact]
    public async Task Only_the_caller_of_a_task_answers_it()
    {
        _token = NewToken("other");

        Assert.Equal(ApiCodes.NotFound, await RefusalAsync(1, "hunter22"));
    }

    [Fact]
    public async Task A_forgotten_question_is_cancelled()
    {
        _clock.Advance(TimeSpan.FromMinutes(14));
        Assert.Equal(TaskStates.Asking, (await ReadAsync()).State);

        _clock.Advance(TimeSpan.FromMinutes(1));

        Assert.Equal("cancelled", (await ReadAsync()).Output);
    }

    [Fact]
    public async Task A_worker_that_dies_fails_its_task()
    {
        var end = await AnswerAsync(1, "unexpected");

        Assert.Equal(TaskStates.Failed, end.State);
        Assert.Null(end.Question);
    }

    private string NewToken(string name) =>
        new Credentials(_node.Paths, _clock).AddToken(new TokenRequest(name, "admin"), "hacluster", ApiScopes.All).Secret!;

    private Task<TaskView> ReadAsync() => _node.AskAsync<TaskView>(_token, "GET", $"/tasks/{_task.Id}?wait=60");

    private Task<TaskView> AnswerAsync(int question, string value) =>
        _node.AskAsync<TaskView>(_token, "POST", $"/tasks/{_task.Id}/answer?wait=60", ContractJson.Write(new TaskAnswer(question, value)));

    private async Task<string> RefusalAsync(int question, string value) =>
        (await Assert.ThrowsAsync<ApiException>(() => AnswerAsync(question, value))).Problem.Code;
}

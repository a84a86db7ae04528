using System.Net;
using System.Net.Sockets;
using System.Text;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Node.Api;

namespace Mainstay.Node.Tests;

/// <summary>Statuses and limits of the API. A shell script stands in for the worker.</summary>
public sealed class ApiEndpointTests : IAsyncLifetime
{
    // A preview never ends, a task fails after it has begun, and the deletion of 'stuck' dies after its stop.
    private const string WorkerScript = """
        read -r order
        case $order in
          *'"operation":"preview"'*) read -r never ;;
          *question*)
            error='{"severity":"error","code":"not-found","message":"unset","parameters":{}}'
            echo 'task {"state":"failed","isNegativeAnswer":true,"reports":['"$error"']}' ;;
          *'"name":"orphan"'*) echo 'problem {"code":"not-found","message":"no node","reports":[]}' ;;
          *'"operation":"getResource"'*) echo 'result {"version":"7"}' ;;
          *garbled*) echo 'task [' ;;
          *'"operation":"start"'*)
            echo 'task {"state":"running"}'
            echo 'task {"state":"failed","reports":[{"severity":"error","code":"not-found","message":"gone","parameters":{}}]}' ;;
          *'"name":"stuck"'*)
            echo 'aftermath {"severity":"error","code":"left-disabled","message":"disabled stuck","parameters":{}}' ;;
          *) echo 'result []' ;;
        esac
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("endpoint-");
    private readonly TestNode _node;
    private string _token = "";

    public ApiEndpointTests() => _node = new TestNode(_folder.FullName, "a", new TestAccounts(), TimeProvider.System)
    {
        PrepareWorker = () => HostProgram.Prepare("sh", ["-c", WorkerScript], paths: null),
    };

    private (string, string) Bearer => ("Authorization", "Bearer " + _token);

    public async ValueTask InitializeAsync()
    {
        var credentials = new Credentials(_node.Paths, TimeProvider.System);
        _token = credentials.AddToken(new TokenRequest("test", "admin"), "hacluster", ApiScopes.All).Secret!;
        await _node.StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _node.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task A_write_that_dies_after_its_stop_says_so_in_the_answer_and_the_audit_log()
    {
        var (status, body, _) = await _node.SendAsync("DELETE", "/api/v1/configuration/resources/stuck", null, Bearer);
        Assert.Equal(HttpStatusCode.InternalServerError, status);
        Assert.Equal(ApiCodes.LeftDisabled, ContractJson.Read<ApiProblem>(body).Reports[^1].Code);
        var entry = new AuditLog(_node.Paths, TimeProvider.System).Own()[^1];
        Assert.EndsWith("/resources/stuck (disabled stuck)", entry.Action);
    }

    [Fact]
    public void The_agent_has_a_handler_for_each_of_its_operations()
    {
        var declared = ApiOperation.All.Where(operation => operation.Execution == ApiExecution.Agent);
        Assert.Equal(declared.Select(operation => operation.Name).Order(), AgentOperations.Names.Order());
    }

    [Fact]
    public async Task Slow_previews_get_429_when_their_queue_is_full_and_reads_go_on()
    {
        using var end = new CancellationTokenSource();
        using var http = ApiClient.Connect(_node.Address, [_node.Fingerprint]);
        var api = new ApiClient(http, _token);
        var previews = Enumerable.Range(0, 19).Select(_ => api.PreviewAsync(new ChangeRequest(), end.Token)).ToList();

        var refusal = await Assert.ThrowsAsync<ApiException>(async () => await await Task.WhenAny(previews));
        Assert.Equal(ApiCodes.TooMany, refusal.Problem.Code);
        var next = await _node.SendAsync("POST", "/api/v1/previews", "{}", Bearer);
        Assert.Equal(HttpStatusCode.TooManyRequests, next.Status);
        Assert.Contains("Retry-After", next.Headers);
        Assert.Equal(HttpStatusCode.OK, (await _node.SendAsync("GET", "/api/v1/nodes", null, Bearer)).Status);
        _ = Assert.Single(previews, preview => preview.IsCompleted);
        await end.CancelAsync();
    }

    [Fact]
    public async Task A_task_that_fails_while_its_caller_waits_has_the_status_of_its_error()
    {
        var answer = await _node.SendAsync("POST", "/api/v1/tasks?wait=60", "{}", Bearer);
        Assert.Equal(HttpStatusCode.NotFound, answer.Status);
        Assert.Equal("gone", ContractJson.Read<ApiProblem>(answer.Body).Message);
        Assert.Equal(TaskStates.Failed, ContractJson.Read<TaskView>(answer.Body).State);
    }

    [Theory]
    [InlineData("\"7\"", HttpStatusCode.NotModified)]
    [InlineData("\"6\", W/\"7\"", HttpStatusCode.NotModified)]
    [InlineData("*", HttpStatusCode.NotModified)]
    [InlineData("\"6\"", HttpStatusCode.OK)]
    public async Task An_object_that_the_caller_has_is_not_sent_again(string known, HttpStatusCode status)
    {
        var answer = await _node.SendAsync("GET", "/api/v1/configuration/resources/a", null, Bearer, ("If-None-Match", known));

        Assert.Equal((status, "\"7\""), (answer.Status, answer.Headers["ETag"]));
        Assert.Equal(status == HttpStatusCode.OK, answer.Body.Length > 0);
    }

    [Fact]
    public async Task An_object_answers_to_HEAD_and_names_its_methods()
    {
        var head = await _node.SendAsync("HEAD", "/api/v1/configuration/resources/a", null, Bearer);
        Assert.Equal((HttpStatusCode.OK, "", "\"7\""), (head.Status, head.Body, head.Headers["ETag"]));

        using var http = ApiClient.Connect(_node.Address, [_node.Fingerprint]);
        using var patch = await http.PatchAsync("/api/v1/configuration/resources/a", content: null);
        Assert.Equal(HttpStatusCode.MethodNotAllowed, patch.StatusCode);
        Assert.Equal(["GET", "HEAD", "PUT", "DELETE"], patch.Content.Headers.Allow);
    }

    [Theory]
    [InlineData("PUT", "constraints/locations/orphan", 422)]
    [InlineData("DELETE", "constraints/locations/orphan", 404)]
    [InlineData("PUT", "nodes/n9/attributes/orphan", 404)]
    public async Task Only_a_missing_part_of_the_path_gives_404(string method, string path, int status)
    {
        var answer = await _node.SendAsync(method, "/api/v1/configuration/" + path, "{}", Bearer);
        Assert.Equal(status, (int)answer.Status);
        Assert.Equal(ApiCodes.NotFound, ContractJson.Read<ApiProblem>(answer.Body).Code);
    }

    [Fact]
    public async Task A_query_that_answers_no_is_accepted()
    {
        var answer = await _node.SendAsync("POST", "/api/v1/tasks?wait=60", """{"version":"question"}""", Bearer);
        Assert.Equal(HttpStatusCode.Accepted, answer.Status);
        Assert.Equal(TaskStates.Failed, ContractJson.Read<TaskView>(answer.Body).State);
    }

    [Fact]
    public async Task A_task_that_cannot_be_followed_names_the_cause()
    {
        var answer = await _node.SendAsync("POST", "/api/v1/tasks", """{"version":"garbled"}""", Bearer);
        Assert.Contains("the syntax is wrong", ContractJson.Read<ApiProblem>(answer.Body).Message);
        Assert.Contains("Broken pipe", Worker.FailureOf(new IOException("Broken pipe")).Problem.Message);
    }

    [Fact]
    public async Task A_client_that_polls_still_gets_the_failed_task()
    {
        using var http = ApiClient.Connect(_node.Address, [_node.Fingerprint]);
        var task = await new ApiClient(http, _token).RunAsync(new ChangeRequest(), TestContext.Current.CancellationToken);
        Assert.Equal(TaskStates.Failed, task.State);
    }

    [Fact]
    public async Task A_body_of_tiny_values_is_refused_before_it_is_parsed()
    {
        using var http = ApiClient.Connect(_node.Address, [_node.Fingerprint]);
        var body = $"{{\"steps\":[{string.Join(',', Enumerable.Repeat(0, 300_000))}]}}";

        var refusal = await Assert.ThrowsAsync<ApiException>(() => new ApiClient(http, _token)
            .SendAsync(HttpMethod.Post, "/tasks", body, TestContext.Current.CancellationToken));

        Assert.Equal(ApiCodes.InvalidRequest, refusal.Problem.Code);
        Assert.Contains("the JSON has 300000 small values", refusal.Message);
    }

    [Fact]
    public async Task A_body_beyond_the_limit_is_refused_before_any_of_it_is_sent()
    {
        var cancellation = TestContext.Current.CancellationToken;
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await socket.ConnectAsync(new UnixDomainSocketEndPoint(_node.Paths.ApiSocket), cancellation);
        var head = $"POST /api/v1/tasks HTTP/1.0\r\nAuthorization: Bearer {_token}\r\n"
            + $"Content-Length: {ApiOperation.BodySizeMax + 1}\r\n\r\n";
        await socket.SendAsync(Encoding.ASCII.GetBytes(head), cancellation);
        using var reader = new StreamReader(new NetworkStream(socket));
        var answer = await reader.ReadToEndAsync(cancellation);
        Assert.StartsWith("HTTP/1.1 400", answer);
        Assert.Contains("may have at most 16777216 bytes", answer);
    }
}

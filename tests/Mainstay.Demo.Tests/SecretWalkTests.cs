using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Mainstay.Api;
using Mainstay.Cli.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Trust;
using Mainstay.Operations.Local;
using Mainstay.Testing;

namespace Mainstay.Demo.Tests;

/// <summary>
/// A real node has a secret in every kind of place. The walk takes its routes and commands from the product's tables,
/// so it covers a new one too. Each secret is the word PLANTED with the name of its place.
/// </summary>
[Collection(nameof(LoopbackNode))]
public sealed class SecretWalkTests : IDisposable
{
    private const string Agent = """
        #!/bin/sh
        case $1 in
          meta-data) echo '<resource-agent name="Talker"><parameters/><actions/></resource-agent>' ;;
          monitor) exit 7 ;;
          stop) exit 0 ;;
          *) env | grep PLANTED >&2
             said="$OCF_RESKEY_password $OCF_RESKEY_vault PLANTED-mount PLANTED-ipmi"
             echo "ocf-exit-reason:refused $said pg://joe:PLANTED-login@db/x password=PLANTED-reason" >&2
             exit 1 ;;
        esac
        """;

    private const string Definitions = """
        node 1: node1 attributes db_password=PLANTED-node
        property stonith-enabled=false site-token=PLANTED-property
        rsc_defaults api_key=PLANTED-default
        op_defaults op_secret=PLANTED-op-default
        rsc_template base ocf:test:Talker params erlang_cookie=PLANTED-template
        primitive db @base description="see ftp://joe:PLANTED-description@host" \
          params password=PLANTED-parameter options="user=joe,pass=PLANTED-mount" \
          meta target-role=Stopped secret=PLANTED-meta op monitor interval=10s op_params token=PLANTED-operation
        primitive member ocf:mainstay:Dummy meta secret=PLANTED-member
        group web member meta secret=PLANTED-group
        clone webs web meta secret=PLANTED-clone
        primitive power stonith:fence_mainstay_process \
          params directory="FOLDER/secret=PLANTED-fence" hexadecimal_kg=PLANTED-ipmi pcmk_host_list=node1
        alert chat "FOLDER/alert" attributes token=PLANTED-alert to "https://chat.invalid/hooks/PLANTED-recipient"
        """;

    // These ask programs of the machine, and not the cluster.
    private static readonly string[] s_commandsOfMachine =
        ["resource agents", "resource list", "stonith list", "status booth", "status qdevice net"];

    private readonly LoopbackNode _node = new();
    private readonly List<(string Place, string Text)> _seen = [];
    private string _beginning = "";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private static string Now => $"{DateTimeOffset.UtcNow.ToUnixTimeMilliseconds()}";

    public void Dispose() => _node.Dispose();

    [Fact]
    [Suite(Suite.Long)]
    public async Task Neither_a_viewer_nor_an_operator_nor_a_report_gets_a_planted_secret()
    {
        await PlantAsync();
        Assert.Contains("PLANTED-changed", _node.Serve(Order("admin", "start", ChangeStep.Of("cluster cib"))));

        foreach (var role in new[] { "viewer", "operator" })
        {
            await WalkRoutesAsync(role);
            WalkCommands(role);
            WalkCallsOfPcsd(role);
        }

        await ReadMetricsAsync();
        ReadReport();

        var leaks = _seen.SelectMany(
            seen => Regex.Matches(seen.Text, @"PLANTED[\w-]*"), (seen, leak) => $"{seen.Place}: {leak}").ToHashSet();
        Assert.True(leaks.Count == 0, string.Join('\n', leaks));

        // A walk that never met the agent's words would prove nothing.
        string[] quoting =
            ["/state", "/events", "/health", "/history", "status", "cluster_status_plaintext", "/metrics", "cib.xml"];
        Assert.Empty(quoting.Except(_seen.Where(seen => seen.Text.Contains("refused ***")).Select(seen => seen.Place)));
    }

    private static WorkOrder Order(string role, string operation, params ChangeStep[] steps) => new(
        operation,
        new Dictionary<string, string>(),
        "hacluster",
        ApiScopes.Of(role),
        new ChangeRequest { Version = "*", Steps = steps });

    private async Task PlantAsync()
    {
        WriteFile("resource.d/test/Talker", Agent);
        WriteFile("alert", "#!/bin/sh\necho \"$token $CRM_alert_recipient\" >&2; exit 1");
        await _node.StartAsync();
        _beginning = Now;
        _node.Do("crm", "--force", "configure", "load", "update", WriteFile("cluster.crm", Definitions));
        _node.Do("cibsecret", "set", "db", "vault", "PLANTED-cibsecret");
        _node.Do("attrd_updater", "--name", "session_token", "--update", "PLANTED-transient");
        _node.Do("resource", "enable", "db");
        _node.Do("status", "wait", "120");

        // From now on, only the history knows the password that the agent has quoted.
        _node.Do("resource", "unmanage", "db");
        _node.Do("crm_resource", "--resource", "db", "--set-parameter", "password", "-v", "PLANTED-changed");
        _node.Do("resource", "manage", "db");
        _node.Do("status", "wait", "120");
    }

    private string WriteFile(string name, string text)
    {
        var path = Path.Combine(_node.Folder, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        HostFile.Write(path, text.Replace("FOLDER", _node.Folder) + "\n", (UnixFileMode)Convert.ToInt32("755", 8));
        return path;
    }

    private async Task WalkRoutesAsync(string role)
    {
        var token = new Credentials(_node.Paths, TimeProvider.System)
            .AddToken(new TokenRequest(role, role), "hacluster", ApiScopes.All).Secret!;
        using var http = _node.Connect();
        foreach (var operation in ApiOperation.All)
        {
            var isAllowed = ApiScopes.Of(role).Contains(operation.Scope);
            if (operation.Execution == ApiExecution.Events)
            {
                var events = new ApiClient(http, token).EventsAsync(Cancellation);
                var state = await events.OfType<ClusterView>().FirstAsync(Cancellation);
                _seen.Add((operation.Path, ContractJson.Write(state)));
            }
            else if (isAllowed && operation.Execution != ApiExecution.Agent)
            {
                var order = Order(role, operation.Name, ChangeStep.Of("resource disable", "webs"));
                var answers = ArgumentsOf(operation).Select(given => _node.Serve(order with { Arguments = given }));
                _seen.AddRange(answers.Select(answer => (operation.Path, answer)));
            }
            else
            {
                var answer = await SendAsync(http, token, operation.Method, ApiOperation.Root + operation.Path);
                _seen.Add((operation.Path, answer));
            }
        }
    }

    private IEnumerable<Dictionary<string, string>> ArgumentsOf(ApiOperation operation)
    {
        IEnumerable<string> names = operation switch
        {
            { Name: "revision" } => Enumerable.Range(1, 10).Select(epoch => $"0.{epoch}"),
            _ when !operation.Path.Contains("{name}") => [""],
            { Kind: not null } => ObjectsOf(operation.Kind),
            _ when operation.Path.StartsWith("/nodes/", StringComparison.Ordinal) => ["node1"],
            _ => ["db", "power"],
        };
        foreach (var name in names)
        {
            var arguments = new Dictionary<string, string>
            {
                ["node"] = "node1",
                ["from"] = _beginning,
                ["rule"] = "defined db_password",
            };
            if (name.Length > 0) arguments["name"] = name;
            yield return arguments;
            if (operation.Query.Contains("at")) yield return new(arguments) { ["at"] = Now };
        }
    }

    private IEnumerable<string> ObjectsOf(DefinitionKind? kind)
    {
        var list = ApiOperation.All.First(operation => operation.Kind == kind && !operation.HasETag);
        var answer = _node.Serve(Order("viewer", list.Name) with { Arguments = ArgumentsOf(list).First() });
        return JsonNode.Parse(answer.Split(' ', 2)[1])!.AsArray().Select(definition => (string)definition!["id"]!);
    }

    private void WalkCommands(string role)
    {
        var offered = CommandCatalog.All.Where(command => command.Scope is ApiScopes.Read or ApiScopes.Operate);
        foreach (var command in offered.ExceptBy(s_commandsOfMachine, command => command.Command))
        {
            // The other commands are only previewed, because they would clear the failures or stop the node.
            var onlyReads = CommandCatalog.Resolve(ChangeStep.Of(command.Command)).IsQuery;
            foreach (var step in StepsOf(command))
            {
                _seen.Add((command.Command, _node.Serve(Order(role, onlyReads ? "start" : "preview", step))));
            }
        }
    }

    private static IEnumerable<ChangeStep> StepsOf(CommandView command)
    {
        var bare = ChangeStep.Of(command.Command);
        var named = ChangeStep.Of(command.Command, command.Command == "check" ? "resilience" : "db");
        yield return command.Options.Contains("full") ? bare.With("full") : bare;
        yield return named;
        if (command.Options.Contains("simulate")) yield return named.With("simulate");
        if (command.Options.Contains("output-format")) yield return bare.With("output-format", "json");
    }

    private void WalkCallsOfPcsd(string role)
    {
        var settings = new AgentSettings(_node.Paths, _ => null);
        var calls = new CallTable(new LocalHost(_node.Paths), settings, TimeProvider.System);
        var caller = new Principal(role, ApiScopes.Of(role), HostRights.Read);
        var form = Encoding.UTF8.GetBytes("""version=2&data_json={"verbose":true}""");
        var reading = calls.Routes.Where(route => route.Effect == RouteEffect.Reads);
        foreach (var route in reading.Where(route => route.Permission == RoutePermission.Read))
        {
            try
            {
                _seen.Add((route.Name, calls.Serve(HostCall.FromForm(route.Name, form) with { Caller = caller })));
            }
            catch (HostException refusal)
            {
                _seen.Add((route.Name, refusal.Message));
            }
        }
    }

    private async Task ReadMetricsAsync()
    {
        new IssuedTokens(_node.Paths, TimeProvider.System).SetForMetrics("scraper");
        using var http = _node.Connect();
        _seen.Add(("/metrics", await SendAsync(http, "scraper", "GET", "/metrics")));
    }

    private void ReadReport()
    {
        var archive = ContractJson.Read<ArchiveView>(_node.Serve(Order("admin", "makeReport")).Split(' ', 2)[1]);
        foreach (var (name, content) in ReportArchive.Unpack(Convert.FromBase64String(archive.Content), "the report"))
        {
            _seen.Add((Path.GetFileName(name), Encoding.UTF8.GetString(content)));
        }
    }

    private static async Task<string> SendAsync(HttpClient http, string token, string method, string path)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), path.Replace("{name}", "db"));
        request.Headers.Add("Authorization", "Bearer " + token);
        using var answer = await http.SendAsync(request, Cancellation);
        return await answer.Content.ReadAsStringAsync(Cancellation);
    }
}

using System.Collections.Concurrent;
using System.IO.Pipelines;
using System.Net;
using System.Text;
using System.Web;
using Mainstay.Cli;
using Mainstay.Cli.Tools;
using Mainstay.Operations.Local;

namespace Mainstay.Web.Tests;

/// <summary>Stands in for the node agent: the real worker answers, from a CIB file with two running nodes.</summary>
internal sealed class FileCluster : HttpMessageHandler
{
    public const string Markup = "<img src=x onerror=alert(1)>";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("mainstay-web-");
    private readonly Pipe _events = new();

    public FileCluster()
    {
        var text = HttpUtility.HtmlAttributeEncode(Markup);
        File.WriteAllText(CibPath, $"""
            <cib crm_feature_set="3.16.0" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
              <configuration>
                <crm_config><cluster_property_set id="o"><nvpair id="o1" name="cluster-name" value="{text}"/><nvpair id="o2" name="batch-limit" value="{text}"/></cluster_property_set></crm_config>
                <nodes><node id="1" uname="n1"><instance_attributes id="n"><nvpair id="n-1" name="rack" value="{text}"/></instance_attributes></node><node id="2" uname="n2"/></nodes>
                <resources>
                  <primitive id="power" class="stonith" type="fence_mainstay_process"><instance_attributes id="p"><nvpair id="p-1" name="directory" value="/nowhere"/></instance_attributes></primitive>
                  <group id="g">
                    <primitive id="a" class="ocf" provider="mainstay" type="Dummy"><instance_attributes id="i"><nvpair id="i-1" name="fake" value="{text}"/></instance_attributes></primitive>
                    <primitive id="b" class="ocf" provider="mainstay" type="Dummy"/>
                  </group>
                </resources>
                <constraints>
                  <rsc_location id="home" rsc="g" node="n2" score="10"/>
                  <rsc_location id="racks" rsc="g"><rule id="racks-rule" score="1"><expression id="racks-rule-expr" attribute="rack" operation="ne" value="{text}"/></rule></rsc_location>
                </constraints>
                <alerts><alert id="mail" path="/bin/true"><recipient id="to" value="{text}"/></alert></alerts>
                <acls><acl_role id="r"><acl_permission id="r-1" kind="read" xpath="/cib" description="{text}"/></acl_role></acls>
              </configuration>
              <status>
                <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
                <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
              </status>
            </cib>
            """);
        Settle();
    }

    public string Role { get; set; } = "admin";

    /// <summary>Answers for operations that a file cannot give, as JSON.</summary>
    public Dictionary<string, string> Answers { get; } = [];

    /// <summary>The operations that never answer.</summary>
    public HashSet<string> Silent { get; } = [];

    /// <summary>The bodies of the requests until now, each with the name of its operation.</summary>
    public ConcurrentQueue<(string Operation, string Body)> Sent { get; } = [];

    public string Text => Do("crm", "configure", "save", "-");

    private string CibPath => Path.Combine(_folder.FullName, "cib.xml");

    public ApiClient Client => new(new HttpClient(this, disposeHandler: false) { BaseAddress = new Uri("http://node") }, "secret");

    public string Do(params string[] words) => Run(words, "") is (0, var output) ? output : throw new InvalidOperationException(Run(words, "").Output);

    /// <summary>Gives the service monitors, and lets them report.</summary>
    public void Watch()
    {
        Do("resource", "op", "add", "a", "monitor", "interval=10s");
        Do("resource", "op", "add", "b", "monitor", "interval=10s");
        Settle();
    }

    /// <summary>Carries out what the cluster would do now.</summary>
    public void Settle(params string[] events) => Do(["crm_simulate", "-x", CibPath, "-S", "-O", CibPath, .. events]);

    public string Apply(string file) => Run(["apply", "-"], file) is var (code, output) && code == 0 ? output : throw new InvalidOperationException(output);

    /// <summary>Sends the state, or another, as an event.</summary>
    public async Task PublishAsync(Func<ClusterView, ClusterView>? change = null)
    {
        var state = await Client.GetAsync<ClusterView>("/state");
        await _events.Writer.WriteAsync(Encoding.UTF8.GetBytes($"event: state\ndata: {ContractJson.Write(change?.Invoke(state) ?? state)}\n\n"));
    }

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var (segments, query) = (request.RequestUri!.AbsolutePath.Split('/')[3..], HttpUtility.ParseQueryString(request.RequestUri.Query));
        var operation = ApiOperation.All.First(one => one.Method == request.Method.Method && one.Matches(segments));
        if (operation.Name == "events") return new HttpResponseMessage { Content = new StreamContent(_events.Reader.AsStream()) };
        if (Silent.Contains(operation.Name)) return await new TaskCompletionSource<HttpResponseMessage>().Task;
        var arguments = operation.Query.Where(name => query[name] is not null).ToDictionary(name => name, name => query[name]!);
        foreach (var (name, segment) in operation.PathParameters()) arguments[name] = Uri.UnescapeDataString(segments[segment]);
        var body = request.Content is null ? null : await request.Content.ReadAsStringAsync(cancellationToken);
        if (body is not null) Sent.Enqueue((operation.Name, body));
        var change = operation.Body == typeof(ChangeRequest) ? ContractJson.Read<ChangeRequest>(body!) : null;
        var order = new WorkOrder(operation.Name, arguments, "hacluster", ApiScopes.Of(Role), change) { Body = body };
        var answer = operation.Name switch
        {
            var name when Answers.TryGetValue(name, out var json) => "result " + json,
            "session" => "result " + ContractJson.Write(new SessionView("ann", "ann", Role, ApiScopes.Of(Role), null)),
            "tasks" or "roles" or "tokens" or "audit" or "clusters" or "openId" or "acknowledgements" => "result []",
            _ => Run(["api", "serve"], ContractJson.Write(order)).Output,
        };
        var last = answer.TrimEnd().Split('\n')[^1].Split(' ', 2);
        return new HttpResponseMessage(last[0] == "problem" ? HttpStatusCode.BadRequest : HttpStatusCode.OK) { Content = new StringContent(last[1], Encoding.UTF8, "application/json") };
    }

    protected override void Dispose(bool disposing)
    {
        if (_folder.Exists) _folder.Delete(recursive: true);
        base.Dispose(disposing);
    }

    private (int Code, string Output) Run(string[] words, string input)
    {
        using var output = new StringWriter();
        var context = new ToolContext("mainstay", output, output, new StringReader(input), Variable, TerminalFacts.Plain);
        context = context.With(Variable, new AgentsWithEveryUnit(InstalledAgents.Open(context)));

        // The real tool is a process of its own. Here it would wait for tasks that need the renderer's one thread.
        var renderer = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(null);
        try
        {
            return (ToolRegistry.Run(context, words), output.ToString());
        }
        finally
        {
            SynchronizationContext.SetSynchronizationContext(renderer);
        }
    }

    private string? Variable(string name) => name switch
    {
        "CIB_file" => CibPath,
        "MAINSTAY_STATE_DIR" or "MAINSTAY_RUN_DIR" or "HOME" => _folder.FullName,
        "MAINSTAY_COROSYNC_CONF" or "MAINSTAY_MANAGER_SOCKET" or "MAINSTAY_RING_SOCKET" => Path.Combine(_folder.FullName, name),
        _ => null,
    };
}

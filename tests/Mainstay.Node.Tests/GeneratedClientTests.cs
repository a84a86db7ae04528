using System.Diagnostics;
using System.Net;
using System.Net.Http.Headers;
using System.Xml.Linq;
using Mainstay.Generated;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Testing;

namespace Mainstay.Node.Tests;

/// <summary>
/// A client that NSwag has generated from the OpenAPI document talks to a real node agent and its real workers. A file
/// stands in for the manager.
/// </summary>
public sealed class GeneratedClientTests : IAsyncLifetime
{
    private const string Cluster = """
        <cib crm_feature_set="3.16.0" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
          <configuration>
            <crm_config><cluster_property_set id="cib-bootstrap-options">
              <nvpair id="fencing" name="stonith-enabled" value="false"/>
            </cluster_property_set></crm_config>
            <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
            <resources/>
            <constraints/>
          </configuration>
          <status>
            <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
            <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
          </status>
        </cib>
        """;

    private const string Agent = """
        #!/bin/sh
        cat <<END
        <resource-agent name="${0##*/}"><version>1.0</version>
          <parameters>
            <parameter name="ip"><content type="string"/></parameter>
            <parameter name="port"><content type="integer"/></parameter>
          </parameters>
          <actions>
            <action name="start" timeout="20s"/><action name="stop" timeout="20s"/>
            <action name="monitor" timeout="20s" interval="10s"/>
          </actions>
        </resource-agent>
        END
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("client-");
    private readonly TestNode _node;
    private HttpClient _http = null!;
    private MainstayClient _client = null!;

    public GeneratedClientTests() =>
        _node = new TestNode(_folder.FullName, "a", new TestAccounts(), TimeProvider.System) { PrepareWorker = PrepareWorker };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string CibPath => Path.Combine(_folder.FullName, "cib.xml");

    public async ValueTask InitializeAsync()
    {
        await File.WriteAllTextAsync(CibPath, Cluster);
        var provider = _folder.CreateSubdirectory("resource.d/test").FullName;
        foreach (var name in new[] { "address", "server" })
        {
            await File.WriteAllTextAsync($"{provider}/{name}", Agent);
            if (!OperatingSystem.IsWindows()) File.SetUnixFileMode($"{provider}/{name}", UnixFileMode.UserRead | UnixFileMode.UserExecute);
        }

        await _node.StartAsync();
        var token = new Credentials(_node.Paths, TimeProvider.System)
            .AddToken(new Mainstay.Api.TokenRequest("robot", "admin"), "hacluster", Mainstay.Api.ApiScopes.All);
        _http = Mainstay.Api.ApiClient.Connect(_node.Address + "/api/v1/", [_node.Fingerprint]);
        _http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token.Secret);
        _client = new MainstayClient(_http);
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _node.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    [Fact]
    [Suite(Suite.Long)]
    public async Task It_builds_changes_and_removes_a_web_group_and_its_second_run_changes_nothing()
    {
        var plan = await _client.PutGroupAsync("web", WebGroup(), dryRun: true, cancellationToken: Cancellation);
        Assert.Equal(["start address", "start server"], plan.Moves.Select(move => $"{move.Action} {move.Subject}"));
        Assert.Equal(Cluster, await File.ReadAllTextAsync(CibPath, Cancellation));

        Assert.Equal([WriteOutcome.Created, WriteOutcome.Created], await BuildAsync());
        var built = await File.ReadAllTextAsync(CibPath, Cancellation);
        Assert.Equal([WriteOutcome.Unchanged, WriteOutcome.Unchanged], await BuildAsync());
        Assert.Equal(built, await File.ReadAllTextAsync(CibPath, Cancellation));

        var server = await _client.GetResourceAsync("server", Cancellation);
        Assert.Equal(FailureResponse.Restart, server.Operations.Single().OnFail);
        server.Parameters["port"] = "8080";
        var changed = await _client.PutResourceAsync("server", server, if_Match: server.Version, cancellationToken: Cancellation);
        Assert.Contains("port=8080", changed.Difference);
        var stale = await Assert.ThrowsAsync<RefusalException<ApiProblem>>(() =>
            _client.PutResourceAsync("server", server, if_Match: server.Version, cancellationToken: Cancellation));
        Assert.Equal(412, stale.StatusCode);
        Assert.Equal("precondition-failed", stale.Result.Code);

        using var plain = await _http.GetAsync("configuration/resources/server", Cancellation);
        Assert.Equal(HttpStatusCode.OK, plain.StatusCode);
        Assert.Equal($"\"{changed.Version}\"", plain.Headers.ETag!.Tag);

        var removed = await _client.DeleteGroupAsync("web", cancellationToken: Cancellation);
        Assert.Equal(["web", "address", "server", "web-home"], removed.Removed);
        Assert.Empty(XDocument.Load(CibPath).Descendants("primitive"));

        const string Put = "PUT /api/v1/configuration/";
        Assert.Equal(
            [
                Put + "groups/web (created) succeeded",
                Put + "constraints/locations/web-home (created) succeeded",
                Put + "groups/web (unchanged) succeeded",
                Put + "constraints/locations/web-home (unchanged) succeeded",
                Put + "resources/server (changed) succeeded",
                Put + "resources/server precondition-failed",
                "DELETE /api/v1/configuration/groups/web (deleted, removed web, address, server, web-home) succeeded",
            ],
            new AuditLog(_node.Paths, TimeProvider.System).Own().Select(entry => $"{entry.Action} {entry.Outcome}"));
    }

    private static GroupDefinition WebGroup() => new()
    {
        Members =
        [
            new ResourceDefinition
            {
                Id = "address",
                Agent = "ocf:test:address",
                Parameters = new Dictionary<string, string> { ["ip"] = "192.0.2.10" },
            },
            new ResourceDefinition
            {
                Id = "server",
                Agent = "ocf:test:server",
                Parameters = new Dictionary<string, string> { ["port"] = "80" },
                Operations = [new OperationDefinition { Name = "monitor", Interval = "10s", OnFail = FailureResponse.Restart }],
            },
        ],
    };

    private async Task<WriteOutcome[]> BuildAsync()
    {
        var atSite = new AttributeCondition { Attribute = "site", Operation = AttributeComparison.NotDefined };
        var home = new LocationDefinition { Resource = "web", Score = "-100", Rule = new RuleDefinition { Attributes = [atSite] } };
        var group = await _client.PutGroupAsync("web", WebGroup(), cancellationToken: Cancellation);
        var location = await _client.PutLocationAsync("web-home", home, cancellationToken: Cancellation);
        return [group.Outcome, location.Outcome];
    }

    private ProcessStartInfo PrepareWorker()
    {
        var start = HostProgram.Prepare("sh", ["api", "serve"], _node.Paths);
        var configuration = new DirectoryInfo(AppContext.BaseDirectory).Name;
        start.FileName = Path.Combine(Repository.Root, "artifacts/build/bin/Mainstay.Cli", configuration, "mainstay");
        start.Environment["CIB_file"] = CibPath;
        start.Environment["OCF_ROOT"] = _folder.FullName;
        return start;
    }
}

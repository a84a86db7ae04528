using System.Text.Json.Nodes;
using System.Xml.Linq;
using Mainstay.Cli.Tests.ClusterTools;
using Mainstay.Cli.Tests.Pcs;
using Mainstay.Cli.Tools;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Protection;

namespace Mainstay.Cli.Tests.Guided;

/// <summary>A group that leaves the cluster is in maintenance until it is removed. A signal must not leave it there.</summary>
public sealed class InterruptedReleaseTests : IDisposable
{
    private const string Write = "POST /v1/cib/operations";
    private const string Refresh = "POST /v1/resources/refresh";

    private readonly XElement _cib = XElement.Parse("""
        <cib crm_feature_set="3.19.0" validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
          <configuration><crm_config/><nodes/>
            <resources><group id="shop"><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></group></resources>
            <constraints/>
          </configuration><status/>
        </cib>
        """);

    private readonly FakeManager _manager = new FakeManager()
        .Answer(Write, """{"version":"0.2.0","changed":true}""")
        .Answer(Refresh, """{"items":[]}""");

    private readonly CancellationTokenSource _signal = new();
    private readonly List<string> _changes = [];
    private string? _signalledRequest;

    public InterruptedReleaseTests() => _manager.OnRequest = Serve;

    public void Dispose()
    {
        _manager.Dispose();
        _signal.Dispose();
    }

    [Theory]
    [InlineData(Write)]
    [InlineData("GET /v1/idle")]
    [InlineData(Refresh)]
    public void After_a_signal_the_group_is_still_forgotten_and_then_removed(string request)
    {
        _signalledRequest = request;

        Forget();

        Assert.True(_signal.IsCancellationRequested);
        Assert.Equal(["maintenance", "refresh", "removed"], _changes);
    }

    [Fact]
    public void After_an_earlier_signal_no_maintenance_begins()
    {
        _signal.Cancel();

        Assert.ThrowsAny<OperationCanceledException>(Forget);

        Assert.Empty(_changes);
    }

    private void Serve(string request)
    {
        if (request == Write) Store(JsonNode.Parse(_manager.Requests[^1][Write.Length..])!);
        if (request == Refresh) _changes.Add("refresh");
        if (request.Contains("idle", StringComparison.Ordinal)) _manager.Answer(request, """{"idle":true,"transitionId":1}""");
        if (_signalledRequest is not null && request.StartsWith(_signalledRequest, StringComparison.Ordinal)) _signal.Cancel();
        _manager.Answer("GET /v1/cib", _cib.ToString());
    }

    private void Store(JsonNode body)
    {
        _cib.Element("configuration")!.ReplaceWith(XElement.Parse((string)body["xml"]!));
        var group = _cib.Descendants("group").SingleOrDefault();
        _changes.Add(group is null ? "removed" : group.Element("meta_attributes")!.Element("nvpair")!.Attribute("name")!.Value);
    }

    private void Forget()
    {
        var text = TextWriter.Null;
        var context = new ToolContext("mainstay", text, text, TextReader.Null, Variable, TerminalFacts.Plain, () => _signal.Token)
        {
            StandIns = [new PcsConsole.TestAgents()],
        };
        using var session = new HostSession(context, new HostOptions());

        // The removal asks no question.
        new ServiceRelease(session, dialogue: null!).Forget("shop");
    }

    private string? Variable(string name) => name == "MAINSTAY_MANAGER_SOCKET" ? _manager.SocketPath : null;
}

using System.Text.Json.Nodes;
using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Cli.Tests.ClusterTools;
using Mainstay.Cli.Tools;

namespace Mainstay.Cli.Tests.Api;

public sealed class LoneTrialTests
{
    [Theory]
    [InlineData("""{"name":"n2"}""", true)]
    [InlineData("""{"name":"n2"},{"name":"n3","online":true}""", false)]
    [InlineData("", false)]
    public void A_trial_warns_if_all_other_nodes_miss_its_revisions(string others, bool warns)
    {
        using var api = new ApiConsole();
        using var manager = new FakeManager();
        var cib = XDocument.Load(api.CibPath);
        var nodes = $$"""{"name":"n1","online":true},{{others}}""".TrimEnd(',');
        manager.Answer("GET /v1/status", $$"""{"node":"n1","replica":"member","cibVersion":"0.1.0","nodes":[{{nodes}}]}""");
        manager.Answer("GET /v1/cib", cib.ToString());
        manager.Answer("POST /v1/cib/operations", """{"version":"0.2.0","changed":true}""");
        manager.Answer("GET /v1/idle?timeout=2", """{"idle":true,"transitionId":1}""");
        manager.Answer("GET /v1/fencing/history", "[]");
        manager.OnRequest = _ => StoreRecord();
        var file = api.Write([.. "location elsewhere g 20: n3"u8]);
        using var output = new StringWriter();
        using var input = new StringReader("keep");
        var context = new ToolContext("mainstay", output, output, input, Variable, TerminalFacts.Plain)
        {
            StandIns = [api.Agents],
        };

        // This manager never carries the planned moves out, so the exit status says nothing about the trial.
        _ = ToolRegistry.Run(context, ["apply", file, "--confirm-within", "3600"]);

        Assert.Contains("The change is kept.", output.ToString());
        Assert.Equal(warns, output.ToString().Contains("only this node can roll this change back", StringComparison.Ordinal));

        // The command reads its record back before the change, and again to keep it.
        void StoreRecord()
        {
            var request = manager.Requests[^1];
            if (!request.Contains(TrialRecord.Prefix, StringComparison.Ordinal)) return;
            var body = JsonNode.Parse(request[request.IndexOf('{', StringComparison.Ordinal)..])!;
            cib.Root!.Element("configuration")!.ReplaceWith(XElement.Parse((string)body["xml"]!));
            cib.Root.SetAttributeValue("epoch", CibVersion.Of(cib.Root).Epoch + 1);
            manager.Answer("GET /v1/cib", cib.ToString());
        }

        string? Variable(string name) => name switch
        {
            "CIB_file" => null,
            "MAINSTAY_MANAGER_SOCKET" => manager.SocketPath,
            _ => api.Variable(name),
        };
    }
}

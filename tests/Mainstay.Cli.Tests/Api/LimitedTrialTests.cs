using Mainstay.Cib;
using Mainstay.Cli.Tests.ClusterTools;
using Mainstay.Cli.Tools;

namespace Mainstay.Cli.Tests.Api;

public sealed class LimitedTrialTests
{
    [Fact]
    public void A_user_who_may_not_write_the_record_still_gets_a_trial()
    {
        using var api = new ApiConsole();
        using var manager = new FakeManager { DeniedText = TrialRecord.Prefix };
        manager.Answer("GET /v1/cib", File.ReadAllText(api.CibPath));
        manager.Answer("POST /v1/cib/operations", """{"version":"0.2.0","changed":true}""");
        manager.Answer("GET /v1/idle?timeout=2", """{"idle":true,"transitionId":1}""");
        manager.Answer("GET /v1/fencing/history", "[]");
        var file = api.Write([.. "location elsewhere g 20: n3"u8]);
        using var output = new StringWriter();
        using var input = new StringReader("keep");
        var context = new ToolContext("mainstay", output, output, input, Variable, TerminalFacts.Plain)
        {
            StandIns = [api.Agents],
        };

        var exitCode = ToolRegistry.Run(context, ["apply", file, "--take-back-after", "3600"]);

        Assert.True(exitCode == 0, output.ToString());
        Assert.Contains("no other node can roll this change back", output.ToString());
        var write = manager.Requests.Last(request => request.StartsWith("POST", StringComparison.Ordinal));
        Assert.Contains("elsewhere", write);
        Assert.DoesNotContain("\"dryRun\":true", write);

        string? Variable(string name) => name switch
        {
            "CIB_file" => null,
            "MAINSTAY_MANAGER_SOCKET" => manager.SocketPath,
            _ => api.Variable(name),
        };
    }
}

using System.Text.Json;
using Mainstay.Cli.Tests.ClusterTools;
using Mainstay.Manager.Core;

namespace Mainstay.Cli.Tests.Replay;

public sealed class ReplayToolTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("mainstay-replay-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData]
    [InlineData("--node", "n1")]
    public void A_recording_that_cannot_be_read_is_named_whatever_node_is_asked_for(params string[] options)
    {
        var file = Path.Combine(_folder.FullName, "0.flight");
        File.WriteAllText(file, "This is no recording, but a text that is long enough for the head of one.");
        using var run = ToolRun.OnFile();
        Assert.Equal(65, run.Run("mainstay", ["replay", _folder.FullName, .. options]));
        Assert.Contains(file, run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void The_events_of_a_step_have_codes_and_arguments_in_json()
    {
        var now = new CoreTime(5, 1005, 0);
        var input = new DisconnectedInput("gone");
        var core = new ManagerCore(new ManagerIdentity(1, "n1", "run-1", "c"), [], stored: null, new DirectPlanner());
        using (var file = File.Create(Path.Combine(_folder.FullName, "0.flight")))
        using (var writer = new FlightWriter(file, core.TryDescribeStart(now)!))
        {
            var outbox = new CoreOutbox();
            core.Handle(now, input, outbox);
            writer.Add(now, input, outbox.After(0));
        }

        using var run = ToolRun.OnFile();
        Assert.Equal(0, run.Run("mainstay", ["replay", _folder.FullName, "--json"]));
        using var step = JsonDocument.Parse(run.Out.Split('\n')[1]);
        var logged = step.RootElement.GetProperty("events")[0];
        Assert.Equal("event-ring-disconnected", logged.GetProperty("code").GetString());
        Assert.Equal("gone", logged.GetProperty("arguments").GetProperty("reason").GetString());
    }
}

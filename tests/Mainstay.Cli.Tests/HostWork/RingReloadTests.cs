using System.Diagnostics;
using Mainstay.Hosts;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.HostWork;

public sealed class RingReloadTests
{
    private const string Reload = "reload_corosync_conf";

    [Theory]
    [InlineData("not_running")]
    [InlineData("failed")]
    public void A_daemon_that_has_no_ring_yet_reloads_and_a_stopped_one_is_not_said_to(string answerOfStopped)
    {
        using var hosts = new AskedHosts();
        var answers = new Queue<string>(["reloaded", answerOfStopped, "reloaded"]);
        hosts.Agent.OnCall = call =>
        {
            if (call.Contains(Reload, StringComparison.Ordinal)) hosts.Agent.Answers[Reload] = $$"""{"code":"{{answers.Dequeue()}}"}""";
        };

        var output = hosts.Run("pcs cluster config update totem token=5000", exitCode: 0);

        Assert.Empty(answers);
        Assert.Contains("has been changed and reloaded on n1, n3\n", output);
        Assert.Contains("has been changed on n2\n", output);
    }

    [Fact]
    [Suite(Suite.Long)]
    public async Task A_signal_does_not_leave_the_nodes_with_different_keys()
    {
        using var hosts = new AskedHosts();
        using var command = new Process();
        command.StartInfo = HostProgram.Prepare("mainstay", ["cluster", "authkey", "corosync"], hosts.Paths);
        string? warning = null;
        hosts.Agent.Answers["put_file"] = """{"files":{"file":{"code":"written"}}}""";
        hosts.Agent.Answers[Reload] = """{"code":"reloaded"}""";
        hosts.Agent.OnCall = call =>
        {
            if (warning is not null || !call.Contains("put_file", StringComparison.Ordinal)) return;
            HostProgram.Require("sh", "-c", $"kill -TERM {command.Id}");
            warning = command.StandardError.ReadLine() ?? "";
        };

        command.Start();
        await command.WaitForExitAsync(TestContext.Current.CancellationToken);

        Assert.Equal(0, command.ExitCode);
        Assert.StartsWith("Warning: the command goes on", warning, StringComparison.Ordinal);
        Assert.Equal(["put_file", "put_file", "put_file", Reload, Reload, Reload], hosts.Calls($"put_file|{Reload}"));
    }
}

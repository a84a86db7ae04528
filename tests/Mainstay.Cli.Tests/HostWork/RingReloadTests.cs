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
}

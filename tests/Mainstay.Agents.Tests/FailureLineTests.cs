using Mainstay.Agents.Systemd;

namespace Mainstay.Agents.Tests;

public sealed class FailureLineTests
{
    [Theory]
    [InlineData("INFO: starting\nnginx: [emerg] unknown directive\nnginx: test failed\n", "nginx: [emerg] unknown directive")]
    [InlineData("Syntax error on line 3:\nUnknown command\nbye", "Syntax error on line 3: Unknown command")]
    [InlineData("[WARNING] cannot tune\n[ALERT] no listener", "[ALERT] no listener")]
    [InlineData("2027/01/01 08:03:25 [emerg] 1026#1026: unknown directive", "[emerg] unknown directive")]
    [InlineData("[ALERT]    (4022) : config : no backend", "[ALERT] config : no backend")]
    [InlineData("Traceback:\n  with open(errors=errors) as f:\nOSError: Read-only file system", "OSError: Read-only file system")]
    [InlineData(
        "*** FATAL CONFIG FILE ERROR ***\nReading the configuration file, at line 9\n>>> 'requirpass word'\nBad directive",
        "Reading the configuration file, at line 9: Bad directive")]
    [InlineData("one\ntwo", "two")]
    [InlineData("+ password=invalid\nDEBUG: rc 1", "")]
    public void The_specific_complaint_is_chosen(string output, string line) => Assert.Equal(line, FailureLine.Choose(output));

    [Fact]
    public void The_error_of_an_agent_comes_before_the_noise_of_its_commands()
    {
        const string Output = "ls: cannot access '/etc/nginx/conf.d/*.conf'\nJan 01 08:03:25 ERROR: [emerg] unknown directive\n";

        Assert.Equal("[emerg] unknown directive", FailureLine.OfOcfAgent(Output));
    }

    [Fact]
    public void A_general_error_of_an_agent_does_not_hide_the_cause() =>
        Assert.Equal("mount: permission denied", FailureLine.OfOcfAgent("mount: permission denied\nERROR: start failed"));

    [Fact]
    public void The_words_of_a_service_come_before_those_of_systemd()
    {
        const string OfSystemd = """
            1.0 n1 app[7]: cannot reach an old peer
            1.1 n1 systemd[1]: Stopped app.service - App.
            1.2 n1 systemd[1]: Starting app.service - App...
            1.3 n1 systemd[1]: app.service: Failed to load environment files: No such file or directory
            1.4 n1 systemd[1]: app.service: Failed with result 'resources'.

            """;

        Assert.Equal("Failed to load environment files: No such file or directory", UnitJournal.Choose(OfSystemd, "app.service"));
        Assert.Equal("bind: in use", UnitJournal.Choose(OfSystemd + "1.5 n1 app[9]: bind: in use", "app.service"));
    }
}

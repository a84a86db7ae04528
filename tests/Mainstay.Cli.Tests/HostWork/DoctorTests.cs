using Mainstay.Cli.Tests.Health;
using Mainstay.Hosts;

namespace Mainstay.Cli.Tests.HostWork;

public sealed class DoctorTests
{
    [Fact]
    public void A_stopped_member_is_judged_with_the_codes_of_health()
    {
        using var hosts = new AskedHosts();
        hosts.Agent.Answers["check_host"] = """{"cluster_configuration_exists":true}""";
        hosts.Agent.Answers["mainstay_get_facts"] = """
            {"version":"0.3.0","addresses":[],"resolved":{"127.0.0.1":"127.0.0.1","127.0.0.2":"127.0.0.2","127.0.0.3":"127.0.0.3"},
             "has_cib":true,"key":"other","disk":"Input/output error","certificate":"it has expired","time":1}
            """;

        var problems = JsonReading.Parse(hosts.Run("mainstay doctor n2 --output-format json", exitCode: 1), "output").ItemsAt("problems");

        Assert.Equal(
            ["n2 clock clock-differs", "n2 disk storage-fails", "n2 certificate certificate-problem", "n2 key ring-files-differ"],
            problems.Select(problem => $"{problem.TextAt("host")} {problem.TextAt("layer")} {problem.TextAt("code")}"));
        Assert.Contains("\nn2: [certificate] it has expired\n", hosts.Run("mainstay doctor n2", exitCode: 1), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("No space left on device", "df -h /var/lib/mainstay")]
    [InlineData("Input/output error", "journalctl -k -p warning")]
    [InlineData("Read-only file system", "journalctl -k -p warning")]
    [InlineData("Access to the path is denied.", "ls -la /var/lib/mainstay")]
    public void The_advice_for_a_failed_write_fits_its_cause(string error, string command)
    {
        var cluster = new SampleCluster();
        cluster.Change("n2", host => host with { StorageError = error });

        Assert.Equal(command, cluster.Check().Findings.Single(finding => finding.Code == "storage-fails").Command);
    }
}

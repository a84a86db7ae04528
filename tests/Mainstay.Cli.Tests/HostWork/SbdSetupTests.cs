using Mainstay.Testing;

namespace Mainstay.Cli.Tests.HostWork;

/// <summary>Wrong settings of sbd reset healthy hosts, or let the cluster count on a reset that does not come.</summary>
[Suite(Suite.Long)]
public sealed class SbdSetupTests : IDisposable
{
    private const string Changes = "set_sbd_config|sbd_enable|sbd_disable|timeout_to_zero";
    private const string Ready = """{"sbd":{"installed":true},"watchdog":{"exist":true}}""";

    private readonly AskedHosts _hosts = new();

    public SbdSetupTests()
    {
        _hosts.Agent.Answers["reload_corosync_conf"] = """{"code":"not_running"}""";
        _hosts.Agent.Answers["check_sbd"] = Ready;
    }

    public void Dispose() => _hosts.Dispose();

    [Fact]
    public void Each_node_gets_its_own_slot_and_watchdog_before_sbd_is_enabled()
    {
        _hosts.Run("pcs stonith sbd enable device=/a device=/b watchdog=/usual watchdog=/special@n2", exitCode: 0);

        Assert.Equal([.. OnAllNodes("set_sbd_config"), .. OnAllNodes("sbd_enable")], _hosts.Calls(Changes));
        foreach (var (node, watchdog) in new[] { ("n1", "/usual"), ("n2", "/special"), ("n3", "/usual") })
        {
            var settings = Assert.Single(_hosts.Agent.Calls, call => call.Contains($"SBD_OPTS=\"-n {node}\"", StringComparison.Ordinal));
            Assert.Contains($"SBD_WATCHDOG_DEV={watchdog}\n", settings);
            Assert.Contains("SBD_DEVICE=\"/a;/b\"\n", settings);
        }
    }

    [Theory]
    [InlineData("device=/a@n1", Ready, "one to three devices")]
    [InlineData("device=/a device=/b device=/c device=/d", Ready, "one to three devices")]
    [InlineData("device=/$a", Ready, "not allowed in sbd's settings")]
    [InlineData("watchdog=/a@n9", Ready, "'n9'")]
    [InlineData("SBD_WATCHDOG_TIMEOUT=0", Ready, "SBD_WATCHDOG_TIMEOUT")]
    [InlineData("watchdog=/a", """{"sbd":{"installed":true}}""", "there is no watchdog '/a'")]
    [InlineData("device=/a", """{"watchdog":{"exist":true}}""", "sbd is not installed")]
    [InlineData("device=/a", """{"device_list":[{"path":"/a"}]}""", "'/a' is not a block device")]
    public void No_host_is_changed_unless_all_can_work(string arguments, string check, string error)
    {
        _hosts.Agent.Answers["check_sbd"] = check;

        Assert.Contains(error, _hosts.Run("pcs stonith sbd enable " + arguments, exitCode: 1));

        Assert.Empty(_hosts.Calls(Changes));
    }

    [Fact]
    public void The_cluster_stops_counting_on_watchdogs_before_sbd_is_disabled()
    {
        _hosts.Run("pcs stonith sbd disable", exitCode: 0);

        Assert.Equal([.. OnAllNodes("timeout_to_zero"), .. OnAllNodes("sbd_disable")], _hosts.Calls(Changes));
    }

    [Fact]
    public void Sbd_stays_enabled_if_the_cluster_still_counts_on_it()
    {
        _hosts.Agent.Answers["timeout_to_zero"] = null;

        _hosts.Run("pcs stonith sbd disable", exitCode: 1);

        Assert.Equal(OnAllNodes("timeout_to_zero"), _hosts.Calls(Changes));
    }

    private static IEnumerable<string> OnAllNodes(string call) => Enumerable.Repeat(call, 3);
}

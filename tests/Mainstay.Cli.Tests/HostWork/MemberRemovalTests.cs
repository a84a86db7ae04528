namespace Mainstay.Cli.Tests.HostWork;

/// <summary>A host loses its configuration only after it has stopped, and after the others have let it go.</summary>
public sealed class MemberRemovalTests : IDisposable
{
    private const string Steps = @"component=\w+|reload_corosync_conf|cluster_destroy";

    private readonly AskedHosts _hosts = new();

    public void Dispose() => _hosts.Dispose();

    [Fact]
    public void A_node_stops_and_leaves_the_ring_before_its_files_are_deleted()
    {
        _hosts.Agent.Answers["reload_corosync_conf"] = """{"code":"reloaded"}""";
        _hosts.Agent.Answers["remove_nodes_from_cib"] = """{"code":"success"}""";

        _hosts.Run("pcs cluster node remove n3", exitCode: 0);

        // Neither of the other hosts reports a ring, so each is asked to reload.
        Assert.Equal(
            ["component=pacemaker", "component=corosync", "reload_corosync_conf", "reload_corosync_conf", "cluster_destroy"],
            _hosts.Calls(Steps));
    }

    [Fact]
    public void A_node_keeps_its_files_if_the_others_refuse_the_new_list()
    {
        _hosts.Agent.Answers["reload_corosync_conf"] = """{"code":"failed","message":"the ring refuses"}""";

        Assert.Contains("the ring refuses", _hosts.Run("pcs cluster node remove n3", exitCode: 1));

        Assert.Empty(_hosts.Calls("cluster_destroy"));
    }

    [Fact]
    public void A_node_that_has_left_services_running_stays_a_member()
    {
        _hosts.Agent.Answers["cluster_stop"] = """{"left":["web"]}""";

        Assert.Contains("web would go on running on n3", _hosts.Run("pcs cluster node remove n3", exitCode: 1));

        Assert.Empty(_hosts.Calls("reload_corosync_conf|cluster_destroy"));
    }

    [Theory]
    [InlineData("pcs cluster node remove n3")]
    [InlineData("pcs cluster destroy --all --yes")]
    public void A_node_whose_services_do_not_stop_keeps_its_ring_and_its_files(string command)
    {
        _hosts.Agent.Answers["cluster_stop"] = """{"error":"true"}""";

        _hosts.Run(command, exitCode: 1);

        Assert.Equal(["component=pacemaker"], _hosts.Calls(Steps).Distinct());
    }
}

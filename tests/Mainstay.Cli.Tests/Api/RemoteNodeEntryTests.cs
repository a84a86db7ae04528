using System.Text;
using Mainstay.Api;
using Mainstay.Cli.Tests.ClusterTools;

namespace Mainstay.Cli.Tests.Api;

/// <summary>A remote node gets its entry in the section <c>nodes</c> only with its first attribute.</summary>
public sealed class RemoteNodeEntryTests : IDisposable
{
    private const string Guest = "primitive vm ocf:heartbeat:Dummy meta remote-node=far";
    private const string Site = "node far attributes site=east";
    private readonly ApiConsole _api = new();

    public void Dispose() => _api.Dispose();

    [Fact]
    public void The_API_sets_the_first_attribute()
    {
        Apply(Guest);
        Assert.Empty(_api.Read("nodes/far/attributes").AsArray());

        Assert.Equal(WriteOutcome.Created, _api.Put("nodes/far/attributes/site", "{'value':'east'}").Outcome);

        Assert.Contains("node far:remote", _api.Text);
        Assert.Equal("east", (string?)_api.Read("nodes/far/attributes/site")["value"]);
    }

    [Fact]
    public void A_file_that_names_no_type_does_not_make_the_node_a_member()
    {
        Apply($"{Site}\n{Guest}");

        Assert.Contains("node far:remote", _api.Text);
        Assert.Contains("No change", Apply($"{Site}\n{Guest}"));
    }

    [Fact]
    public void A_command_of_crm_that_names_no_type_does_not_make_the_node_a_member()
    {
        Apply(Guest);

        _api.Do(["crm", "configure", .. Site.Split(' ')]);

        Assert.Contains("node far:remote", _api.Text);
    }

    [Fact]
    public void The_first_attribute_can_be_undone_and_a_later_one_stays()
    {
        Apply(Guest);
        var cluster = new BusyCluster(_api);
        cluster.Writes.Add(cluster.Read());
        _api.Cluster = cluster;
        _api.Do("node", "standby", "far");
        var revision = _api.Version;
        _api.Do("node", "attribute", "far", "site=east");

        _api.Do("undo", revision, "--yes");

        Assert.DoesNotContain("standby", _api.Text);
        Assert.Contains("site=east", _api.Text);
    }

    [Fact]
    public void A_checkpoint_from_before_the_first_attribute_removes_it()
    {
        Apply(Guest);
        using var manager = new FakeManager().Answer("GET /v1/history/1", File.ReadAllText(_api.CibPath));
        _api.Do("node", "standby", "far");
        using var run = ToolRun.OnSocket(manager.SocketPath);
        run.With("CIB_file", _api.CibPath);

        Assert.True(run.Run("pcs", "config", "checkpoint", "restore", "1") == 0, run.Error);

        Assert.DoesNotContain("standby", _api.Text);
    }

    private string Apply(string text) => _api.Do("apply", _api.Write(Encoding.UTF8.GetBytes(text)));
}

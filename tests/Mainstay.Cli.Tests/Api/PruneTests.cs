using System.Text;
using System.Xml.Linq;

namespace Mainstay.Cli.Tests.Api;

public sealed class PruneTests : IDisposable
{
    private const string Power = "primitive power stonith:fence_test params ip=192.0.2.1 password=******\n";
    private const string OnlyA = Power + "primitive a Dummy\ngroup g a\n";
    private readonly ApiConsole _api = new();

    public void Dispose() => _api.Dispose();

    [Theory]
    [InlineData("", true)]
    [InlineData("property batch-limit=9\n", true)]
    [InlineData("property stonith-enabled=true\n", false)]
    public void A_refusal_says_whether_pruning_switches_fencing_on(string properties, bool isPruned)
    {
        Assert.Equal(0, Prune("primitive a Dummy\nproperty stonith-enabled=false\n"));

        Assert.Equal(1, Prune("primitive a Dummy\n" + properties));

        Assert.Equal(isPruned, _api.Error.Contains("the file does not name stonith-enabled=false"));
        Assert.Contains("integrity, use --force", _api.Error);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_export_prunes_nothing(bool masks)
    {
        Enrich();
        var version = _api.Version;
        var text = masks ? _api.Do("export", "--mask-secrets") : _api.Do("export");
        Assert.Equal(masks, !text.Contains(ApiConsole.Password));
        Assert.DoesNotContain("cluster-name", text);
        Assert.Equal(0, Prune(text));
        Assert.Equal("No change\n", _api.Output);
        Assert.Equal(version, _api.Version);
    }

    [Fact]
    public void An_export_brings_the_configuration_back()
    {
        Enrich();
        var text = _api.Do("export");
        Assert.Equal(0, Prune("primitive power stonith:fence_test params ip=192.0.2.9\nprimitive other Dummy\n", "--force"));
        Assert.Equal(0, Prune(text, "--force"));
        Assert.Equal(Definitions(text), Definitions(_api.Do("export")));

        static IEnumerable<string> Definitions(string file) => file.Split('\n').Where(line => !line.StartsWith('#')).Order();
    }

    [Fact]
    public void What_the_file_does_not_name_goes()
    {
        Assert.Equal(2, Prune(OnlyA, "--dry-run"));
        Assert.Matches(@"-primitive b Dummy(.|\n)*stop +b n2", _api.Output);
        Assert.Contains("primitive b", _api.Text);

        Assert.Equal(0, Prune(OnlyA));
        Assert.All(["primitive b", "location home", "batch-limit"], gone => Assert.DoesNotContain(gone, _api.Text));
        Assert.All(["node 3: n3", "cluster-name=c", ApiConsole.Password], kept => Assert.Contains(kept, _api.Text));
        Assert.Equal(0, Prune(OnlyA));
        Assert.Equal("No change\n", _api.Output);
    }

    [Fact]
    public void Members_move_to_a_new_group_when_their_old_one_goes()
    {
        Assert.Equal(0, Prune(Power + "primitive a Dummy\nprimitive b Dummy\ngroup web b a\n"));
        Assert.Contains("group web b a", _api.Text);
        Assert.DoesNotContain("group g", _api.Text);
    }

    [Fact]
    public void The_quarantine_of_a_new_cluster_stays()
    {
        _api.Do("property", "set", "node-quarantine-time=2h");

        Assert.Equal(0, Prune(OnlyA));

        Assert.Contains("node-quarantine-time=2h", _api.Text);
    }

    [Fact]
    public void The_present_situation_stays_and_is_named()
    {
        _api.Do("node", "standby", "n3");
        _api.Do("resource", "ban", "g", "n1");
        _api.Do("property", "set", "maintenance-mode=true");
        _api.Do("crm_attribute", "-t", "crm_config", "-s", "mysql_replication", "-n", "db_REPL_INFO", "-v", "n1|log|4");
        _api.Do("crm", "configure", "location", "drbd-fence-by-handler-r0-g", "g", "-inf:", "n3");
        Assert.Equal(0, Prune(OnlyA));
        Assert.Contains("cli-ban-g-on-n1, db_REPL_INFO, drbd-fence-by-handler-r0-g, maintenance-mode", _api.Error);
        Assert.All(
            ["standby=on", "cli-ban-g-on-n1", "maintenance-mode=true", "db_REPL_INFO", "drbd-fence"],
            kept => Assert.Contains(kept, _api.Text));
    }

    [Theory]
    [InlineData("primitive a Dummy\n", "no enabled means to fence")]
    [InlineData(Power + "group g a b\n", "missing object a")]
    [InlineData(OnlyA + "order late Mandatory: g b\n", "b does not exist")]
    [InlineData(OnlyA + "order late Mandatroy: g power\n", "line 4")]
    [InlineData("<constraints/>", "root element")]
    [InlineData("cluster c n1 n2 n3\n", "has no definitions")]
    public void A_file_that_would_do_harm_changes_nothing(string text, string message)
    {
        var before = _api.Text;
        Assert.Equal(1, Prune(text));
        Assert.Contains(message, _api.Error);
        Assert.Equal(before, _api.Text);
    }

    [Fact]
    public void A_device_that_a_named_level_uses_does_not_go()
    {
        _api.Do("stonith", "create", "spare", "fence_test", "ip=192.0.2.2");
        _api.Do("stonith", "level", "add", "1", "n1", "spare");
        Assert.Equal(1, Prune(OnlyA + "fencing_topology n1: spare\n"));
        Assert.Contains("refers to 'spare'", _api.Error);
    }

    [Fact]
    public void A_file_may_be_a_whole_cib()
    {
        var cib = XDocument.Load(_api.CibPath);
        cib.Descendants("rsc_location").Remove();
        Assert.Equal(0, Prune(cib.ToString()));
        Assert.DoesNotContain("location home", _api.Text);
        Assert.Contains("group g a b", _api.Text);
    }

    [Fact]
    public void Access_control_goes_only_by_force()
    {
        _api.Do("acl", "role", "create", "reader", "read", "xpath", "/cib");
        Assert.Equal(1, Prune(OnlyA));
        Assert.Contains("does not name reader", _api.Error);
        Assert.Equal(0, Prune(OnlyA, "--force"));
        Assert.DoesNotContain("reader", _api.Text);
    }

    [Fact]
    public void A_running_resource_is_stopped_before_it_goes()
    {
        var cluster = new BusyCluster(_api);
        _api.Cluster = cluster;
        Assert.Equal(0, Prune(OnlyA));
        Assert.Collection(
            cluster.Writes,
            first => Assert.Contains("Stopped", Primitive(first, "b")!.ToString()),
            second => Assert.Null(Primitive(second, "b")));
    }

    [Fact]
    public void What_somebody_makes_during_the_stop_is_not_pruned_unseen()
    {
        _api.Cluster = new BusyCluster(_api) { DuringWait = "constraint location add late g n1 5" };
        Assert.Equal(1, Prune(OnlyA));
        Assert.Contains("somebody changed late", _api.Error);
        Assert.NotNull(Primitive(XDocument.Load(_api.CibPath), "b"));
    }

    [Fact]
    public void The_removal_of_a_resource_cannot_be_on_trial()
    {
        Assert.Equal(1, Prune(OnlyA, "--take-back-after", "60"));
        Assert.Contains("edits that delete no resource", _api.Error);
        Assert.Contains("primitive b", _api.Text);
    }

    private static XElement? Primitive(XDocument cib, string id) =>
        cib.Descendants("primitive").FirstOrDefault(element => (string?)element.Attribute("id") == id);

    private int Prune(string text, params string[] options) =>
        _api.Run(["apply", "--prune", _api.Write(Encoding.UTF8.GetBytes(text)), .. options]);

    private void Enrich()
    {
        string[] lines =
        [
            "resource create vip IPaddr2 ip=192.0.2.7", "resource create db Dummy clone", "constraint order db-clone then g",
            "constraint colocation set vip g", "constraint location vip rule score=5 defined site", "tag create all vip g",
            "stonith level add 2 n1 power", "resource defaults update resource-stickiness=7", "node attribute n1 site=east",
            "resource op defaults update timeout=40s", "alert create id=mail path=/bin/true", "alert recipient add mail value=root",
            "acl role create reader read xpath /cib", "acl user create ann reader", "resource ban g n3",
        ];
        foreach (var line in lines) _api.Do(line.Split(' '));
        _api.Do("crm_attribute", "--node", "n1", "--set-name", "second", "--name", "rack", "--update", "4");
    }
}

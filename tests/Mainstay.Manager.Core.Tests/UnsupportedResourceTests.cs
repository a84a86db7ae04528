using Mainstay.Cib;
using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>What the cluster cannot do is refused where it is added, and kept where a whole configuration is imported.</summary>
public sealed class UnsupportedResourceTests
{
    private const string Remote = "<primitive id=\"far\" class=\"ocf\" provider=\"pacemaker\" type=\"remote\"/>";

    [Fact]
    public void With_an_older_member_adding_a_remote_node_is_refused_in_words_and_importing_one_is_not()
    {
        var cluster = new SimCluster(3, Configurations.Standard(3));
        cluster[3].OwnProtocol = HelloCommand.BatchProtocol;
        cluster.StartAll();
        cluster.RunUntilIdle();

        var refused = Assert.IsType<Refused>(Ask(cluster, new CibChange { Operation = "create", Scope = "resources", Xml = Remote }));
        Assert.Equal((int)CibCode.Unsupported, refused.Code);
        Assert.Contains("Upgrade the remaining members first", refused.Message, StringComparison.Ordinal);

        var resources = cluster[1].Core.GetCib().Section("resources")!.Copy();
        resources.Add(System.Xml.Linq.XElement.Parse(Remote));
        var import = new CibChange { Operation = "replace", Scope = "resources", Xml = resources.ToString() };
        var built = import with { IfVersion = cluster[1].Core.GetCib().Version.ToString() };
        Assert.IsType<Refused>(Ask(cluster, built));
        Assert.IsType<CibChanged>(Ask(cluster, import));

        // What is there already hinders no other change.
        const string Other = "<primitive id=\"near\" class=\"ocf\" provider=\"pacemaker\" type=\"Dummy\"/>";
        var other = new CibChange { Operation = "create", Scope = "resources", Xml = Other };
        Assert.IsType<CibChanged>(Ask(cluster, other));
    }

    [Fact]
    public void Once_all_members_are_upgraded_a_remote_node_can_be_added()
    {
        var cluster = new SimCluster(3, Configurations.Standard(3));
        var host = cluster.AddRemote(id => new SimRemoteHost(cluster, id, "far"));
        cluster[3].OwnProtocol = HelloCommand.BatchProtocol;
        cluster.StartAll();
        cluster.RunUntilIdle();
        cluster[3].OwnProtocol = null;
        cluster[3].KillManager();
        cluster[3].StartManager();
        cluster.RunFor(1000);

        Assert.IsType<CibChanged>(Ask(cluster, new CibChange { Operation = "create", Scope = "resources", Xml = Remote }));
        cluster.RunUntil(() => host.Owners.Count == 1, "the node is connected");
    }

    [Theory]
    [InlineData("<primitive id='vm'><meta_attributes id='m'><nvpair id='n' name='remote-node' value='g1'/></meta_attributes></primitive>", "guest node (remote-node=g1)")]
    [InlineData("<bundle id='b'><docker image='i'/><primitive id='in'/></bundle>", "bundle 'b' has the resource 'in' inside")]
    [InlineData("<template id='t' class='ocf' provider='pacemaker' type='remote'/><primitive id='r' template='t'/>", "resource 'r' is a remote node")]
    public void Each_kind_has_its_sentence(string resources, string expected) => Assert.Contains(
        expected,
        Assert.Single(UnsupportedResource.Find(System.Xml.Linq.XElement.Parse($"<resources>{resources}</resources>"))).Message,
        StringComparison.Ordinal);

    private static RequestAnswer Ask(SimCluster cluster, CibChange change)
    {
        var request = cluster[1].Request(id => new ChangeCib(id, change, IsDryRun: false));
        cluster.RunUntil(() => cluster[1].Answers.ContainsKey(request), "the change is answered", 10_000);
        return cluster[1].Answers[request];
    }
}

using Mainstay.Operations.Takeover;

namespace Mainstay.Cli.Tests.Takeover;

/// <content>Releases of Pacemaker that know different schemas.</content>
public sealed partial class TakeoverRunTests
{
    [Theory]
    [InlineData("pacemaker-3.9", "pacemaker-3.5", "pacemaker-3.5", "Master")]
    [InlineData("pacemaker-4.0", "pacemaker-3.5", "pacemaker-3.5", "Master")]
    [InlineData("pacemaker-3.9", "pacemaker-3.7", "pacemaker-3.7", "Promoted")]
    [InlineData("pacemaker-4.0", "pacemaker-3.9", "pacemaker-3.9", "Promoted")]
    [InlineData("pacemaker-3.10", "pacemaker-4.0", "pacemaker-3.10", "Promoted")]
    public void The_way_back_loads_a_schema_that_Pacemaker_knows(string own, string newest, string schema, string role)
    {
        var hosts = new StrictHosts(ClusterStack.Mainstay)
        {
            Schema = own,
            NewestSchema = newest,
            Constraints = "<rsc_location id='home' rsc='webs' role='Promoted' node='n1' score='1'/>",
        };

        Succeed(hosts, To(ClusterStack.Pacemaker));

        var loaded = hosts.LastLoaded!.Document;
        Assert.Equal(schema, loaded.SchemaName);
        Assert.Equal(role, loaded.Root.Descendants("rsc_location").Single().Attribute("role")?.Value);
    }
}

using System.Xml.Linq;
using Mainstay.Operations.Protection;

namespace Mainstay.Cli.Tests.Health;

public sealed class UnfinishedProtectionTests
{
    [Theory]
    [InlineData("being-adopted", "mainstay protect app --address 192.0.2.10", "mainstay protect app --address 192.0.2.10")]
    [InlineData("being-adopted", "mainstay protect app; reboot", "mainstay protect UNIT... --name app")]
    [InlineData("being-adopted", "mainstay protect app --check /sbin/reboot", "mainstay protect UNIT... --name app")]
    [InlineData("being-adopted", "mainstay protect app --'ch'=command:reboot", "mainstay protect UNIT... --name app")]
    [InlineData("being-adopted", "mainstay protect app --check tcp://app:25", "mainstay protect app --check tcp://app:25")]
    [InlineData("being-adopted", "The shop", "mainstay protect UNIT... --name app")]
    [InlineData("being-released", "The shop", "mainstay unprotect app")]
    [InlineData("on-members", "The shop", null)]
    public void Health_names_the_command_that_finishes_the_work(string suffix, string description, string? command)
    {
        var cluster = new SampleCluster();
        var web = cluster.Find("web");
        web.ReplaceWith(new XElement("group", new XAttribute("id", "app"), new XAttribute("description", description), new XElement(web)));
        cluster.Constrain($"<rsc_location id='app-{suffix}' rsc='app' node='n2' score='-INFINITY'/>");

        Assert.Equal(command, cluster.Check().Findings.SingleOrDefault(finding => finding.Code == "protection-unfinished")?.Command);
    }

    [Fact]
    public void The_noted_command_has_all_options_but_no_password()
    {
        var wish = new ProtectionWish(["app", "worker"]) { Address = "192.0.2.10", Url = "http://a:secret@shop/", Nodes = ["n1", "n2"] };

        Assert.Equal("mainstay protect app worker --address 192.0.2.10 --check URL --nodes n1,n2", wish.Command);
    }
}

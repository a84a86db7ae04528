using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Manager.Remote.Proxy;

namespace Mainstay.Manager.Tests.Remote;

public sealed class ProxyLimitTests
{
    [Theory]
    [InlineData("//cib/status//node_state[@id='r4']//transient_attributes//nvpair[@name='x']", true)]
    [InlineData("//*[@id='a7' or @name='a7'] | //nvpair | //@value", true)]
    [InlineData("//[", true)]
    [InlineData("//*[count(//*[count(//*)])]", false)]
    [InlineData("//*[string(/)='x']", false)]
    [InlineData("count(//*/following::*[count(preceding::*) > 0])", false)]
    public void An_XPath_may_cost_only_in_proportion_to_the_CIB(string xpath, bool isAffordable)
    {
        var pairs = string.Concat(Enumerable.Range(0, 2000).Select(number => $"<nvpair id='a{number}' name='a{number}' value='1'/>"));

        Assert.Equal(isAffordable, XPathTrial.IsAffordable(WithAttributes(pairs), xpath));
    }

    [Theory]
    [InlineData("<nvpair id='a' name='rack' value='7'/>", true)]
    [InlineData("<nvpair id='a' name='#kind' value='cluster'/>", false)]
    [InlineData("<nvpair id-ref='password'/>", false)]
    [InlineData("<rule id='r' score='1'/>", false)]
    public void A_limited_node_may_write_only_plain_attributes(string content, bool isAllowed) =>
        Assert.Equal(isAllowed, LimitedAccess.ChangesOnlyOwnEntry("r4", WithAttributes(""), WithAttributes(content)));

    [Fact]
    public void A_limited_node_cannot_write_another_entry() => Assert.False(
        LimitedAccess.ChangesOnlyOwnEntry("r5", WithAttributes(""), WithAttributes("<nvpair id='a' name='rack' value='7'/>")));

    [Fact]
    public void A_limited_node_may_shrink_a_large_entry_but_not_grow_it()
    {
        var large = WithAttributes($"<nvpair id='a' name='a' value='{new string('x', 70_000)}'/>");
        var larger = WithAttributes($"<nvpair id='a' name='a' value='{new string('x', 80_000)}'/>");

        Assert.False(LimitedAccess.ChangesOnlyOwnEntry("r4", large, larger));
        Assert.True(LimitedAccess.ChangesOnlyOwnEntry("r4", larger, large));
    }

    [Fact]
    public void A_limited_node_gets_no_answer_to_a_patch()
    {
        Assert.False(LimitedAccess.MayTry(new CibRequest(CibOperationKind.Patch) { Scope = "nodes" }));
        Assert.True(LimitedAccess.MayTry(new CibRequest(CibOperationKind.Modify) { Scope = "nodes" }));
    }

    [Fact]
    public void Waiting_requests_are_limited_by_their_memory()
    {
        var allowance = new ToolAllowance();
        var bytes = ToolAllowance.Weigh(new XElement("call", new XAttribute("data", new string('x', 19 << 20))));

        var taken = Enumerable.Range(0, 10).Count(_ => allowance.TryTake(bytes));
        allowance.Return(bytes);

        Assert.Equal(3, taken);
        Assert.True(allowance.TryTake(bytes));
    }

    private static CibDocument WithAttributes(string content) => CibDocument.Parse($"""
        <cib epoch="1" num_updates="0" admin_epoch="0" validate-with="pacemaker-3.9"><configuration><crm_config/>
        <nodes><node id="r4" uname="r4" type="remote"><instance_attributes id="own">{content}</instance_attributes></node></nodes>
        <resources/><constraints/></configuration><status/></cib>
        """).DocumentOrThrow();
}

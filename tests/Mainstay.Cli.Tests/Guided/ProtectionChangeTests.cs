using System.Xml.Linq;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Protection;

namespace Mainstay.Cli.Tests.Guided;

/// <summary>What a repetition of <c>protect</c> makes of a protected service.</summary>
public sealed class ProtectionChangeTests : IReportReceiver
{
    private static readonly ProtectionWish s_same = new(["web.service"]) { Nodes = ["n1", "n2"] };

    private readonly XDocument _cib = XDocument.Parse("""
        <cib><configuration><resources><group id="shop">
          <primitive id="ip" class="ocf" provider="mainstay" type="Address"><instance_attributes id="a">
            <nvpair id="a1" name="ip" value="192.0.2.10"/><nvpair id="a2" name="cidr_netmask" value="24"/>
          </instance_attributes></primitive>
          <primitive id="web-service" class="systemd" type="web"/>
          <primitive id="mail-service" class="systemd" type="mail"/>
          <primitive id="shop-check" class="ocf" provider="mainstay" type="HttpCheck"><instance_attributes id="c">
            <nvpair id="c1" name="url" value="http://192.0.2.10/up"/><nvpair id="c2" name="connect_to" value="192.0.2.10"/>
          </instance_attributes></primitive>
        </group></resources><constraints>
          <rsc_location id="shop-on-its-nodes" rsc="shop" resource-discovery="never">
            <rule><expression value="n1"/><expression value="n2"/></rule>
          </rsc_location>
        </constraints></configuration></cib>
        """);

    bool IReportReceiver.IsForced => false;

    void IReportReceiver.Emit(Report report) => Assert.Fail($"unexpected: {report}");

    [Fact]
    public void What_a_repetition_leaves_out_stays()
    {
        Assert.True(Plan(s_same).IsDone);
        Assert.True(Plan(s_same with { Units = ["mail.service"], Address = "192.0.2.10" }).IsDone);
    }

    [Fact]
    public void The_check_follows_a_new_address_and_nothing_restarts()
    {
        var plan = Plan(s_same with { Address = "192.0.2.11" });

        Assert.Equal("http://192.0.2.11/up", plan.Members[^1].Parameters["url"]);
        Assert.Equal(["ip", "web-service", "mail-service", "shop-check"], plan.Members.Select(member => member.Id));
        Assert.Contains("Replace 192.0.2.10/24 by 192.0.2.11. Connections to the old address break.", Lines(plan));
        Assert.Contains("Nothing restarts.", Lines(plan));
        Assert.DoesNotContain("Remove the present check.", Lines(plan));
    }

    [Fact]
    public void The_plan_names_another_check() =>
        Assert.Contains("Remove the present check.", Lines(Plan(s_same with { Url = "http://192.0.2.10/other" })));

    [Fact]
    public void A_new_unit_takes_its_place_among_the_others() => Assert.Equal(
        ["ip", "web-service", "cache-service", "mail-service", "shop-check"],
        Plan(s_same with { Units = ["cache.service", "mail.service"] }).Members.Select(member => member.Id));

    [Fact]
    public void Only_named_parts_are_removed_and_an_anchor_replaces_the_address()
    {
        var plan = Plan(s_same with { Without = ["address", "check", "mail"] });

        Assert.Equal(["ip", "mail-service", "shop-check"], plan.Difference!.Removed.Select(member => member.Id));
        Assert.Equal(["shop-anchor"], plan.NewMembers.Select(member => member.Id));
    }

    [Fact]
    public void A_rollback_puts_a_removed_unit_back_with_its_constraints()
    {
        var order = XElement.Parse("""<rsc_order id="web-first" first="web-service" then="mail-service"/>""");
        _cib.Descendants("constraints").Single().Add(order);
        var wish = s_same with { Units = ["mail.service"], Without = ["web"] };
        var difference = Plan(wish).Difference!;
        var ids = difference.Present.Members.ConvertAll(member => member.Id);

        var begun = Group(_cib).BeginChange("n1", wish, difference.RemovedUnits).Cib;
        var withdrawn = Group(begun).Withdraw(difference.Present).Cib;
        var staged = Group(withdrawn).Reinstate("n1", difference.RemovedUnits).Cib;
        var ended = Group(staged).EndChange(ids).Cib;

        Assert.Empty(begun.Descendants("rsc_order"));
        Assert.Equal(["web.service"], PresentService.Find(begun, "shop", [])!.Excluded);
        var service = PresentService.Find(ended, "shop", [])!;
        Assert.Equal(ids, service.Members.Select(member => member.Id));
        Assert.Equal("web-service", service.CheckMember!.Meta("container"));
        Assert.Empty(service.Excluded);
        Assert.False(service.HasStage || service.IsUnfinished);
        Assert.Equal($"{order}", $"{Assert.Single(ended.Descendants("rsc_order"))}");

        // These edits ask nothing of the host.
        static ServiceGroup Group(XDocument cib) => new(context: null!, cib, "shop");
    }

    [Fact]
    public void The_plan_names_a_move() =>
        Assert.Contains("Move the service away from n1. This interrupts it.", Lines(Plan(s_same with { Nodes = ["n2"] })));

    [Fact]
    public void A_check_cannot_stay_without_its_address() => Assert.Equal(
        "protect-url-foreign", Assert.Throws<CommandFailure>(() => Plan(s_same with { Without = ["address"] })).Reports[0].Code);

    [Fact]
    public void A_held_unit_is_never_a_path() =>
        Assert.Equal(["job.service"], Mainstay.Cib.ProtectedUnits.Split("../../etc/shadow job.service /etc/passwd .. --all"));

    private IEnumerable<string> Lines(ProtectionPlan plan) => plan.Describe(_cib).Select(line => line.Text);

    private ProtectionPlan Plan(ProtectionWish given)
    {
        var present = PresentService.Find(_cib, name: null, given.Units)!;
        var wish = present.Complete(given);
        wish.CheckAim();
        return new ProtectionPlanner(this, wish, [Host("n1", runs: true), Host("n2", runs: false)], ownNode: "n1")
        {
            Present = present,
            Place = "n1",
        }.Plan(_cib);

        ServiceHost Host(string name, bool runs) => new(name, new ServiceSurvey(
            [.. wish.Units.Select(unit => new UnitFacts(unit, "loaded", runs, false, runs, false, false, 90, 90, []))],
            AddressUse.Free,
            Disk: null,
            MountUse.None));
    }
}

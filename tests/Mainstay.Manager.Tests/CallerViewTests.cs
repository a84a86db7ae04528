using Mainstay.Cib;
using Mainstay.Client;
using Mainstay.Manager.Api;
using Mainstay.Manager.Core;
using Mainstay.Reports;

namespace Mainstay.Manager.Tests;

/// <summary>The run-time state as users with limited rights see it.</summary>
public sealed class CallerViewTests
{
    private const string Configuration = """
        <cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-4.0">
          <configuration>
            <crm_config><cluster_property_set id="o"><nvpair id="o1" name="enable-acl" value="true"/></cluster_property_set></crm_config>
            <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
            <resources>
              <primitive id="open" class="stonith" type="fence_a"/>
              <primitive id="hidden" class="stonith" type="fence_b"/>
            </resources>
            <constraints/>
            <acls>
              <acl_target id="joe"><role id="r"/></acl_target>
              <acl_role id="r">
                <acl_permission id="r1" kind="read" xpath="/cib"/>
                <acl_permission id="r2" kind="deny" xpath="//node[@uname='n2']"/>
                <acl_permission id="r3" kind="deny" xpath="//primitive[@id='hidden']"/>
              </acl_role>
            </acls>
          </configuration>
          <status/>
        </cib>
        """;

    private static CoreStatus Seen(bool isPrivileged, string plannedOn)
    {
        var status = new CoreStatus(ReplicaMode.Member, "n1", true, 2, 2, 2, "0.1.0", null, [], 1, IsIdle: true, [])
        {
            FencingTroubles =
            [
                new FencingTrouble("n1", "reboot", 1, "open says no", null, ["open"]),
                new FencingTrouble("n1", "off", 1, "hidden says no", null, ["open", "hidden"]),
                new FencingTrouble("n2", "reboot", 1, "open says no", null, ["open"]),
            ],
            PlanningTrouble = new PlanningTrouble(plannedOn, 1, 0, "a defect"),
            Waits =
            [
                new WaitView("start", "open", "n1", Message.Of("wait-fencing", $"the fencing of {"n1":node} has not ended")),
                new WaitView("stop", "open", "n1", Message.Of("wait-fencing", $"the fencing of {"n2":node} has not ended")),
                new WaitView("probe", "open", "n1", Message.Of("wait-machine", $"{"hidden":resource} is busy")),
                new WaitView("start", "hidden", "n1", Message.Of("wait-next-plan", "soon")),
                new WaitView("fence", Resource: null, "n2", Message.Of("wait-next-plan", "soon")),
            ],
        };
        return new CallerView(CibDocument.Parse(Configuration).Document!, new ApiCaller("joe", [], isPrivileged)).Filter(status);
    }

    [Fact]
    public void What_fails_is_told_without_nodes_and_devices_that_are_denied()
    {
        Assert.Equal(
            ["n1 reboot: open says no", "n1 off: the access control lists do not let you read the reason"],
            Seen(isPrivileged: false, "n1").FencingTroubles.Select(trouble => $"{trouble.Target} {trouble.Action}: {trouble.Reason}"));
        Assert.NotNull(Seen(isPrivileged: false, "n1").PlanningTrouble);
        Assert.Null(Seen(isPrivileged: false, "n2").PlanningTrouble);
        Assert.Equal(3, Seen(isPrivileged: true, "n2").FencingTroubles.Count);
    }

    [Fact]
    public void Waits_are_told_without_nodes_and_resources_that_are_denied()
    {
        Assert.Equal(
            ["start open wait-fencing", "stop open fence-reason-hidden", "probe open fence-reason-hidden"],
            Seen(isPrivileged: false, "n1").Waits.Select(wait => $"{wait.Operation} {wait.Resource} {wait.Reason.Code}"));
        Assert.Equal(5, Seen(isPrivileged: true, "n1").Waits.Count);
    }

    [Theory]
    [InlineData("transition", "7", "event-transition-hidden")]
    [InlineData("fencing", null, "event-fencing-hidden")]
    [InlineData("attribute", "hidden", "event-attribute-hidden")]
    public void An_event_loses_its_arguments_together_with_its_text(string kind, string? subject, string code)
    {
        var detail = Message.Of("event-test", $"{"hidden":device} says no");
        var shown = Limited().Filter(new ManagerEvent(kind, 0, detail.Text, "n1", subject) { Detail = detail })!;
        Assert.Equal(code, shown.Detail?.Code);
        Assert.DoesNotContain("hidden", shown.Detail!.Arguments.Select(argument => argument.Value));
        Assert.Equal(shown.Text, shown.Detail.Text);
    }

    [Fact]
    public void A_failed_fencing_does_not_name_a_denied_device_in_its_typed_reason()
    {
        var reason = Message.Of("fence-reason-test", $"{"hidden":device} says no");
        var entry = new FencingEntry { Target = "n1", Device = "hidden", Reason = reason.Text, ReasonDetail = reason };
        Assert.Null(Limited().Filter(entry)!.ReasonDetail);
        var trouble = Seen(isPrivileged: false, "n1").FencingTroubles[1];
        Assert.Equal("fence-reason-hidden", trouble.ReasonDetail?.Code);
    }

    private static CallerView Limited() =>
        new(CibDocument.Parse(Configuration).Document!, new ApiCaller("joe", [], false));
}

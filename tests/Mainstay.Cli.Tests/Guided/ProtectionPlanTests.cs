using System.Xml.Linq;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Protection;

namespace Mainstay.Cli.Tests.Guided;

/// <summary>What <c>protect</c> decides from the reports of the nodes.</summary>
public sealed class ProtectionPlanTests : IReportReceiver
{
    private static readonly UnitFacts s_stopped = new("web.service", "loaded", false, IsEnabled: true, false, false, false, 90, 90, []);
    private static readonly UnitFacts s_running = s_stopped with { IsActive = true };
    private static readonly ServiceSurvey s_idle = new([s_stopped], AddressUse.Free, new("ext4", "one"), MountUse.None);
    private static readonly ServiceSurvey s_serving = s_idle with { Units = [s_running] };
    private static readonly ProtectionWish s_wish = new(["web"]) { Address = "192.0.2.10" };
    private static readonly ProtectionWish s_withDisk = s_wish with { Disk = new("/dev/sdb", "/srv/web", Type: null) };

    private string _resources = "";
    private string _constraints = "";
    private List<Report>? _warnings;
    private ServiceUnits _found = ServiceUnits.None;

    bool IReportReceiver.IsForced => true;

    void IReportReceiver.Emit(Report report)
    {
        if (_warnings is null) Assert.Fail($"unexpected: {report}");
        _warnings.Add(report);
    }

    [Fact]
    public void The_only_running_copy_is_adopted_wherever_the_command_runs()
    {
        var plan = Plan(s_wish, s_idle, s_serving);

        Assert.Equal("n2", plan.Home?.Name);
        Assert.Empty(plan.Changes(UnitChange.Stop));
        Assert.Equal([("n1", "web.service"), ("n2", "web.service")], plan.Changes(UnitChange.Disable));
        Assert.Equal([("n2", "web.service")], plan.Changes(UnitChange.AddDropIn));
    }

    [Fact]
    public void Of_several_copies_the_one_with_the_data_stays()
    {
        var plan = Plan(s_withDisk, s_serving, s_serving with { Mount = MountUse.Wanted });

        Assert.Equal([("n1", "web.service")], plan.Changes(UnitChange.Stop));
        Assert.Equal(["web-address", "web-files", "web-service"], plan.Members.Select(member => member.Id));
        Assert.Equal("ext4", plan.Members[1].Parameters["fstype"]);
    }

    [Fact]
    public void A_repetition_stops_a_second_copy_only_if_it_knows_that_of_the_cluster()
    {
        _resources = """
            <group id="web"><primitive id="web-anchor" type="Dummy"/><primitive id="web-service" class="systemd" type="web"/></group>
            """;
        var wish = s_wish with { Address = null };
        var ofCluster = s_idle with { Units = [s_running with { HasDropIn = true }] };

        Assert.Equal([("n1", "web.service")], Plan(wish, s_serving, ofCluster).Changes(UnitChange.Stop));
        Assert.Empty(Plan(wish, s_serving, s_serving).Changes(UnitChange.Stop));
        Assert.Empty(Plan(wish, ofCluster, ofCluster).Changes(UnitChange.Stop));
    }

    [Fact]
    public void A_service_without_an_address_gets_an_anchor_before_its_units()
    {
        var plan = Plan(s_wish with { Address = null, Url = "http://localhost/" }, s_serving, s_idle);

        Assert.Equal(["web-anchor", "web-service", "web-check"], plan.Members.Select(member => member.Id));
    }

    [Fact]
    public void A_repetition_on_another_node_keeps_the_copy_at_the_anchor()
    {
        _resources = """<group id="web"><primitive id="web-anchor" type="Dummy"/></group>""";
        _constraints = """<rsc_location id="web-being-adopted"><rule><expression value="n2"/></rule></rsc_location>""";

        Assert.Equal("n2", Plan(s_wish with { Address = null }, s_serving, s_serving).Home?.Name);
    }

    [Fact]
    public void Copies_on_other_nodes_need_a_choice() => AssertRefused("protect-runs-twice", s_wish, s_idle, s_serving, s_serving);

    [Fact]
    public void Local_disks_of_the_same_name_are_refused() =>
        AssertRefused("protect-disk-differs", s_withDisk, s_idle, s_idle with { Disk = new("ext4", "another") });

    [Fact]
    public void A_disk_that_is_mounted_elsewhere_is_refused() =>
        AssertRefused("protect-disk-mounted", s_withDisk, s_idle, s_idle with { Mount = MountUse.Other });

    [Fact]
    public void No_disk_is_mounted_over_the_files_of_a_running_service() =>
        AssertRefused("protect-disk-hides-data", s_withDisk, s_serving, s_idle);

    [Fact]
    public void The_own_address_of_a_host_is_not_taken_over() =>
        AssertRefused("protect-address-taken", s_wish, s_serving with { Address = AddressUse.Own }, s_idle);

    [Fact]
    public void A_socket_that_could_start_a_second_copy_is_refused() =>
        AssertRefused("protect-unit-triggered", s_wish, s_serving, s_idle with { Units = [s_stopped with { Triggers = ["web.socket"] }] });

    [Fact]
    public void A_running_unit_is_not_put_behind_a_stopped_one() =>
        AssertRefused("protect-partly-running", s_wish, s_idle with { Units = [s_stopped with { Name = "cache.service" }, s_running] });

    [Theory]
    [InlineData("<primitive id='old' class='ocf' provider='heartbeat' type='web'/>", "protect-other-resource")]
    [InlineData("<primitive id='old' class='service' type='web.service'/>", "protect-other-resource")]
    [InlineData("<group id='web'><primitive id='web-service' class='systemd' type='web'/></group>", "protect-exists")]
    public void A_service_that_the_cluster_has_in_another_form_is_refused(string resources, string code)
    {
        _resources = resources;

        AssertRefused(code, s_wish, s_serving, s_idle);
    }

    [Theory]
    [InlineData("5s", "200s")]
    [InlineData("4min 30s", "560s")]
    [InlineData("1h 500ms", "7222s")]
    [InlineData("infinity", "1800s")]
    public void A_stop_gets_more_time_than_systemd_gives_it_on_any_node(string limit, string timeout)
    {
        var plan = Plan(s_wish, s_idle, s_idle with { Units = [s_stopped with { StopSeconds = HostUnit.SecondsOf(limit) }] });

        Assert.Equal(timeout, plan.Members[1].Operations.Single(operation => operation.Name == "stop").Options["timeout"]);
    }

    [Theory]
    [InlineData("web*", null, "unit-name-invalid")]
    [InlineData("--now", null, "unit-name-invalid")]
    [InlineData("../web", null, "unit-name-invalid")]
    [InlineData("192.0.2.10", null, "protect-address-as-unit")]
    [InlineData("getty@", null, "unit-name-invalid")]
    [InlineData("web", "localhost:80", "check-url-invalid")]
    [InlineData("web", "http://ann:secret@localhost/", "check-url-invalid")]
    [InlineData("web", "tcp://localhost", "check-url-invalid")]
    [InlineData("web", "command: ", "check-url-invalid")]
    [InlineData("web", "command:true\nfalse", "check-url-invalid")]
    [InlineData("web", "tls://192.0.2.1:443", "protect-url-foreign")]
    [InlineData("web", "http://192.0.2.1/", "protect-url-foreign")]
    public void Wrong_words_are_refused_before_a_host_is_asked(string unit, string? url, string code)
    {
        var wish = s_wish with { Units = [unit], Url = url };

        Assert.Equal(code, Assert.Single(Assert.Throws<CommandFailure>(wish.Check).Reports).Code);
    }

    [Fact]
    public void Cron_gets_the_advice_to_use_a_timer()
    {
        var cron = s_idle with { Units = [s_running with { Name = "cron.service" }] };
        _warnings = [];

        Plan(s_wish with { Units = ["cron"] }, cron, cron);

        Assert.Equal("protect-unit-scheduler", Assert.Single(_warnings).Code);
    }

    [Fact]
    public void Found_units_bring_warnings_and_do_not_choose_the_node()
    {
        var worker = s_running with { Name = "worker.service", Triggers = ["other.socket"] };
        _found = ServiceUnits.None with { Unnamed = [worker.Name], Unwatched = [new("extra.service", ["n1"])] };
        _warnings = [];

        var plan = Plan(s_wish, s_idle with { Units = [s_stopped, worker] }, s_idle with { Units = [s_running, worker] });

        Assert.Equal("n2", plan.Home?.Name);
        Assert.Equal(["protect-found-missing", "protect-unit-triggered"], _warnings.Select(warning => warning.Code));
    }

    private ProtectionPlan Plan(ProtectionWish wish, params ServiceSurvey[] surveys)
    {
        var hosts = surveys.Select((survey, index) => new ServiceHost($"n{index + 1}", survey));
        var cib = XDocument.Parse(
            $"<cib><configuration><resources>{_resources}</resources><constraints>{_constraints}</constraints></configuration></cib>");
        return new ProtectionPlanner(this, wish, [.. hosts], ownNode: "n1") { Found = _found }.Plan(cib);
    }

    private void AssertRefused(string code, ProtectionWish wish, params ServiceSurvey[] surveys) =>
        Assert.Equal(code, Assert.Single(Assert.Throws<CommandFailure>(() => Plan(wish, surveys)).Reports).Code);
}

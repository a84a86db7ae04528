using Mainstay.Hosts.Setup;
using Mainstay.Operations.Protection;

namespace Mainstay.Cli.Tests.Guided;

/// <summary>Which units <c>protect</c> takes for a part of a service.</summary>
public sealed class UnitFamilyTests
{
    private const string Wrapper = "Type=oneshot;RemainAfterExit=yes";

    private readonly Dictionary<string, string> _units = [];
    private readonly List<string> _onStandby = [];
    private readonly Dictionary<string, string> _loadStatesOnStandby = [];

    [Fact]
    public void The_instances_behind_a_wrapper_become_members()
    {
        _units["vpn.service"] = $"{Wrapper};Wants=vpn@a.service network-online.target;ConsistsOf=vpn@a.service vpn@b.service vpn@c.service";
        _units["vpn@a.service"] = "PartOf=vpn.service";
        _units["vpn@b.service"] = "PartOf=vpn.service;WantedBy=multi-user.target";
        _units["vpn@c.service"] = "PartOf=vpn.service;ActiveState=inactive";

        Assert.Equal(["vpn.service", "vpn@a.service", "vpn@b.service"], Select("vpn.service").Members);
    }

    [Theory]
    [InlineData("shop.target", "WantedBy=multi-user.target", false)]
    [InlineData("shop.target", "RequiredBy=wiki.service", false)]
    [InlineData("shop.target", "TriggeredBy=db.socket", false)]
    [InlineData("shop.target", "", true)]
    [InlineData("shop.service", "", false)]
    public void A_unit_with_another_use_stays_outside(string holder, string database, bool runsOnStandby)
    {
        _units[holder] = $"{Wrapper};Wants=shop-web.service;Requires=db.service;After=db.service shop-web.service";
        _units["shop-web.service"] = $"WantedBy={holder}";
        _units["db.service"] = database;
        if (runsOnStandby) _onStandby.Add("db.service");

        var units = Select(holder);

        Assert.Equal([holder, "shop-web.service"], units.Members);
        Assert.Equal(["db.service"], units.Shared);
        Assert.Empty(units.Jobs);
    }

    [Theory]
    [InlineData("not-found")]
    [InlineData("masked")]
    public void A_worker_that_a_standby_cannot_load_is_held_without_a_monitor(string state)
    {
        _units["vpn.service"] = $"{Wrapper};Wants=vpn@a.service vpn@b.service";
        _units["vpn@a.service"] = _units["vpn@b.service"] = "PartOf=vpn.service";
        _loadStatesOnStandby["vpn@a.service"] = state;

        var units = Select("vpn.service");

        Assert.Equal(["vpn.service", "vpn@b.service"], units.Members);
        Assert.Equal(["vpn@b.service"], units.Unnamed);
        Assert.Equal(["vpn@a.service"], units.Jobs);
        Assert.Equal(["n2"], Assert.Single(units.Unwatched).LackingNodes);
    }

    [Fact]
    public void A_worker_that_runs_without_its_wrapper_is_not_restarted_for_a_monitor()
    {
        _units["vpn.service"] = $"{Wrapper};ActiveState=inactive;Wants=vpn@a.service";
        _units["vpn@a.service"] = "PartOf=vpn.service";

        var units = Select("vpn.service");

        Assert.Equal(["vpn.service"], units.Members);
        Assert.Empty(Assert.Single(units.Unwatched).LackingNodes);
    }

    [Fact]
    public void A_daemon_holds_nothing_that_it_only_wants()
    {
        _units["web.service"] = "Wants=web-cache.service";
        _units["web-cache.service"] = "WantedBy=web.service";

        Assert.Empty(Select("web.service").Held);
    }

    [Fact]
    public void A_required_worker_starts_before_its_target_and_a_step_that_ends_gets_no_monitor()
    {
        _units["shop.target"] = "Requires=shop-web.service;Wants=shop-setup.service shop-optional.service";
        _units["shop-web.service"] = "";
        _units["shop-setup.service"] = Wrapper;
        _units["shop-optional.service"] = "ActiveState=inactive";

        var units = Select("shop.target");

        Assert.Equal(["shop-web.service", "shop.target"], units.Members);
        Assert.Equal(["shop-optional.service", "shop-setup.service"], units.Jobs);
    }

    [Theory]
    [InlineData("bill.timer", "oneshot")]
    [InlineData("bill.service", "oneshot")]
    [InlineData("bill.service", "simple")]
    public void A_job_is_left_to_all_its_triggers(string named, string type)
    {
        _units["bill.timer"] = _units["bill.path"] = "Triggers=bill.service";
        _units["bill.service"] = $"Type={type};ActiveState=inactive;TriggeredBy=bill.timer bill.path";

        var units = Select(named);

        Assert.Equal(["bill.timer", "bill.path"], units.Members);
        Assert.Equal(["bill.service"], units.Jobs);
    }

    [Fact]
    public void A_socket_comes_before_its_service_and_alone_leaves_it_idle()
    {
        _units["web.socket"] = "Triggers=web.service";
        _units["web.service"] = "TriggeredBy=web.socket";

        Assert.Equal(["web.socket", "web.service"], Select("web.service").Members);
        Assert.Equal(["web.service"], Select("web.socket").Jobs);
    }

    [Fact]
    public void A_skipped_unit_behind_another_skipped_one_gets_no_monitor()
    {
        _units["nfs-server.service"] = $"{Wrapper};Wants=auth-rpcgss-module.service";
        _units["auth-rpcgss-module.service"] = $"{Wrapper};Wants=rpc-gssd.service;WantedBy=nfs-server.service;ActiveState=inactive";
        _units["rpc-gssd.service"] = "Type=forking;WantedBy=auth-rpcgss-module.service;ActiveState=inactive";

        var units = Select("nfs-server.service");

        Assert.Equal(["nfs-server.service"], units.Members);
        Assert.Contains("rpc-gssd.service", units.Jobs);
    }

    [Fact]
    public void A_name_with_a_backslash_is_read_without_its_quotes() =>
        Assert.Equal([@"a@b\x2dc.service", "d.service"], new ShownUnit(@"Wants=""a@b\\x2dc.service"" d.service").Units("Wants"));

    private ShownUnit Show(string name) => new(
        $"{_units.GetValueOrDefault(name, "ActiveState=inactive")};Id={name};LoadState=loaded;ActiveState=active".Replace(';', '\n'));

    private ServiceUnits Select(string named) => new UnitSelection(["n1", "n2"], Describe, leftOut: [], present: []).Of([named]);

    private UnitFacts[] Describe(string name)
    {
        var unit = Show(name);
        List<string> triggers = [.. unit.Units("TriggeredBy").Where(trigger => Show(trigger).IsActive)];
        var (isOneShot, remains) = (unit["Type"] == "oneshot", unit["RemainAfterExit"] == "yes");
        var facts = new UnitFacts(name, "loaded", unit.IsActive, false, false, isOneShot, remains, 90, 90, triggers)
        {
            Holds = new UnitFamily(Show).Behind(unit),
        };
        var loadState = _loadStatesOnStandby.GetValueOrDefault(name, "loaded");
        return [facts, facts with { IsActive = _onStandby.Contains(name), LoadState = loadState }];
    }
}

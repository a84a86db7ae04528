using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cli.Tests.Api;
using Mainstay.Cli.Tests.ClusterTools;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Records;

namespace Mainstay.Cli.Tests.References;

/// <summary>A command changes the value that is in effect, wherever it stands, or says which one still wins.</summary>
public sealed class ValueInEffectTests : IDisposable
{
    private const string Values = "instance_attributes";
    private const string Meta = "meta_attributes";
    private const string Capacity = "utilization";
    private const string Properties = "cluster_property_set";

    private readonly ApiConsole _api = new();

    private XDocument Cib => XDocument.Load(_api.CibPath);

    public void Dispose() => _api.Dispose();

    // The last column lists the results that are right, where a dash stands for no value.
    [Theory]
    [InlineData("node standby n2", "2", Values, "standby=off", "on")]
    [InlineData("node unstandby n2", "2", Values, "standby=on", "- off")]
    [InlineData("node maintenance n2", "2", Values, "maintenance=false", "on")]
    [InlineData("node unmaintenance n2", "2", Values, "maintenance=on", "- false")]
    [InlineData("node attribute n2 site=b", "2", Values, "site=a", "b")]
    [InlineData("node attribute n2 site=", "2", Values, "site=a", "-")]
    [InlineData("node utilization n2 cpu=2", "2", Capacity, "cpu=1", "2")]
    [InlineData("node utilization n2 cpu=", "2", Capacity, "cpu=1", "-")]
    [InlineData("property set batch-limit=2", "crm_config", Properties, "batch-limit=1", "2")]
    [InlineData("property unset batch-limit", "crm_config", Properties, "batch-limit=1", "-")]
    [InlineData("acl disable", "crm_config", Properties, "enable-acl=true", "false")]
    [InlineData("resource enable r", "r", Meta, "target-role=Stopped", "- Started")]
    [InlineData("resource enable label", "r", Meta, "target-role=Stopped", "- Started")]
    [InlineData("resource enable c", "c", Meta, "target-role=Stopped", "- Started")]
    [InlineData("resource disable r", "r", Meta, "target-role=Started", "Stopped")]
    [InlineData("resource disable c", "c", Meta, "target-role=Started", "Stopped")]
    [InlineData("resource manage c", "c", Meta, "is-managed=false", "- true")]
    [InlineData("resource unmanage c", "c", Meta, "is-managed=true", "false")]
    [InlineData("resource meta c maintenance=true", "c", Meta, "maintenance=false", "true")]
    [InlineData("resource meta c priority=2", "c", Meta, "priority=1", "2")]
    [InlineData("resource meta r priority=", "r", Meta, "priority=1", "-")]
    [InlineData("resource update r state=/b", "r", Values, "state=/a", "/b")]
    [InlineData("resource update r state=", "r", Values, "state=/a", "-")]
    [InlineData("resource utilization r cpu=2", "r", Capacity, "cpu=1", "2")]
    [InlineData("stonith update power ip=b", "power", Values, "ip=a", "b")]
    [InlineData("stonith enable power", "power", Meta, "target-role=Stopped", "- Started")]
    [InlineData("resource defaults set update winner meta priority=2", "rsc_defaults", Meta, "priority=1", "2")]
    [InlineData("crm node standby n2", "2", Values, "standby=off", "on")]
    [InlineData("crm node online n2", "2", Values, "standby=on", "- off")]
    [InlineData("crm node maintenance n2", "2", Values, "maintenance=false", "true")]
    [InlineData("crm node ready n2", "2", Values, "maintenance=on", "off")]
    [InlineData("crm node attribute n2 set site b", "2", Values, "site=a", "b")]
    [InlineData("crm node attribute n2 delete site", "2", Values, "site=a", "-")]
    [InlineData("crm node utilization n2 set cpu 2", "2", Capacity, "cpu=1", "2")]
    [InlineData("crm resource start r", "r", Meta, "target-role=Stopped", "Started")]
    [InlineData("crm --force resource stop c", "c", Meta, "target-role=Started", "Stopped")]
    [InlineData("crm resource manage r", "r", Meta, "is-managed=false", "true")]
    [InlineData("crm resource maintenance r off", "r", Meta, "maintenance=true", "false")]
    [InlineData("crm resource param r set state /b", "r", Values, "state=/a", "/b")]
    [InlineData("crm resource meta r delete priority", "r", Meta, "priority=1", "-")]
    [InlineData("crm maintenance off", "crm_config", Properties, "maintenance-mode=true", "false")]
    [InlineData("crm configure set r.state /b", "r", Values, "state=/a", "/b")]
    [InlineData("crm configure node n2 attributes site=b", "2", Values, "site=a", "b")]
    [InlineData("crm configure property batch-limit=2", "crm_config", Properties, "batch-limit=1", "2")]
    [InlineData("crm configure rsc_defaults priority=2", "rsc_defaults", Meta, "priority=1", "2")]
    [InlineData("crm configure op_defaults timeout=40", "op_defaults", Meta, "timeout=30", "40")]
    [InlineData("crm_standby -N n2 -v off", "2", Values, "standby=on", "off")]
    [InlineData("crm_standby -N n2 -D", "2", Values, "standby=on", "-")]
    [InlineData("crm_resource -r r -p state -v /b", "r", Values, "state=/a", "/b")]
    [InlineData("crm_resource -r r -d state", "r", Values, "state=/a", "-")]
    [InlineData("crm_resource -r c -m -p target-role -v Stopped", "c", Meta, "target-role=Started", "Stopped")]
    [InlineData("apply node n2 attributes site=b", "2", Values, "site=a", "b")]
    [InlineData("apply rsc_defaults priority=2", "rsc_defaults", Meta, "priority=1", "2")]
    [InlineData("PUT nodes/n2/attributes/site b", "2", Values, "site=a", "b")]
    [InlineData("PUT properties/batch-limit 2", "crm_config", Properties, "batch-limit=1", "2")]
    [InlineData("PUT resource-defaults/priority 2", "rsc_defaults", Meta, "priority=1", "2")]
    [InlineData("DELETE nodes/n2/attributes/site", "2", Values, "site=a", "-")]
    [InlineData("DELETE operation-defaults/timeout", "op_defaults", Meta, "timeout=30", "-")]
    public void A_command_changes_the_value_in_effect_or_names_it(string command, string owner, string kind, string setting, string results)
    {
        var (name, old) = (setting.Split('=')[0], setting.Split('=')[1]);
        var layouts = new ValueLayouts(owner, kind, name, old);
        var plain = layouts.Plain().Select(layout => (layout.Name, layout.Cib, IsPlain: true));
        var problems = new List<string>();
        foreach (var (layout, cib, isPlain) in plain.Concat(layouts.Guarded().Select(layout => (layout.Name, layout.Cib, false))))
        {
            Assert.Equal(old, layouts.InEffect(cib));
            cib.Save(_api.CibPath);

            var said = Run(command);

            var result = layouts.InEffect(Cib) ?? "-";
            var namesWinner = said.Contains($"{setting}' still applies", StringComparison.Ordinal)
                || said.Contains($"takes '{name}' from", StringComparison.Ordinal)
                || said.Contains(ApiCodes.NotFound, StringComparison.Ordinal);
            var isRight = results.Split(' ').Contains(result) ? !namesWinner : namesWinner && !isPlain;
            var keepsNeighbour = layouts.OfNeighbour(cib) == layouts.OfNeighbour(Cib);
            if (!isRight || !keepsNeighbour) problems.Add($"{layout}: the value is {result}, and the command said: {said}");
        }

        Assert.True(problems.Count == 0, string.Join('\n', problems));
    }

    [Theory]
    [InlineData("node unstandby n2", "2", Values, "standby", "on")]
    [InlineData("crm node online n2", "2", Values, "standby", "on")]
    [InlineData("resource enable r", "r", Meta, "target-role", "Stopped")]
    [InlineData("crm resource manage r", "r", Meta, "is-managed", "false")]
    public void A_release_fails_while_a_rule_holds_its_object_back(string command, string owner, string kind, string name, string hold)
    {
        var layouts = new ValueLayouts(owner, kind, name, hold);
        layouts.Layout("", (owner, layouts.Set("own", 1) + layouts.Set("window", 1, rule: "gt"))).Cib.Save(_api.CibPath);

        Assert.Equal(1, _api.Run(command.Split(' ')));

        Assert.Contains("under the rule of the set 'window'", _api.Error);
        Assert.Contains("mainstay crm configure edit", _api.Error);
        Assert.Equal(["window-0"], Cib.Descendants("nvpair").Where(pair => (string?)pair.Attribute("value") == hold).Select(IdOf));
    }

    [Fact]
    public void A_rule_that_does_not_hold_is_no_obstacle()
    {
        var layouts = new ValueLayouts("2", Values, "standby", "on");
        layouts.Layout("", ("2", layouts.Set("window", 1, rule: "lt") + layouts.Set("own", 1))).Cib.Save(_api.CibPath);

        _api.Do("node", "unstandby", "n2");

        Assert.Equal("", _api.Error);
        Assert.Equal(["window-0"], Cib.Descendants("nvpair").Select(IdOf));
    }

    [Theory]
    [InlineData("resource enable r", "target-role", "Stopped", "Started")]
    [InlineData("resource manage r", "is-managed", "false", "true")]
    public void A_release_overrides_the_defaults_for_its_resource(string command, string name, string hold, string release)
    {
        var layouts = new ValueLayouts("r", Meta, name, hold);
        layouts.Layout("", ("rsc_defaults", layouts.Set("all", 1))).Cib.Save(_api.CibPath);

        _api.Do(command.Split(' '));

        Assert.Equal((release, hold), (layouts.InEffect(Cib), layouts.OfNeighbour(Cib)));
    }

    [Fact]
    public void A_release_names_another_setting_that_has_the_same_effect()
    {
        _api.Do("resource", "meta", "g", "maintenance=true");
        _api.Do("resource", "manage", "a");
        Assert.Contains("mainstay resource meta g maintenance=", _api.Error);
    }

    [Fact]
    public void A_group_that_is_disabled_and_enabled_takes_a_started_member_along()
    {
        _api.Do("crm", "resource", "start", "a");

        _api.Do("resource", "disable", "g");
        Assert.Equal(["g"], Cib.Descendants("nvpair").Where(IsRole).Select(pair => IdOf(pair.Parent!.Parent!)));
        _api.Do("resource", "enable", "g");
        Assert.DoesNotContain(Cib.Descendants("nvpair"), IsRole);

        static bool IsRole(XElement pair) => (string?)pair.Attribute("name") == "target-role";
    }

    [Fact]
    public void Routines_and_removals_reach_the_value_in_effect()
    {
        var standby = new ValueLayouts("2", Values, "standby", "off");
        foreach (var (_, cib) in standby.Plain().Concat(standby.Guarded()))
        {
            RoutineEdits.SetAttribute(cib, "n2", "standby", "on");
            Assert.Equal("on", standby.InEffect(cib));
            RoutineEdits.SetAttribute(cib, "n2", "standby", "");
            Assert.NotEqual("on", standby.InEffect(cib));
        }

        var role = new ValueLayouts("c", Meta, "target-role", "Started");
        Assert.All(
            role.Plain().Concat(role.Guarded()),
            layout => Assert.Equal("Stopped", role.InEffect(StopBeforeRemoval.Disabled(layout.Cib, ["c"]))));
    }

    [Theory]
    [InlineData("pcs node unstandby n2")]
    [InlineData("crm node online n2")]
    public void The_manager_is_told_to_end_a_transient_standby(string command)
    {
        var cib = new ValueLayouts("2", Values, "standby", "on").Transient().Cib;
        using var manager = new FakeManager().Answer("GET /v1/cib", cib.ToString()).Answer("POST /v1/attributes", "{}");
        var run = ToolRun.OnSocket(manager.SocketPath);

        Assert.Equal(0, run.Run(command.Split(' ')[0], command.Split(' ')[1..]));

        var request = Assert.Single(manager.Requests, sent => !sent.StartsWith("GET ", StringComparison.Ordinal));
        Assert.Contains("\"name\":\"standby\"", request);
        Assert.Contains("\"node\":\"n2\"", request);
    }

    [Fact]
    public void A_task_of_the_API_ends_a_transient_standby_but_not_on_trial()
    {
        var layouts = new ValueLayouts("2", Values, "standby", "on");
        layouts.Transient().Cib.Save(_api.CibPath);
        var change = new ChangeRequest { Steps = [ChangeStep.Of("node unstandby", "n2")], Version = "*" };

        Assert.Contains("cannot be rolled back", Assert.Throws<ApiException>(() => _api.Start(change with { TakeBackAfter = 60 })).Message);
        _api.Start(change);

        Assert.Null(layouts.InEffect(Cib));
    }

    [Fact]
    public void The_value_that_wins_is_masked_if_it_is_a_secret()
    {
        var layouts = new ValueLayouts("power", Values, "password", "s3cret");
        layouts.Layout("", ("power", layouts.Set("window", 1, rule: "gt"))).Cib.Save(_api.CibPath);

        _api.Do("stonith", "update", "power", "password=other", "--force");

        Assert.Contains("'password=******' still applies", _api.Error);
    }

    private static string IdOf(XElement element) => (string)element.Attribute("id")!;

    /// <summary>Runs a command or a request, and returns what it has said.</summary>
    private string Run(string command)
    {
        var words = command.Split(' ');
        if (words[0] is not ("PUT" or "DELETE"))
        {
            _api.Run(words[0] == "apply" ? ["apply", "--force", _api.Write(System.Text.Encoding.UTF8.GetBytes(command[6..]))] : words);
            return _api.Error + _api.Output;
        }

        try
        {
            var result = words is [_, var path, var value] ? _api.Put(path, $"{{'value':'{value}'}}") : _api.Delete(words[1]);
            return string.Join('\n', result.Reports.Select(report => report.Message));
        }
        catch (ApiException refusal)
        {
            return $"{refusal.Problem.Code}: {refusal.Message}";
        }
    }
}

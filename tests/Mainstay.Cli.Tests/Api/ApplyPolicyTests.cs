using System.Text;

namespace Mainstay.Cli.Tests.Api;

/// <summary>What <c>mainstay apply</c> accepts, warns of, and takes only by force.</summary>
public sealed class ApplyPolicyTests : IDisposable
{
    private readonly ApiConsole _api = new() { Agents = new CountingAgents() };

    public void Dispose() => _api.Dispose();

    [Fact]
    public void The_preferences_of_crm_override_no_check()
    {
        var folder = Directory.CreateDirectory(Path.Combine(_api.Variable("HOME")!, ".config", "crm"));
        File.WriteAllText(Path.Combine(folder.FullName, "crm.conf"), "[core]\nforce = yes\n");

        Assert.Equal(1, Apply("location l g rule 5: date spec hours=22-6"));
        Assert.Contains("does not wrap around", _api.Error);
    }

    [Theory]
    [InlineData("location l g rule 5: date spec hours=9-24", "within 0-23")]
    [InlineData("primitive x Dummy op start timeout=30s op start timeout=40s", "only the first one counts")]
    [InlineData(
        "primitive x ocf:pacemaker:Stateful op monitor role=Promoted op monitor role=Unpromoted\nms c x",
        "only the first one counts")]
    public void What_the_cluster_handles_is_a_warning(string text, string warning)
    {
        Assert.True(Apply(text) == 0, _api.Error);
        Assert.Contains(warning, _api.Error);
    }

    [Theory]
    [InlineData("location l g rule 5: date spec hours=22-6", "does not wrap around")]
    [InlineData("location l g rule 5: date gt 2026-02-30", "not an ISO 8601 date")]
    [InlineData("primitive x Dummy utilization memory=8589934592", "between -2147483648 and 2147483647")]
    [InlineData("primitive x Dummy utilization memory=4G", "must be integer")]
    [InlineData("primitive x Dummy op monitor interval=60s op monitor interval=1min", "neither of them runs")]
    [InlineData("primitive x Dummy op stop timeout=long", "not a valid value")]
    [InlineData("primitive x lsb:x\nclone c x meta globally-unique=true", "not compatible")]
    public void What_the_cluster_misreads_needs_force(string text, string problem)
    {
        Assert.Equal(1, Apply(text));
        Assert.Contains(problem, _api.Error);
        Assert.True(Apply(text, "--force") == 0, _api.Error);
        Assert.Contains(problem, _api.Error);
    }

    [Fact]
    public void A_fencing_level_may_name_the_watchdog()
    {
        Assert.True(Apply("fencing_topology n1: power watchdog") == 0, _api.Error);
        Assert.DoesNotContain("does not exist", _api.Error);
        _api.Do("pcs", "stonith", "level", "add", "2", "n2", "watchdog");
        _api.Do("pcs", "stonith", "level", "verify");
        _api.Do("pcs", "cluster", "verify");
    }

    [Theory]
    [InlineData(0x2028)]
    [InlineData(0x2029)]
    [InlineData(0x85)]
    public void A_separator_of_unicode_ends_no_line(int separator)
    {
        _api.Do("pcs", "resource", "update", "a", $"state=x{(char)separator}y");
        Assert.True(Apply(_api.Do("export"), "--prune") == 0, _api.Error);
        Assert.Equal("No change\n", _api.Output);
    }

    [Theory]
    [InlineData("primitive x IPaddr2 params ip", "ip cannot be empty")]
    [InlineData("rsc_template t ocf:heartbeat:Address params ip=a\nprimitive x @t\nprimitive y @t", "not unique")]
    [InlineData(
        "primitive x ocf:heartbeat:Address params $id=p ip=a\nprimitive y ocf:heartbeat:Address params $id-ref=p",
        "not unique")]
    public void A_slip_in_a_parameter_stops_apply_and_is_a_warning_of_crm(string text, string problem)
    {
        Assert.Equal(1, Apply(text));
        Assert.Contains(problem, _api.Error);

        // The schemas from 4.0 on forbid a parameter without a value.
        using var console = new Crm.CrmConsole("pacemaker-3.9") { Agents = _api.Agents };
        console.Do("crm configure load update -", text);
        Assert.Contains(problem, console.Error);
    }

    [Fact]
    public void A_new_member_of_a_promotable_group_is_checked()
    {
        const string Problem = "'promotable' is not compatible";
        Assert.Equal(0, Apply("primitive s ocf:pacemaker:Stateful\ngroup h s\nclone c h meta promotable=true"));
        Assert.Equal(1, Apply("primitive x Dummy\ngroup h s x"));
        Assert.Contains(Problem, _api.Error);

        _api.Do("pcs", "resource", "create", "x", "ocf:heartbeat:Dummy");
        _api.Do("pcs", "resource", "group", "add", "h", "x");
        Assert.Contains(Problem, _api.Error);
    }

    [Fact]
    public void Crm_names_every_resource_whose_agent_is_missing()
    {
        var file = _api.Write("primitive x Dumy\nprimitive y Dumy"u8.ToArray());
        Assert.Equal(1, _api.Run(["crm", "configure", "load", "update", file]));
        Assert.Contains("x: ocf:heartbeat:Dumy: no such resource agent", _api.Error);
        Assert.Contains("y: ocf:heartbeat:Dumy: no such resource agent", _api.Error);
    }

    private int Apply(string text, params string[] options) =>
        _api.Run(["apply", _api.Write(Encoding.UTF8.GetBytes(text)), .. options]);
}

namespace Mainstay.Cli.Tests.Crm;

/// <summary>The longer forms of crmsh's manual, and questions about objects that do not exist.</summary>
public sealed class LongerCrmFormTests : IDisposable
{
    private readonly CrmConsole _crm = new();

    public LongerCrmFormTests() => _crm.Do("crm configure primitive web Dummy");

    public void Dispose() => _crm.Dispose();

    [Theory]
    [InlineData("0 monitor 10", 2)]
    [InlineData("0 monitor", 1)]
    [InlineData("5 start", 7)]
    public void A_fail_count_is_set_for_one_operation(string words, int total)
    {
        foreach (var operation in (string[])["monitor_10000", "monitor_20000", "start_0"])
        {
            _crm.Do($"crm_attribute -N n1 -l reboot -n fail-count-web#{operation} -v 1");
        }

        _crm.Do($"crm resource failcount web set n1 {words}");
        Assert.EndsWith($"value={total}\n", _crm.Do("crm resource failcount web show n1"));
    }

    [Theory]
    [InlineData("resource failcount wbe show n1", 1)]
    [InlineData("resource failcount web show wbe", 1)]
    [InlineData("cibstatus op start web generic wbe", 1)]
    [InlineData("node show wbe", 0)]
    [InlineData("configure show related:wbe", 0)]
    public void An_unknown_name_is_reported(string command, int status)
    {
        Assert.Equal((status, ""), (_crm.Run("crm " + command), _crm.Output));
        Assert.Contains("wbe", _crm.Error);
    }

    [Theory]
    [InlineData("Dummy")]
    [InlineData("ocf:heartbeat:Dummy")]
    public void Resources_are_selected_by_their_agent(string agent) =>
        Assert.Equal("primitive web Dummy\n", _crm.Do($"crm configure show related:{agent}"));

    [Theory]
    [InlineData("editor", "core.editor", false)]
    [InlineData("report-tool-options", "core.report_tool_options", false)]
    [InlineData("color.warn", "color.warn", true)]
    public void A_preference_is_stored_and_warns_if_it_has_no_effect(string typed, string path, bool warns)
    {
        _crm.Do($"crm options set {typed} -v");
        Assert.Equal(warns, _crm.Error.Contains("no effect"));
        Assert.Equal($"{path} = -v\n", _crm.Do($"crm options show {typed}"));
    }

    [Fact]
    public void A_monitor_with_the_interval_0_is_traced_as_the_probe()
    {
        _crm.Do("crm resource trace web monitor 0 /var/log/traces");
        Assert.Contains("op monitor interval=0", _crm.Do("crm configure show web"));
    }

    [Fact]
    public void A_pretended_result_is_saved_in_a_shadow_copy()
    {
        _crm.Do("crm cib new trial");
        _crm.Do("crm cibstatus", "node n1 online\nop start web n1 generic\nsave shadow:trial\n");
        Assert.Contains("web_start_0", File.ReadAllText(_crm.PathOf("shadow.trial")));
        Assert.DoesNotContain("web_start_0", File.ReadAllText(_crm.PathOf("cib.xml")));
    }
}

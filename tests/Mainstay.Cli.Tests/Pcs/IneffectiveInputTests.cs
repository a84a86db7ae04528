using Mainstay.Cli.Tests.ClusterTools;

namespace Mainstay.Cli.Tests.Pcs;

/// <summary>Nothing that has no effect, or another than was meant, is taken in silence.</summary>
public sealed class IneffectiveInputTests : IDisposable
{
    private readonly PcsConsole _pcs = new();

    public IneffectiveInputTests() => Assert.Equal(0, _pcs.Run("resource create d ocf:heartbeat:Dummy"));

    public void Dispose() => _pcs.Dispose();

    [Theory]
    [InlineData("constraint location d rule date gt 31/12/2025", "'31/12/2025' is not an ISO 8601 date")]
    [InlineData("constraint location d rule date gt 2026-02-30", "'2026-02-30' is not an ISO 8601 date")]
    [InlineData("constraint location d rule date-spec hours=25", "invalid hours '25'")]
    [InlineData("constraint location d rule date-spec hours=17-9", "join 17-23 and 0-9")]
    [InlineData("constraint location d rule date-spec weekdays=0-6", "Sunday 7")]
    [InlineData("resource defaults set create meta priority=5 rule date in_range 2026-03-01 to 2026-02-01", "later than the end")]
    [InlineData("stonith create f fence_test ip=192.0.2.1 password=", "password cannot be empty")]
    [InlineData("status --output-format cmd", "Supported values are: 'json', 'text'")]
    [InlineData("host auth other1 other2", "'-f' is not supported")]
    [InlineData("node standby NODE1", "(did you mean 'node1'?)")]
    [InlineData("node standby node2.example.org", "(did you mean 'node2'?)")]
    [InlineData("node standby node3", "exist in configuration\n")]
    public void What_cannot_work_is_refused(string command, string reason)
    {
        var before = File.ReadAllText(_pcs.CibPath);
        Assert.Equal(1, _pcs.Run(command));
        Assert.Contains(reason, _pcs.Error);
        Assert.Equal(before, File.ReadAllText(_pcs.CibPath));
    }

    [Fact]
    public void A_unit_with_a_dot_in_its_name_is_the_same_with_and_without_its_suffix()
    {
        Assert.Equal(0, _pcs.Run("resource create php systemd:php8.2-fpm --force"));

        Assert.Equal(0, _pcs.Run("resource create twin systemd:php8.2-fpm.service --force"));

        Assert.Contains("'php' and 'twin' both manage php8.2-fpm.service", _pcs.Error);
    }

    [Fact]
    public void The_address_of_one_agent_is_not_given_to_another()
    {
        Assert.Equal(0, _pcs.Run("resource create ip ocf:mainstay:Address ip=192.0.2.1 --force"));

        Assert.Equal(1, _pcs.Run("resource create twin ocf:heartbeat:IPaddr2 ip=192.0.2.1"));
        Assert.Contains("'ip' and 'twin' both manage 192.0.2.1", _pcs.Error);
        Assert.Equal(0, _pcs.Run("resource create twin ocf:heartbeat:IPaddr2 ip=192.0.2.1 --disabled"));
    }

    [Theory]
    [InlineData("http://shop/")]
    [InlineData("http://192.0.2.1:8081/status")]
    public void A_check_follows_the_address_of_its_group_and_any_other_target_is_told(string url)
    {
        Assert.Equal(0, _pcs.Run("resource create ip ocf:mainstay:Address ip=192.0.2.1 --force"));
        Assert.Equal(0, _pcs.Run($"resource create check ocf:mainstay:HttpCheck url={url} connect_to=192.0.2.1 --force"));
        Assert.Equal(0, _pcs.Run("resource group add web ip check"));

        Assert.Equal(0, _pcs.Run("resource update ip ip=192.0.2.2 --force"));
        Assert.DoesNotContain("192.0.2.1", File.ReadAllText(_pcs.CibPath));

        Assert.Equal(0, _pcs.Run("resource update check connect_to=192.0.2.3 --force"));
        Assert.Contains("connects to 192.0.2.3, but its service has the address 192.0.2.2", _pcs.Error);
    }

    [Theory]
    [InlineData("resource meta d target-role=Off", "'Off' is not a valid value of target-role")]
    [InlineData("resource meta d target-role=Promoted", "only promotable clones")]
    [InlineData("resource meta d requires=power", "'power' is not a valid value of requires")]
    [InlineData("resource defaults update resource_stickiness=100", "write 'resource-stickiness'")]
    [InlineData("resource op defaults update timeout=long", "'long' is not a valid value of timeout")]
    [InlineData("resource op add d monitor interval=1h interval-origin=night --force", "'night' is not a valid date")]
    [InlineData("resource update d op start interval=5s", "start cannot recur")]
    public void What_will_be_ignored_is_told_once_and_found_again(string command, string reason)
    {
        Assert.Equal(0, _pcs.Run(command));
        Assert.Contains(reason, _pcs.Error);
        Assert.Equal((0, ""), (_pcs.Run("resource meta d priority=1"), _pcs.Error));
        _pcs.Run("cluster verify");
        Assert.Contains(reason, _pcs.Error);
    }

    [Fact]
    public void Crm_verify_names_twin_monitors_and_parameters_that_no_agent_gets()
    {
        using var run = ToolRun.OnFile($"""
            <primitive id="w" class="ocf" provider="mainstay" type="Dummy"><instance_attributes id="i">
            <nvpair id="p" name="colour" value="{new string('0', 150_000)}"/></instance_attributes>
            <operations><op id="m1" name="monitor" interval="60s"/><op id="m2" name="monitor" interval="1min"/></operations></primitive>
            """);
        Assert.Equal(78, run.Run("crm_verify", "-L"));
        Assert.Contains("op 'm2': is a duplicate of 'm1'", run.Error);
        Assert.Contains("colour has 150000 bytes", run.Error);
        Assert.Contains("has no parameter 'colour'", run.Error);
    }

    [Fact]
    public void A_role_may_be_an_option_of_a_colocation()
    {
        Assert.Equal(0, _pcs.Run("resource create e ocf:heartbeat:Dummy"));
        Assert.Equal(0, _pcs.Run("constraint colocation add d with e with-rsc-role=Promoted id=c"));
        Assert.Equal("Promoted", _pcs.ById("c").Attribute("with-rsc-role")?.Value);
    }

    [Fact]
    public void In_a_shadow_no_command_reaches_the_running_cluster()
    {
        using var manager = new FakeManager();
        using var run = ToolRun.OnSocket(manager.SocketPath).With("CIB_shadow", "try").With("CIB_shadow_dir", _pcs.Folder);
        var (shadow, section) = (Path.Combine(_pcs.Folder, "shadow.try"), Path.Combine(_pcs.Folder, "resources.xml"));
        File.Copy(_pcs.CibPath, shadow);

        Assert.Equal(0, run.Run("pcs", "cluster", "cib", section, "scope=resources"));
        Assert.Equal(0, run.Run("pcs", "resource", "disable", "d"));
        Assert.Contains("Stopped", File.ReadAllText(shadow));
        Assert.Equal(0, run.Run("pcs", "cluster", "cib-push", section, "scope=resources"));
        Assert.DoesNotContain("Stopped", File.ReadAllText(shadow));
        Assert.Equal(0, run.Run("crm_mon", "-1"));
        Assert.Equal(1, run.Run("pcs", "resource", "cleanup"));
        Assert.Equal(1, run.Run("pcs", "stonith", "fence", "node1"));
        Assert.Empty(manager.Requests);
    }

    [Fact]
    public void The_status_goes_to_the_file_that_is_named()
    {
        using var run = ToolRun.OnFile();
        var file = Path.Combine(_pcs.Folder, "status");
        Assert.Equal((0, ""), (run.Run("crm_mon", "-1", "--output-to", file), run.Out));
        Assert.StartsWith("Cluster Summary", File.ReadAllText(file));
    }

    [Fact]
    public void The_edits_of_a_draft_are_pushed_after_many_changes_of_others()
    {
        var original = Path.Combine(_pcs.Folder, "original.xml");
        var draft = Path.Combine(_pcs.Folder, "draft.xml");
        File.Copy(_pcs.CibPath, original);
        Assert.Equal(0, _pcs.Run("resource disable d"));
        File.Copy(_pcs.CibPath, draft);
        File.Copy(original, _pcs.CibPath, overwrite: true);
        foreach (var id in new[] { "a", "b", "c" }) Assert.Equal(0, _pcs.Run($"resource create {id} ocf:heartbeat:Dummy"));

        Assert.Equal(0, _pcs.Run($"cluster cib-push {draft} diff-against={original}"));

        Assert.Contains("Stopped", File.ReadAllText(_pcs.CibPath));
        Assert.Equal(0, _pcs.Run("resource config a b c"));
    }

    [Fact]
    public void A_section_is_pushed_into_the_file_that_is_worked_on()
    {
        var section = Path.Combine(_pcs.Folder, "resources.xml");
        Assert.Equal(0, _pcs.Run($"cluster cib {section} scope=resources"));
        Assert.Equal(0, _pcs.Run("resource disable d"));
        Assert.Equal(0, _pcs.Run($"cluster cib-push {section} scope=resources"));
        Assert.DoesNotContain("Stopped", File.ReadAllText(_pcs.CibPath));
    }

    [Theory]
    [InlineData("link broadcast=1", "broadcast: yes\n        linknumber: 0")]
    [InlineData("link broadcast=1 mcastaddr=239.1.1.1", null)]
    [InlineData("link ttl=1 link ttl=2", null)]
    public void The_link_of_transport_udp_is_written_or_refused_as_pcs_does(string links, string? written)
    {
        using var run = ToolRun.OnFile();
        var file = Path.Combine(_pcs.Folder, "udp.conf");
        var words = $"cluster setup c a addr=192.0.2.1 transport udp {links} --corosync_conf {file}".Split(' ');
        Assert.Equal(written is null ? 1 : 0, run.Run("pcs", words));
        if (written is null) Assert.False(File.Exists(file));
        else Assert.Contains(written, File.ReadAllText(file));
    }

    [Fact]
    public void In_the_status_as_a_page_the_words_of_users_stay_text()
    {
        using var run = ToolRun.OnFile();
        Assert.Equal(0, _pcs.Run("resource create e ocf:heartbeat:Dummy --group g"));
        File.WriteAllText(_pcs.CibPath, File.ReadAllText(_pcs.CibPath).Replace("id=\"e\"", "id=\"e\" description=\"&lt;script>\""));
        Assert.Equal(0, run.Run("crm_mon", "-rR", "-x", _pcs.CibPath, "--output-as=html", "--html-title=<script>", "--html-stylesheet=\"><script>"));
        Assert.DoesNotContain("<script", run.Out);
        Assert.Matches("Group: g:</span>\n<ul>\n<li><span class=\"rsc-failed\">e\t.*&lt;script&gt;", run.Out);
    }

    [Fact]
    public void The_old_way_to_set_a_default_works_for_the_automation_that_has_it()
    {
        using var run = ToolRun.OnFile();
        Assert.Equal(0, run.Run("pcs", "resource", "op", "defaults", "timeout=60"));
        Assert.Equal(0, run.Run("pcs", "resource", "op", "defaults"));
        Assert.Contains("timeout=60", run.Out);
    }
}

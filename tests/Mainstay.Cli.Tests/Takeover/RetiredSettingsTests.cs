using Mainstay.Operations.Takeover;

namespace Mainstay.Cli.Tests.Takeover;

public sealed class RetiredSettingsTests
{
    private const string Dummy = "<primitive id='x' class='ocf' provider='heartbeat' type='Dummy'>";
    private const string Meta = "<meta_attributes id='m'>PAIRS</meta_attributes>";
    private const string Parameters = "<instance_attributes id='p'>PAIRS</instance_attributes>";
    private const string Device = $"<primitive id='x' class='stonith' type='fence_test'>{Parameters}</primitive>";
    private const string Resource = $"{Dummy}{Meta}</primitive>";
    private const string Operation = $"{Dummy}<operations><op id='o' name='monitor' interval='5s'>{Meta}</op></operations></primitive>";
    private const string Clone = $"<clone id='c'>{Meta}{Dummy}</primitive></clone>";

    private const string Template =
        $"<template id='t' class='stonith' type='fence_test'>{Parameters}</template><primitive id='x' template='t'/>";

    private const string Moon = $"""
        {Dummy}<meta_attributes id='m'><rule id='r' score='1'><date_expression id='e' operation='date_spec'>
        <date_spec id='d' moon='4'/></date_expression></rule>PAIRS</meta_attributes></primitive>
        """;

    [Theory]
    [InlineData(Device, "action=off", "action=off in 'x'.* with pcmk_reboot_action=off\n")]
    [InlineData(Template, "action=off", "action=off in 'x'")]
    [InlineData(Device, "action=cycle pcmk_reboot_action=cycle", "with pcmk_off_action=cycle")]
    [InlineData(Device, @"pcmk_host_map=n1:my\;vm", "has a backslash")]
    [InlineData(Resource, "migration-threshold=-1", "with migration-threshold=1")]
    [InlineData(Resource, "restart-type=restart", "restart-type=restart in 'x'")]
    [InlineData(Operation, "can_fail=true", "in 'o'.* with on-fail=ignore")]
    [InlineData(Operation, "role_after_failure=Stopped", "role_after_failure=Stopped in 'o'")]
    [InlineData(Clone, "clone-node-max=2", "set globally-unique=false")]
    [InlineData(Moon, "priority=1", "moon=4 in 'd'")]
    [InlineData($"<bundle id='b'><rkt image='i'/>{Meta}</bundle>", "priority=1", "rkt in 'b'")]
    public void A_setting_that_only_Pacemaker_2_obeys_is_a_problem(string resource, string pairs, string complaint)
    {
        Assert.Matches($"Problem: .*{complaint}", Check(resource, pairs, "2.1.5-a3f44794f94"));
        Assert.DoesNotContain("Pacemaker 2", Check(resource, pairs, "3.0.0-d8340737c4"));
    }

    [Theory]
    [InlineData(Device, "action=reboot")]
    [InlineData(Device, "action=off pcmk_reboot_action=off")]
    [InlineData($"{Dummy}{Parameters}</primitive>", "action=block")]
    [InlineData(Resource, "migration-threshold=INFINITY restart-type=ignore")]
    [InlineData(Operation, "can_fail=false")]
    [InlineData(Clone, "clone-node-max=2 globally-unique=false")]
    public void A_setting_with_the_same_effect_is_not_named(string resource, string pairs) =>
        Assert.DoesNotContain("Pacemaker 2", Check(resource, pairs, "2.1.5"));

    private static string Check(string resource, string pairs, string version)
    {
        var hosts = new StrictHosts(ClusterStack.Pacemaker);
        var cib = hosts.CibText()
            .Replace("<resources>", "<resources>" + resource, StringComparison.Ordinal)
            .Replace("PAIRS", string.Concat(pairs.Split(' ').Select(Pair)), StringComparison.Ordinal)
            .Replace("</cluster_property_set>", Pair($"dc-version={version}") + "</cluster_property_set>", StringComparison.Ordinal);
        return hosts.Run("check --xml-file -", cib).Text;
    }

    private static string Pair(string pair)
    {
        var parts = pair.Split('=');
        return $"<nvpair id='{parts[0]}' name='{parts[0]}' value='{parts[1]}'/>";
    }
}

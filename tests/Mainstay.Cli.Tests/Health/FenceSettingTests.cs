namespace Mainstay.Cli.Tests.Health;

/// <summary>The findings for devices that an earlier <c>fencing setup</c> has made, and for nodes without one.</summary>
public sealed class FenceSettingTests
{
    private const string Exposed = "fence-password-exposed";
    private const string Cloud = "cloud-fencing-timeout";
    private const string Map = "pcmk_host_map=n1:a;n2:b;n3:c";

    [Theory]
    [InlineData("fence_vmware_rest", Map, Exposed, "fencing setup fence_vmware_rest ssl=1 --nodes n1,n2,n3")]
    [InlineData("fence_rhevm", "ipaddr=engine", Exposed, "stonith update power ssl=1")]
    [InlineData("fence_xenapi", "session_url=http://xen", Exposed, "stonith update power session_url=https://xen")]
    [InlineData("fence_vmware_rest", "ssl_insecure=1", Exposed, null)]
    [InlineData("fence_xenapi", "session_url=https://xen", Exposed, null)]
    [InlineData("fence_pve", Map, Exposed, null)]
    [InlineData("fence_azure_arm", Map, Cloud, "stonith update power pcmk_reboot_timeout=900s pcmk_off_timeout=900s")]
    [InlineData("fence_azure_arm", "pcmk_reboot_timeout=900s", Cloud, null)]
    [InlineData("fence_aws", "pcmk_reboot_timeout=300", Cloud, null)]
    [InlineData("fence_ipmilan", "pcmk_reboot_timeout=30", Cloud, null)]
    [InlineData("fence_test", "pcmk_host_map=n1:a;n2:b", "node-unfenceable", "fencing setup")]
    public void A_finding_names_the_repair(string agent, string setting, string code, string? command)
    {
        var cluster = new SampleCluster();
        var pair = setting.Split('=', 2);
        cluster.Find("power").SetAttributeValue("type", agent);
        cluster.Set("power-set", pair[0], pair[1]);

        var finding = cluster.Check().Findings.SingleOrDefault(finding => finding.Code == code);

        Assert.Equal(command is null ? null : $"mainstay {command}", finding?.Command);
    }
}

namespace Mainstay.Cli.Tests.ClusterTools;

/// <summary>What <c>stonith_admin</c> asks of a device's agent on this host.</summary>
public sealed class FenceDeviceTests
{
    private const string Devices = """
        <primitive id="good" class="stonith" type="fence_mainstay_process"><instance_attributes id="good-i">
        <nvpair id="good-d" name="directory" value="/nowhere"/><nvpair id="good-h" name="pcmk_host_list" value="alpha beta"/>
        </instance_attributes></primitive>
        <primitive id="bad" class="stonith" type="fence_mainstay_process"/>
        """;

    [Fact]
    public void A_device_is_checked_and_tells_its_targets()
    {
        using var run = ToolRun.OnFile(Devices);
        Assert.Equal(0, run.Run("stonith_admin", "-Q", "good"));
        Assert.Equal(1, run.Run("stonith_admin", "-Q", "bad"));
        Assert.Contains("directory is not given", run.Error, StringComparison.Ordinal);
        Assert.Equal(0, run.Run("stonith_admin", "-s", "good"));
        Assert.Equal("alpha\nbeta\n2 fencing targets found\n", run.Out);
        Assert.Equal(105, run.Run("stonith_admin", "-Q", "none"));
    }

    [Fact]
    public void Parameters_are_validated_by_the_agent()
    {
        using var run = ToolRun.OnFile();
        Assert.Equal(0, run.Run("stonith_admin", "-K", "-a", "fence_mainstay_process", "-o", "directory=/nowhere"));
        Assert.Equal("Validation of fence_mainstay_process succeeded\n", run.Out);
        Assert.Equal(1, run.Run("stonith_admin", "-K", "-a", "fence_mainstay_process", "--output-as=xml"));
        Assert.Contains("<validate agent=\"fence_mainstay_process\" valid=\"false\"/>", run.Out, StringComparison.Ordinal);
        Assert.Equal(64, run.Run("stonith_admin", "-K"));
    }

    [Fact]
    public void Devices_and_levels_are_registered_and_removed()
    {
        using var run = ToolRun.OnFile(Devices);
        foreach (var host in new[] { "alpha", "beta" })
        {
            Assert.Equal(0, run.Run("stonith_admin", "-R", "new", "-a", "fence_mainstay_process", "-o", "pcmk_host_list=" + host));
            Assert.Equal((0, $"{host}\n1 fencing target found\n"), (run.Run("stonith_admin", "-s", "new"), run.Out));
        }

        Assert.Equal(0, run.Run("stonith_admin", "-r", "rack=1", "-i", "2", "-v", "new"));
        Assert.Equal(0, run.Run("stonith_admin", "-r", "rack=1", "-i", "2", "-v", "good"));
        Assert.Contains("target-attribute=\"rack\" target-value=\"1\" index=\"2\" devices=\"new,good\"", run.Cib);
        Assert.Equal(0, run.Run("stonith_admin", "-d", "rack=1", "-i", "2"));
        Assert.Equal(0, run.Run("stonith_admin", "-D", "new"));
        Assert.DoesNotContain("new", run.Cib);
    }
}

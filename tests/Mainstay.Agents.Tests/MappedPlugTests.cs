using Mainstay.Agents.Fencing;

namespace Mainstay.Agents.Tests;

public sealed class MappedPlugTests
{
    [Theory]
    [InlineData("n1", "4")]
    [InlineData("n2", null)]
    public void A_mapped_plug_is_sent_although_the_meta_data_is_missing(string target, string? port)
    {
        var device = FenceDevice.Parse("power", "fence_apc", new Dictionary<string, string> { ["pcmk_host_map"] = "n1:4" }, []);

        var lines = device.LinesFor("reboot", target, metadata: null).ToDictionary();

        Assert.Equal(port, lines.GetValueOrDefault("port"));
    }
}

using System.Xml.Linq;

namespace Mainstay.Cli.Tests.ClusterTools;

public sealed class FenceRegistrationTests : IDisposable
{
    private readonly ToolRun _run = ToolRun.OnFile("""
        <primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>
        <primitive id="a" class="stonith" type="fence_test"/><primitive id="b" class="stonith" type="fence_test"/>
        """);

    public void Dispose() => _run.Dispose();

    [Fact]
    public void A_service_is_neither_replaced_nor_deleted_as_a_device()
    {
        var before = _run.Cib;

        Admin("--register web --agent fence_test", exitCode: 64);
        Admin("--deregister web");

        Assert.Equal(before, _run.Cib);
    }

    [Fact]
    public void A_device_is_registered_replaced_and_deleted()
    {
        Admin("--register c --agent fence_test -o ip=192.0.2.1 -o plug=1");
        Admin("--register c --agent fence_test -o ip=192.0.2.2");
        Admin("--deregister a");

        Assert.Equal(["web", "b", "c"], Values("primitive", "id"));
        Assert.Equal(["192.0.2.2"], Values("nvpair", "value"));
    }

    [Theory]
    [InlineData("alpha")]
    [InlineData("@beta")]
    [InlineData("rack=1")]
    public void Only_the_named_levels_are_deleted(string target)
    {
        Admin("--register-level beta -i 1 -v b");
        Admin($"--register-level {target} -i 1 -v a");
        Admin($"--register-level {target} -i 1 -v b");
        Admin($"--register-level {target} -i 2 -v a");
        Admin($"--register-level {target} -i 3 -v b");

        Admin($"--deregister-level {target} -i 3");
        Assert.Equal(["b", "a,b", "a"], Values("fencing-level", "devices"));

        Admin($"--deregister-level {target}");
        Assert.Equal(["beta"], Values("fencing-level", "target"));
    }

    private IEnumerable<string?> Values(string element, string attribute) =>
        XElement.Parse(_run.Cib).Descendants(element).Select(found => found.Attribute(attribute)?.Value);

    private void Admin(string line, int exitCode = 0) => Assert.True(_run.Run("stonith_admin", line.Split(' ')) == exitCode, _run.Error);
}

using System.Diagnostics;
using Mainstay.Hosts;
using Mainstay.Operations.Health.Rules;

namespace Mainstay.Cli.Tests.Health;

public sealed class SilentManagerTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("mainstay-silent-").FullName;

    private LocalHost Host => new(new HostPaths(Path.Combine(_folder, "corosync.conf"), _folder, _folder, "n1"));

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("crypto_hash: sha256", true)]
    [InlineData("secauth: on", true)]
    [InlineData("crypto_hash: none", false)]
    [InlineData("secauth: on\nkey: abc", false)]
    public void A_missing_key_is_named_if_the_ring_needs_it(string settings, bool isNamed)
    {
        File.WriteAllText(Host.Paths.CorosyncConf, $"totem {{\nversion: 2\n{settings}\n}}\n");

        var report = SilentManagerRule.Find(Host);

        Assert.Equal(isNamed, report?.Findings[0].Summary.Text.Contains(Host.Paths.RingKey, StringComparison.Ordinal) == true);
        File.WriteAllText(Host.Paths.RingKey, "key");
        Assert.Null(SilentManagerRule.Find(Host));
    }

    [Fact]
    public void A_manager_without_its_socket_is_not_called_stopped()
    {
        var start = new ProcessStartInfo("sh", ["-c", "read line", "mainstay-manager"])
        {
            RedirectStandardInput = true,
            UseShellExecute = false,
        };
        using var manager = Process.Start(start)!;
        File.WriteAllText(Path.Combine(_folder, "mainstay-manager.pid"), $"{manager.Id}");

        var report = SilentManagerRule.Find(Host);

        manager.StandardInput.Close();
        manager.WaitForExit();
        Assert.Equal("socket-missing", report?.Findings[0].Code);
        Assert.Null(SilentManagerRule.Find(Host));
    }
}

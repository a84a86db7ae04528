using System.Diagnostics;
using System.Runtime.Versioning;
using Mainstay.Testing;

namespace Mainstay.Architecture.Tests;

/// <summary>The package's postinst on a running node. Its paths lie in a folder, and its tools are stand-ins.</summary>
[SupportedOSPlatform("linux")]
public sealed class PostinstTests : IDisposable
{
    private const string StandIn = """
        #!/bin/sh
        [ "$*" != "restart $FAILING_UNIT" ]
        """;

    private static readonly string[] s_tools =
        ["getent", "install", "dpkg-divert", "systemctl", "mainstay-manager", "timeout"];

    private readonly string _root = Directory.CreateTempSubdirectory("mainstay-postinst-").FullName;

    public PostinstTests()
    {
        Directory.CreateDirectory(Path.Combine(_root, "run/systemd/system"));
        foreach (var tool in s_tools.Select(name => Path.Combine(_root, name)))
        {
            File.WriteAllText(tool, StandIn);
            File.SetUnixFileMode(tool, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        }

        Directory.CreateDirectory(Path.Combine(_root, "usr/lib/mainstay"));
        Relocate("packaging/debian/postinst", "postinst");
        Relocate("packaging/host/activate", "usr/lib/mainstay/activate");
    }

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Theory]
    [InlineData("mainstay-node.service")]
    [InlineData("mainstay-manager.service")]
    public void A_failed_restart_ends_the_installation_with_advice(string unit)
    {
        var (status, errors) = Configure(unit);

        Assert.Equal(1, status);
        Assert.Contains($"journalctl -u {unit}", errors, StringComparison.Ordinal);
        Assert.Contains("dpkg --configure mainstay", errors, StringComparison.Ordinal);
    }

    [Fact]
    public void Restarts_that_succeed_need_no_advice() => Assert.Equal((0, ""), Configure(failingUnit: "none"));

    private void Relocate(string source, string target)
    {
        var script = File.ReadAllText(Path.Combine(Repository.Root, source));
        foreach (var folder in (string[])["/etc/", "/proc/", "/run/", "/usr/", "/var/"])
        {
            script = script.Replace(" " + folder, " ." + folder, StringComparison.Ordinal);
        }

        File.WriteAllText(Path.Combine(_root, target), script);
        File.SetUnixFileMode(Path.Combine(_root, target), UnixFileMode.UserRead | UnixFileMode.UserExecute);
    }

    private (int Status, string Errors) Configure(string failingUnit)
    {
        var info = new ProcessStartInfo("sh", ["postinst", "configure"])
        {
            WorkingDirectory = _root,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        };
        info.Environment["PATH"] = $"{_root}:{info.Environment["PATH"]}";
        info.Environment["FAILING_UNIT"] = failingUnit;
        using var process = Process.Start(info)!;
        var errors = process.StandardError.ReadToEnd();
        process.WaitForExit();
        return (process.ExitCode, errors);
    }
}

using Mainstay.Manager.Watchdog;
using Mainstay.Platform.Watchdog;

namespace Mainstay.Manager.Tests.Watchdog;

/// <summary>Settings and sysfs. No test opens a device.</summary>
public sealed class WatchdogInspectorTests : IDisposable
{
    private static readonly FileNode FirstWatchdog = new(IsPipe: false, "10:130");
    private static readonly FileNode Pipe = new(IsPipe: true, null);

    private readonly TemporaryFolder _root = new();

    private WatchdogInspector Inspector => new(_root.Path);

    public void Dispose() => _root.Dispose();

    [Theory]
    [InlineData("/dev/null", "means that this node has no watchdog")]
    [InlineData("/dev/zero", "is not a watchdog of the kernel")]
    [InlineData("/etc/passwd", "is not a character device")]
    [InlineData("/dev/no-such-watchdog", "does not exist")]
    public void Other_files_are_no_watchdogs(string path, string problem) =>
        Assert.Equal($"{path} {problem}", Inspector.Inspect(path).Problem?.Text);

    [Fact]
    public void A_device_is_found_in_sysfs_by_its_number()
    {
        Entry("watchdog0", ("dev", "248:0"), ("identity", WatchdogDrivers.IntelTco), ("nowayout", "0"));
        Entry("watchdog1", ("dev", "248:1"), ("identity", WatchdogDrivers.I6300Esb), ("nowayout", "1"));

        var first = Inspector.Inspect("/dev/watchdog", FirstWatchdog);
        var second = Inspector.Inspect("/dev/any-name", new FileNode(IsPipe: false, "248:1"));
        Assert.Equal((WatchdogDrivers.IntelTco, false), (first.Identity, first.IsNoWayOut));
        Assert.Equal((WatchdogDrivers.I6300Esb, true), (second.Identity, second.IsNoWayOut));
    }

    [Fact]
    public void A_pipe_does_not_get_the_identity_of_a_real_driver()
    {
        Entry("watchdog0", ("identity", WatchdogDrivers.Softdog), ("timeout", "9"));
        Assert.Equal(9, Inspector.Inspect("/dev/watchdog", Pipe).FixedTimeoutSeconds);

        Entry("watchdog0", ("dev", "248:0"));
        Assert.Null(Inspector.Inspect("/dev/watchdog", Pipe).Identity);
    }

    [Theory]
    [InlineData("0x8180", "0", true)]
    [InlineData("0x8080", "1", true)]
    [InlineData("0x8080", "0", false)]
    public void A_driver_must_outlive_a_killed_manager(string options, string noWayOut, bool isUsable)
    {
        Entry("watchdog0", ("options", options), ("nowayout", noWayOut));
        Assert.Equal(isUsable, Inspector.Inspect("/dev/watchdog", FirstWatchdog).Problem is null);
    }

    [Theory]
    [InlineData("proc/cmdline", "quiet softdog.soft_noboot=1 ro", false)]
    [InlineData("proc/cmdline", "softdog.soft_noboot=0", true)]
    [InlineData("etc/modprobe.d/a.conf", "options softdog soft_margin=9 \\\n soft_noboot=1", false)]
    [InlineData("usr/lib/modprobe.d/a.conf", "options softdog soft-noboot=1", false)]
    [InlineData("etc/modprobe.d/a.conf", "# options softdog soft_noboot=1", true)]
    public void Softdog_does_not_count_with_soft_noboot(string file, string text, bool counts)
    {
        Entry("watchdog0", ("identity", WatchdogDrivers.Softdog));
        Write(file, text);
        var device = Inspector.Inspect("/dev/watchdog", FirstWatchdog);
        Assert.Equal(counts, new WatchdogEvidence(device.Device).Judge(device, 5000, null).Counts);
    }

    [Theory]
    [InlineData("30", 30)]
    [InlineData("30s", 30)]
    [InlineData("1m", 60)]
    [InlineData("2 min", 120)]
    [InlineData("15000ms", 15)]
    [InlineData("0", null)]
    [InlineData("-5", null)]
    [InlineData("1.5s", null)]
    [InlineData("99999999999h", null)]
    [InlineData("ten", null)]
    public void The_timeout_is_a_time_span(string text, int? seconds)
    {
        var settings = WatchdogSettings.Parse(null, text);
        Assert.Equal(seconds, settings.Problem is null ? settings.TimeoutSeconds : null);
    }

    [Theory]
    [InlineData("SBD_WATCHDOG_DEV=\"/dev/watchdog1\"", "/dev/watchdog1")]
    [InlineData("  export SBD_WATCHDOG_DEV=/dev/w  # the second one", "/dev/w")]
    [InlineData("#SBD_WATCHDOG_DEV=/dev/w", null)]
    [InlineData("SBD_WATCHDOG_DEV=", null)]
    public void Settings_of_sbd_are_read(string line, string? expected) =>
        Assert.Equal(expected, WatchdogSettings.Find(["SBD_WATCHDOG_TIMEOUT=5", line], "SBD_WATCHDOG_DEV"));

    [Fact]
    public void A_manager_with_its_own_run_directory_leaves_the_machines_watchdog_alone()
    {
        var arguments = new ManagerArguments { RunDirectory = _root.Path };
        Assert.False(arguments.IsHostsOwn);
        Assert.Equal("/dev/null", WatchdogSettings.Read(arguments.WatchdogDevice, arguments.IsHostsOwn).Device);
    }

    private void Entry(string name, params (string Name, string Value)[] attributes)
    {
        foreach (var attribute in attributes) Write($"sys/class/watchdog/{name}/{attribute.Name}", attribute.Value);
    }

    private void Write(string file, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(_root[file])!);
        File.WriteAllText(_root[file], text + "\n");
    }
}

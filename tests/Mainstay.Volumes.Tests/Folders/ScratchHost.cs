using System.Diagnostics;
using System.Runtime.ExceptionServices;
using System.Text.Json;
using Mainstay.Platform;
using Mainstay.Volumes.Core.Hosting;
using Mainstay.Volumes.Local;
using Mainstay.Volumes.Mounts;

namespace Mainstay.Volumes.Tests.Folders;

/// <summary>A thread with its own mount namespace, <c>/run</c> and <c>/var/lib</c>. A loop device stands in for DRBD's.</summary>
internal sealed class ScratchHost
{
    private const ulong AllPrivate = 0x4000 | 0x40000;

    private readonly List<Process> _children = [];
    private readonly string _root;
    private string? _loop;

    private ScratchHost(string root) => _root = root;

    /// <summary>The folder of the service. The scripts call it <c>$D</c>.</summary>
    public string Data => $"{_root}/srv/my data";

    /// <summary>The mount point of the volume. The scripts call it <c>$V</c>.</summary>
    public string Volume => $"{_root}/srv/volume";

    public string Device { get; private set; } = "";

    private static string Program => Path.Join(AppContext.BaseDirectory, "mainstay-volume");

    /// <summary>A script ends at once if it would run in the machine's own namespace.</summary>
    private string Preamble => $"""
        test "$(readlink /proc/self/ns/mnt)" != "$(readlink /proc/{Environment.ProcessId}/ns/mnt)"
        D='{Data}' V='{Volume}' P='{Program}'

        """;

    public static void Run(Action<ScratchHost> test)
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess && File.Exists("/dev/loop-control"), "needs root and loop devices");
        using var trees = new ScratchTrees();
        ExceptionDispatchInfo? failure = null;
        var thread = new Thread(() =>
        {
            try
            {
                new ScratchHost(trees.Root).RunIsolated(test);
            }
            catch (Exception error)
            {
                failure = ExceptionDispatchInfo.Capture(error);
            }
        });
        thread.Start();
        thread.Join();
        failure?.Throw();
    }

    public string Shell(string script) => ScratchTrees.Shell(Preamble + script, _root);

    /// <summary>Starts a script that prints a line when it is ready, and then waits.</summary>
    public Process Spawn(string script)
    {
        var start = new ProcessStartInfo("sh", ["-e", "-c", Preamble + script])
        {
            WorkingDirectory = "/",
            UseShellExecute = false,
            RedirectStandardOutput = true,
        };
        var child = ProcessRunner.StartWithoutLimit(start);
        _children.Add(child);
        Assert.NotNull(child.StandardOutput.ReadLine());
        return child;
    }

    /// <summary>Runs an action of the agent, and checks its exit code. Returns its error output.</summary>
    public string Agent(string action, int expected = 0, string node = "one", int timeoutMs = 60_000)
    {
        var start = Prepare("agent", "VolumeFolder", action);
        start.Environment["OCF_RESKEY_volume"] = "data";
        start.Environment["OCF_RESKEY_directory"] = Data;
        start.Environment["OCF_RESKEY_from"] = "one";
        start.Environment["OCF_RESKEY_CRM_meta_on_node"] = node;
        start.Environment["OCF_RESKEY_CRM_meta_timeout"] = $"{timeoutMs}";
        var exit = new ProcessRunner(start, TimeSpan.FromMinutes(2)).Run(CancellationToken.None);
        Assert.True(exit.ExitCode == expected, $"{action} has ended with {exit.ExitCode}: {exit.Error}");
        return exit.Error;
    }

    public static VolumeHostAnswer Ask(VolumeHostRequest request)
    {
        var input = JsonSerializer.Serialize(request, VolumeJson.Default.VolumeHostRequest);
        var exit = new ProcessRunner(Prepare("host"), TimeSpan.FromMinutes(2)) { Input = input }.Run(CancellationToken.None);
        return KeeperJson.TryRead(exit.Output, VolumeJson.Default.VolumeHostAnswer) ?? throw new InvalidOperationException(exit.Error);
    }

    public FolderCopy State() => Ask(new AskCopyState("data", Data)).Copy!;

    /// <summary>Runs a pass in the background, and waits for its end.</summary>
    public FolderCopy Copy()
    {
        Assert.Empty(Ask(new StartCopy("data", Data)).Obstacles);
        Assert.True(Waiter.Uninterrupted.Until(TimeSpan.FromMinutes(2), () => !State().IsRunning));
        return State();
    }

    private static ProcessStartInfo Prepare(params string[] arguments) => new(Program, arguments)
    {
        WorkingDirectory = "/",
        UseShellExecute = false,
        RedirectStandardInput = true,
        RedirectStandardOutput = true,
        RedirectStandardError = true,
    };

    private void RunIsolated(Action<ScratchHost> test)
    {
        Assert.Equal(0, MountCalls.Unshare(MountCalls.MountNamespace));
        Assert.Equal(0, MountCalls.Mount("none", "/", type: null, AllPrivate, options: null));
        try
        {
            SetUp();
            test(this);
        }
        finally
        {
            foreach (var child in _children)
            {
                child.Kill();
                child.WaitForExit();
                child.Dispose();
            }

            // The loop device goes with the last mount, and the mounts go with the thread.
            if (_loop is not null) Shell($"losetup -d {_loop}");
        }
    }

    private void SetUp()
    {
        // The mount points lie on a file system of their own, so nothing immutable outlasts the test.
        _loop = Shell("""
            mount -t tmpfs run /run; mount -t tmpfs lib /var/lib
            mkdir srv; truncate -s 64M system; truncate -s 16M disk; mkfs.ext4 -q system; mkfs.ext4 -q disk
            mount -o loop system srv; mount --make-shared srv; mkdir -p /run/mainstay-volumes/data "$D"
            losetup --find --show disk
            """);
        Device = File.ReadAllText($"/sys/block/{Path.GetFileName(_loop)}/dev").Trim();
        Shell($"mkdir dev; mount -t tmpfs dev dev; cp -a /dev/null /dev/urandom /dev/zero {_loop} dev; cp -a {_loop} dev/drbd7");
        Shell("mount --no-mtab --move dev /dev");
        var copy = new VolumeCopy("one", new VolumeBacking(BackingKind.Device, _loop), "192.0.2.1");
        var settings = new VolumeSettings($"{Guid.Empty}", copy, copy with { Node = "two" }, Minor: 7, Port: 7789, "ext4", Volume);
        File.WriteAllText(new LocalVolume("data").InRun("settings"), JsonSerializer.Serialize(settings, VolumeJson.Default.VolumeSettings));
        MountPoint.Prepare(Volume);
        MountPoint.Mount(LocalVolume.DeviceOf(settings), Volume, "ext4");
    }
}

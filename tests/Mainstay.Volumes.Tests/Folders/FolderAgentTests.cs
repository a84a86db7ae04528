using System.IO.MemoryMappedFiles;
using System.Net.Sockets;
using Mainstay.Testing;
using Mainstay.Volumes.Core.Hosting;
using Mainstay.Volumes.Folders;
using Mainstay.Volumes.Mounts;

namespace Mainstay.Volumes.Tests.Folders;

[Suite(Suite.Host)]
public sealed class FolderAgentTests
{
    private const int Failed = 1;
    private const int NotRunning = 7;

    /// <summary>The user 4001 and the group 4002 may read.</summary>
    private static readonly byte[] s_acl = Convert.FromHexString(
        "02000000" + "01000600FFFFFFFF" + "02000400A10F0000" + "04000400FFFFFFFF" + "08000400A20F0000" + "10000400FFFFFFFF"
        + "20000000FFFFFFFF");

    private static readonly byte[] s_capability = Convert.FromHexString("0100000200200000000000000000000000000000");

    [Fact]
    public void The_first_start_moves_the_data_in_and_keeps_the_original() => ScratchHost.Run(host =>
    {
        host.Shell("""echo 1 >"$D/early"; echo 2 >"$D/gone"; chown 70:71 "$D"; mkdir "$D.before-mainstay" """);
        Assert.True(host.Copy() is { IsFinished: true, Files: 2, FilesDone: 2, BytesDone: 4, HasMovedIn: false });
        host.Shell("""echo 3 >"$D/late"; rm "$D/gone" """);
        host.Agent("monitor", NotRunning);
        host.Agent("start");
        host.Agent("start");
        host.Agent("monitor");
        Assert.Equal(host.Device, MountPoint.MountedAt(host.Data)?.Device);
        Assert.Equal((true, $"{host.Data}.before-mainstay.2"), (host.State().HasMovedIn, host.State().RetiredAs));
        Assert.Equal("1\n3\n1\n3", host.Shell("""cat "$D"/* "$D.before-mainstay.2"/*"""));
        Assert.Equal("700\n70:71", host.Shell("""stat -c %a "$V/folders"; stat -c %u:%g "$D" """));

        host.Shell("""echo 4 >"$D/early" """);
        host.Agent("stop");
        host.Agent("stop");
        host.Agent("monitor", NotRunning);
        Assert.Equal("refused", host.Shell("""touch "$D/stray" || echo refused"""));
        Assert.Equal("volume-folder-moved-in", host.Copy().Failure?.Code);
        host.Agent("start", node: "two");
        Assert.Equal("4\n3", host.Shell("""cat "$D"/*"""));
    });

    [Fact]
    public void Owners_devices_sockets_and_extended_attributes_arrive() => ScratchHost.Run(host =>
    {
        host.Shell("""
            cd "$D"; echo 1 >tool; mkdir dir; : >dir/plain; mknod node b 259 300; ln -s x link; chown -h 70:71 *; chmod 6755 tool
            """);
        using (var socket = KeeperFiles.NewSocket())
        {
            socket.Bind(new UnixDomainSocketEndPoint($"{host.Data}/bound"));
            host.Shell("""ln "$D/bound" "$D/socket" """);
        }

        (string File, string Name, byte[] Value)[] attributes =
        [
            ("tool", "security.capability", s_capability), ("tool", "user.empty", []), ("link", "trusted.note", [1, 2]),
            ("dir", "system.posix_acl_default", s_acl), ("node", "system.posix_acl_access", s_acl),
        ];
        using (var data = Inode.OpenFolder(host.Data))
        {
            foreach (var (name, attribute, value) in attributes)
            {
                using var file = data.Open(Inode.Name(name), InodeCalls.PathOnly);
                Assert.Equal(0, InodeCalls.SetAttribute(file.Handle, Inode.Name(attribute), value, value.Length, 0));
            }
        }

        var owners = ScratchHost.Ask(new SurveyFolder("data", host.Data)).Survey!.Owners;
        Assert.Equal([0u, 70u, 4001u, 0u, 71u, 4002u], owners.Select(owner => owner.Id));
        host.Copy();
        host.Shell("""cd "$D"; mv dir/plain dir/inherits-nothing""");
        const string Listing = """cd "$D"; stat -c '%n %F %a %u %g %t %T %y' . * dir/*""";
        var before = host.Shell(Listing);
        host.Agent("start");
        Assert.NotNull(MountPoint.MountedAt(host.Data));
        Assert.Equal(before, host.Shell(Listing));
        Assert.All(attributes, attribute => Assert.Equal(attribute.Value, AttributeOf(host.Data, attribute.File, attribute.Name)));
        Assert.Null(AttributeOf($"{host.Data}/dir", "inherits-nothing", "system.posix_acl_access"));
    });

    [Theory]
    [InlineData("""cd "$D"; echo; exec sleep 600""", 60_000, "volume-folder-in-use")]
    [InlineData(
        """exec unshare -m sh -c 'mount --bind "$0" /run; exec 3</run/file; echo; exec sleep 600' "$D" """, 60_000, "volume-folder-in-use")]
    [InlineData("""mkdir /run/view; mount --bind "$D" /run/view; echo""", 60_000, "volume-folder-bound")]
    [InlineData("""head -c 30M /dev/urandom >"$D/large"; echo""", 60_000, "volume-copy-failed")]
    [InlineData("""mkdir "$D/in"; mount -t tmpfs in "$D/in"; echo""", 60_000, "volume-folder-has-mount")]
    [InlineData("echo", 1, "volume-last-pass-slow")]
    public void After_a_failed_move_the_service_runs_on_the_original(string obstacle, int timeoutMs, string code) => ScratchHost.Run(host =>
    {
        host.Shell("""echo 1 >"$D/file" """);
        var user = host.Spawn(obstacle);
        host.Agent("start", timeoutMs: timeoutMs);
        host.Agent("monitor");
        Assert.Equal((false, code), (host.State().HasMovedIn, host.State().MoveFailure?.Code));
        Assert.Null(MountPoint.MountedAt(host.Data));
        Assert.Equal("volume-folder-is-original", Assert.Single(ScratchHost.Ask(new RetireFolder("data", host.Data)).Obstacles).Code);
        host.Agent("stop");
        host.Agent("monitor", NotRunning);
        Assert.False(user.HasExited && user.ExitCode != 0);

        user.Kill();
        user.WaitForExit();
        host.Shell("""umount "$D/in" /run/view || :; rm -f "$D/large"; echo 2 >"$D/file" """);
        host.Agent("start");
        Assert.Equal("2", host.Shell("""cat "$V/folders$D/file" """));
        Assert.True(host.State() is { HasMovedIn: true, MoveFailure: null });
    });

    [Theory]
    [InlineData(":")]
    [InlineData("""mv "$D" "$D.before-mainstay" """)]
    [InlineData("""mv "$D" "$D.before-mainstay"; mkdir "$D" """)]
    public void A_start_that_was_killed_after_the_mark_is_completed(string done) => ScratchHost.Run(host =>
    {
        host.Shell("""echo 1 >"$D/file" """);
        host.Copy();
        using (var store = new FolderStore(host.Volume)) store.Commit(host.Data);
        host.Shell($"""echo 2 >"$V/folders$D/file"; {done}""");
        host.Agent("start");
        Assert.Equal("2\n1", host.Shell("""cat "$D/file" "$D.before-mainstay/file" """));
    });

    [Fact]
    public void A_write_through_a_mapping_that_was_dirty_before_the_copy_arrives() => ScratchHost.Run(host =>
    {
        using (var mapping = MemoryMappedFile.CreateFromFile($"{host.Data}/file", FileMode.CreateNew, mapName: null, capacity: 1))
        {
            using var view = mapping.CreateViewAccessor();
            view.Write(0, (byte)'1');
            using var store = new FolderStore(host.Volume);
            using var source = Inode.OpenFolder(host.Data);
            using var target = store.OpenForCopy(host.Data);
            new TreeCopier(source, target) { Clock = new ShiftedClock(hours: 1) }.Run(host.Data, store.ManifestOf(host.Data));
            view.Write(0, (byte)'2');
        }

        host.Agent("start");
        Assert.Equal("2", host.Shell("""cat "$V/folders$D/file" """));
    });

    [Fact]
    public void A_large_folder_moves_only_after_a_live_pass() => ScratchHost.Run(host =>
    {
        host.Shell("""cd "$D"; mkdir 0; (cd 0; seq 100 | xargs touch); for n in $(seq 50); do cp -al 0 $n; done""");
        host.Agent("start");
        Assert.Equal((false, "volume-folder-needs-live-pass"), (host.State().HasMovedIn, host.State().MoveFailure?.Code));
        host.Agent("stop");
        host.Copy();
        host.Agent("start");
        Assert.True(host.State().HasMovedIn);
    });

    [Fact]
    public void A_former_mount_point_with_files_is_an_original_again() => ScratchHost.Run(host =>
    {
        MountPoint.Prepare(host.Data);
        Assert.Equal("volume-folder-retired", host.Copy().Failure?.Code);
        host.Shell("""chattr -i "$D" """);
        Assert.Equal("volume-folder-retired", host.Copy().Failure?.Code);
        host.Shell("""echo 1 >"$D/file" """);
        host.Agent("start");
        Assert.Equal("1", host.Shell("""cat "$V/folders$D/file" """));
        host.Agent("stop");
        Assert.Empty(ScratchHost.Ask(new ReleaseMountPoints("data", [host.Data])).Obstacles);
        Assert.Equal("own", host.Shell(""": >"$D/own"; ls "$D" """));
        Assert.False(MountPoint.IsPrepared(host.Data));
    });

    [Fact]
    public void Missing_data_is_never_made_up() => ScratchHost.Run(host =>
    {
        host.Shell("""echo 1 >"$D/file" """);
        Assert.Contains("has not moved into the volume yet", host.Agent("start", Failed, node: "two"), StringComparison.Ordinal);
        host.Agent("start");
        host.Shell("""rm -r "$V/folders$D" """);
        host.Agent("monitor", Failed);
        host.Agent("stop");
        Assert.Null(MountPoint.MountedAt(host.Data));
        Assert.Contains("is gone", host.Agent("start", Failed), StringComparison.Ordinal);
        host.Shell("""rm -r "$V/folders" """);
        Assert.Contains("is only a mount point", host.Agent("start", Failed), StringComparison.Ordinal);
        MountPoint.UnmountAll(host.Device, TimeSpan.FromMinutes(1));
        Assert.Contains("is not mounted", host.Agent("start", Failed), StringComparison.Ordinal);
    });

    [Fact]
    public void The_other_node_sets_its_folder_aside_once_and_follows_no_link_of_a_user() => ScratchHost.Run(host =>
    {
        host.Shell("""echo 1 >"$D/file"; mkdir srv/other; : >srv/other/file; ln -s other srv/link; chown -h 70 srv/link""");
        Assert.Equal($"{host.Data}.before-mainstay", ScratchHost.Ask(new RetireFolder("data", host.Data)).RetiredAs);
        Assert.True(ScratchHost.Ask(new RetireFolder("data", host.Data)) is { Obstacles: [], RetiredAs: null });
        var link = Path.Join(Path.GetDirectoryName(host.Data), "link");
        Assert.Equal("volume-mount-point-no-folder", Assert.Single(ScratchHost.Ask(new RetireFolder("data", link)).Obstacles).Code);
        var vital = ScratchHost.Ask(new RetireFolder("data", VolumeNames.StateFolder));
        Assert.Equal("volume-folder-vital", Assert.Single(vital.Obstacles).Code);
        Assert.Empty(ScratchHost.Ask(new RetireFolder("data", "/var/lib/private/app")).Obstacles);
        Assert.Equal("700\n1", host.Shell("""stat -c %a /var/lib/private; cat srv/other/file "$D.before-mainstay/file" """));
    });

    [Fact]
    public void A_cover_lets_a_package_write_and_never_hides_the_data() => ScratchHost.Run(host =>
    {
        host.Shell("""echo 1 >"$D/file" """);
        host.Agent("start");
        host.Agent("stop");
        host.Shell("""$P cover; $P cover; mkdir "$D/new"; chown 70 "$D"; $P uncover; test ! -e "$D/new"; $P cover""");
        host.Agent("monitor", NotRunning);
        host.Agent("start");
        Assert.Equal("1\n1", host.Shell("""$P cover; cat "$D"/*; $P uncover; cat "$D"/*"""));
        MountPoint.Release(host.Data);
        host.Agent("stop");
        Assert.Equal("own", host.Shell("""$P cover; : >"$D/own"; $P uncover; ls "$D" """));
    });

    [Fact]
    public void A_frozen_volume_does_not_hold_up_monitor_and_stop() => ScratchHost.Run(host =>
    {
        host.Agent("start");
        var user = host.Spawn("""cd "$D"; echo; exec sleep 600""");
        var neighbour = host.Spawn("""cd "$V"; echo; exec sleep 600""");
        host.Shell("""fsfreeze --freeze "$V" """);
        try
        {
            host.Agent("monitor");
            host.Agent("stop");
        }
        finally
        {
            host.Shell("""fsfreeze --unfreeze "$V" """);
        }

        user.WaitForExit();
        Assert.False(neighbour.HasExited);
    });

    [Fact]
    public void Unmounting_ends_the_users_and_frees_the_device_in_each_namespace() => ScratchHost.Run(host =>
    {
        host.Agent("start");
        host.Shell("""mkdir "$D/in"; mount -t tmpfs in "$D/in"; cp "$(command -v sleep)" "$V/sleep" """);
        var polite = host.Spawn("""exec 3>"$D/in/file"; echo; exec sleep 600""");
        var deaf = host.Spawn("""trap '' TERM; exec 3>"$D/file"; rm "$D/file"; echo; exec sleep 600""");
        var program = host.Spawn("""echo; exec "$V/sleep" 600""");
        var sandboxed = host.Spawn("""exec unshare -m --propagation slave sh -c 'cd "$0"; echo; exec sleep 600' "$D" """);
        var bystander = host.Spawn("exec unshare -m sh -c 'echo; exec sleep 600'");
        MountPoint.UnmountAll(host.Device, TimeSpan.FromSeconds(20));
        Assert.All([polite, deaf, program, sandboxed], user => user.WaitForExit());
        Assert.Equal((128 + 15, 128 + 9), (polite.ExitCode, deaf.ExitCode));
        Assert.False(bystander.HasExited);

        // This opens the device exclusively.
        host.Shell("e2fsck -f -p /dev/drbd7");
        Assert.Equal("refused", host.Shell("""touch "$V/stray" || echo refused"""));
    });

    private static byte[]? AttributeOf(string path, string name, string attribute)
    {
        using var folder = Inode.OpenFolder(path);
        using var file = folder.Open(Inode.Name(name), InodeCalls.PathOnly);
        var value = new byte[256];
        var size = (int)InodeCalls.GetAttribute(file.Handle, Inode.Name(attribute), value, value.Length);
        return size < 0 ? null : value[..size];
    }
}

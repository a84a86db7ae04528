using Mainstay.Volumes.Mounts;

namespace Mainstay.Volumes.Tests.Folders;

public sealed class MountTableTests
{
    private static readonly List<MountEntry> s_table = KernelMounts.Parse("""
        20 1 8:1 / / rw shared:1 - ext4 /dev/sda1 rw
        21 20 0:30 / /srv/hidden rw - tmpfs tmpfs rw
        22 20 8:2 / /srv rw shared:2 master:3 - xfs /dev/sda2 rw
        23 22 147:0 /folders/srv/a\040b /srv/a\040b rw - ext4 /dev/drbd0 ro
        24 23 0:31 / /srv/a\040b rw - tmpfs  rw
        """);

    [Theory]
    [InlineData("/srvx", 20)]
    [InlineData("/srv/hidden/file", 22)]
    [InlineData("/srv/a b/file", 24)]
    public void A_path_lies_in_the_uppermost_mount(string path, int id) => Assert.Equal(id, KernelMounts.Holding(s_table, path)?.Id);

    [Fact]
    public void A_bind_mount_tells_its_place_in_the_file_system()
    {
        Assert.Equal(new MountEntry(23, 22, "147:0", "/folders/srv/a b", "/srv/a b", "ext4", "/dev/drbd0", IsReadOnly: true), s_table[3]);
        Assert.Equal("/folders/srv/a b/c", s_table[3].InFileSystem("/srv/a b/c"));
        Assert.Equal("/etc", s_table[0].InFileSystem("/etc"));
    }

    [Fact]
    public void The_stored_name_of_a_path_never_changes() => Assert.Equal("af63dc4c8601ec8c", MountPoint.KeyOf("a"));
}

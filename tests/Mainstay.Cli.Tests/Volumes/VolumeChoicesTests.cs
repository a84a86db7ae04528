using System.Xml.Linq;
using Mainstay.Cli.Commands.Pcs;
using Mainstay.Cli.Commands.Pcs.Volumes;
using Mainstay.Hosts;
using Mainstay.Operations.Volumes;
using Mainstay.Volumes.Core;
using Mainstay.Volumes.Core.Storage;

namespace Mainstay.Cli.Tests.Volumes;

/// <summary>The part of <c>volume create</c> that needs no host.</summary>
public sealed class VolumeChoicesTests
{
    private static readonly string[] s_members = ["n1", "n2", "n3"];

    private static readonly VolumeSettings s_settings = new(
        "6f9619ff-8b86-d011-b42d-00c04fc964ff",
        new("n1", new(BackingKind.VolumeGroup, "vg0"), "192.0.2.1"),
        new("n2", new(BackingKind.File, "/srv"), "192.0.2.2"),
        1000,
        7800,
        "ext4",
        "/mnt/mainstay/data");

    [Theory]
    [InlineData("", "volume-size-missing")]
    [InlineData("--size 10", "volume-size-malformed")]
    [InlineData("--size 100M --fstype xfs", "volume-size-limits")]
    [InlineData("--size 1G --fstype zfs", "volume-file-system-unknown")]
    [InlineData("--size 1G --vg a --file-in /srv", "volume-storage-twice")]
    [InlineData("--size 1G --overwrite n1:/dev/sdb", "volume-overwrite-alone")]
    [InlineData("--size 1G --mount /var", "volume-mount-system")]
    [InlineData("--size 1G", "volume-two-nodes")]
    [InlineData("--size 1G --nodes n1,n1", "volume-two-nodes")]
    [InlineData("--nodes n1,n2 --device sdb", "volume-place-invalid")]
    [InlineData("--nodes n1,n2 --size 1G --vg=-y", "volume-place-invalid")]
    [InlineData("--nodes n1,n2 --device n1=/dev/sdb", "volume-storage-unnamed")]
    [InlineData("--nodes n1,n2 --device n1=/dev/sdb,n3=/dev/sdb", "volume-node-without-copy")]
    [InlineData("--device /dev/sdb --device /dev/sdc", "volume-pairs-malformed")]
    [InlineData("--nodes n1,n2 --device /dev/sdb --overwrite n1:/dev/sdc", "volume-overwrite-stray")]
    [InlineData("--nodes n1,n2 --size 1G --link 2", "volume-link-unknown")]
    [InlineData("--size 1G --link n1=192.0.2.1,n2=fd00::2", "volume-addresses-unfit")]
    public void A_wrong_choice_is_refused(string options, string code) => AssertRefused(code, () =>
    {
        var request = Read(options);
        VolumeChoices.Check(request);
        var nodes = VolumeChoices.NodesOf(request, s_members);
        VolumeLinks.Choose(Ring(""), request, nodes[0], nodes[1]);
    });

    [Fact]
    public void The_devices_name_the_nodes_and_overwrite_counts_for_one_device()
    {
        var request = Read("--device n3=/dev/sdb,n1=/dev/disk/by-path/pci-0:1 --overwrite n1:/dev/disk/by-path/pci-0:1");

        Assert.Equal(["n3", "n1"], VolumeChoices.NodesOf(request, s_members));
        Assert.True(request.Storage!.Overwrites("n1"));
        Assert.False(request.Storage.Overwrites("n3"));
    }

    [Fact]
    public void Overwrite_stays_a_flag_for_other_commands() =>
        Assert.Equal(["config", "backup", "file"], PcsOptions.Parse(["config", "backup", "--overwrite", "file"]).Words);

    [Theory]
    [InlineData("", "192.0.2.1", "192.0.2.2")]
    [InlineData("--link 1", "198.51.100.1", "198.51.100.2")]
    [InlineData("--link n2=fd00:0::2,n1=fd00::1", "fd00::1", "fd00::2")]
    public void Replication_takes_a_link_of_the_ring_or_its_own(string options, string first, string second) =>
        Assert.Equal((first, second), VolumeLinks.Choose(Ring(""), Read(options), "n1", "n2"));

    [Theory]
    [InlineData("", 3)]
    [InlineData("token: 500", 3)]
    [InlineData("token: 7200", 8)]
    [InlineData("token: 90000", 30)]
    public void The_peer_timeout_follows_the_token(string token, int seconds) =>
        Assert.Equal(seconds, VolumeLinks.PeerSeconds(Ring(token)));

    [Fact]
    public void Only_the_record_of_a_volume_that_was_never_handed_out_is_continued()
    {
        var record = VolumeRecord.First(s_settings, "n1");

        Assert.Null(VolumeChoices.IdOfUnfinished("data", stored: null));
        Assert.Equal(s_settings.Id, VolumeChoices.IdOfUnfinished("data", VolumeJson.Write(record)));
        foreach (var stored in new[] { record with { IsFormatted = true }, record with { Format = 2 } })
        {
            AssertRefused("volume-not-deleted", () => VolumeChoices.IdOfUnfinished("data", VolumeJson.Write(stored)));
        }
    }

    [Fact]
    public void A_volume_does_not_hide_its_own_file()
    {
        var cib = XDocument.Parse("<cib><configuration><resources/></configuration></cib>");

        VolumeBacking[] own = [s_settings.Second.Backing];

        VolumeChoices.CheckMountAgainst(cib, Read("--mount /srv/data"), own);
        AssertRefused("volume-mount-overlaps", () => VolumeChoices.CheckMountAgainst(cib, Read("--mount /srv"), own));
    }

    [Fact]
    public void The_plan_names_the_smaller_size_and_the_risk_of_a_file()
    {
        var disks = new UnderlyingDisks(512, []);
        StorageChoice[] storage =
            [new("n1", s_settings.First.Backing, 68 << 20, disks), new("n2", s_settings.Second.Backing, 65 << 20, disks)];

        var lines = new VolumePlan("data", s_settings, "n2", storage, new XDocument()).Lines().ToList();

        Assert.StartsWith("The volume data gets 64.96 MiB with ext4. Its primary, at first n2,", lines[0].Text, StringComparison.Ordinal);
        Assert.Equal("n1: The copy gets the new logical volume /dev/vg0/mainstay-data with 68 MiB.", lines[1].Text);
        Assert.Contains(lines, line => line.Code == "volume-plan-file-risk");
    }

    private static VolumeRequest Read(string options) => VolumeOptions.Read(
        PcsOptions.Parse(["volume", "create", "data", .. options.Split(' ', StringSplitOptions.RemoveEmptyEntries)]), "data");

    private static CorosyncConf Ring(string totem)
    {
        var nodes = Enumerable.Range(1, 2)
            .Select(id => $"node {{\nname: n{id}\nring0_addr: 192.0.2.{id}\nring1_addr: 198.51.100.{id}\n}}\n");
        return CorosyncConf.Parse($"totem {{\n{totem}\n}}\nnodelist {{\n{string.Concat(nodes)}}}\n");
    }

    private static void AssertRefused(string code, Action action) =>
        Assert.Equal(code, Assert.Throws<CommandFailure>(action).Reports[0].Code);
}

using Mainstay.Volumes.Core.Storage;

namespace Mainstay.Volumes.Tests;

/// <summary>The choice of a copy's storage, and its refusals.</summary>
public sealed class StorageJudgeTests
{
    private const long Gibibyte = 1 << 30;
    private const string Id = "own";

    private static readonly UnderlyingDisks s_disks = new(512, []);
    private static readonly BlockDeviceFacts s_blank = new("/dev/disk/by-id/wwn-1", 2 * Gibibyte, s_disks);
    private static readonly VolumeGroupFacts s_group = new("vg0", 2 * Gibibyte, 4 << 20, s_disks);
    private static readonly BackingFolderFacts s_folder = new(VolumeNames.StateFolder, "ext4", 2 * Gibibyte, s_disks) { IsMissing = true };
    private static readonly VolumeHostFacts s_host = new(new("6.1", ["debian"], false), new([], [], [])) { Folder = s_folder };
    private static readonly StorageWish s_any = new("data", Id, "n1", Backing: null, Gibibyte);
    private static readonly StorageWish s_device = s_any with { Backing = new(BackingKind.Device, "/dev/sdb") };

    [Fact]
    public void A_device_in_use_or_with_a_signature_is_refused_even_with_overwrite()
    {
        (BlockDeviceFacts?, string)[] cases =
        [
            (null, "volume-device-missing"),
            (s_blank with { MountedOn = "/srv", IsBusy = true }, "volume-device-mounted"),
            (s_blank with { IsSwap = true }, "volume-device-swap"),
            (s_blank with { Holders = ["vg0-root"] }, "volume-device-held"),
            (s_blank with { Partitions = ["sdb1"] }, "volume-device-partitioned"),
            (s_blank with { ListedIn = "/etc/fstab" }, "volume-device-listed"),
            (s_blank with { IsBusy = true }, "volume-device-busy"),
            (s_blank with { IsReadOnly = true }, "volume-device-read-only"),
            (s_blank with { Signatures = ["drbd"] }, "volume-device-signature"),
            (s_blank with { Disks = s_disks with { IsRemote = true } }, "volume-storage-not-local"),
            (s_blank with { Bytes = Gibibyte }, "volume-no-room"),
        ];

        foreach (var (device, code) in cases) AssertRefused(code, s_device with { Overwrites = true }, s_host with { Device = device });
    }

    [Fact]
    public void Content_without_a_signature_needs_overwrite()
    {
        var host = s_host with { Device = s_blank with { HasContent = true } };

        Assert.EndsWith("--overwrite n1:/dev/sdb", AssertRefused("volume-device-not-blank", s_device, host), StringComparison.Ordinal);
        Assert.Equal("device:/dev/disk/by-id/wwn-1", $"{Choose(s_device with { Overwrites = true }, host).Backing}");
    }

    [Fact]
    public void A_thin_device_without_a_stable_name_gets_two_warnings()
    {
        var device = s_blank with { StablePath = null, Disks = s_disks with { IsThin = true } };
        var judge = new StorageJudge(s_device, s_host with { Device = device });

        Assert.Equal("/dev/sdb", judge.Choose()?.Backing.Place);
        Assert.Equal(["volume-device-unstable", "volume-thin"], judge.Warnings.Select(warning => warning.Code));
    }

    [Fact]
    public void A_size_alone_takes_the_one_own_group_with_room()
    {
        VolumeGroupFacts[] groups =
        [
            s_group with { Name = "full", FreeBytes = Gibibyte },
            s_group with { Name = "shared", IsRestricted = true },
            s_group with { Name = "managed" },
        ];
        var wish = s_any with { OfCluster = [new(BackingKind.VolumeGroup, "managed")] };

        var choice = Choose(wish, s_host with { Groups = [.. groups, s_group] });

        Assert.Equal(("vg:vg0", Gibibyte + (4 << 20)), ($"{choice.Backing}", choice.Bytes));
        Assert.Equal($"file:{VolumeNames.StateFolder}", $"{Choose(wish, s_host with { Groups = groups }).Backing}");
        AssertRefused("volume-groups-several", s_any, s_host with { Groups = [.. groups, s_group] });
    }

    [Fact]
    public void A_repetition_takes_only_its_own_storage_and_counts_its_room()
    {
        var own = new PresentStorage(Id, Gibibyte + (4 << 20));
        var begun = s_group with { FreeBytes = 0, Present = own };
        var withFile = s_host with { Groups = [s_group], Folder = s_folder with { FreeBytes = 0, Present = own } };

        Assert.Equal("vg0", Choose(s_any, s_host with { Groups = [s_group with { Name = "other" }, begun] }).Backing.Place);
        Assert.Equal(BackingKind.File, Choose(s_any, withFile).Backing.Kind);
        AssertRefused("volume-storage-exists", s_any with { Id = "another" }, s_host with { Groups = [begun] });
        AssertRefused("volume-storage-exists", s_any, s_host with { Folder = s_folder with { Present = own with { Id = null } } });
    }

    [Fact]
    public void A_file_needs_a_local_folder_of_root_with_room()
    {
        var wish = s_any with { Backing = new(BackingKind.File, "/srv"), OfCluster = [new(BackingKind.File, "/shared")] };
        var folder = s_folder with { Path = "/srv", IsMissing = false };
        (BackingFolderFacts, string)[] cases =
        [
            (folder with { IsMissing = true }, "volume-folder-absent"),
            (folder with { FileSystem = "btrfs" }, "volume-folder-file-system"),
            (folder with { Path = "/shared/files" }, "volume-storage-not-local"),
            (folder with { IsOpenToOthers = true }, "volume-folder-open"),
            (folder with { FreeBytes = Gibibyte + (8 << 20) }, "volume-no-room"),
        ];

        foreach (var (facts, code) in cases) AssertRefused(code, wish, s_host with { Folder = facts });
    }

    [Fact]
    public void Two_copies_need_two_disks_with_equal_sectors()
    {
        var first = new StorageChoice("n1", s_device.Backing!, Gibibyte, new(512, ["naa.1"]));

        Assert.Null(StorageJudge.PairProblem(first, first with { Disks = new(512, ["naa.2"]) }));
        Assert.Equal("volume-disk-shared", StorageJudge.PairProblem(first, first with { Node = "n2" })?.Code);
        Assert.Equal("volume-sectors-differ", StorageJudge.PairProblem(first, first with { Disks = new(4096, []) })?.Code);
    }

    [Theory]
    [InlineData("10G", 10 * Gibibyte)]
    [InlineData("1.5 gib", 3 * Gibibyte / 2)]
    [InlineData("500MB", 500L << 20)]
    [InlineData("10", null)]
    [InlineData("-1G", null)]
    [InlineData("1X", null)]
    [InlineData("G", null)]
    public void A_size_needs_a_unit(string text, long? bytes) => Assert.Equal(bytes, VolumeSize.Parse(text));

    [Fact]
    public void The_storage_is_the_smallest_that_holds_the_volume_and_its_meta_data()
    {
        // DRBD 8.4 reports this size for a disk of 64 MiB.
        Assert.Equal(65_496 << 10, VolumeSize.UsableOf(64 << 20));
        foreach (var usable in new[] { 16 << 20, Gibibyte - 1, 100 * Gibibyte, 50_000 * Gibibyte })
        {
            var storage = VolumeSize.StorageFor(usable);
            Assert.InRange(usable, VolumeSize.UsableOf(storage - (1 << 20)) + 1, VolumeSize.UsableOf(storage));
        }

        Assert.Null(VolumeSize.Problem(64 << 20, "ext4"));
        Assert.NotNull(VolumeSize.Problem(64 << 20, "xfs"));
        Assert.NotNull(VolumeSize.Problem(VolumeSize.Parse("99999999999P")!.Value, "ext4"));
    }

    [Theory]
    [InlineData("/srv/data", null)]
    [InlineData("/var/lib/app", null)]
    [InlineData("/usr/local/app", null)]
    [InlineData("/", "volume-mount-system")]
    [InlineData("/var/lib", "volume-mount-system")]
    [InlineData("/mnt", "volume-mount-system")]
    [InlineData("/etc/app", "volume-mount-system")]
    [InlineData("/srv/../etc", "volume-mount-invalid")]
    [InlineData("data", "volume-mount-invalid")]
    public void A_volume_is_not_mounted_over_the_system(string path, string? code) =>
        Assert.Equal(code, VolumeHostJudge.MountProblem(path)?.Code);

    [Theory]
    [InlineData("ID=ubuntu\nID_LIKE=debian", "not found", "apt install linux-modules-extra-6.8", "apt install drbd-utils")]
    [InlineData("ID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"", "not found", "ELRepo", "dnf install drbd9x-utils")]
    [InlineData("ID=sles\nID_LIKE=suse", "Key was rejected by service", "mokutil --import", "zypper install drbd-utils")]
    public void A_host_without_DRBD_is_told_what_to_install(string release, string error, string module, string tools)
    {
        var system = DrbdAdvice.PlatformOf(path => Path.GetFileName(path) switch
        {
            "os-release" => release,
            "osrelease" => "6.8\n",
            _ => "\u0006\0\0\0\u0001",
        });
        var host = s_host with { System = system, ModuleError = error, MissingPrograms = ["drbdadm", "drbdsetup"] };

        Assert.Collection(
            VolumeHostJudge.Obstacles(host, "data", "/srv/data"),
            first => Assert.Contains(module, first.Text, StringComparison.Ordinal),
            second => Assert.EndsWith($"'{tools}'", second.Text, StringComparison.Ordinal));
    }

    [Fact]
    public void Only_modules_of_one_major_version_work_together()
    {
        Assert.Null(VolumeHostJudge.VersionProblem("n1", "9.2.1", "n2", "9.3.0"));
        Assert.Equal("volume-versions-differ", VolumeHostJudge.VersionProblem("n1", "8.4.11", "n2", "9.3.0")?.Code);
    }

    private static StorageChoice Choose(StorageWish wish, VolumeHostFacts host) =>
        Assert.IsType<StorageChoice>(new StorageJudge(wish, host).Choose());

    private static string AssertRefused(string code, StorageWish wish, VolumeHostFacts host)
    {
        var judge = new StorageJudge(wish, host);
        Assert.Null(judge.Choose());
        Assert.Equal(code, Assert.Single(judge.Obstacles).Code);
        return judge.Obstacles[0].Text;
    }
}

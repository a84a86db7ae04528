using System.Globalization;
using Mainstay.Volumes.Core.Hosting;
using Mainstay.Volumes.Core.Storage;

namespace Mainstay.Volumes.Storage;

/// <summary>Reads the volume groups of LVM, and makes the logical volume of a copy.</summary>
internal static class VolumeGroups
{
    private const string IdTag = "mainstay-volume=";
    private const string NodeTag = "mainstay-node=";

    private static readonly TimeSpan s_limit = TimeSpan.FromMinutes(2);

    public static List<VolumeGroupFacts> Describe(string volume)
    {
        var disks = Report("pvs", "vg_name,pv_name").ToLookup(row => row[0], row => KernelDisk.At(row[1]), StringComparer.Ordinal);
        var present = Find(volume);
        return
        [
            .. from row in Report("vgs", "vg_name,vg_free,vg_extent_size,vg_attr")
               let below = KernelDisk.Describe([.. disks[row[0]].OfType<KernelDisk>()])
               select new VolumeGroupFacts(row[0], Number(row[1]), Number(row[2]), below)
               {
                   IsRestricted = row[3] is not ['w', _, '-', '-', _, '-', ..],
                   Present = present.Find(found => found.Group == row[0])?.Storage,
               },
        ];
    }

    public static void Allocate(AllocateStorage request)
    {
        var group = request.Backing.Place;
        var name = VolumeNames.OnHost(request.Volume);
        var path = request.Backing.PathOf(request.Volume);
        var node = string.Concat(request.Node.Select(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '.' ? letter : '_'));
        var size = $"{request.Bytes}b";
        if (Find(request.Volume).Find(found => found.Group == group) is not { } present)
        {
            Run("lvcreate", "--yes", "--wipesignatures", "y", "--zero", "y", "--size", size, "--name", name,
                "--addtag", IdTag + request.Id, "--addtag", NodeTag + node, group);
            return;
        }

        if (present.Storage.Id != request.Id) throw new KeeperException(StorageJudge.Foreign(path));
        if (present.Node != node)
        {
            throw new KeeperException(Message.Of(
                "volume-group-seen-twice",
                $"{present.Node:node} has made {path:path}, so both nodes see one volume group: remove that logical volume, and give "
                + $"each node a disk of its own"));
        }

        Run("lvchange", "--activate", "y", $"{group}/{name}");
        if (present.Storage.Bytes < request.Bytes) Run("lvextend", "--size", size, $"{group}/{name}");

        // An interrupted lvcreate can leave the signatures of an earlier logical volume.
        if (request.Blanks) KeeperTool.Run(KeeperTool.Prepare("wipefs", "--all", "--", path));
    }

    private static List<LogicalVolume> Find(string volume) =>
    [
        .. from row in Report("lvs", "vg_name,lv_name,lv_size,lv_tags")
           where row[1] == VolumeNames.OnHost(volume)
           select new LogicalVolume(row[0], new PresentStorage(TagOf(row[3], IdTag), Number(row[2])), TagOf(row[3], NodeTag) ?? ""),
    ];

    private static string? TagOf(string tags, string prefix) =>
        tags.Split(',').FirstOrDefault(tag => tag.StartsWith(prefix, StringComparison.Ordinal))?[prefix.Length..];

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);

    private static IEnumerable<string[]> Report(string command, string fields) =>
        Run(command, "--noheadings", "--nosuffix", "--units", "b", "--separator", "|", "--options", fields)
            .Split('\n', StringSplitOptions.TrimEntries)
            .Select(line => line.Split('|'))
            .Where(row => row.Length == fields.Split(',').Length);

    private static string Run(params string[] arguments) => KeeperTool.Run(KeeperTool.Prepare(["lvm", .. arguments]), limit: s_limit);

    private sealed record LogicalVolume(string Group, PresentStorage Storage, string Node);
}

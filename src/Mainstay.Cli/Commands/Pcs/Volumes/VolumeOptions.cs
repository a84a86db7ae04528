using System.Globalization;
using System.Net;
using Mainstay.Cli.Tools.Declarations;
using Mainstay.Operations.Volumes;
using Mainstay.Volumes.Core;
using Mainstay.Volumes.Core.Storage;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Volumes;

/// <summary>The options that describe a new volume or a new copy, and their parser.</summary>
internal static class VolumeOptions
{
    private static readonly (string Option, BackingKind Kind)[] s_kinds =
        [("device", BackingKind.Device), ("vg", BackingKind.VolumeGroup), ("file-in", BackingKind.File)];

    /// <summary>The options for the storage of a copy.</summary>
    public static CommandOption[] Storage =>
    [
        Valued("vg", "GROUP", "Make a logical volume in this volume group. NODE=GROUP,... names one for each node."),
        Valued("file-in", "FOLDER", "Make a file in this folder, on a local ext4 or XFS. NODE=FOLDER,... names one for each node."),
        Valued("device", "DEVICE", "Use all of this empty disk or partition. NODE=DEVICE,... names one for each node."),
        Valued("overwrite", "NODE:DEVICE", "Accept a device that has no signature, but is not blank. Give it once for each node."),
    ];

    /// <summary>The option for the network of replication.</summary>
    public static CommandOption Link => Valued(
        "link", "NUMBER|NODE=ADDRESS,...", "The link of the ring that carries replication, or the addresses of a link of its own.");

    /// <summary>All options of a new volume.</summary>
    public static CommandOption[] All =>
    [
        Valued("size", "SIZE", "The usable size, such as 500M, 10G or 2T. The units are powers of 1024."),
        .. Storage,
        Valued("nodes", "NODE,NODE", "The two nodes that hold a copy. A cluster of two nodes does not need it."),
        Link,
        Valued("fstype", "ext4|xfs", "The file system. The default is ext4."),
        Valued("mount", "FOLDER", "Where the primary mounts the volume. The default is /mnt/mainstay/NAME."),
    ];

    /// <exception cref="CommandFailure">An option is malformed.</exception>
    public static VolumeRequest Read(PcsOptions options, string name)
    {
        var request = new VolumeRequest(name)
        {
            Bytes = options["size"] is { } size ? ReadSize(size) : null,
            Storage = ReadStorage(options),
            Nodes = options["nodes"]?.Split([',', ' '], StringSplitOptions.RemoveEmptyEntries) ?? [],
            FileSystem = options["fstype"] ?? "ext4",
            Mount = Path.TrimEndingDirectorySeparator(options["mount"] ?? VolumeNames.UsualMount(name)),
        };
        return options["link"] switch
        {
            null => request,
            var link when int.TryParse(link, NumberStyles.None, CultureInfo.InvariantCulture, out var number) =>
                request with { Link = number },
            var pairs => request with { Addresses = ReadAddresses(pairs) },
        };
    }

    /// <exception cref="CommandFailure">The text is no size.</exception>
    public static long ReadSize(string text) => VolumeSize.Parse(text) ?? throw CommandFailure.Of(
        "volume-size-malformed", $"'{text:value}' is no size: write a number with a unit, such as 500M, 10G or 2T");

    /// <summary>Returns null if no option names the storage.</summary>
    /// <exception cref="CommandFailure">The options contradict each other.</exception>
    public static StorageRequest? ReadStorage(PcsOptions options)
    {
        var kinds = Array.FindAll(s_kinds, kind => options.Has(kind.Option));
        if (kinds.Length > 1) throw CommandFailure.Of("volume-storage-twice", "give only one of --device, --vg and --file-in");
        if (options.Has("overwrite") && !options.Has("device"))
        {
            throw CommandFailure.Of("volume-overwrite-alone", "--overwrite works only together with --device");
        }

        if (kinds is not [var (option, kind)]) return null;
        var text = string.Join(',', ValuesOf(option));
        var isCommon = ValuesOf(option).Count() == 1 && (text.StartsWith('/') || !text.Contains('=', StringComparison.Ordinal));
        var byNode = isCommon ? new Dictionary<string, string>(StringComparer.Ordinal) : ReadPairs(option, text);
        return new StorageRequest(kind, isCommon ? text : null, byNode)
        {
            Overwritten = [.. ValuesOf("overwrite").SelectMany(value => value.Split(','))],
        };

        IEnumerable<string> ValuesOf(string name) => options.Given.Where(given => given.Key == name).Select(given => given.Value);
    }

    private static Dictionary<string, string> ReadAddresses(string text) => ReadPairs("link", text).ToDictionary(
        pair => pair.Key,
        pair => ValueRule.Address.Problem("link", pair.Value) is { } problem
            ? throw new CommandFailure(problem)
            : $"{IPAddress.Parse(pair.Value)}",
        StringComparer.Ordinal);

    private static Dictionary<string, string> ReadPairs(string option, string text)
    {
        var pairs = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var pair in text.Split(','))
        {
            if (pair.Split('=', 2) is [[_, ..] node, [_, ..] value] && pairs.TryAdd(node, value)) continue;
            throw CommandFailure.Of(
                "volume-pairs-malformed",
                $"--{option:option} cannot take '{text:value}': write NODE=VALUE,NODE=VALUE, with each node once");
        }

        return pairs;
    }
}

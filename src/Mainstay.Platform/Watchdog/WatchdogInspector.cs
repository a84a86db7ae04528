using System.Globalization;
using System.Text.RegularExpressions;
using Mainstay.Reports;

namespace Mainstay.Platform.Watchdog;

/// <summary>Describes a watchdog from sysfs. It never opens the device, because that would start it.</summary>
/// <param name="root">The directory that holds <c>sys</c>, <c>proc</c> and <c>etc</c>.</param>
public sealed partial class WatchdogInspector(string root)
{
    private const string NullDevice = "1:3";

    /// <summary>The number of /dev/watchdog, which is a second name for watchdog0.</summary>
    private const string FirstWatchdog = "10:130";

    private static readonly string[] ModuleOptionFolders =
        ["etc/modprobe.d", "run/modprobe.d", "usr/local/lib/modprobe.d", "usr/lib/modprobe.d", "lib/modprobe.d"];

    private string ClassFolder => Path.Combine(root, "sys/class/watchdog");

    /// <summary>Describes the file at a path.</summary>
    public WatchdogDescription Inspect(string device) => Inspect(device, FileNode.Read(device));

    /// <summary>Describes a file whose type is known.</summary>
    public WatchdogDescription Inspect(string device, FileNode? node)
    {
        if (node is null) return Unusable(device, Message.Of("watchdog-missing", $"{device:device} does not exist"));
        if (node.IsPipe) return InspectPipe(device);
        if (node.CharacterDevice is not { } number)
        {
            return Unusable(device, Message.Of("watchdog-no-device", $"{device:device} is not a character device"));
        }

        if (number == NullDevice)
        {
            var none = Message.Of("watchdog-is-null", $"{device:device} means that this node has no watchdog");
            return Unusable(device, none);
        }

        if (number == FirstWatchdog) return Describe(device, Path.Combine(ClassFolder, "watchdog0"));

        var entry = Entries(ClassFolder, "watchdog*").FirstOrDefault(folder => Attribute(folder, "dev") == number);
        if (entry is not null) return Describe(device, entry);
        var other = Message.Of("watchdog-other-device", $"{device:device} is not a watchdog of the kernel");
        return Unusable(device, other);
    }

    /// <summary>The reason why a driver without WDIOF_MAGICCLOSE is not used.</summary>
    public static Message StopsAtClose(WatchdogDescription device) => Message.Of(
        "watchdog-stops-at-close",
        $"{device.Name:device} stops when the manager is killed, because its driver lacks the magic close feature; "
        + $"load the driver with nowayout=1");

    private static WatchdogDescription Unusable(string device, Message problem) => new(device) { Problem = problem };

    private WatchdogDescription InspectPipe(string device)
    {
        var name = Path.GetFileName(device);
        var entry = Path.Combine(ClassFolder, name == "watchdog" ? "watchdog0" : name);

        // An entry with a device number describes a real driver, and says nothing about a pipe of the same name.
        if (Attribute(entry, "dev") is not null) return new WatchdogDescription(device) { IsPipe = true };
        var hasTimeout = int.TryParse(Attribute(entry, "timeout"), CultureInfo.InvariantCulture, out var seconds);
        return Describe(device, entry) with { IsPipe = true, FixedTimeoutSeconds = hasTimeout ? seconds : null };
    }

    private WatchdogDescription Describe(string device, string entry)
    {
        var identity = Attribute(entry, "identity");
        var description = new WatchdogDescription(device)
        {
            Entry = Path.GetFileName(entry),
            Identity = identity,
            IsNoWayOut = Attribute(entry, "nowayout") == "1",
            IsResetDisabled = identity == WatchdogDrivers.Softdog && HasSoftNoBoot(),
        };
        var stopsAtClose = LacksMagicClose(entry) && !description.IsNoWayOut;
        return stopsAtClose ? description with { Problem = StopsAtClose(description) } : description;
    }

    /// <summary>
    /// Only newer kernels publish a driver's options. On older kernels, the feature is checked when the device is
    /// opened.
    /// </summary>
    private static bool LacksMagicClose(string entry) =>
        Attribute(entry, "options") is ['0', 'x', .. var digits]
        && int.TryParse(digits, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var options)
        && (options & KernelWatchdog.MagicCloseOption) == 0;

    /// <summary>
    /// Whether soft_noboot is set. The module does not publish it, so the kernel command line and the modprobe files
    /// are read.
    /// </summary>
    private bool HasSoftNoBoot()
    {
        if (NoBootArgument().IsMatch(Attribute(root, "proc/cmdline") ?? "")) return true;
        return ModuleOptionFolders
            .SelectMany(folder => Entries(Path.Combine(root, folder), "*.conf"))
            .Select(file => (Text(file) ?? "").Replace("\\\n", " ", StringComparison.Ordinal))
            .Any(NoBootOption().IsMatch);
    }

    private static string[] Entries(string folder, string pattern)
    {
        try
        {
            return Directory.Exists(folder) ? Directory.GetFileSystemEntries(folder, pattern) : [];
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    private static string? Attribute(string folder, string name) => Text(Path.Combine(folder, name))?.Trim();

    private static string? Text(string path)
    {
        try
        {
            return File.Exists(path) ? File.ReadAllText(path) : null;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    [GeneratedRegex(@"(^|\s)softdog\.soft[_-]noboot=(?!0+(\s|$))")]
    private static partial Regex NoBootArgument();

    [GeneratedRegex(@"^\s*options\s+softdog\s(?:[^#\n]*\s)?soft[_-]noboot=(?!0+(?:\s|$))", RegexOptions.Multiline)]
    private static partial Regex NoBootOption();
}

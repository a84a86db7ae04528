using System.Globalization;
using System.Text.RegularExpressions;
using Mainstay.Reports;

namespace Mainstay.Platform.Watchdog;

/// <summary>The device and its timeout. The variables are those of sbd, so its configuration holds here too.</summary>
/// <param name="Device">The device.</param>
/// <param name="TimeoutSeconds">The time from the last feeding to the reset.</param>
/// <param name="Problem">Why the settings cannot be used, or null.</param>
public sealed partial record WatchdogSettings(string Device, int TimeoutSeconds, Message? Problem = null)
{
    private const string DeviceVariable = "SBD_WATCHDOG_DEV";
    private const string TimeoutVariable = "SBD_WATCHDOG_TIMEOUT";
    private const string DeviceDefault = "/dev/watchdog";
    private const int TimeoutDefault = 5;
    private const int TimeoutMax = 3600;

    // The first four are the environment of the manager's unit. Commands that run outside the unit must agree with it.
    private static readonly string[] Files =
    [
        "/etc/sysconfig/mainstay", "/etc/default/mainstay", "/etc/sysconfig/pacemaker", "/etc/default/pacemaker",
        "/etc/default/sbd", "/etc/sysconfig/sbd",
    ];

    /// <summary>Reads the command line, then the environment, then the host's files.</summary>
    public static WatchdogSettings Read(string? device, bool isHostsOwn)
    {
        if (device is null && !isHostsOwn)
        {
            // A demo or a test must never arm the watchdog of the machine that it runs on.
            var problem = Message.Of(
                "watchdog-not-named",
                "a manager with a run directory of its own uses a watchdog only if --watchdog names one");
            return new WatchdogSettings("/dev/null", TimeoutDefault, problem);
        }

        try
        {
            return Parse(device ?? Value(DeviceVariable), Value(TimeoutVariable));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            var problem = Message.Of(
                "watchdog-settings-unreadable", $"the watchdog's settings cannot be read: {exception.Message:reason}");
            return new WatchdogSettings(device ?? DeviceDefault, TimeoutDefault, problem);
        }
    }

    /// <summary>Whether the host's settings give sbd a shared disk.</summary>
    /// <exception cref="IOException">A file cannot be read.</exception>
    public static bool NamesSbdDisks() => Value("SBD_DEVICE") is not null;

    /// <summary>Interprets the values of the two variables. Null stands for a variable that is not set.</summary>
    public static WatchdogSettings Parse(string? device, string? timeout)
    {
        device ??= DeviceDefault;
        if (timeout is null) return new WatchdogSettings(device, TimeoutDefault);
        if (Seconds(timeout) is >= 1 and <= TimeoutMax and var seconds)
        {
            return new WatchdogSettings(device, (int)seconds);
        }

        var problem = Message.Of(
            "watchdog-timeout-unusable",
            $"{TimeoutVariable:option} is '{timeout:value}'; set it to a time between 1 s and 1 h, "
            + $"such as 5, 30s or 1m");
        return new WatchdogSettings(device, TimeoutDefault, problem);
    }

    /// <summary>The last assignment of a shell variable.</summary>
    public static string? Find(IEnumerable<string> lines, string name)
    {
        var assignment = lines.Where(line => line.Contains(name, StringComparison.Ordinal))
            .Select(line => Assignment().Match(line))
            .LastOrDefault(match => match.Groups["name"].Value == name);
        var value = assignment?.Groups["value"].Value.Trim().Trim('"', '\'');
        return string.IsNullOrEmpty(value) ? null : value;
    }

    private static long? Seconds(string text)
    {
        var span = TimeSpanText().Match(text);
        if (!span.Success) return null;
        var number = long.Parse(span.Groups["number"].Value, CultureInfo.InvariantCulture);
        return span.Groups["unit"].Value.ToLowerInvariant() switch
        {
            "" or "s" or "sec" => number,
            "ms" or "msec" => number / 1000,
            "us" or "usec" => number / 1_000_000,
            "m" or "min" => number * 60,
            "h" or "hr" => number * 3600,
            _ => null,
        };
    }

    private static string? Value(string name)
    {
        if (Environment.GetEnvironmentVariable(name) is { Length: > 0 } set) return set;
        return Files.Where(File.Exists)
            .Select(file => Find(File.ReadLines(file), name))
            .FirstOrDefault(value => value is not null);
    }

    [GeneratedRegex(@"^\s*(export\s+)?(?<name>\w+)=(?<value>.*?)(\s+#.*)?$")]
    private static partial Regex Assignment();

    [GeneratedRegex(@"^\s*(?<number>[0-9]{1,12})\s*(?<unit>[A-Za-z]*)\s*$")]
    private static partial Regex TimeSpanText();
}

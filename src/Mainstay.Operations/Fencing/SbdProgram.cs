namespace Mainstay.Operations.Fencing;

/// <summary>Runs the program sbd on this host. Each method returns what sbd has printed.</summary>
public static class SbdProgram
{
    /// <summary>The timeouts that a disk is formatted with, in the order of sbd's options -1 to -4.</summary>
    public static readonly string[] Timeouts =
        ["watchdog-timeout", "allocate-timeout", "loop-timeout", "msgwait-timeout"];

    // sbd waits for the msgwait timeout of the disk, which is several minutes with multipath storage.
    private static readonly TimeSpan s_messageLimit = TimeSpan.FromHours(1);

    /// <summary>Formats shared disks, which destroys their content.</summary>
    public static string Format(IEnumerable<string> disks, IEnumerable<KeyValuePair<string, string>> timeouts)
    {
        var words = new List<string>();
        foreach (var disk in disks) words.AddRange(["-d", disk]);
        foreach (var (name, seconds) in timeouts) words.AddRange([$"-{Array.IndexOf(Timeouts, name) + 1}", seconds]);
        return Run([.. words, "create"]);
    }

    /// <summary>Writes a message into a node's slot on a disk.</summary>
    public static string SendMessage(string disk, string node, string message) =>
        HostProgram.Require(s_messageLimit, "sbd", "-d", disk, "message", node, message);

    /// <summary>Lists the slots of a disk with their messages.</summary>
    public static string ListMessages(string disk) => Run("-d", disk, "list");

    /// <summary>Reads the header of a disk.</summary>
    public static string ReadHeader(string disk) => Run("-d", disk, "dump");

    /// <summary>Lists the watchdog devices.</summary>
    public static string ListWatchdogs() => Run("query-watchdog");

    /// <summary>Lets a watchdog reset this host. Without a device, sbd chooses one.</summary>
    public static string TestWatchdog(string? device) =>
        device is null ? Run("test-watchdog") : Run("-w", device, "test-watchdog");

    private static string Run(params string[] words) => HostProgram.Require("sbd", words);
}

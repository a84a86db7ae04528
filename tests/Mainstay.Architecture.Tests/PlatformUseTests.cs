using System.Text.RegularExpressions;

namespace Mainstay.Architecture.Tests;

/// <summary>docs/internals/architecture.md, "Files, processes and waits".</summary>
public sealed class PlatformUseTests
{
    [Fact]
    public void Programs_are_started_by_ProcessRunner() =>
        Assert.Equal(["ProcessRunner"], FilesWith(@"\bProcess\.Start\b|\bStartInfo\b|(Run|Require)\(""timeout"""));

    /// <summary>The check of the host's programs reads only the arguments that a constructor gets.</summary>
    [Fact]
    public void A_program_gets_all_its_arguments_at_once() => Assert.Empty(FilesWith(@"\bArgumentList\b"));

    /// <summary>
    /// Three other files set a file aside under another name. LinkFreePath replaces a service's file inside a folder that it holds open,
    /// because DurableFile would follow a link that the service's user has put in the way. InodeCalls renames the folder that
    /// has moved into a volume, and must not replace anything. KeptFile names a copy that is too large for one write.
    /// </summary>
    [Fact]
    public void Files_are_replaced_by_DurableFile() => Assert.Equal(
        ["ConfigurationStore", "FileReplacement", "ForkBook", "HostFile", "InodeCalls", "KeptFile", "LinkFreePath"],
        FilesWith(@"\bFile\.(Move|Replace)\(|Point = ""rename"));

    /// <summary>The watchdog's pauses must depend on nothing else, and ThreadReserve only starts the timer's thread.</summary>
    [Fact]
    public void Threads_wait_through_Waiter() => Assert.Equal(
        ["HostReset", "LinuxWatchdogHost", "ThreadReserve", "Waiter"],
        FilesWith(@"Thread\.Sleep\(|WaitHandle\.WaitOne\(|SpinUntil\(|Task\.Delay\([^;]*\.(Wait|GetResult)\("));

    /// <summary>One such call adds state machines for all JSON types to a native program, and 2 MB to the manager's memory.</summary>
    [Fact]
    public void Json_is_read_and_written_synchronously() => Assert.Empty(FilesWith(@"JsonSerializer\.\w+Async"));

    private static IEnumerable<string> FilesWith(string pattern) => SourceTree.Sources("src")
        .Where(file => Regex.IsMatch(string.Join('\n', SourceTree.Lines(file)), pattern))
        .Select(file => Path.GetFileNameWithoutExtension(file))
        .Order(StringComparer.Ordinal);
}

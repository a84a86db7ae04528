using System.Diagnostics;
using Mainstay.Lab.Tests.Harness;
using Mainstay.Testing;

namespace Mainstay.Lab.Tests.Libraries;

/// <summary>
/// Clients of Debian's unmodified libraries must get the results and callbacks that were recorded with Corosync. These
/// tests play a part of the outside scenarios, and <c>eng/acceptance.sh libraries</c> plays all.
/// </summary>
[LabLoad(isBusy: true)]
public sealed class LibraryScenarioTests
{
    [Theory]
    [InlineData("access-users cfg-facts cfg-reload cfg-shutdown cmap-iteration cmap-tracking cmap-types daemon-absent")]
    [InlineData("cpg-descriptor cpg-sizes cpg-wrong-use cpg-zero-copy quorum-first votes-device-holds votes-unblock like-dlm")]
    public void The_real_libraries_see_what_they_saw_with_Corosync(string scenarios)
    {
        LabCluster.SkipWhereImpossible("cc", "chrt", "taskset");
        var judge = Repository.SharedPath("cases", "libraries", "run_libraries.py");
        Assert.SkipUnless(File.Exists("/usr/include/corosync/votequorum.h"), "libvotequorum-dev is missing");
        var names = scenarios.Split(' ');
        var lab = $"/srv/lab-libraries-{Environment.ProcessId}-{names[0]}";
        var programs = Launcher.BuiltFolder();
        var script = Path.Combine(Repository.Root, "lab", "scenarios", "libraries.sh");

        var start = new ProcessStartInfo(script, [judge, programs, "--stack", "mainstay", "--only", .. names])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
            Environment = { ["LAB_DIR"] = lab },
        };
        using var process = new LabProcess(start, "libraries.sh");
        var result = process.WaitForEnd(TimeSpan.FromMinutes(15));

        Assert.True(result.ExitCode == 0, $"{result.Output}{result.Error}\nThe traces are in {lab}-libraries.");
        Assert.Contains($"{names.Length} passed, 0 failed", result.Output, StringComparison.Ordinal);
        Directory.Delete($"{lab}-libraries", recursive: true);
    }
}

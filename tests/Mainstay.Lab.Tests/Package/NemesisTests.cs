using System.Diagnostics;
using Mainstay.Lab.Tests.Harness;
using Mainstay.Testing;

namespace Mainstay.Lab.Tests.Package;

/// <summary>Plays a fixed seed of the nemesis. <c>eng/acceptance.sh nemesis</c> plays new seeds for hours.</summary>
[LabLoad(isBusy: true)]
public sealed class NemesisTests
{
    [Fact]
    public void Three_minutes_of_faults_and_administration_break_no_rule()
    {
        LabCluster.SkipWhereImpossible("systemctl", "dpkg", "nginx", "cc");
        Assert.SkipWhen(PackagedHosts.Package is null, "MAINSTAY_PACKAGE does not name a package (eng/package.sh builds one)");
        var lab = $"/srv/lab-life-{Environment.ProcessId}";
        var nemesis = Path.Combine(Repository.Root, "lab", "nemesis.py");
        var options = Path.Combine(Repository.Root, "lab", "chaos", "ci-options.txt");

        // The nemesis removes its lab after the SIGTERM of timeout. It could not do so if the test killed it.
        var start = new ProcessStartInfo("timeout", ["--foreground", "15m", "python3", "-B", nemesis, $"@{options}"])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
            Environment = { ["LAB_DIR"] = lab },
        };
        using var process = new LabProcess(start, "nemesis.py");
        var result = process.WaitForEnd(TimeSpan.FromMinutes(17));

        Assert.True(result.ExitCode == 0, $"{result.Error}\n{result.Output}");
        Assert.Matches(@"\nevents: [1-9]", result.Output);
        Assert.Matches(@"\nverdicts under faults: [1-9]", result.Output);
        Directory.Delete($"{lab}-nemesis", recursive: true);
    }
}

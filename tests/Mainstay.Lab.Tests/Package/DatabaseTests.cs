using System.Diagnostics;
using Mainstay.Lab.Tests.Harness;
using Mainstay.Testing;

namespace Mainstay.Lab.Tests.Package;

/// <summary>Plays two cases of <c>lab/databases.py</c>. <c>eng/acceptance.sh database</c> plays all of them.</summary>
[LabLoad(isBusy: true)]
public sealed class DatabaseTests
{
    [Theory]
    [InlineData("postgresql")]
    [InlineData("mariadb")]
    public void A_database_keeps_its_rows_through_a_switchover_and_a_power_cut(string server)
    {
        LabCluster.SkipWhereImpossible("systemctl", "dpkg", "pg_ctlcluster", "mariadb-backup");
        Assert.SkipWhen(PackagedHosts.Package is null, "MAINSTAY_PACKAGE does not name a package (eng/package.sh builds one)");
        string[] scenario = [Path.Combine(Repository.Root, "lab", "databases.py"), server, "--only", "switchover", "power_cut"];

        // The scenario removes its lab after the SIGTERM of timeout. It could not do so if the test killed it.
        var start = new ProcessStartInfo("timeout", ["--foreground", "8m", "python3", "-B", .. scenario])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
            Environment = { ["LAB_DIR"] = $"/srv/lab-{server}-{Environment.ProcessId}" },
        };
        using var process = new LabProcess(start, "databases.py");
        var result = process.WaitForEnd(TimeSpan.FromMinutes(10));

        Assert.True(result.ExitCode == 0, $"{result.Error}\n{result.Output}");
        Assert.Contains("passed power_cut", result.Output, StringComparison.Ordinal);
    }
}

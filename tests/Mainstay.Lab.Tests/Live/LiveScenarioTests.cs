using System.Diagnostics;
using Mainstay.Lab.Tests.Harness;
using Mainstay.Testing;

namespace Mainstay.Lab.Tests.Live;

/// <summary>
/// What a running cluster does in scenarios that were recorded with Corosync and Pacemaker (lab/live). These tests play one scenario
/// of each kind; <c>eng/acceptance.sh live</c> plays all.
/// </summary>
[LabLoad(isBusy: false)]
public sealed class LiveScenarioTests
{
    [Theory]
    [InlineData("alert-resource")]
    [InlineData("attribute-dampened")]
    [InlineData("clone-notify")]
    [InlineData("fence-unfencing")]
    [InlineData("inflight-start")]
    [InlineData("manager-killed-in-start")]
    [InlineData("migrate-disturbed")]
    [InlineData("partition-minority-stops")]
    [InlineData("promote-host-lost")]
    [InlineData("remote-unreachable")]
    [InlineData("cleanup-group")]
    [InlineData("clone-notify-fails")]
    [InlineData("config-reload-fails")]
    [InlineData("limit-migration-target")]
    [InlineData("promote-fails")]
    [InlineData("tools-restart-member")]
    public void A_running_cluster_does_what_Pacemaker_did(string scenario) => Play(scenario, "pacemaker");

    [Theory]
    [InlineData("remote-connection-moves", "pacemaker")]
    [InlineData("remote-tools", "pacemaker")]
    [InlineData("remote-limited", "mainstay")]
    [InlineData("guest-machine-dies", "mainstay")]
    public void A_running_cluster_drives_a_remote_daemon(string scenario, string daemon) => Play(scenario, daemon);

    private static void Play(string scenario, string daemon)
    {
        LabCluster.SkipWhereImpossible();
        var judge = Path.Combine(Repository.Root, "lab", "live", "run_live.py");
        var bin = Launcher.BuiltFolder();
        var work = $"/srv/lab-live-{Environment.ProcessId}-{scenario}";
        try
        {
            // One scenario to a lab, which is kept: the judge would wipe the hosts' recordings for the next.
            string[] arguments = ["--stack", "mainstay", "--bin", bin, "--remote", daemon, "--verbose", "--keep", "--only", scenario];
            var result = Run(judge, arguments, TimeSpan.FromMinutes(5), work);
            if (result.ExitCode != 0)
            {
                var logs = LabCluster.KeepLogs(Path.Combine(work, "lab"), Path.GetFileName(work));
                Assert.Fail($"{result.Output}{result.Error}\n{logs}");
            }

            Assert.Contains($"pass {scenario}", result.Output, StringComparison.Ordinal);
        }
        finally
        {
            _ = Run(LabCluster.Tool, ["down"], TimeSpan.FromMinutes(1), work);
            Directory.Delete(work, recursive: true);
        }
    }

    private static CommandResult Run(string program, string[] arguments, TimeSpan limit, string work)
    {
        var info = new ProcessStartInfo(program, arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        };
        Directory.CreateDirectory(work);
        info.Environment["LAB_DIR"] = Path.Combine(work, "lab");
        info.Environment["JUDGE_WORK"] = Path.Combine(work, "judge");
        using var process = new LabProcess(info, Path.GetFileName(program));
        return process.WaitForEnd(limit);
    }
}

using Mainstay.Cli.Text.Status;
using Mainstay.Operations.Diagnosis;
using Mainstay.Operations.Hosts;

namespace Mainstay.Cli.Text.Hosts;

/// <summary>The findings of <c>doctor</c> as text.</summary>
internal static class DoctorText
{
    /// <summary>Returns a line for each sound host, each watchdog and each problem.</summary>
    public static string Print(DoctorFindings findings)
    {
        var lines = new List<string>();
        lines.AddRange(findings.SoundHosts.Select(host => $"{host.Name}: ok ({host.Version}, {State(host)})"));
        lines.AddRange(findings.Watchdogs.Select(WatchdogText.Line));
        lines.AddRange(findings.Problems.Select(problem => $"{problem.Host}: [{problem.Layer}] {problem.Text}"));
        if (findings.Health is { } health) lines.Add(HealthText.Heading(health));
        return string.Concat(lines.Select(line => line + "\n"));
    }

    private static string State(HostReport host)
    {
        if (host.IsRunning) return "running";
        return host.IsFree ? "not in a cluster" : "stopped";
    }
}

using Mainstay.Operations.Health.Rules;
using Mainstay.Volumes.Core.Storage;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>What modinfo says about DRBD's module for one kernel.</summary>
internal sealed record DrbdModuleFile(string? Version, bool IsSigned)
{
    public static DrbdModuleFile Parse(string output)
    {
        var fields = output.Split('\n').Select(line => line.Split(':', 2, StringSplitOptions.TrimEntries))
            .Where(pair => pair is [_, [_, ..]])
            .ToLookup(pair => pair[0], pair => pair[1], StringComparer.Ordinal);
        return new DrbdModuleFile(fields["version"].FirstOrDefault(), fields.Contains("sig_id") || fields.Contains("signer"));
    }
}

/// <summary>Checks that the running kernel has DRBD, and that the next one will have it too.</summary>
internal static class DrbdModuleProbe
{
    private const string VersionFile = "/sys/module/drbd/version";

    public static void Check(ServiceCheck probe)
    {
        var system = DrbdAdvice.PlatformOf(HostFile.ReadText);
        var loaded = HostFile.ReadText(VersionFile)?.Trim();
        var problem = loaded is null ? ProblemOf(system, Describe(probe, system.Kernel), loaded) : null;
        probe.Note(ObservationKind.Program, "drbd", Need.Required, "modinfo drbd", problem);
        probe.Add(new HostObservation(ObservationKind.Identity, VersionFile, Need.Required, $"cat {VersionFile}")
        {
            Value = loaded?.Split('.')[0],
        });

        string[] files = Directory.Exists("/boot") ? Directory.GetFiles("/boot") : [];
        if (new NextKernel(HostFile.ReadText, files).Find() is not { } next || (problem is not null && next == system.Kernel)) return;
        var later = ProblemOf(system with { Kernel = next }, Describe(probe, next), loaded);
        probe.Note(ObservationKind.NextKernel, next, Need.Required, $"{HealthRules.Command("modinfo -k", next)} drbd", later);
    }

    /// <summary>Why a kernel could not take the place of the running one, or null.</summary>
    /// <param name="system">The host, with that kernel.</param>
    /// <param name="module">The module of that kernel, or null.</param>
    /// <param name="loaded">The version of the module that is loaded now, or null.</param>
    public static Message? ProblemOf(DrbdPlatform system, DrbdModuleFile? module, string? loaded) => module switch
    {
        null => Message.Of(
            "ready-drbd-missing", $"the kernel {system.Kernel:kernel} has no module for DRBD: {DrbdAdvice.ForModule(system):remedy}"),
        { IsSigned: false } when system.HasSecureBoot => Message.Of(
            "ready-drbd-unsigned",
            $"DRBD's module for the kernel {system.Kernel:kernel} is unsigned: sign it, and {DrbdAdvice.ForKey():key}"),

        // If DKMS has not built DRBD 9 for a new kernel, that kernel's own 8.4 takes its place.
        { Version: { } version } when loaded is not null && VolumeHostJudge.IsUntested(version) != VolumeHostJudge.IsUntested(loaded) =>
            Message.Of(
                "ready-drbd-changes",
                $"the kernel {system.Kernel:kernel} has DRBD {version:version} instead of {loaded:loaded}, and their meta-data differ: "
                + $"install the same major version for it"),
        _ => null,
    };

    private static DrbdModuleFile? Describe(ServiceCheck probe, string kernel) =>
        ProbeTools.FindProgram("modinfo") is not null && probe.Tools.Run("modinfo", "-k", kernel, "drbd") is { Code: 0 } result
            ? DrbdModuleFile.Parse(result.Output)
            : null;
}

using System.Diagnostics;
using Mainstay.Testing;

namespace Mainstay.Lab.Tests.Harness;

/// <summary>Builds <c>artifacts/bin</c> through <c>./mainstay</c>, for the tests that install from there.</summary>
internal static class Launcher
{
    private static readonly Lazy<CommandResult> s_build = new(Build);

    /// <summary>Returns the folder that <c>MAINSTAY_PROGRAMS</c> names, or else builds the programs if they are out of date.</summary>
    internal static string BuiltFolder()
    {
        if (Environment.GetEnvironmentVariable("MAINSTAY_PROGRAMS") is { } folder) return folder;

        Assert.True(s_build.Value.ExitCode == 0, s_build.Value.Error);
        return Path.Combine(Repository.Root, "artifacts", "bin");
    }

    private static CommandResult Build()
    {
        var info = new ProcessStartInfo(Path.Combine(Repository.Root, "mainstay"), ["--version"])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        };
        using var process = new LabProcess(info, "./mainstay");
        return process.WaitForEnd(TimeSpan.FromMinutes(10));
    }
}

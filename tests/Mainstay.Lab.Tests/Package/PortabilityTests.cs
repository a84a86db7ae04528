using System.Diagnostics;
using System.Text.RegularExpressions;
using Mainstay.Lab.Tests.Harness;
using Mainstay.Testing;

namespace Mainstay.Lab.Tests.Package;

/// <summary>What the programs need from a host, and the agents that replace Pacemaker's own.</summary>
[LabLoad(isBusy: true)]
public sealed partial class PortabilityTests
{
    [Fact]
    public void No_program_needs_a_glibc_newer_than_2_28()
    {
        Sysroot.SkipUnlessUsed();
        var folder = Environment.GetEnvironmentVariable("MAINSTAY_PROGRAMS") ?? Path.Combine(Repository.Root, "artifacts", "native", "out");

        var symbols =
            Run("sh", "-c", $"cd '{folder}' && objdump -T $(ls mainstay* | grep -vF .) web/mainstay-web");

        var needed = GlibcVersion().Matches(symbols).Select(match => Version.Parse(match.Groups["version"].Value));
        Assert.InRange(needed.Max()!, new Version(2, 17), new Version(2, 28));
    }

    /// <summary>
    /// The linker never sees these functions, so a missing one would fail only when it is first called.
    /// </summary>
    [Fact]
    public void Every_function_that_is_bound_at_run_time_is_in_glibc_2_28_or_has_a_fallback()
    {
        Sysroot.SkipUnlessUsed();
        var exported = Run("nm", "--dynamic", "--defined-only", Path.Combine(Sysroot.Folder, "lib64", "libc.so.6"))
            .Split('\n')
            .Select(line => line.Split(' ')[^1].Split('@')[0]);

        var imported =
            from file in Directory.EnumerateFiles(Path.Combine(Repository.Root, "src"), "*.cs", SearchOption.AllDirectories)
            from import in LibcImport().Matches(File.ReadAllText(file))
            select import.Groups["entry"].Success ? import.Groups["entry"].Value : import.Groups["method"].Value;

        Assert.Equal(["posix_spawn_file_actions_addclosefrom_np"], imported.Except(exported));
    }

    [Fact]
    public void The_ocf_pacemaker_agents_do_what_Debians_do()
    {
        LabCluster.SkipWhereImpossible("pacemakerd", "ping");

        var report = Run(Path.Combine(Repository.Root, "lab", "own-agents", "compare.sh"));

        Assert.Matches(@"\d\d scenarios are equal, 0 differ", report);
    }

    private static string Run(string program, params string[] arguments)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        };
        using var process = new LabProcess(start, program);
        var result = process.WaitForEnd(TimeSpan.FromMinutes(15));
        Assert.True(result.ExitCode == 0, result.Output + result.Error);
        return result.Output;
    }

    [GeneratedRegex(@"GLIBC_(?<version>\d+\.\d+)")]
    private static partial Regex GlibcVersion();

    [GeneratedRegex("""
        \[LibraryImport\((?:"libc"|Lib[cC]|C)(?=[,)])(?:,\ EntryPoint\ =\ "(?<entry>\w+)")?
        [^;]*?\ partial\ \S+\ (?<method>\w+)\(
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex LibcImport();
}

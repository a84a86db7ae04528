using System.Text.RegularExpressions;
using Mainstay.Lab.Tests.Harness;
using Mainstay.Testing;

namespace Mainstay.Lab.Tests.Hosts;

/// <summary>The recorded command lines of pcs; in a host, because their checker installs fence agents and they may start daemons.</summary>
[Collection("lab")]
public sealed class RecordedPcsTests
{
    [Fact]
    public void All_are_as_recorded_but_those_that_the_manual_names()
    {
        LabCluster.SkipWhereImpossible();
        var programs = Environment.GetEnvironmentVariable("MAINSTAY_PROGRAMS");
        Assert.SkipWhen(programs is null, "MAINSTAY_PROGRAMS does not name the programs as they ship (eng/native.sh builds them)");
        using var lab = LabCluster.Up("pcs", 1);
        var report = lab.Try("n1", "python3", "-B", Repository.SharedPath("cases", "check_pcs.py"), programs + "/pcs").Output;
        Assert.Matches(@"(?m)^\d{4,} passed", report);
        var page = File.ReadAllText(Path.Combine(Repository.Root, "docs", "conformance-cli.md"));
        var differing = Regex.Match(report, "failing: (.*)").Groups[1].Value.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        Assert.All(differing, name => Assert.True(page.Contains($"`{name}`", StringComparison.Ordinal), $"{name} differs"));
    }
}

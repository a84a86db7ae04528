using System.Text.RegularExpressions;
using Mainstay.Lab.Tests.Harness;
using Mainstay.Testing;

namespace Mainstay.Lab.Tests.Hosts;

/// <summary>The recorded command lines of pcs; in a host, because their checker installs fence agents and they may start daemons.</summary>
[Collection("lab")]
public sealed class RecordedPcsTests
{
    private static readonly string[] s_levels = ["exit", "effect", "output"];

    private static readonly List<Excuse> s_excuses =
    [
        .. from line in File.ReadLines(
            Path.Combine(Repository.Root, "tests", "Mainstay.Lab.Tests", "Hosts", "pcs-differences.tsv"))
           where !line.StartsWith('#')
           let fields = line.Split('\t')
           select new Excuse(fields[0], fields[1], fields[2]),
    ];

    [Fact]
    public void Each_excuse_has_its_own_case_a_level_and_a_reason()
    {
        Assert.Distinct(s_excuses.Select(excuse => excuse.Case), StringComparer.Ordinal);
        Assert.All(s_excuses, excuse => Assert.Contains(excuse.Level, s_levels));
        Assert.All(s_excuses, excuse => Assert.NotEmpty(excuse.Reason));
    }

    [Fact]
    public void Exactly_the_listed_cases_differ_each_at_its_level()
    {
        LabCluster.SkipWhereImpossible();
        var programs = Environment.GetEnvironmentVariable("MAINSTAY_PROGRAMS");
        Assert.SkipWhen(programs is null, "MAINSTAY_PROGRAMS does not name the programs as they ship (eng/native.sh builds them)");
        using var lab = LabCluster.Up("pcs", 1);
        var checker = Repository.SharedPath("cases", "check_pcs.py");
        string Check(string names) => lab.Try("n1", "python3", "-B", checker, programs + "/pcs", "--match", names)
            .Output;

        var others = Check($"^(?!{Pattern(s_excuses)})");
        Assert.True(
            Regex.IsMatch(others, @"(?m)^\d{4,} passed, 0 failed"), $"Cases differ that have no excuse:\n{others}");

        foreach (var excuses in s_excuses.GroupBy(excuse => excuse.Level, StringComparer.Ordinal))
        {
            var report = Check(Pattern(excuses));
            Assert.True(
                Regex.IsMatch(report, Totals(excuses.Key, excuses.Count())),
                $"Each case that is excused at '{excuses.Key}' must differ there, and only there:\n{report}");
        }
    }

    private static string Pattern(IEnumerable<Excuse> excuses) =>
        $"^({string.Join('|', excuses.Select(excuse => excuse.Case))})$";

    /// <summary>
    /// The checker's last row: the number of cases, and how many are equal in exit code, effect and output.
    /// </summary>
    private static string Totals(string level, int count) => level switch
    {
        // A command that ends otherwise also has another effect and output.
        "exit" => $"(?m)^all +{count} +0 ",
        "effect" => $"(?m)^all +{count} +{count} +0 +{count} ",
        _ => $"(?m)^all +{count} +{count} +{count} +0 ",
    };

    private sealed record Excuse(string Case, string Level, string Reason);
}

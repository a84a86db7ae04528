using System.Text.Json;
using Mainstay.Simulator.CommandLine;
using Mainstay.Simulator.Interruptions;
using Mainstay.Testing;

namespace Mainstay.Simulator.Tests;

/// <summary>The enumeration lists what it promises, the product passes it, and it finds the faults that the product once had.</summary>
public sealed class InterruptionSearchTests
{
    [Theory]
    [InlineData("start/pair/device/always")]
    [InlineData("stop/remote/device/never")]
    [InlineData("move/pair/watchdog/always")]
    [InlineData("promote/pair/device/never")]
    [InlineData("migrate/member/device/always")]
    [InlineData("fence-cut/member/watchdog/always")]
    [InlineData("fence-stuck/remote/device/always")]
    [InlineData("reprobe/guest/device/always")]
    [InlineData("rejoin/pair/device/never")]
    [InlineData("leave/pair/watchdog/always")]
    public void A_small_sample_breaks_no_rule(string scene) => AssertSound(new EnumerationSettings { Pattern = scene, Sample = 40 });

    [Theory]
    [InlineData("migrate/remote/watchdog/never/after/maintenance@remote2+stop@node1")] // An owner stops with only a connection.
    [InlineData("reprobe/pair/device/never/before/unmanage+cleanup-failure")] // A dependent of an unmanaged service stays up.
    [InlineData("leave/pair/watchdog/always/order-start/maintenance+undo")] // A maintenance ends just as a node leaves.
    [InlineData("move/remote,guest/device/always/after/maintenance+loss@remote1,maintenance+loss@guest1")] // A probe is dropped.
    [InlineData("migrate/pair/watchdog/always/order-migrate_to/unmanage+stop@node1")] // The judge reads calls without a log.
    [InlineData("migrate/remote/watchdog/always/order-migrate_to/maintenance+loss@remote2")] // The target is out of reach.
    public void A_case_that_has_found_a_fault_breaks_no_rule(string name) => AssertSound(new EnumerationSettings { Pattern = name });

    [Fact]
    [Suite(Suite.Long)]
    public void A_sample_of_all_cases_breaks_no_rule() =>
        AssertSound(new EnumerationSettings { Sample = 25, Jobs = Environment.ProcessorCount });

    [Fact]
    public void Each_message_of_a_migration_is_a_moment()
    {
        var moments = List(new EnumerationSettings { Pattern = "migrate/pair/device/always//refresh" }).ConvertAll(listed => listed.Moment);

        string[] expected =
        [
            "before", "asked", "change", "stored", "plan", "order-migrate_to", "result-migrate_to", "order-migrate_from",
            "result-migrate_from", "order-stop", "result-stop", "order-monitor", "result-monitor", "plan-over", "after",
        ];
        Assert.Empty(expected.Except(moments));
        Assert.Distinct(moments);
    }

    [Fact]
    public void A_request_is_ordered_directly_after_the_message_of_its_moment()
    {
        var trace = Run("--only=move/member/device/always/order-stop/refresh", "--trace").Output.Split('\n');

        var moment = Array.FindIndex(trace, line => line.EndsWith("MOMENT order-stop", StringComparison.Ordinal));
        Assert.EndsWith("INTERRUPTION refresh", trace[moment + 1], StringComparison.Ordinal);
    }

    [Fact]
    public void Consecutive_seeds_divide_the_cases_among_their_samples()
    {
        var all = new EnumerationSettings { Pattern = "stop/pair/device/always/before" };

        var sampled = Enumerable.Range(1, 3).SelectMany(seed => List(all with { Sample = 3, Seed = (ulong)seed }));

        Assert.Equivalent(List(all).Select(listed => listed.Name), sampled.Select(listed => listed.Name), strict: true);
    }

    [Fact]
    public void The_report_counts_each_dimension()
    {
        var (exitCode, output) = Run("--only=start,stop/pair/device/always/before/refresh*", "--json");

        using var report = JsonDocument.Parse(output);
        Assert.Equal(0, exitCode);
        Assert.Equal(6, report.RootElement.GetProperty("runs").GetInt32());
        Assert.Equal(3, report.RootElement.GetProperty("operation").GetProperty("stop").GetInt32());
        Assert.Equal(6, report.RootElement.GetProperty("interruption").GetProperty("refresh").GetInt32());
    }

    [Theory]
    [InlineData("--only=no-such-operation")]
    [InlineData("--only=a/b/c/d/e/f/g")]
    [InlineData("--sample=0")]
    [InlineData("--count=5")]
    public void A_selection_without_a_case_is_an_error(string option) => Assert.Equal(64, Run(option).ExitCode);

    private static List<InterruptionCase> List(EnumerationSettings settings) =>
        InterruptionSearch.List(settings, TestContext.Current.CancellationToken);

    private static List<CaseResult> Play(EnumerationSettings settings) =>
        InterruptionSearch.Play(List(settings), settings, TestContext.Current.CancellationToken);

    private static void AssertSound(EnumerationSettings settings)
    {
        var results = Play(settings);

        var failures = results.Where(result => result.Violation is not null).Select(result => $"{result.Case.Name}: {result.Violation}");
        Assert.NotEmpty(results);
        Assert.True(!failures.Any(), string.Join('\n', failures));
    }

    private static (int ExitCode, string Output) Run(params string[] args)
    {
        using var output = new StringWriter();
        var exitCode = InterruptionTool.Run(new Terminal(output, TextWriter.Null, TestContext.Current.CancellationToken), args);
        return (exitCode, output.ToString());
    }
}

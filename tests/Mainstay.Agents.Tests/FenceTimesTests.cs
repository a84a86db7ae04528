using Mainstay.Agents.Fencing;

namespace Mainstay.Agents.Tests;

public sealed class FenceTimesTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("mainstay-fence-times-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData("fence_a", 4, 9000)]
    [InlineData("fence_a", 5, 100)]
    [InlineData("fence_b", 1, 100)]
    public void A_slow_fencing_counts_for_five_runs_of_the_same_agent(string laterAgent, int quickRuns, int slowestMs)
    {
        var times = new FenceTimes(_folder.FullName);
        times.Record("power", new FenceRun("fence_a", 9000, Time: 1));
        for (var run = 0; run < quickRuns; run++) times.Record("power", new FenceRun(laterAgent, 100, Time: 2));

        Assert.Equal(slowestMs, new FenceTimes(_folder.FullName).Read()["power"].SlowestMs);
    }

    [Fact]
    public void A_damaged_file_has_no_times()
    {
        File.WriteAllText(Path.Combine(_folder.FullName, "fence-times.json"), "{\"power\": {");

        Assert.Empty(new FenceTimes(_folder.FullName).Read());
    }
}

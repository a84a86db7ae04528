using Mainstay.Operations.ServiceFiles;
using Mainstay.Operations.Sync;

namespace Mainstay.Cli.Tests.ServiceFiles;

public sealed class StartProofTests
{
    // Each letter is the unit's run in one second. A capital has a port, and a dash does not run. The last letter lasts.
    [Theory]
    [InlineData(true, "aaaA", true, 4)]
    [InlineData(true, "aaaaaaaaab", false, 9)]
    [InlineData(true, "aA-", false, 2)]
    [InlineData(true, "-a", false, 1)]
    [InlineData(true, "a", true, 60)]
    [InlineData(false, "a", true, 6)]
    [InlineData(false, "aaaab", false, 4)]
    public void A_server_has_started_once_it_has_its_port_in_the_same_run(bool hadPort, string runs, bool holds, int seconds)
    {
        var second = 0;
        var unit = new RunningUnit("shop.service", CanReload: false, []) { Invocation = "old", Listens = hadPort };

        Assert.Equal(holds, new StartProof([unit], Look, pause: () => second++).Holds());
        Assert.Equal(seconds, second);

        RunningUnit[] Look()
        {
            var run = runs[Math.Min(second, runs.Length - 1)];
            return run == '-' ? [] : [unit with { Invocation = $"{char.ToLowerInvariant(run)}", Listens = char.IsUpper(run) }];
        }
    }
}

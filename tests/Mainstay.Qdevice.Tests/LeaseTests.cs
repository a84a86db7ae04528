namespace Mainstay.Qdevice.Tests;

public sealed class LeaseTests
{
    [Fact]
    public void A_vote_that_quorum_depends_on_outlasts_almost_a_heartbeat_of_silence()
    {
        for (var phaseMs = 0; phaseMs < 4000; phaseMs += 500)
        {
            var wired = new Wired();
            var survivor = wired.Add(1);
            wired.Form([1u]);
            wired.Run(60_000 + phaseMs);

            wired.Silent.Add(survivor);
            wired.Run(survivor.Settings.HeartbeatMs - 500);

            Assert.Equal("1", wired.Votes);
        }
    }
}

using Mainstay.Agents.Systemd;

namespace Mainstay.Agents.Tests;

/// <summary>Units that end soon after their start.</summary>
public sealed class UnitLifeTests
{
    private readonly UnitLife _life = new();

    [Theory]
    [InlineData(0.5, "exit-code", 1)]
    [InlineData(5, "exit-code", 1)]
    [InlineData(3, "success", 2)]
    [InlineData(3, "signal", 3)]
    public void After_early_ends_a_start_has_to_outlast_the_last_life(double seconds, string result, int ends)
    {
        for (var i = 0; i < ends; i++)
        {
            Assert.Equal(TimeSpan.Zero, _life.ProofTime);
            Live(seconds, result);
        }

        Assert.True(_life.ProofTime > TimeSpan.FromSeconds(seconds + 1));
    }

    [Fact]
    public void A_long_life_or_a_life_until_the_stop_ends_the_suspicion()
    {
        Live(1, "exit-code");
        Live(60, "exit-code");
        Assert.Equal(TimeSpan.Zero, _life.ProofTime);

        Live(1, "exit-code");
        _life.NoteStart(TimeSpan.Zero);
        _life.NoteStop();
        Assert.Equal(TimeSpan.Zero, _life.ProofTime);
    }

    private void Live(double seconds, string result)
    {
        _life.NoteStart(TimeSpan.Zero);
        _life.NoteEnd(TimeSpan.FromSeconds(seconds), result);
        _life.NoteStop();
    }
}

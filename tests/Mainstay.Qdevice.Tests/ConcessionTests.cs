namespace Mainstay.Qdevice.Tests;

/// <summary>When a device knows that another side has the vote, which ends an administrator's waiver.</summary>
public sealed class ConcessionTests
{
    private readonly Wired _wired = new();

    [Theory]
    [InlineData("ffsplit")]
    [InlineData("lms")]
    [InlineData("2nodelms")]
    public void A_survivor_that_finds_the_vote_with_its_peer_concedes_once(string algorithm)
    {
        _wired.Add(1, $"net.algorithm={algorithm}");
        _wired.Form([1u]);
        _wired.Run(1000);
        var survivor = _wired.Add(2, $"net.algorithm={algorithm}");
        _wired.Form([2u]);

        _wired.Run(survivor.Settings.TimeoutMs);
        Assert.True(survivor.IsOutvoted);
        Assert.Equal([2u], _wired.Conceded);

        _wired.Run(60_000);
        Assert.Equal([2u], _wired.Conceded);
    }

    [Fact]
    public void A_peer_that_has_the_vote_only_while_it_starts_costs_the_survivor_nothing()
    {
        _wired.Add(1);
        _wired.Form([1u]);
        var survivor = _wired.Add(2);
        _wired.Form([2u]);
        _wired.Run(3000);
        Assert.True(survivor.IsOutvoted);

        _wired.Form([1u, 2u]);
        _wired.Run(60_000);

        Assert.False(survivor.IsOutvoted);
        Assert.Empty(_wired.Conceded);
    }

    [Fact]
    public void A_refusal_of_too_few_nodes_does_not_say_that_another_side_runs()
    {
        var survivor = _wired.Add(1, size: 4);
        _wired.Form([1u]);
        _wired.Run(60_000);

        Assert.Equal((true, false, false), (survivor.IsConnected, survivor.Casts, survivor.IsOutvoted));
        Assert.Empty(_wired.Conceded);
    }
}

using Mainstay.Databases.Core.Keeping;
using Mainstay.Databases.Keeping;
using Mainstay.Databases.Local;

namespace Mainstay.Databases.Tests;

/// <summary>When the agent replaces a keeper, and what the new one does about the past.</summary>
public sealed class KeeperSuccessionTests
{
    private static readonly KeeperOrigin s_own = new("program", "password");

    [Theory]
    [InlineData(KeeperPhase.Following, true)]
    [InlineData(KeeperPhase.Primary, true)]
    [InlineData(KeeperPhase.Held, true)]
    [InlineData(KeeperPhase.Starting, false)]
    [InlineData(KeeperPhase.Promoting, false)]
    [InlineData(KeeperPhase.Copying, false)]
    public void A_keeper_without_an_origin_is_replaced_at_rest(KeeperPhase phase, bool isReplaced)
    {
        var answer = new KeeperAnswer(new KeeperReport(phase) { Score = 100 }, IsPublished: true, MayAcceptWrites: false);

        Assert.Equal(isReplaced, s_own.HasNewProgramFor(answer));
        Assert.False(s_own.HasNewProgramFor(answer with { Origin = s_own }));
    }

    [Fact]
    public void A_new_password_does_not_wait_for_a_copy()
    {
        var answer = new KeeperAnswer(new KeeperReport(KeeperPhase.Copying), IsPublished: true, MayAcceptWrites: false);

        Assert.True(s_own.HasNewPasswordFor(answer with { Origin = s_own with { Password = "old" } }));
        Assert.False(s_own.HasNewPasswordFor(answer with { Origin = s_own }));
    }

    [Fact]
    public void An_inherited_source_is_set_anew_only_after_its_connection_has_ended()
    {
        var source = new ReplicationSource("n1", Acknowledges: true);
        var server = new ServerFacts(ServerState.ReadOnly) { Source = source };
        var succession = new KeeperSuccession();

        Assert.Equal(source, succession.Judge(server with { IsReceiving = true }).Source);
        Assert.NotEqual(source, succession.Judge(server).Source);
        succession.NoteStep(new KeeperStep.Follow(source));
        Assert.Equal(source, succession.Judge(server).Source);
    }

    [Fact]
    public void The_last_lags_are_repeated_only_for_a_moment()
    {
        var earlier = DatabaseJson.Write(new KeeperReport(KeeperPhase.Primary) { Standbys = [new StandbyLag("n2", 0, HasCaughtUp: true)] });
        var fresh = new KeeperReport(KeeperPhase.Primary) { Standbys = [] };
        var succession = new KeeperSuccession();

        Assert.NotNull(succession.Continue(fresh, earlier, now: 0).LagOf("n2"));
        Assert.Null(succession.Continue(fresh, earlier, now: 2000).LagOf("n2"));
    }
}

using Mainstay.Databases.Servers.MySql;

namespace Mainstay.Databases.Tests;

public sealed class MySqlStandbyTests
{
    private static readonly ReplicaStatus s_plain = new("n1", "user", LogPosition.Empty) { HasApplier = true };
    private static readonly ReplicaStatus s_filtered = s_plain with { Filter = "Replicate_Ignore_DB" };

    private readonly FilterWatch _watch;
    private bool _isHeld;

    public MySqlStandbyTests() => _watch = new FilterWatch(_ => _isHeld = true);

    [Theory]
    [InlineData(10, false)]
    [InlineData(11, true)]
    public void A_filter_holds_a_copy_only_if_it_has_met_a_change(int applied, bool isHeld)
    {
        _watch.Observe(s_plain, Position(10));
        _watch.Observe(s_filtered, Position(applied));

        Assert.Equal(isHeld, _isHeld);
    }

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public void Only_the_keeper_may_bring_an_applier_past_its_failure(bool isKeeper, bool isHeld)
    {
        _watch.Observe(s_plain with { HasApplier = false, ApplierError = 1062 }, Position(10));
        if (isKeeper) _watch.NoteRetry();
        _watch.Observe(s_plain, Position(11));

        Assert.Equal(isHeld, _isHeld);
    }

    [Fact]
    public void A_filter_of_a_stopped_applier_has_skipped_nothing()
    {
        _watch.Observe(s_plain, Position(10));
        _watch.Observe(s_filtered with { HasApplier = false }, Position(12));
        _watch.Observe(s_plain, Position(14));

        Assert.False(_isHeld);
    }

    [Fact]
    public void A_filter_that_is_gone_again_may_have_skipped_the_last_changes()
    {
        _watch.Observe(s_plain, Position(10));
        _watch.Observe(s_filtered, Position(10));
        _watch.Observe(s_plain, Position(11));

        Assert.True(_isHeld);
    }

    [Fact]
    public void A_new_keeper_cannot_vouch_for_a_filtered_applier()
    {
        _watch.Observe(s_filtered, Position(10));

        Assert.True(_isHeld);
    }

    [Theory]
    [InlineData("Query", "flush privileges", true)]
    [InlineData("Query", "use `a``b`; /* nightly */ OPTIMIZE TABLE t", true)]
    [InlineData("Query", "ANALYZE UPDATE t SET a = 1", false)]
    [InlineData("Query", "/*!50000 DROP TABLE */ flush", false)]
    [InlineData("Query", "/* a */ DROP TABLE /* b */ flush", false)]
    [InlineData("Query", "REPAIR TABLE t", false)]
    [InlineData("Write_rows_v1", "flush", false)]
    public void Only_a_statement_that_changes_no_row_is_harmless(string kind, string text, bool isHarmless)
    {
        var events = new OwnEvents(serverId: 2);

        events.Take(1, "Query", "DROP TABLE replicated");
        events.Take(2, "Gtid", "GTID 0-2-7");
        events.Take(2, kind, text);

        Assert.Equal(isHarmless, events.AreHarmless);
        Assert.Equal("0-2 1 7", $"{events.Ids}");
    }

    private static LogPosition Position(int last) => new([new LogRange("n1", 1, (ulong)last)]);
}

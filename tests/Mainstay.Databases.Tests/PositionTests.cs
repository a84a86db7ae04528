using Mainstay.Databases.Servers.MySql;
using Mainstay.Databases.Servers.PostgreSql;

namespace Mainstay.Databases.Tests;

public sealed class PositionTests
{
    [Theory]
    [InlineData("a 1 5,a 6 9", "a 3 8", true)]
    [InlineData("a 1 5,a 7 9", "a 3 8", false)]
    [InlineData("a 1 5,b 1 2", "b 1 1,a 5 5", true)]
    [InlineData("a 1 500", "a 1 5,b 1 1", false)]
    [InlineData("", "", true)]
    public void A_position_contains_another_only_with_all_its_changes(string outer, string inner, bool contains) =>
        Assert.Equal(contains, LogPosition.Parse(outer).Contains(LogPosition.Parse(inner)));

    [Fact]
    public void MySQLs_sets_keep_their_gaps_tags_and_waiting_transactions() =>
        Assert.Equal("u 1 5,u 7 8,u:tag 1 1,v 2 2", GtidText.ParseMySql("u:8#41,u:1-5:7:tag:1,\nv:2").ToString());

    [Fact]
    public void MariaDB_servers_with_the_same_number_from_two_origins_have_diverged()
    {
        var former = GtidText.ParseMariaDb("0-1-15");
        var present = GtidText.ParseMariaDb("0-1-14,0-2-15");

        Assert.False(present.Contains(former));
        Assert.False(former.Contains(present));
    }

    [Fact]
    public void MariaDB_follows_from_the_newest_transaction_of_each_domain()
    {
        var position = GtidText.ParseMariaDb("0-1-20,0-2-15,7-2-3");

        Assert.Equal("0-1-20,7-2-3", GtidText.MariaDbPosition(position));
        Assert.Equal("7-2-3,0-2-15,0-1-20", GtidText.MariaDbState(position));
    }

    [Theory]
    [InlineData("77", "0/3000148", true)]
    [InlineData("77", "0/3000150", false)]
    [InlineData("78", "0/3000148", false)]
    public void A_timeline_contains_its_parent_up_to_the_fork(string system, string location, bool contains)
    {
        var child = new TimelineHistory("77", 2, "1\t0/3000148\tno recovery target specified\n").At(TimelineHistory.ParseLocation("1/0"));
        var parent = new TimelineHistory(system, 1, "").At(TimelineHistory.ParseLocation(location));

        Assert.Equal(contains, child.Contains(parent));
    }

    [Fact]
    public void A_backlog_begins_after_the_applied_transactions_and_ends_before_a_torn_one()
    {
        var backlog = new RelayBacklog(GtidText.ParseMariaDb("0-1-4"));
        (string Kind, string Text)[] events =
        [
            ("Gtid", "BEGIN GTID 0-1-4"), ("Xid", "COMMIT /* xid=4 */"),
            ("Gtid", "BEGIN GTID 0-1-5"), ("Annotate_rows", "INSERT INTO t VALUES ('GTID 0-1-99')"), ("Xid", "COMMIT /* xid=5 */"),
            ("Gtid", "GTID 0-1-6"), ("Query", "CREATE TABLE u (n int)"),
            ("Gtid", "BEGIN GTID 0-1-7"), ("Query", "SAVEPOINT a"),
        ];

        foreach (var (offset, (kind, text)) in events.Index()) backlog.Take("relay.2", (ulong)offset, kind, text);

        Assert.Equal(("relay.2", 2UL), backlog.Start);
        Assert.Equal("0-1 1 6", backlog.Retrieved.ToString());
    }
}

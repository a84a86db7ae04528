using System.Net;
using Mainstay.Databases.Core.Hosting;
using Mainstay.Databases.Core.Keeping;
using Mainstay.Databases.Servers;
using Mainstay.Databases.Servers.PostgreSql;

namespace Mainstay.Databases.Tests;

public sealed class PostgreSqlTests
{
    private const ulong SegmentBytes = 16 << 20;
    private const string Site = "host shop shop 192.0.2.0/24 scram-sha-256\n";

    private const string RulesOfFirstRelease = """
        # Mainstay needs these four lines before all others.
        local postgres mainstay_keeper scram-sha-256
        host postgres,replication mainstay_replica all scram-sha-256
        host all,replication mainstay_keeper,mainstay_replica all reject
        local all,replication mainstay_keeper,mainstay_replica reject

        """;

    private static readonly ServerInstallation s_server = new(DatabaseEngine.PostgreSQL, "/p", "/d", "postgres", 5432, "/s");

    [Fact]
    public void The_access_rules_of_an_earlier_release_are_narrowed_and_move_to_the_top()
    {
        var text = AccessRules.AddTo(Site + RulesOfFirstRelease, s_server, [IPAddress.Parse("192.0.2.1"), IPAddress.Parse("2001:db8::2")]);

        Assert.Contains("replica 192.0.2.1/32 scram-sha-256\nhost postgres,replication mainstay_replica 2001:db8::2/128 ", text);
        Assert.DoesNotContain("replica all scram", text);
        Assert.EndsWith($"reject\n{Site}", text);
        Assert.Equal(text, AccessRules.AddTo(text, s_server, origins: null));
        Assert.Equal(Site, AccessRules.RemoveFrom(text));
    }

    [Theory]
    [InlineData("mainstay_replica", "127.0.0.2", false)]
    [InlineData("mainstay_replica", "127.0.0.9", true)]
    [InlineData("mainstay_replica", "", true)]
    [InlineData("backup", "127.0.0.2", true)]
    public void A_standby_needs_its_account_and_its_address(string role, string address, bool isStranger)
    {
        var peers = new PeerDirectory();
        var report = new KeeperReport(KeeperPhase.Following) { Origins = [] };
        peers.Update("127.0.0.1", [new KeeperPeer("127.0.0.2", report, IsDown: false)], now: 0);
        var name = DatabaseNames.Standby("127.0.0.2").ToUpperInvariant();

        var sender = Sender.Of(new SqlRow([("application_name", name), ("usename", role), ("address", address)]), peers);

        Assert.Equal(("127.0.0.2", isStranger), (sender.Node, sender.IsStranger));
    }

    [Fact]
    public void A_new_primary_inherits_only_complete_segments_of_its_own_history()
    {
        var history = new TimelineHistory("1", 4, "1\t0/3000100\tx\n3\t0/5000100\tx\n");
        var own = new PostgreSqlSource(history, 6 * SegmentBytes, Oldest: 0, SegmentBytes, HasCheckpoint: true);
        string[] inherited = [Segment(1, 2), "00000003.history", Segment(3, 3), Segment(3, 4)];
        string[] others = [Segment(1, 1), Segment(1, 3), Segment(2, 3), Segment(3, 5), Segment(3, 6), Segment(4, 5), "archive_status"];

        Assert.Equal(inherited, ArchiveHandover.Inherited([.. others, .. inherited], own, from: 2 * SegmentBytes));

        static string Segment(int timeline, int number) => $"{timeline:X8}{number:X16}";
    }

    [Fact]
    public void Files_of_ALTER_SYSTEM_differ_only_by_their_last_values() => Assert.Equal(
        ["jit", "work_mem"],
        SettingsMirror.Differences("# one\nport = '1'\nport = '2'\nwork_mem = '1MB'\n", "PORT='2'\nwork_mem = '2MB'\njit = 'off'").Order());
}

using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Client;
using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Hosting;
using Mainstay.Operations.Databases;

namespace Mainstay.Cli.Tests.Health;

public sealed class DatabaseVerdictTests
{
    private static readonly DatabaseRecord s_record = DatabaseRecord.First("n1") with { Members = ["n2", "n3"] };
    private static readonly KeeperReport s_primary = new(KeeperPhase.Primary) { Standbys = [new("n2", 0, true), new("n3", 0, true)] };
    private static readonly KeeperReport s_standby = new(KeeperPhase.Following) { Score = KeeperScores.CaughtUp };
    private static readonly KeeperReport s_unfit = new(KeeperPhase.Following);

    private static DatabaseFacts Whole => Facts(s_record, s_primary, s_standby, s_standby);

    [Fact]
    public void A_whole_database_is_protected() =>
        Expect(Whole, DatabaseCondition.Protected, "shop runs on n1. A failover to n2 or n3 is possible, and loses no commit.");

    [Fact]
    public void Asynchronous_replication_names_its_loss() => Expect(
        Facts(s_record with { IsAsynchronous = true }, s_primary, s_standby, s_unfit),
        DatabaseCondition.Protected,
        "A failover to n2 is possible, and can lose the commits of about the last 10 s.");

    [Fact]
    public void No_failover_is_promised_while_a_member_could_not_vote() =>
        Expect(Facts(s_record, s_primary, s_standby, null), DatabaseCondition.Degraded, "only n3 may have some of its commits");

    [Fact]
    public void No_failover_is_promised_without_a_confirmed_record()
    {
        Expect(Whole with { Stored = Whole.Stored! with { IsCurrent = false } }, DatabaseCondition.Degraded, "too few nodes");
        Expect(Whole with { Stored = null }, DatabaseCondition.Unknown, "is unknown");
    }

    [Fact]
    public void No_failover_is_promised_in_maintenance() =>
        Expect(Whole with { IsUnmanaged = true }, DatabaseCondition.Degraded, "in maintenance");

    [Fact]
    public void Commits_that_wait_are_named() =>
        Expect(Facts(s_record, s_primary with { Standbys = [] }, null, null), DatabaseCondition.Blocked, "no standby can store them");

    [Fact]
    public void Without_a_complete_copy_the_verdict_says_whom_the_cluster_waits_for()
    {
        Expect(Facts(s_record with { Members = [] }, null, s_unfit, s_unfit), DatabaseCondition.Waiting, "for the last primary n1.");
        Expect(Facts(s_record, null, s_unfit, null), DatabaseCondition.Waiting, "for the last primary n1, or for n3.");
    }

    [Fact]
    public void A_strict_database_survives_only_with_two_standbys()
    {
        static FactState StateOf(DatabaseFacts facts)
        {
            var policy = DatabasePolicy.Default with { Mode = ReplicationMode.Strict };
            var strict = facts with { Database = facts.Database with { Policy = policy } };
            Assert.Equal(DatabaseCondition.Protected, strict.View().Condition);
            return Operations.Health.Verdicts.DataFacts.Of(strict, strict.View()).State;
        }

        var withOneStandby = Facts(s_record with { Members = ["n2"] }, s_primary with { Standbys = [new("n2", 0, true)] }, s_standby, null);

        Assert.Equal((FactState.Holds, FactState.Fails), (StateOf(Whole), StateOf(withOneStandby)));
    }

    [Theory]
    [InlineData(false, BlockerKind.Fencing)]
    [InlineData(true, BlockerKind.DatabaseCopy)]
    public void The_loss_of_commits_is_offered_last_and_only_after_the_fencing(bool isFenced, BlockerKind cause)
    {
        var cluster = new SampleCluster();
        cluster.Find("web").AddBeforeSelf(XElement.Parse("""
            <clone id="shop-clone">
              <meta_attributes id="shop-meta"><nvpair id="shop-promotable" name="promotable" value="true"/></meta_attributes>
              <primitive id="shop" class="ocf" provider="mainstay" type="MariaDB"/>
            </clone>
            """));
        cluster.Find("web").Remove();
        cluster.Cib.Descendants("lrm_resource").Remove();
        cluster.Lose("n1", isFenced);
        cluster.Databases.Add(Facts(s_record with { Members = [] }, null, s_unfit, s_unfit));

        var emergency = cluster.Check().Emergency!;

        Assert.Equal(cause, emergency.Kind);
        Assert.False(emergency.WaysOut[0].IsDangerous);
        Assert.Equal(isFenced, emergency.WaysOut[^1].Command.EndsWith("--accept-data-loss", StringComparison.Ordinal));
    }

    private static void Expect(DatabaseFacts facts, DatabaseCondition condition, string part)
    {
        Assert.Equal(condition, facts.View().Condition);
        Assert.Contains(part, facts.View().Verdict.Text, StringComparison.Ordinal);
    }

    /// <summary>A node without a report is offline.</summary>
    private static DatabaseFacts Facts(DatabaseRecord record, params KeeperReport?[] reports)
    {
        var server = new ServerInstallation(DatabaseEngine.MariaDB, "/usr/sbin/mariadbd", "/var/lib/mysql", "mysql", 3306, "/run/a.sock");
        return new DatabaseFacts(
            new ConfiguredDatabase("shop", "shop-clone", server, DatabasePolicy.Default, []),
            [.. reports.Select((report, index) => new DatabaseNode($"n{index + 1}", report is not null, report))],
            new DurableRecord(1, DatabaseJson.Write(record), IsCurrent: true));
    }
}

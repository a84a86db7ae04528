using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cli.Text.Status;
using Mainstay.Client;
using Mainstay.Databases.Core;
using Mainstay.Databases.Core.Hosting;
using Mainstay.Keeping.Core;
using Mainstay.Operations.Databases;
using Mainstay.Operations.Keepers;

namespace Mainstay.Cli.Tests.Health;

public sealed class DatabaseVerdictTests
{
    private static readonly DatabaseRecord s_record = DatabaseRecord.First("n1") with { Members = ["n2", "n3"] };
    private static readonly KeeperReport s_standby = new(KeeperPhase.Following) { Score = KeeperScores.CaughtUp, Survey = new([]) };
    private static readonly KeeperReport s_primary =
        new(KeeperPhase.Primary) { Standbys = [new("n2", 0, true), new("n3", 0, true)], Survey = new([]) };

    private static readonly KeeperReport s_unfit = new(KeeperPhase.Following);

    private static DatabaseFacts Whole => Facts(s_record, s_primary, s_standby, s_standby);

    [Theory]
    [InlineData(2, 2, true)]
    [InlineData(3, 3, true)]
    [InlineData(2, 3, false)]
    [InlineData(3, 4, true)]
    [InlineData(3, 5, false)]
    public void A_failover_needs_the_managers_of_half_the_nodes(int managers, int nodes, bool isPossible) =>
        Assert.Equal(isPossible, KeptClone.RecordLoss(managers, nodes) is null);

    [Fact]
    public void A_whole_database_is_protected() =>
        Expect(Whole, DatabaseCondition.Protected, "shop runs on n1. A failover to n2 or n3 is possible, and loses no commit.");

    [Fact]
    public void Asynchronous_replication_names_its_loss() => Expect(
        Facts(s_record with { IsAsynchronous = true }, s_primary, s_standby, s_unfit),
        DatabaseCondition.Protected,
        "A failover to n2 is possible, and can lose the commits of about the last 10 s.");

    [Theory]
    [InlineData(ConcernKind.LosesCommits, "but can lose commits. On n3, it has a cause.", FactState.Fails)]
    [InlineData(ConcernKind.UnsafeTables, "but can lose commits. On n3, it has a cause.", FactState.Fails)]
    [InlineData(ConcernKind.Unwatched, "is unknown. The server on n3 could not be checked: it has a cause.", FactState.Missing)]
    [InlineData(ConcernKind.ServesDifferently, "loses no commit. On n3, it has a cause.", FactState.Missing)]
    [InlineData(ConcernKind.Slot, "loses no commit. On n3, it has a cause.", FactState.Missing)]
    [InlineData(ConcernKind.Archive, "loses no commit.", FactState.Holds)]
    public void The_promise_rests_on_the_survey_of_each_member(ConcernKind kind, string ending, FactState state)
    {
        var survey = new ServerSurvey([new ServerConcern(kind, Message.Verbatim("it has a cause"))]);
        var facts = Facts(s_record, s_primary, s_standby, s_standby with { Survey = survey });

        Assert.EndsWith(ending, facts.View().Verdict.Text, StringComparison.Ordinal);
        Assert.Equal(state, Operations.Health.Verdicts.DataFacts.Of(facts, facts.View()).State);
        Assert.Contains("      Note: it has a cause", DatabaseText.Lines(facts.View()));
    }

    [Fact]
    public void A_keeper_without_a_recent_survey_promises_nothing()
    {
        var view = Facts(s_record, s_primary with { Survey = null }, s_standby, s_standby).View();

        Assert.Equal((true, null), (view.CanFailOver, view.LosesNoCommit));
        Assert.EndsWith("is unknown. The keeper on n1 has no recent check.", view.Verdict.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_status_has_the_timeline_the_backlog_and_pending_restarts()
    {
        var primary = s_primary with { Survey = new([]) { Timeline = 4, Backlogs = [new("n2", 1200)], PendingSettings = ["port"] } };
        var facts = Facts(s_record, primary, s_standby, s_standby with { Survey = new([]) { RunsOldProgram = true } });

        Assert.Equal(
            [
                "  MariaDB, synchronous replication",
                "  n1  primary  serving",
                "      Restart pending: only a restart applies the change of port",
                "  n2  standby  replicating, lag below 3 s",
                "  n3  standby  replicating, lag below 3 s",
                "      Restart pending: it still runs the program of an earlier package",
                "  Log: timeline 4, n2 lags by 1200 bytes",
                "  To restart: mainstay database restart shop",
            ],
            DatabaseText.Lines(facts.View()).Skip(1));
    }

    [Fact]
    public void The_loss_of_commits_is_not_offered_for_servers_that_do_not_start()
    {
        var failing = new KeeperReport(KeeperPhase.Failing) { Problem = Message.Verbatim("a setting is wrong") };
        var facts = Facts(s_record, null, failing, failing);

        Expect(facts, DatabaseCondition.Waiting, "waits for the server on n2, which needs a repair: a setting is wrong.");
        Assert.DoesNotContain(DatabaseText.Lines(facts.View()), line => line.Contains("--accept-data-loss", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(KeeperPhase.Starting, false, false)]
    [InlineData(KeeperPhase.Promoting, false, false)]
    [InlineData(KeeperPhase.Failing, false, true)]
    [InlineData(KeeperPhase.Starting, true, true)]
    [InlineData(KeeperPhase.Primary, true, false)]
    public void An_adopted_server_is_given_back_only_after_a_failure(KeeperPhase phase, bool hasFailed, bool isGivenBack)
    {
        var source = new DatabaseNode("n1", IsOnline: true, new KeeperReport(phase) { Problem = Message.Verbatim("why") });

        Assert.Equal(isGivenBack, FirstPromotion.FailureOf(source with { HasFailed = hasFailed }) is not null);
    }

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

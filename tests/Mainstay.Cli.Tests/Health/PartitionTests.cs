using Mainstay.Api;
using Mainstay.Cli.Text.Status;
using Mainstay.Client;
using Mainstay.Operations.Quorum;

namespace Mainstay.Cli.Tests.Health;

/// <summary>What n1 says when its ring lacks n2.</summary>
public sealed class PartitionTests
{
    private const string VouchingCommands = "quorum unblock|expected-votes|stonith confirm";

    private readonly SampleCluster _cluster = new(size: 2);

    public PartitionTests()
    {
        var state = _cluster.Cib.Descendants("node_state").Last();
        state.SetAttributeValue("in_ccm", "false");
        state.SetAttributeValue("crmd", "offline");
        state.SetAttributeValue("join", "down");
        state.SetAttributeValue("expected", "down");
        _cluster.Votes = _cluster.Votes with { Members = new Dictionary<string, int> { ["n1"] = 1 } };
    }

    [Theory]
    [InlineData(ArbiterStand.Unreachable, "it has no connection to the arbiter third")]
    [InlineData(ArbiterStand.Withholds, "the arbiter third withholds its vote")]
    [InlineData(ArbiterStand.Unknown, "it lacks the vote of the arbiter third")]
    public void The_survivor_hears_of_the_arbiter_and_of_one_command(ArbiterStand stand, string reason)
    {
        LoseVote(stand);

        var emergency = _cluster.Check().Emergency!;

        Assert.Equal($"This partition has no quorum: it cannot reach n2; {reason}.", emergency.Cause.Text);
        Assert.Equal(
            ["mainstay cluster start --all", "mainstay quorum device status", "mainstay quorum unblock"],
            emergency.WaysOut.Select(way => way.Command));
    }

    [Fact]
    public void The_loser_of_a_split_is_not_told_to_go_on_alone()
    {
        LoseVote(ArbiterStand.VotesForOthers);

        Assert.StartsWith(
            "CRITICAL: This partition has no quorum: it cannot reach n2; the arbiter third has given its vote to the other side. "
            + "The other side has quorum",
            Text(),
            StringComparison.Ordinal);
        Assert.DoesNotMatch(VouchingCommands, Text());
    }

    [Theory]
    [InlineData(true, "mainstay cluster reload corosync")]
    [InlineData(false, "mainstay cluster sync && mainstay cluster reload corosync")]
    public void A_peer_with_another_key_is_named_with_the_command_that_heals_it(bool areFilesEqual, string command)
    {
        _cluster.Cib.SetAttributeValue("have-quorum", "0");
        _cluster.Outside.Add(new OutsideMember("n2", HasQuorum: true) { Mismatch = new RingMismatch(areFilesEqual, ["n2"]) });

        var emergency = _cluster.Check().Emergency!;

        Assert.Contains("key", emergency.Cause.Text, StringComparison.Ordinal);
        Assert.Equal(command, Assert.Single(emergency.WaysOut).Command);
        Assert.DoesNotMatch($"{VouchingCommands}|cluster start", Text());
    }

    [Fact]
    public void A_peer_that_runs_apart_is_not_called_offline()
    {
        Assert.Contains("cluster start n2", Text(), StringComparison.Ordinal);
        _cluster.Outside.Add(new OutsideMember("n2", HasQuorum: false));

        var finding = Assert.Single(_cluster.Check().Findings, finding => finding.Node == "n2");

        Assert.Equal(("node-outside-ring", "corosync-cfgtool -s"), (finding.Code, finding.Command));
    }

    [Fact]
    public void A_peer_that_runs_apart_is_not_offered_for_confirmation()
    {
        _cluster.FencingProblems.Add(new FencingProblem("n2", "reboot", 3, "no route", NextTry: null));
        Assert.Contains(_cluster.Check().Emergency!.WaysOut, way => way.Kind == WayOutKind.ConfirmOff);

        _cluster.Outside.Add(new OutsideMember("n2", HasQuorum: true));

        Assert.DoesNotMatch(VouchingCommands, Text());
    }

    [Fact]
    public void A_waiver_is_shown_with_its_condition()
    {
        _cluster.HasQuorumDevice = true;
        _cluster.Votes = _cluster.Votes with { Expected = 1, Needed = 1, DeviceVotes = 1 };

        Assert.Contains("go on without the arbiter. Keep n2 off", Text(), StringComparison.Ordinal);
    }

    private void LoseVote(ArbiterStand stand)
    {
        _cluster.Cib.SetAttributeValue("have-quorum", "0");
        _cluster.HasQuorumDevice = true;
        _cluster.Votes = _cluster.Votes with { Expected = 3, Needed = 2, DeviceVotes = 1 };
        _cluster.Arbiter = new MissingArbiter("third", stand);
    }

    private string Text() => string.Join('\n', HealthText.Lines(_cluster.Check()));
}

using Mainstay.Operations.Fencing;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Ring;
using Mainstay.Ring.Client;

namespace Mainstay.Operations.Quorum;

/// <summary>
/// Gives quorum to the nodes that are left, on an administrator's word that the others are off. It refuses if the others are known
/// to run, and fails if the quorum does not come.
/// </summary>
public sealed class QuorumRecovery(HostSession session)
{
    private const string WaitingKey = "runtime.votequorum.wait_for_all_status";
    private const string EndWaitingKey = "quorum.cancel_wait_for_all";

    private static readonly TimeSpan s_effectLimit = TimeSpan.FromSeconds(15);

    private readonly RingQuestions _ring = new(session);

    /// <summary>Makes the checks of <see cref="SetExpected"/>, and changes nothing.</summary>
    public void CheckExpected(uint votes) => CheckExpected(Read(), votes);

    /// <summary>Sets the expected votes. The cluster then fences the missing nodes.</summary>
    /// <param name="votes">The new number.</param>
    /// <param name="switchesOff">Whether to switch the lost nodes off first, if the change gives quorum.</param>
    /// <exception cref="CommandFailure">The change is refused, or has not had its effect.</exception>
    public void SetExpected(uint votes, bool switchesOff = false)
    {
        var before = Read();
        CheckExpected(before, votes);
        if (before.GetsQuorumBy(votes))
        {
            if (switchesOff) LostNodePower.SwitchOff(session);
            GainQuorum(before, votes);
            session.Emit(Report.Warning(
                "expected-votes-lowered",
                "The missing nodes must stay off until they can reach this one. Otherwise services can run twice, "
                + "and the configuration changes of one side are dropped"));
            return;
        }

        Expect(votes);
        if (before.Facts.Own is not { } own) return;
        var after = Await(now => now.Expected == votes || (votes < now.LeastExpected && now.Expected == now.LeastExpected));
        var isRaised = votes > own.ExpectedVotes;
        if (!after.IsQuorate && !isRaised) throw NoQuorum(after);
        if (after.Expected == votes) return;
        session.Emit(Report.Warning(
            "expected-votes-stay",
            $"the ring expects {after.Expected:expected} votes instead of {votes:votes}. "
            + $"A quorum device and expected_votes_tracking keep the number from going lower"));
    }

    /// <summary>Makes the checks of <see cref="Unblock"/>, and returns the nodes that it would declare off.</summary>
    public List<string> CheckUnblock()
    {
        var partition = Read();
        if (partition.IsQuorate)
        {
            throw CommandFailure.Of("unblock-has-quorum", "cluster is not waiting for nodes to establish quorum: this node has quorum");
        }

        // Such a cluster can fence the missing nodes once it has quorum, which is safer than a person's word.
        if (partition is { IsWaitingForAll: false, Facts.Own: not { DeviceVotes: > 0 } })
        {
            throw CommandFailure.Of(
                "quorum-not-waiting",
                "cluster is not waiting for nodes to establish quorum; if it lacks the votes of nodes that are off and will stay off, "
                + "run 'mainstay quorum expected-votes --switch-off' with the number of votes present");
        }

        RefuseBesideOtherSide(partition);
        return partition.Missing;
    }

    /// <summary>Declares the missing nodes off, and gives quorum to the others.</summary>
    /// <param name="missing">The nodes for which the administrator has vouched.</param>
    /// <exception cref="CommandFailure">The quorum has not come.</exception>
    public void Unblock(IReadOnlyList<string> missing)
    {
        // The question may have been open for a long time.
        var partition = Read();
        if (!partition.Missing.SequenceEqual(missing, StringComparer.Ordinal))
        {
            throw CommandFailure.Of(
                "unblock-members-changed", "the members of the ring have changed meanwhile, so nothing was done: see 'mainstay health'");
        }

        // With quorum, the cluster would begin to fence these nodes.
        foreach (var node in missing) NodeFencing.ConfirmOff(session.Context, node, session.Context.InvokedName);
        GainQuorum(partition, partition.Votes < partition.Needed ? partition.Votes : null);
    }

    /// <summary>Refuses to declare a node off that is missing from the ring, but answers and runs the cluster.</summary>
    public void CheckConfirmation(string node)
    {
        List<string> missing;
        try
        {
            missing = Read().Missing;
        }
        catch (CommandFailure)
        {
            // A confirmation is a way out of an emergency, so only evidence stops it.
            return;
        }

        RefuseRunning(missing.FindAll(name => name.Equals(node, StringComparison.OrdinalIgnoreCase)));
    }

    private static CommandFailure NoQuorum(Partition partition)
    {
        var reason = partition.Votes >= partition.Needed
            ? Message.Of("quorum-awaits-all", "it waits until it has seen all nodes")
            : Message.Of(
                "quorum-lacks-votes",
                $"it has {partition.Votes:votes} of {partition.Expected:expected} expected votes, and needs {partition.Needed:needed}");
        return CommandFailure.Of(
            "quorum-not-gained", $"this partition still has no quorum, because {reason:reason}. 'mainstay health' names the ways out");
    }

    private void CheckExpected(Partition partition, uint votes)
    {
        session.RefuseDuringRoutine();
        if (partition.GetsQuorumBy(votes)) RefuseBesideOtherSide(partition);
    }

    private void RefuseBesideOtherSide(Partition partition)
    {
        if (MissingArbiter.Find(session.Context, partition.Facts) is { Stand: ArbiterStand.VotesForOthers } arbiter)
        {
            session.Overridable(Report.Error(
                "quorum-other-side-has-vote",
                $"the arbiter {arbiter.Host:host} has given its vote to the other side, which runs the services: "
                + $"repair the network to {OptionNames.Quoted(partition.Missing):nodes} instead"));
        }

        RefuseRunning(partition.Missing);
    }

    private void RefuseRunning(List<string> missing)
    {
        var outside = OutsideMember.Find(session.Context, missing, session.Options.RequestTimeout);
        if (outside.Count == 0) return;
        session.Overridable(Report.Error(
            "quorum-other-side-runs",
            $"the cluster runs on {OptionNames.Quoted(outside.Select(member => member.Node)):nodes}, so services could run twice: "
            + $"'mainstay health' says why the nodes are apart"));
    }

    /// <param name="before">The partition without quorum.</param>
    /// <param name="expected">The new expected votes, or null to keep them.</param>
    private void GainQuorum(Partition before, uint? expected)
    {
        // The ring takes the waiver only if it needs one.
        var waivesDevice = expected is not null && before.LacksDeviceVote;
        if (waivesDevice) Set(ArbiterLink.WaiverKey, 1);
        if (expected is { } votes) Expect(votes);
        if (before.IsWaitingForAll) Set(EndWaitingKey, 1);
        var after = Await(now => now.IsQuorate);
        if (after.IsQuorate) return;
        if (!waivesDevice) throw NoQuorum(after);

        // A daemon that knows the key takes it out of the map. An upgrade of the package leaves the earlier daemon running.
        var isIgnored = _ring.Ask(static ring => ring.Map.ListAsync(ArbiterLink.WaiverKey, CancellationToken.None)).Count > 0;
        Set(ArbiterLink.WaiverKey, 0);
        if (!isIgnored) throw NoQuorum(after);
        throw CommandFailure.Of(
            "quorum-ring-too-old",
            "this partition still has no quorum, because its ring daemon is of a release that cannot do without the arbiter: "
            + "run 'mainstay cluster stop --force' and 'mainstay cluster start' on this node, and repeat the command");
    }

    private Partition Await(Func<Partition, bool> condition)
    {
        var partition = Read();
        session.Context.Waiter.Until(s_effectLimit, () => condition(partition = Read()));
        return partition;
    }

    private void Expect(uint votes) => _ring.Tell(async ring =>
    {
        try
        {
            await ring.Votes.SetExpectedAsync(votes, CancellationToken.None);
        }
        catch (RingException refusal) when (refusal.Error == RingError.InvalidParameter)
        {
            throw CommandFailure.Of("expected-votes-refused", $"Unable to set expected votes: {refusal.Message:reason}");
        }
    });

    private void Set(string key, byte value) => _ring.Tell(ring => ring.Map.SetAsync(key, RingMapValue.Of(value), CancellationToken.None));

    private Partition Read() => _ring.Ask(static async ring =>
    {
        var waiting = await ring.Map.ListAsync(WaitingKey, CancellationToken.None);
        var facts = await QuorumFacts.ReadAsync(ring, CancellationToken.None);
        return new Partition(facts, waiting is [var flag] && flag.Value.ToString() == "1");
    });

    private sealed record Partition(QuorumFacts Facts, bool IsWaitingForAll)
    {
        public bool IsQuorate => Facts.Quorum.IsQuorate;

        public uint Votes => Facts.Quorum.Votes;

        public uint Needed => Facts.Quorum.Quorum;

        public uint Expected => Facts.Quorum.ExpectedVotes;

        /// <summary>Without a waiver, the ring expects at least the votes of its members and of the quorum device.</summary>
        public long LeastExpected => Facts.Members.Sum(member => member.Votes) + (Facts.Own?.DeviceVotes ?? 0);

        public bool LacksDeviceVote => Facts.Own is { DeviceVotes: > 0 } own && !own.Flags.HasFlag(RingVoteFlags.DeviceCastsVote);

        public List<string> Missing =>
            [.. Facts.Identity.Nodes.Where(node => !Facts.Quorum.Members.Contains(node.NodeId)).Select(node => node.Name)];

        /// <summary>Whether this number of expected votes asks for quorum with the votes that are present.</summary>
        public bool GetsQuorumBy(uint expected) =>
            !IsQuorate && (expected == Votes || (!IsWaitingForAll && expected > Votes && 2L * Votes > expected));
    }
}

using Mainstay.Operations.Changes;
using Mainstay.Operations.Quorum;

namespace Mainstay.Cli.Commands.Pcs.Quorum;

/// <summary>The commands that let the remaining nodes go on without the others.</summary>
internal static class QuorumWaysOut
{
    /// <summary><c>quorum expected-votes VOTES</c>.</summary>
    public static int ExpectedVotes(PcsSession session, IReadOnlyList<string> args)
    {
        var votes = ReadVotes(session, args);
        new QuorumRecovery(session.Hosts).SetExpected(votes, switchesOff: session.Options.Has("switch-off"));
        return 0;
    }

    /// <summary>The preview of <see cref="ExpectedVotes"/>.</summary>
    public static StepRequest PlanExpectedVotes(PcsSession session, IReadOnlyList<string> args)
    {
        var votes = ReadVotes(session, args);
        new QuorumRecovery(session.Hosts).CheckExpected(votes);
        return new UnpredictedStep();
    }

    /// <summary><c>quorum unblock</c>: a person vouches that the missing nodes are off.</summary>
    public static int Unblock(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 0) throw new UsageFailure();
        session.RequireLive();
        var recovery = new QuorumRecovery(session.Hosts);
        var missing = recovery.CheckUnblock();
        Confirmation.Require(session, missing.Count == 0
            ? Message.Of("unblock-all-present", "All nodes are present, and will go on without the votes that are missing")
            : Message.Of(
                "unblock-confirmation", $"Unless {OptionNames.Quoted(missing):nodes} are powered off, shared data may be corrupted"));

        // While the question was open, a missing node may have booted, or the arbiter may have given it the vote.
        if (!session.Options.Has("yes") && !session.Options.Force) recovery.CheckUnblock();
        recovery.Unblock(missing);
        session.Emit(Report.Info("quorum-unblocked", "Quorum unblocked"));
        if (missing.Count == 0) return 0;
        session.Emit(Report.Warning(
            "unblock-keep-off",
            $"Keep {OptionNames.Quoted(missing):nodes} off until the network to this node works. Otherwise services can run twice"));
        return 0;
    }

    private static uint ReadVotes(PcsSession session, IReadOnlyList<string> args)
    {
        session.RequireLive();
        return args is [var text] && uint.TryParse(text, out var votes) && votes > 0
            ? votes
            : throw new UsageFailure(Message.Of("expected-votes-invalid", "a positive number of votes is expected"));
    }
}

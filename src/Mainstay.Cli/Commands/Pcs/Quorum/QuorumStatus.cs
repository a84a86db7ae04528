using Mainstay.Cli.Text.Listings;
using Mainstay.Cli.Text.Ring;
using Mainstay.Operations.Fencing;
using Mainstay.Operations.Local;
using Mainstay.Operations.Quorum;
using Mainstay.Operations.Ring;
using Mainstay.Ring.Client;

namespace Mainstay.Cli.Commands.Pcs.Quorum;

/// <summary><c>quorum status</c>: the text of corosync-quorumtool (spec/cli-crm.md section 12), and <c>quorum expected-votes</c>.</summary>
internal static class QuorumStatus
{
    /// <summary><c>quorum status</c>: not being quorate is an answer, not an error.</summary>
    public static int Run(PcsSession session, IReadOnlyList<string> args)
    {
        session.RefuseFileOption();
        var (identity, status) = Ask(session, static async ring => (ring.Identity, await ring.GetStatusAsync(CancellationToken.None)));
        if (session.ShowsTables)
        {
            return session.Show(QuorumListings.All(identity, status));
        }

        if (session.WantsJson)
        {
            session.Out.Write(RingStatusText.Json(identity, status));
            return 0;
        }

        var facts = Ask(session, static ring => QuorumFacts.ReadAsync(ring, CancellationToken.None));
        session.Out.Write(QuorumToolText.Status(facts, new QuorumToolStyle { IsParsable = true }, session.Context.Now));
        return 0;
    }

    /// <summary><c>status corosync</c>. pcs lists only the members; <c>mainstay</c> keeps its released output.</summary>
    public static int Members(PcsSession session, IReadOnlyList<string> args)
    {
        if (!session.IsPcs || session.WantsJson) return Run(session, args);
        session.RefuseFileOption();
        var facts = Ask(session, static ring => QuorumFacts.ReadAsync(ring, CancellationToken.None));
        session.Out.Write(QuorumToolText.Nodes(facts, new QuorumToolStyle()));
        return 0;
    }

    /// <summary><c>quorum expected-votes VOTES</c>.</summary>
    public static int ExpectedVotes(PcsSession session, IReadOnlyList<string> args)
    {
        session.RequireLive();
        if (args is not [var text] || !uint.TryParse(text, out var votes) || votes == 0)
        {
            throw new UsageFailure(Message.Of("expected-votes-invalid", "a positive number of votes is expected"));
        }

        session.Hosts.RefuseDuringRoutine();
        var before = Ask(session, async ring =>
        {
            var facts = await QuorumFacts.ReadAsync(ring, CancellationToken.None);
            await ring.Votes.SetExpectedAsync(votes, CancellationToken.None);
            return facts.Quorum;
        });
        if (!before.IsQuorate && votes < before.ExpectedVotes)
        {
            session.Emit(Report.Warning(
                "expected-votes-lowered",
                "The missing nodes must stay off until they can reach this one. Otherwise services can run twice, "
                + "and the configuration changes of one side are dropped"));
        }

        return 0;
    }

    /// <summary><c>quorum unblock</c>: a person vouches that the nodes waited for are off.</summary>
    public static int Unblock(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 0) throw new UsageFailure();
        session.RequireLive();
        var state = Ask(session, static ring => ring.Map.ListAsync("runtime.votequorum.wait_for_all_status", CancellationToken.None));
        if (state is not [var key] || key.Value.ToString() != "1")
        {
            throw CommandFailure.Of(
                "quorum-not-waiting",
                "cluster is not waiting for nodes to establish quorum; if it lacks the votes of nodes that are off and will stay off, "
                + "run 'mainstay quorum expected-votes' with the number of votes present");
        }

        var present = QuorumReport.Ask(session.Peers, session.Paths.Name)?.Votes ?? [];
        var missing = session.Peers.Members.Where(name => !present.ContainsKey(name)).ToList();
        Confirmation.Require(session, Message.Of(
            "unblock-confirmation",
            $"Unless {OptionNames.Quoted(missing):nodes} are powered off, shared data may be corrupted"));
        foreach (var node in missing) NodeFencing.ConfirmOff(session.Context, node, session.Context.InvokedName);
        session.Peers.Local.Tool("corosync-cmapctl", "-s", "quorum.cancel_wait_for_all", "u8", "1").OrFail("Ending the wait");
        session.Emit(Report.Info("quorum-unblocked", "Quorum unblocked"));
        return 0;
    }

    private static T Ask<T>(PcsSession session, Func<RingClient, Task<T>> question) =>
        new RingQuestions(session.Hosts).Ask(question);
}

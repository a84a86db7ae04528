using Mainstay.Cli.Text.Listings;
using Mainstay.Cli.Text.Ring;
using Mainstay.Operations.Local;
using Mainstay.Operations.Ring;
using Mainstay.Ring.Client;

namespace Mainstay.Cli.Commands.Pcs.Quorum;

/// <summary><c>quorum status</c>: the text of corosync-quorumtool (spec/cli-crm.md section 12).</summary>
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

    private static T Ask<T>(PcsSession session, Func<RingClient, Task<T>> question) =>
        new RingQuestions(session.Hosts).Ask(question);
}

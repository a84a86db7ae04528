using System.Text.Json.Nodes;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Cluster;

/// <summary>
/// Waits until started nodes have found the rest of their cluster. A node that starts is a cluster of its own for a
/// moment, and a rolling restart must not go on to the next node then.
/// </summary>
public sealed class ClusterJoin(HostSession session, CorosyncConf conf, List<string> started)
{
    private const int TokenDefaultMs = 3000;

    /// <summary>
    /// How long rings that can reach each other take to become one. Links come up at the token's pace.
    /// </summary>
    public static TimeSpan MergeTime(CorosyncConf conf)
    {
        var token = int.TryParse(conf.Find("totem")?["token"], out var given) ? given : TokenDefaultMs;
        return TimeSpan.FromSeconds(5) + TimeSpan.FromMilliseconds(2.0 * token);
    }

    /// <summary>
    /// Waits for the members that say that they run, and a short time for those that cannot be asked.
    /// </summary>
    /// <exception cref="CommandFailure">Members run, and the started nodes have not joined them in time.</exception>
    public void Await(TimeSpan limit)
    {
        var shortWait = limit < MergeTime(conf) ? limit : MergeTime(conf);
        var unseen = Unseen();

        // A host that is off would hold the command up for the whole time of a connection attempt.
        var asking = unseen.ConvertAll(AskLater);
        Waiter.Uninterrupted.Until(shortWait, () => asking.TrueForAll(HasAnswered) || (SeesMajority() && HasQuorum()));
        AwaitRunning(Online(asking.Where(HasAnswered).Select(task => task.Result)), limit);
        if (SeesMajority()) Waiter.Uninterrupted.Until(shortWait, HasQuorum);
        if (!HasQuorum())
        {
            session.Emit(Report.Warning(
                "quorum-not-reached-yet", "the cluster has no quorum yet: 'mainstay quorum status' shows the votes"));
        }
    }

    private static bool HasAnswered(Task<PeerAnswer<JsonNode?>> task) =>
        task.IsCompletedSuccessfully && task.Result.Failure is null;

    private static List<string> Online(IEnumerable<PeerAnswer<JsonNode?>> states) =>
        [.. states.Where(state => state.Value.IsTrueAt("online")).Select(state => state.Name)];

    private void AwaitRunning(List<string> running, TimeSpan limit)
    {
        session.Context.Waiter.Until(limit, () =>
        {
            // A member that stops meanwhile is not waited for.
            running = Online(Peers.Each(running.Intersect(Unseen(), StringComparer.Ordinal), Ask));
            return running.Count == 0;
        });
        if (running.Count == 0) return;
        throw CommandFailure.Of(
            "nodes-did-not-join-others",
            $"{OptionNames.Quoted(started):nodes} did not join {OptionNames.Quoted(running):members} in time: "
            + $"'mainstay doctor' looks for the reason");
    }

    /// <summary>
    /// The configured nodes that a started node does not see. A pcsd does not say whom its node sees.
    /// </summary>
    private List<string> Unseen()
    {
        var views = Peers.Each(started, Ask).Select(state => state.Value.At("sees")).OfType<JsonNode>().ToList();
        return [.. conf.NodeNames.Where(name => views.Exists(view => !view.TextsAt().Contains(name, StringComparer.Ordinal)))];
    }

    private bool SeesMajority() => 2 * Unseen().Count < conf.NodeNames.Count;

    private bool HasQuorum() => Peers.Each(started, Ask)
        .TrueForAll(state => state.Value.At("quorate") is null || state.Value.IsTrueAt("quorate"));

    private Task<PeerAnswer<JsonNode?>> AskLater(string node) => Task.Run(() => Peers.Try(node, Ask));

    private JsonNode? Ask(string node) => session.Peers.Ask(node, HostCall.Of("pacemaker_node_status"));
}

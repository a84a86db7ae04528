using Mainstay.Api;
using Mainstay.Hosts.Calls;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Notifications.Channels;

namespace Mainstay.Operations.Notifications;

/// <summary>How a test from one node has ended.</summary>
/// <param name="Node">The node.</param>
/// <param name="Destination">The destination.</param>
/// <param name="Problem">Why it has failed, or null.</param>
public sealed record TestOutcome(string Node, string Destination, Message? Problem);

/// <summary>Sends a test from each node, because any of them may have to report the loss of the others.</summary>
public static class NotificationTest
{
    /// <summary>Tests one destination, or all for a null, from all members.</summary>
    public static List<TestOutcome> FromAllNodes(HostSession session, string? name)
    {
        var destinations = new DestinationStore(session.Context).Select(name);
        var call = OwnCalls.TestNotifications.With(name ?? "");
        var answers = Peers.Each(session.Peers.Members, node => session.Peers.IsLocal(node)
            ? FromThisNode(session.Context, name)
            : NotificationJson.TryRead<List<TestOutcome>>(session.Peers.AskThisRelease(node, call)));
        return
        [
            .. from answer in answers
               from destination in destinations
               let outcome = answer.Value?.Find(one => one.Destination == destination.Name)
               select new TestOutcome(answer.Name, destination.Name, outcome is null ? NotAsked(answer.Failure) : outcome.Problem),
        ];
    }

    /// <summary>Tests the destinations of this node that have a name, or all for a null.</summary>
    public static List<TestOutcome> FromThisNode(OperationContext context, string? name)
    {
        var paths = HostPaths.Of(context.Environment);
        var now = context.Now.ToUnixTimeMilliseconds();
        var item = new NewsItem(TopicKind.Test, paths.Name, HealthSeverity.Ok, $"Test from {paths.Name}", ["This node can notify you."]);
        var message = Notification.Of(paths.ReadConf()?.ClusterName ?? "", paths.Name, now, [item], text => text);
        var destinations = new DestinationStore(context).Read().FindAll(destination => name is null || destination.Name == name);
        var results = destinations.Zip(Courier.DeliverAll([.. destinations.Select(one => (one, (Notification?)message))], context.Clock));

        // Without this, the warning about messages that have expired would stay until the next incident.
        var store = new LedgerStore(paths);
        var ledger = store.Load().Ledger;
        var repaired = results.Where(result => result.Second is null).Select(result => result.First)
            .Where(destination => ledger.FailureOf(destination) is not null && ledger.WaitingFor(destination).Count == 0)
            .ToList();
        foreach (var destination in repaired) ledger = ledger.WithOutcome(destination, paths.Name, now, reason: null);
        if (repaired.Count > 0) store.Post(ledger);
        return [.. results.Select(result => new TestOutcome(paths.Name, result.First.Name, result.Second?.Reason))];
    }

    private static Message NotAsked(HostException? failure) => failure is null
        ? Message.Of("notify-test-not-stored", "the node does not have this destination yet: start the cluster on it")
        : Message.Of("notify-test-not-asked", $"the node could not be asked: {failure.Detail:reason}");
}

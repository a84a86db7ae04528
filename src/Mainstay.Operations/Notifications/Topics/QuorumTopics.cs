using Mainstay.Api;

namespace Mainstay.Operations.Notifications.Topics;

/// <summary>Tells that this node has no quorum, and that a node has it again.</summary>
internal static class QuorumTopics
{
    private const long DelayAfterFailureMs = 3000;

    // The nodes of a cluster do not start or stop in the same second.
    private const long DelayWithoutFailureMs = 300_000;

    public static void Compare(TopicBook book, OwnPartition partition, ClusterNews news)
    {
        if (!partition.HasQuorum)
        {
            TellLoss(book, partition, news);
            return;
        }

        foreach (var topic in book.Open(TopicKind.Quorum))
        {
            if (partition.Online.Contains(topic.Subject, StringComparer.Ordinal))
            {
                book.End(topic, $"{topic.Subject} has quorum again.", [Members(partition)]);
            }
            else if (!partition.Absent.Contains(topic.Subject, StringComparer.Ordinal))
            {
                book.End(topic, $"{topic.Subject} is no node of the cluster any more.", [Members(partition)]);
            }
        }
    }

    private static void TellLoss(TopicBook book, OwnPartition partition, ClusterNews news)
    {
        // The partition may have had another writer when it lost the quorum.
        if (book.Open(TopicKind.Quorum).Exists(open => partition.Online.Contains(open.Subject, StringComparer.Ordinal))) return;
        var topic = book.Find(TopicKind.Quorum, partition.Node);
        var followsFailure = news.Incidents.Any(one => one is { State: IncidentStates.Open, Kind: not IncidentKinds.ResourceFailed });
        if (!book.HasLasted(topic, "lost", followsFailure ? DelayAfterFailureMs : DelayWithoutFailureMs)) return;
        List<string> lines = [Members(partition)];
        if (partition.Absent.Count > 0) lines.Add($"It does not reach {Message.Join(ListStyle.And, partition.Absent)}.");
        if (news.Health.Emergency is { } emergency)
        {
            lines.AddRange([emergency.Cause.Text, emergency.Consequence.Text, .. TopicBook.LinesOf(emergency.WaysOut)]);
        }

        book.Tell(topic, HealthSeverity.Critical, $"{partition.Node} has no quorum.", lines);
    }

    private static string Members(OwnPartition partition) => $"The partition consists of {Message.Join(ListStyle.And, partition.Online)}.";
}

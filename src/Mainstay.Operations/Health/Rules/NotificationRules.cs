using Mainstay.Api;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Finds that nobody would hear of a failure.</summary>
internal static class NotificationRules
{
    // One lost request of a heartbeat loses nothing.
    private const long HeartbeatPatienceMs = 100_000;

    public static IEnumerable<HealthFinding> Find(ClusterFacts cluster)
    {
        if (cluster.IsLimitedByAcls || cluster.Destinations is not { } destinations) yield break;
        var hasAlert = cluster.Cib.Section("alerts")?.Elements("alert").Any() == true;
        if (!hasAlert && destinations.All(destination => destination.Kind == DestinationKind.Heartbeat))
        {
            var summary = Message.Of("health-tells-nobody", "The cluster tells nobody about a failure.");
            yield return new HealthFinding("tells-nobody", HealthSeverity.Notice, HealthArea.Cluster, summary)
            {
                Command = "mainstay notify add mail to=ADDRESS server=HOST",
            };
        }

        foreach (var destination in destinations)
        {
            if (destination.Failure is not { } failure) continue;
            if (destination.Kind == DestinationKind.Heartbeat && failure.Time - failure.Since < HeartbeatPatienceMs) continue;
            var summary = Message.Of("health-notification-fails", $"The notifications to '{destination.Name:id}' cannot be delivered.");
            List<Message> evidence = [Message.Of("health-notification-attempt", $"On {failure.Node:node}: {failure.Reason:reason}")];
            if (destination.Waiting > 0)
            {
                evidence.Add(Message.Of("health-notifications-wait", $"Messages that wait: {destination.Waiting:count}"));
            }

            yield return new HealthFinding("notification-fails", HealthSeverity.Warning, HealthArea.Cluster, summary)
            {
                Subject = destination.Name,
                Since = failure.Since,
                Evidence = evidence,
                Command = HealthRules.Command("mainstay notify test", destination.Name),
            };
        }
    }
}

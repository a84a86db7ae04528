namespace Mainstay.Scheduler;

/// <summary>Formats bundles for status and simulation output.</summary>
public static class BundleText
{
    /// <summary>The resources of a replica, in the order shown.</summary>
    public static IEnumerable<ClusterResource> Parts(BundleReplica replica) =>
        new[] { replica.Ip, replica.Child, replica.Container, replica.Connection }.OfType<ClusterResource>();

    /// <summary>The name of a replica: that of its node.</summary>
    public static string Name(BundleReplica replica) => (replica.Connection ?? replica.Container).Id;

    /// <summary>The lines of a bundle.</summary>
    internal static IEnumerable<string> Lines(ClusterResource bundle, ResourceText text, ResourceTextOptions options, ResourceFilter filter)
    {
        var set = bundle.Replicas.Count > 1 ? " set" : "";
        var replicas = bundle.Replicas.Where(filter.ShowsReplica).ToList();
        if (replicas.Count == 0) yield break;
        yield return $"Container bundle{set}: {bundle.Id} [{bundle.ContainerImage}]{text.Remarks(bundle)}:";
        var isPartly = filter.NamesPartsOf(bundle);
        foreach (var replica in replicas)
        {
            if (options.ShowDetail || isPartly)
            {
                var parts = Parts(replica).Where(p => filter.ShowsMember(bundle, p)).ToList();
                if (parts.Count == 0 && !options.ShowDetail)
                {
                    continue;
                }

                if (bundle.Replicas.Count > 1)
                {
                    yield return $"  Replica[{replica.Offset}]";
                }

                foreach (var part in parts)
                {
                    yield return "    " + text.Primitive(part);
                }

                continue;
            }

            var name = Name(replica) + (replica.IpAddress is { } address ? $" ({address})" : "");
            yield return "  " + text.Primitive(replica.Child ?? replica.Container, name, ResourceStatus.Location(replica.Container));
        }
    }
}

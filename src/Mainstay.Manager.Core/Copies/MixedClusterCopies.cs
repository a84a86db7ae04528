using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// An upgrade restarts the manager, and a coordinator of 0.4.0 has no table of possible copies. It would start a second copy of
/// a service that it never probes on this node. The new manager therefore joins with a history that shows the service as found.
/// The service's monitor then checks that. This class can go when clusters no longer mix with 0.4.0.
/// </summary>
internal static class MixedClusterCopies
{
    private static readonly Version FirstWithTable = new(0, 5);

    /// <summary>Returns the results of the probes that this manager assumes.</summary>
    /// <param name="copies">What the last manager has left running.</param>
    /// <param name="configuration">The configuration on this node's disk.</param>
    /// <param name="identity">This manager.</param>
    /// <param name="seconds">The time, in seconds since 1970.</param>
    public static IEnumerable<ResultCommand> AssumedProbes(
        IEnumerable<PossibleCopy> copies, CibDocument configuration, ManagerIdentity identity, long seconds)
    {
        var options = configuration.Section("crm_config")?.Descendants("nvpair") ?? [];
        var coordinator = options.FirstOrDefault(pair => pair.Value("name") == "dc-version")?.Value("value");
        if (!Version.TryParse(coordinator?.Split('-')[0], out var release) || release >= FirstWithTable) return [];

        // A false match only leaves the check to the monitor. Clones are left out, because the role of an instance is not known.
        var unprobed = UnprobedPlaces.Read(configuration)
            .Where(place => place.IsOn(identity.NodeName))
            .Where(place => !place.Primitive.Ancestors().Any(parent => parent.Is("clone") || parent.Is("bundle")))
            .Select(place => place.Primitive.Id())
            .ToHashSet(StringComparer.Ordinal);
        return copies.Where(copy => unprobed.Contains(copy.Resource)).Select(copy => Found(copy, identity, seconds));
    }

    private static ResultCommand Found(PossibleCopy copy, ManagerIdentity identity, long seconds) => new()
    {
        NodeId = identity.NodeId,
        ResourceId = copy.Resource,
        Class = copy.Class,
        Provider = copy.Provider,
        Type = copy.Type,
        Record = new OperationRecord
        {
            Key = $"{copy.Resource}_monitor_0",
            Operation = "monitor",
            TransitionKey = new TransitionKey(Action: 0, Transition: 0, ExpectedResult: 0, identity.Incarnation).ToString(),
            CallId = 0,
            Node = identity.NodeName,
            LastChange = seconds,
            Digest = OperationDigest.All(copy.Parameters ?? [], 0),
        },
    };
}

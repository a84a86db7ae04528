namespace Mainstay.Simulator.Manager;

/// <summary>A bundle with a service inside. Each replica is a simulated host that has power while its container runs.</summary>
/// <param name="Replicas">The number of containers.</param>
/// <param name="HasAddresses">Whether each container has an address of its own.</param>
/// <param name="IsPromotable">Whether one copy of the service is promoted.</param>
internal sealed record BundleSetup(int Replicas, bool HasAddresses, bool IsPromotable)
{
    public const string Id = "box";
    public const int ReplicasMax = 2;

    private const string Service = "boxed";

    public static BundleSetup Draw(Prng random, int members) =>
        new((int)random.Between(1, Math.Min(ReplicasMax, members)), HasAddresses: random.Below(2) == 0, IsPromotable: random.Below(2) == 0);

    public void AddTo(ServicePlans plans)
    {
        var network = HasAddresses ? $"ip-range-start=\"{AddressOf(0)}\"" : "control-port=\"3122\"";
        var primitive = ServicePlans.Primitive(Service, "", plans.MonitorSeconds, IsPromotable);
        plans.AddResource($"""
            <bundle id="{Id}"><podman image="sim" replicas="{Replicas}" promoted-max="{(IsPromotable ? 1 : 0)}"/>
            <network {network}/>{primitive}</bundle>
            """);
        plans.Services.Add(new ServicePlan(Service, IsPromotable ? ServiceKind.Promotable : ServiceKind.Clone, Id) { Copies = Replicas });
        for (var replica = 0; replica < Replicas; replica++)
        {
            plans.Services.Add(new ServicePlan(ContainerOf(replica), ServiceKind.Single, Id));
            if (!HasAddresses) continue;
            var address = $"{Id}-ip-{AddressOf(replica)}";
            plans.Services.Add(new ServicePlan(address, ServiceKind.Single, Id));
            plans.Leaders[ContainerOf(replica)] = address;
            plans.Containers[address] = ContainerOf(replica);
        }
    }

    public void Equip(SimCluster cluster)
    {
        foreach (var replica in Enumerable.Range(0, Replicas))
        {
            var host = cluster.AddRemote(id => new SimRemoteHost(cluster, id, $"{Id}-{replica}") { Machine = ContainerOf(replica) });
            cluster.Add(new GuestPower(host));
        }
    }

    private static string ContainerOf(int replica) => $"{Id}-podman-{replica}";

    private static string AddressOf(int replica) => $"192.0.2.{replica + 1}";
}

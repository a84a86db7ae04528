namespace Mainstay.Scheduler;

/// <summary>How much of a service runs, and where.</summary>
internal sealed class ServiceCount
{
    public int Active { get; set; }

    public int Promoted => PromotedOn.Count;

    public List<string> PromotedOn { get; } = [];

    public List<ClusterNode> Nodes { get; } = [];

    /// <summary>The primitives of the service, whether they run or not.</summary>
    public List<ClusterResource> Instances { get; } = [];

    /// <summary>The nodes on which the service has been started or promoted since an earlier count.</summary>
    public List<string> NodesBeyond(ServiceCount earlier)
    {
        var started = Nodes.Select(node => node.Name).Except(earlier.Nodes.Select(node => node.Name), StringComparer.Ordinal);
        return [.. started.Union(PromotedOn.Except(earlier.PromotedOn, StringComparer.Ordinal), StringComparer.Ordinal)];
    }
}

/// <summary>The services of a cluster: primitives, the instances of an anonymous clone taken together.</summary>
internal sealed class ServiceCensus
{
    private readonly Dictionary<string, ServiceCount> _services = new(StringComparer.Ordinal);
    private readonly List<string> _order = [];

    /// <summary>Services that run, with how much of each, in the order of the configuration.</summary>
    public IReadOnlyDictionary<string, ServiceCount> Services => _running;

    private readonly OrderedDictionary<string, ServiceCount> _running = new(StringComparer.Ordinal);

    /// <summary>Services of which nothing runs.</summary>
    public List<string> Stopped { get; } = [];

    /// <param name="state">The cluster.</param>
    /// <param name="isDown">Whether a service is down on a node although the status shows it as active.</param>
    public static ServiceCensus Of(ClusterState state, Func<string, ClusterNode, bool>? isDown = null)
    {
        var census = new ServiceCensus();
        foreach (var resource in state.Primitives()) census.Add(resource, isDown);
        foreach (string id in census._order)
        {
            if (census._services[id].Active > 0) census._running.Add(id, census._services[id]);
            else census.Stopped.Add(id);
        }

        return census;
    }

    /// <summary>How much of a service runs. A service that is not configured has no instances.</summary>
    public ServiceCount CountOf(string id) => _services.GetValueOrDefault(id) ?? new ServiceCount();

    /// <summary>The name of the service that a primitive is, or is an instance of.</summary>
    public static string NameOf(ClusterResource primitive) => primitive.IsUnique ? primitive.Id : primitive.BaseName;

    private void Add(ClusterResource primitive, Func<string, ClusterNode, bool>? isDown)
    {
        // A fence device works without being started, so its usability is checked separately.
        if (primitive.IsRemoved || primitive.IsImplicit || primitive.Settings.IsFenceDevice) return;
        string id = NameOf(primitive);
        if (!_services.TryGetValue(id, out var count))
        {
            _services.Add(id, count = new ServiceCount());
            _order.Add(id);
        }

        count.Instances.Add(primitive);
        foreach (var node in primitive.Active)
        {
            if (!node.Online || isDown?.Invoke(id, node) == true) continue;
            count.Active++;
            count.Nodes.Add(node);
            if (primitive.CurrentRole == Role.Promoted) count.PromotedOn.Add(node.Name);
        }
    }
}

namespace Mainstay.Scheduler;

/// <summary>
/// The dependents that influence each resource, and the loops among them. The loops are the strongly connected components, which
/// Tarjan's algorithm finds. It has a stack of its own, because a chain can be as long as there are resources.
/// </summary>
internal sealed class DependentGraph(ClusterState state)
{
    private readonly Vertex?[] _vertices = new Vertex?[state.AllResources.Count];
    private readonly Stack<Vertex> _path = [];
    private readonly Stack<Vertex> _open = [];
    private int _visited;

    /// <summary>Returns the vertex of a resource, after exploring all of the resource's dependents.</summary>
    public Vertex this[ClusterResource resource] => _vertices[resource.Index] ?? Explore(resource);

    private Vertex Explore(ClusterResource resource)
    {
        var root = Begin(resource);
        while (_path.TryPeek(out var vertex))
        {
            if (vertex.NextEdge == vertex.Edges.Count)
            {
                _path.Pop();
                if (vertex.LowLink == vertex.Order) CloseComponent(vertex);
                else _path.Peek().LowLink = Math.Min(_path.Peek().LowLink, vertex.LowLink);
                continue;
            }

            var dependent = vertex.Edges[vertex.NextEdge++].Dependent;
            if (_vertices[dependent.Index] is not { } known) Begin(dependent);
            else if (known.IsOpen) vertex.LowLink = Math.Min(vertex.LowLink, known.Order);
        }

        return root;
    }

    private Vertex Begin(ClusterResource resource)
    {
        // The scores of clone instances and bundled resources change with their collectives.
        bool isStable = resource.IsPrimitive && resource.Parent is null or { IsGroup: true, Parent: null };
        var vertex = new Vertex(resource, isStable ? EdgesOf(resource) : [], _visited++) { CanBeSummed = isStable };
        _vertices[resource.Index] = vertex;
        _path.Push(vertex);
        _open.Push(vertex);
        return vertex;
    }

    private static List<Edge> EdgesOf(ClusterResource resource)
    {
        var edges = new List<Edge>();
        foreach (var constraint in Colocations.WithThis(resource))
        {
            var dependent = constraint.Dependent;
            if (!Colocations.Influences(constraint) || dependent is { IsGroup: true, ChildList.Count: 0 }) continue;
            edges.Add(new Edge(constraint, dependent.IsGroup ? dependent.ChildList[0] : dependent));
        }

        return edges;
    }

    private void CloseComponent(Vertex first)
    {
        var members = new List<Vertex>();
        while (members.Count == 0 || members[^1] != first) members.Add(_open.Pop());
        members.Reverse();

        // A vertex that is still open and was visited after the first one belongs to this component.
        int innerEdges = members.Sum(member => member.Edges.Count(edge => this[edge.Dependent].IsOpen));
        for (int place = 0; place < members.Count; place++)
        {
            var member = members[place];
            member.IsOpen = false;
            member.Place = place;
            member.Loop = innerEdges == members.Count ? members : null;
            member.CanBeSummed &= innerEdges <= members.Count;
        }
    }

    /// <summary>A colocation, and the primitive whose scores it passes on.</summary>
    internal sealed record Edge(ColocationConstraint Constraint, ClusterResource Dependent);

    /// <summary>A resource with its dependents.</summary>
    internal sealed class Vertex(ClusterResource resource, List<Edge> edges, int order)
    {
        public ClusterResource Resource { get; } = resource;

        /// <summary>The dependents, in the order in which their scores are merged.</summary>
        public List<Edge> Edges { get; } = edges;

        /// <summary>False for collectives, and for members of loops that cross each other.</summary>
        public bool CanBeSummed { get; set; }

        /// <summary>The members of the resource's loop, or null. Each is followed by its dependent, and the last by the first.</summary>
        public List<Vertex>? Loop { get; set; }

        /// <summary>The index in <see cref="Loop"/>.</summary>
        public int Place { get; set; }

        /// <summary>The number of the vertex in the order of the search.</summary>
        public int Order { get; } = order;

        /// <summary>The lowest number of an open vertex that this one leads to.</summary>
        public int LowLink { get; set; } = order;

        /// <summary>The edge with which the search goes on.</summary>
        public int NextEdge { get; set; }

        /// <summary>Whether the vertex has no component yet.</summary>
        public bool IsOpen { get; set; } = true;
    }
}

using System.Xml.Linq;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Health.Readiness;

/// <summary>Which resources start before a primitive, and which it has to run with.</summary>
internal sealed class ServiceRelations
{
    private readonly Dictionary<string, List<string>> _primitives = new(StringComparer.Ordinal);
    private readonly List<(string Earlier, string Later)> _orders = [];
    private readonly List<(string Primary, string Dependent)> _colocations = [];
    private readonly List<HashSet<string>> _exclusions = [];

    public ServiceRelations(ClusterFacts cluster)
    {
        var resources = cluster.Cib.Section("resources") ?? new XElement("resources");
        foreach (var primitive in resources.Descendants("primitive"))
        {
            var names = primitive.AncestorsAndSelf().TakeWhile(element => element != resources).Select(CibTree.Id);
            foreach (var name in names.Append(primitive.Text("template")).OfType<string>())
            {
                _primitives.TryAdd(name, []);
                _primitives[name].Add(primitive.Id());
            }
        }

        foreach (var bundle in cluster.State.Resources.Where(resource => resource.Variant == ResourceVariant.Bundle))
        {
            _primitives[bundle.Id] = [.. bundle.Replicas.Select(replica => replica.Container.Id)];
        }

        foreach (var tag in cluster.Cib.Section("tags")?.Elements("tag") ?? [])
        {
            _primitives[tag.Id()] = [.. tag.Elements().SelectMany(member => PrimitivesOf(member.Id()))];
        }

        foreach (var members in resources.Descendants("group").Select(group => PrimitivesOf(group.Id())))
        {
            _orders.AddRange(members.Zip(members.Skip(1)));
        }

        foreach (var constraint in cluster.Cib.Section("constraints")?.Elements() ?? []) Read(constraint);
    }

    private ILookup<string, string> Later =>
        field ??= _orders.ToLookup(order => order.Earlier, order => order.Later, StringComparer.Ordinal);

    private ILookup<string, string> Dependents =>
        field ??= _colocations.ToLookup(pair => pair.Primary, pair => pair.Dependent, StringComparer.Ordinal);

    private ILookup<string, string> Followers =>
        field ??= _orders.Concat(_colocations).ToLookup(edge => edge.Item1, edge => edge.Item2, StringComparer.Ordinal);

    /// <summary>The primitives that start after any of these or have to run with one, directly or through others.</summary>
    /// <param name="primitives">The primitives that the others need.</param>
    /// <param name="known">What earlier calls have reached. It is left out, and grows by the result.</param>
    public HashSet<string> Needing(IEnumerable<string> primitives, HashSet<string>? known = null) => Reach(Followers, primitives, known);

    /// <summary>The primitives that start after any of these, directly or through others.</summary>
    public HashSet<string> After(IEnumerable<string> primitives) => Reach(Later, primitives);

    /// <summary>The primitives that can run only where one of these runs.</summary>
    public HashSet<string> BoundTo(IEnumerable<string> primitives) => Reach(Dependents, primitives);

    /// <summary>Whether a constraint keeps two primitives apart.</summary>
    public bool AreKeptApart(string one, string other) =>
        _exclusions.Exists(members => members.Contains(one) && members.Contains(other));

    /// <summary>The primitives of the constraints that keep this one apart from others.</summary>
    public IEnumerable<string> RivalsOf(string primitive) =>
        _exclusions.Where(members => members.Contains(primitive)).SelectMany(members => members);

    private static HashSet<string> Reach(ILookup<string, string> edges, IEnumerable<string> starts, HashSet<string>? known = null)
    {
        var reached = new HashSet<string>(StringComparer.Ordinal);
        var waiting = new Queue<string>(starts);
        while (waiting.TryDequeue(out var current))
        {
            foreach (var next in edges[current].Where(next => known?.Add(next) != false && reached.Add(next))) waiting.Enqueue(next);
        }

        return reached;
    }

    // A set whose members are not sequential is one step.
    private static IEnumerable<List<string?>> StepsOf(XElement set)
    {
        List<string?> members = [.. set.Elements("resource_ref").Select(CibTree.Id)];
        return Cib.CibBoolean.Parse(set.Text("sequential")) == false ? [members] : members.Select(id => new List<string?> { id });
    }

    private List<string> PrimitivesOf(string? id) => _primitives.GetValueOrDefault(ResourceStatus.BaseId(id ?? "")) ?? [];

    private void Read(XElement constraint)
    {
        var sets = constraint.Elements("resource_set").ToList();
        if (constraint.Name == "rsc_order")
        {
            List<List<string?>> steps = sets.Count > 0
                ? [.. sets.SelectMany(StepsOf)]
                : [[constraint.Text("first")], [constraint.Text("then")]];
            var ordersStops = constraint.Text("first-action") is "stop" or "demote";
            if (ordersStops) steps.Reverse();

            // An order of stops says something about starts only if it is symmetrical.
            var isSymmetrical = Cib.CibBoolean.Parse(constraint.Text("symmetrical")) != false;
            if (!ordersStops || isSymmetrical) Chain(_orders, constraint.Id(), steps);
        }
        else if (constraint.Name == "rsc_colocation" && Cib.Score.Parse(constraint.Text("score")).Value <= -Cib.Score.InfinityValue)
        {
            string?[] ids = [constraint.Text("rsc"), constraint.Text("with-rsc"), .. sets.Elements().Select(CibTree.Id)];
            _exclusions.Add(ids.SelectMany(PrimitivesOf).ToHashSet(StringComparer.Ordinal));
        }
        else if (constraint.Name == "rsc_colocation"
            && constraint.Text("node-attribute") is null
            && Cib.Score.Parse(constraint.Text("score")).Value >= Cib.Score.InfinityValue)
        {
            List<List<string?>> steps = sets.Count > 0
                ? [.. Enumerable.Reverse(sets).SelectMany(StepsOf)]
                : [[constraint.Text("with-rsc")], [constraint.Text("rsc")]];

            // The other instances of a clone run without the resource that its promoted role needs.
            if (constraint.Text("rsc-role") is not ("Promoted" or "Master")) Chain(_colocations, constraint.Id(), steps);
        }
    }

    // Each pair of steps gets a joint of its own, so that two large steps do not need an edge for each pair of members.
    private void Chain(List<(string, string)> edges, string constraint, List<List<string?>> steps)
    {
        for (var index = 1; index < steps.Count; index++)
        {
            var joint = $"{constraint} {index}";
            edges.AddRange(steps[index - 1].SelectMany(PrimitivesOf).Select(earlier => (earlier, joint)));
            edges.AddRange(steps[index].SelectMany(PrimitivesOf).Select(later => (joint, later)));
        }
    }
}

using System.Xml.Linq;

namespace Mainstay.Cib;

/// <summary>
/// Which actions wait for which, by the orderings and the containers of a configuration
/// (spec/scheduler-ordering.md sections 3 and 4). Each action has two vertices, its beginning and its end, so that the
/// actions of a container's members lie between those of the container.
/// </summary>
internal sealed class OrderingGraph
{
    private const int NoConstraint = -1;

    private readonly Dictionary<(string Resource, string Action), int> _beginnings = [];
    private readonly SortedSet<string> _actions = new(StringComparer.Ordinal);
    private readonly List<Edge> _edges = [];
    private readonly List<XElement> _orders;
    private readonly IdIndex _ids;
    private int _vertexCount;

    public OrderingGraph(XElement configuration, IdIndex ids)
    {
        _ids = ids;
        _orders = [.. configuration.Elements("constraints").Elements("rsc_order")];
        for (var index = 0; index < _orders.Count; index++)
        {
            if (_orders[index].Element("resource_set") is null) AddPair(index);
            else AddSets(index);
        }

        foreach (var action in _actions.ToList())
        {
            foreach (var element in configuration.Elements("resources").Descendants()) AddResource(element, action);
            foreach (var member in configuration.Elements("tags").Elements("tag").Elements("obj_ref"))
            {
                AddMember(member.Parent!.Id(), member.Id(), action);
            }
        }
    }

    /// <summary>The constraints of each loop, in the order of the document.</summary>
    public IEnumerable<List<XElement>> FindLoops()
    {
        var components = StrongComponents.Of(_vertexCount, _edges.ConvertAll(edge => (edge.From, edge.To)));
        return _edges
            .Where(edge => edge.Constraint != NoConstraint && components[edge.From] == components[edge.To])
            .GroupBy(edge => components[edge.From], edge => edge.Constraint)
            .Select(loop => loop.Distinct().Order().ToList())

            // Symmetrical constraints make the same loop of the starts and of the stops.
            .DistinctBy(loop => string.Join(' ', loop), StringComparer.Ordinal)
            .Select(loop => loop.ConvertAll(index => _orders[index]));
    }

    // An optional ordering counts too: its actions wait for each other whenever they are due together.
    private static bool? IsOrdering(XElement element) => element.Value("kind") is { } kind ? kind != "Serialize" : null;

    private static bool IsNotFalse(XElement element, string attribute) =>
        CibBoolean.Parse(element.Value(attribute)) != false;

    private static string Inverse(string action) => action switch
    {
        "start" => "stop",
        "stop" => "start",
        "promote" => "demote",
        _ => "promote",
    };

    private static Step StepOf(XElement set) => new(
        [.. set.Elements("resource_ref").Select(reference => reference.Id() ?? "")], set.Value("action") ?? "start");

    private void AddPair(int index)
    {
        var order = _orders[index];
        if (IsOrdering(order) == false) return;
        if (order.Value("first") is not { } first || order.Value("then") is not { } then) return;
        var firstAction = order.Value("first-action") ?? "start";
        var thenAction = order.Value("then-action") ?? firstAction;
        AddOrder(new Step([first], firstAction), new Step([then], thenAction), index);
    }

    private void AddSets(int index)
    {
        var isOrdering = IsOrdering(_orders[index]) ?? true;
        XElement? previous = null;
        foreach (var set in _orders[index].Elements("resource_set"))
        {
            var step = StepOf(set);
            if ((IsOrdering(set) ?? isOrdering) && IsNotFalse(set, "sequential"))
            {
                foreach (var (first, then) in step.Resources.Zip(step.Resources.Skip(1)))
                {
                    AddOrder(step with { Resources = [first] }, step with { Resources = [then] }, index);
                }
            }

            // If one member of a set is enough, another member may let the actions go on.
            if (isOrdering && previous is not null && IsNotFalse(previous, "require-all"))
            {
                AddOrder(StepOf(previous), step, index);
            }

            previous = set;
        }
    }

    private void AddOrder(Step first, Step then, int index)
    {
        AddWait(first, then, index);
        if (!IsNotFalse(_orders[index], "symmetrical")) return;
        AddWait(then with { Action = Inverse(then.Action) }, first with { Action = Inverse(first.Action) }, index);
    }

    // A vertex between the two steps saves an edge for each pair of their resources.
    private void AddWait(Step first, Step then, int index)
    {
        var between = _vertexCount++;
        _edges.AddRange(first.Resources.Select(id => new Edge(End(id, first.Action), between, index)));
        _edges.AddRange(then.Resources.Select(id => new Edge(between, Beginning(id, then.Action), index)));
        _actions.Add(first.Action);
        _actions.Add(then.Action);
    }

    private void AddResource(XElement resource, string action)
    {
        if (resource.Name.LocalName is not ("primitive" or "group" or "clone" or "master" or "bundle")) return;
        var id = resource.Id() ?? "";
        if (!resource.Parent!.Is("resources")) AddMember(resource.Parent!.Id(), id, action);
        AddMember(resource.Value("template"), id, action);
        if (resource.Is("group")) AddSequence(resource, action);
        if (resource.Is("primitive") || resource.Is("group")) return;
        if (action == "promote") Link(End(id, "start"), Beginning(id, action));
        if (action == "demote") Link(End(id, action), Beginning(id, "stop"));
    }

    private void AddSequence(XElement group, string action)
    {
        var meta = new EffectiveResource(group, _ids).OwnValues(EffectiveResource.MetaSet);
        if (CibBoolean.Parse(meta["ordered"]) == false) return;
        var members = group.Elements("primitive").Select(member => member.Id() ?? "").ToList();
        if (action is "stop" or "demote") members.Reverse();
        foreach (var (first, then) in members.Zip(members.Skip(1))) Link(End(first, action), Beginning(then, action));
    }

    private void AddMember(string? container, string? member, string action)
    {
        if (container is null || member is null) return;
        Link(Beginning(container, action), Beginning(member, action));
        Link(End(member, action), End(container, action));
    }

    private void Link(int from, int to) => _edges.Add(new Edge(from, to, NoConstraint));

    private int End(string resource, string action) => Beginning(resource, action) + 1;

    private int Beginning(string resource, string action)
    {
        if (_beginnings.TryGetValue((resource, action), out var known)) return known;
        var beginning = _vertexCount;
        _vertexCount += 2;
        _beginnings.Add((resource, action), beginning);
        Link(beginning, beginning + 1);
        return beginning;
    }

    private sealed record Step(List<string> Resources, string Action);

    private sealed record Edge(int From, int To, int Constraint);
}

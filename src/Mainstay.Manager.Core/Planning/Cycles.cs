namespace Mainstay.Manager.Core;

/// <summary>
/// Finds the steps of a plan that wait for each other, in linear time (Tarjan's strongly connected components). The search has
/// a stack of its own, because a chain of orderings can be as long as the plan.
/// </summary>
internal sealed class Cycles
{
    private readonly Dictionary<int, Visit> _visits;
    private readonly Stack<Visit> _path = new();
    private readonly Stack<Visit> _unassigned = new();
    private readonly List<List<Step>> _found = [];
    private int _count;

    private Cycles(IReadOnlyDictionary<int, Step> steps) => _visits = steps.ToDictionary(pair => pair.Key, pair => new Visit(pair.Value));

    /// <summary>Returns the largest groups in which each step waits for every other. Each is sorted by number.</summary>
    /// <param name="steps">The plan's steps by their numbers.</param>
    public static List<List<Step>> Find(IReadOnlyDictionary<int, Step> steps)
    {
        var search = new Cycles(steps);
        foreach (var number in steps.Keys) search.SearchFrom(search._visits[number]);
        return search._found;
    }

    private void SearchFrom(Visit root)
    {
        if (root.Order == 0) Enter(root);
        while (_path.TryPeek(out var visit))
        {
            if (visit.NextInput == visit.Step.Inputs.Count)
            {
                Leave(visit);
                continue;
            }

            // An input that cannot be carried out has no step.
            var number = visit.Step.Inputs[visit.NextInput++];
            if (!_visits.TryGetValue(number, out var input)) continue;
            if (input.Order == 0) Enter(input);
            else if (!input.IsAssigned) visit.Earliest = Math.Min(visit.Earliest, input.Order);
        }
    }

    private void Enter(Visit visit)
    {
        visit.Order = ++_count;
        visit.Earliest = visit.Order;
        _path.Push(visit);
        _unassigned.Push(visit);
    }

    private void Leave(Visit visit)
    {
        _path.Pop();
        if (_path.TryPeek(out var dependent)) dependent.Earliest = Math.Min(dependent.Earliest, visit.Earliest);
        if (visit.Earliest < visit.Order) return;

        // Nothing leads back beyond this step, so it forms a group with all that were entered after it.
        var isCycle = _unassigned.Peek() != visit || visit.Step.Inputs.Contains(visit.Step.Action.Id);
        List<Step>? group = isCycle ? [] : null;
        while (!visit.IsAssigned)
        {
            var member = _unassigned.Pop();
            member.IsAssigned = true;
            group?.Add(member.Step);
        }

        if (group is not null) _found.Add([.. group.OrderBy(step => step.Action.Id)]);
    }

    private sealed class Visit(Step step)
    {
        public Step Step { get; } = step;

        /// <summary>When the search entered the step, counted from 1; 0 until then.</summary>
        public int Order { get; set; }

        /// <summary>The lowest <see cref="Order"/> among the unassigned steps that this one is known to wait for.</summary>
        public int Earliest { get; set; }

        public int NextInput { get; set; }

        public bool IsAssigned { get; set; }
    }
}

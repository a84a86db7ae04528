namespace Mainstay.Scheduler;

/// <summary>
/// Hands out the synapses of a graph whose inputs are done. The order is that of repeated passes over the graph, as
/// Pacemaker's simulator prints it. A synapse is looked at only when one of its inputs ends, because a chain of
/// resources takes one pass for each link.
/// </summary>
internal sealed class SynapseQueue
{
    private readonly IReadOnlyList<Synapse> _synapses;
    private readonly WorkCounter _work;
    private readonly int[] _missingInputs;
    private readonly Dictionary<int, List<int>> _waitingFor = [];
    private readonly PriorityQueue<int, (int Pass, int Index)> _ready = new();
    private (int Pass, int Index) _position;

    public SynapseQueue(IReadOnlyList<Synapse> synapses, WorkCounter work)
    {
        _synapses = synapses;
        _work = work;
        _missingInputs = new int[synapses.Count];
        for (int index = 0; index < synapses.Count; index++)
        {
            foreach (int input in synapses[index].Inputs)
            {
                if (!_waitingFor.TryGetValue(input, out var waiting)) _waitingFor.Add(input, waiting = []);
                waiting.Add(index);
                _missingInputs[index]++;
            }

            if (_missingInputs[index] == 0) _ready.Enqueue(index, (0, index));
        }
    }

    /// <summary>The synapses that still wait for an input, in the order of the graph.</summary>
    public IEnumerable<Synapse> Waiting => _synapses.Where((_, index) => _missingInputs[index] > 0);

    /// <summary>The next synapse that can be fired, or null.</summary>
    public Synapse? Next()
    {
        _work.Simulated++;
        return _ready.TryDequeue(out int index, out _position) ? _synapses[index] : null;
    }

    /// <summary>Notes the end of an action of the synapse that was handed out last.</summary>
    public void Finish(int actionId, bool isSuccess)
    {
        if (!_waitingFor.Remove(actionId, out var waiting)) return;
        foreach (int index in waiting)
        {
            _work.Simulated++;

            // Only synapses with INFINITY priority, such as completions, treat a failed action as done.
            if (!isSuccess && _synapses[index].Priority < Scores.Infinity) continue;
            _missingInputs[index]--;
            if (_missingInputs[index] > 0) continue;
            int pass = index > _position.Index ? _position.Pass : _position.Pass + 1;
            _ready.Enqueue(index, (pass, index));
        }
    }
}

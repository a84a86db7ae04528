namespace Mainstay.Simulator.Manager;

/// <summary>A quorum device with the algorithm <c>ffsplit</c>: one vote, for one part of the cluster at a time.</summary>
internal sealed class SimQuorumDevice(int nodes)
{
    private readonly SortedSet<uint> _voted = [];

    /// <summary>Nodes that cannot reach the arbiter.</summary>
    public SortedSet<uint> CutOff { get; } = [];

    public bool VotesFor(SimNode node) => _voted.Contains(node.Id);

    /// <summary>
    /// The vote goes to the largest connected part with half of the nodes or more. Of two halves, the one that has it keeps it.
    /// </summary>
    public void Decide(IEnumerable<List<SimNode>> parts)
    {
        var winner = parts
            .Where(part => 2 * part.Count >= nodes && part.Exists(node => !CutOff.Contains(node.Id)))
            .OrderByDescending(part => part.Count)
            .ThenByDescending(part => part.Exists(VotesFor))
            .ThenBy(part => part[0].Id)
            .FirstOrDefault();
        _voted.Clear();
        foreach (var node in winner ?? []) _voted.Add(node.Id);
    }
}

using System.Globalization;
using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// Tracks fenced nodes that rejoin before the cluster has recovered their resources. If admitted at once, such a node
/// would delay the recovery with its own probes and starts, or get back the resources that it has just lost. It waits
/// until the recovery ends or a timeout expires. A fenced node that returns to the ring without its manager is left out
/// of plans too, because every start would wait for a probe that cannot run there.
/// </summary>
internal sealed class ReturnedNodes
{
    private const int TimeoutMs = 20_000;

    private readonly SortedSet<string> _fenced = new(StringComparer.Ordinal);
    private readonly SortedDictionary<uint, long> _waiting = [];

    /// <summary>The fenced nodes whose managers have not joined since. They outlast the recovery.</summary>
    private readonly SortedSet<string> _unjoined = new(StringComparer.Ordinal);

    /// <summary>Whether any member is waiting and so left out of plans.</summary>
    public bool IsWaiting => _waiting.Count > 0;

    /// <summary>The time at which the earliest wait expires.</summary>
    public long DeadlineMs => _waiting.Count > 0 ? _waiting.Values.Min() : long.MaxValue;

    /// <summary>Records that a node was fenced and its resources need recovery.</summary>
    public void RecordFencing(string node)
    {
        _fenced.Add(node);
        _unjoined.Add(node);
    }

    /// <summary>Forgets a fencing that no longer proves that the node runs nothing.</summary>
    public void ForgetFencing(string node) => _fenced.Remove(node);

    /// <summary>While this node has no quorum, a fenced node may join another partition and get resources there.</summary>
    public void NoteLostQuorum() => _unjoined.Clear();

    /// <summary>Forgets the fenced nodes once the recovery is complete.</summary>
    public void ClearAfterRecovery() => _fenced.Clear();

    /// <summary>
    /// Clears all records after this node has missed events. Fenced nodes may have rejoined and run resources
    /// meanwhile.
    /// </summary>
    public void Forget()
    {
        _fenced.Clear();
        _unjoined.Clear();
        _waiting.Clear();
    }

    /// <summary>
    /// Handles a joining member. A member with history or pending actions never waits, because every plan needs it.
    /// </summary>
    public void Join(HelloCommand hello, long nowMs)
    {
        _unjoined.Remove(hello.NodeName);
        if (_fenced.Remove(hello.NodeName) && hello is { History.Count: 0, Pending.Count: 0, Copies: null })
        {
            _waiting[hello.NodeId] = nowMs + TimeoutMs;
        }
        else _waiting.Remove(hello.NodeId);
    }

    /// <summary>
    /// Admits all waiting nodes. A new coordinator does this too, because it cannot know which nodes its predecessor
    /// admitted.
    /// </summary>
    public void Admit() => _waiting.Clear();

    /// <summary>A copy in which no node waits, as at the end of the recovery.</summary>
    public ReturnedNodes Admitted()
    {
        var copy = new ReturnedNodes();
        copy._unjoined.UnionWith(_unjoined);
        return copy;
    }

    /// <summary>Admits the nodes that the next plan cannot do without.</summary>
    public void AdmitNeeded(ReplicatedState state)
    {
        if (!IsWaiting) return;

        // A member that has just returned may be the only one that can take a connection, and the remote node would be fenced.
        if (state.RemoteNodes.Any(node => node.Remote is { IsUp: true })) Admit();

        // A slow agent may have put its service on the target of an open migration after the fencing, so the plan must probe
        // that node before it starts the service anywhere.
        var targets = state.RingNodes.Where(node => state.MayHaveMigratedTo(node.Name)).Concat(state.TargetsOfOpenMigrations());
        foreach (var target in targets.OfType<NodeRecord>()) _waiting.Remove(target.Id);
    }

    /// <summary>Marks the nodes that are left out of plans as down in the scheduler's input.</summary>
    public void MarkDown(XElement? status, ReplicatedState state)
    {
        var down = WithoutManager(state).Concat(_waiting.Keys).ToHashSet();
        if (down.Count == 0) return;
        foreach (var node in status?.Elements("node_state") ?? [])
        {
            var isKnown = uint.TryParse(node.Id(), NumberStyles.None, CultureInfo.InvariantCulture, out var id);
            if (!isKnown || !down.Contains(id)) continue;
            foreach (var (name, value) in ((string, string)[])[("in_ccm", "0"), ("crmd", "0"), ("join", "down"), ("expected", "down")])
            {
                node.SetAttributeValue(name, value);
            }

            node.RemoveNodes();
        }
    }

    /// <summary>Saves or restores the fields.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(_fenced);
        checkpoint.Keep(_waiting);
        checkpoint.Keep(_unjoined);
    }

    private IEnumerable<uint> WithoutManager(ReplicatedState state)
    {
        // With this timeout, the administrator wants such a node to be fenced again, so plans must see it.
        if (_unjoined.Count == 0 || state.TimelessOptions.Milliseconds("node-pending-timeout") > 0) return [];
        return state.RingNodes
            .Where(node => node is { IsMember: false, IsExpectedDown: true, RingSince: > 0, History.Count: 0 })
            .Where(node => _unjoined.Contains(node.Name) && !state.MayReceiveUnnoticed(node))
            .Select(node => node.Id);
    }
}

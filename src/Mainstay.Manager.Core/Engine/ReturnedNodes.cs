using System.Globalization;
using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// Nodes that were fenced and are back before the cluster has dealt with their loss. Taken in at once, such a node would hold the others'
/// recovery up with its own probes and starts, or be given back what it has just lost. It waits until the rest is done, or for a time.
/// </summary>
internal sealed class ReturnedNodes
{
    private const int TimeoutMs = 20_000;

    private readonly SortedSet<string> _fenced = new(StringComparer.Ordinal);
    private readonly SortedDictionary<uint, long> _waiting = [];

    /// <summary>Plans are made without some members.</summary>
    public bool IsWaiting => _waiting.Count > 0;

    /// <summary>When the first of them has waited long enough.</summary>
    public long DeadlineMs => _waiting.Count > 0 ? _waiting.Values.Min() : long.MaxValue;

    /// <summary>A node is down, and what it ran is to be recovered.</summary>
    public void Fenced(string node) => _fenced.Add(node);

    /// <summary>Nothing is left to recover, as far as this node knows.</summary>
    public void Rest() => _fenced.Clear();

    /// <summary>This node has not seen what has happened: nodes may have come back and have run something since they were fenced.</summary>
    public void Forget()
    {
        _fenced.Clear();
        _waiting.Clear();
    }

    /// <summary>A member has come. One that brings anything along is needed in every plan.</summary>
    public void Join(HelloCommand hello, long nowMs)
    {
        if (_fenced.Remove(hello.NodeName) && hello is { History.Count: 0, Pending.Count: 0 })
        {
            _waiting[hello.NodeId] = nowMs + TimeoutMs;
        }
        else _waiting.Remove(hello.NodeId);
    }

    /// <summary>All are taken in. So they are by a new coordinator, which cannot know whether the last one has done so.</summary>
    public void Admit() => _waiting.Clear();

    /// <summary>Shows who waits as down in the document that a plan is made from.</summary>
    public void Hide(XElement? status)
    {
        if (_waiting.Count == 0) return;
        foreach (var node in status?.Elements("node_state") ?? [])
        {
            var isKnown = uint.TryParse(node.Id(), NumberStyles.None, CultureInfo.InvariantCulture, out var id);
            if (!isKnown || !_waiting.ContainsKey(id)) continue;
            foreach (var (name, value) in ((string, string)[])[("in_ccm", "0"), ("crmd", "0"), ("join", "down"), ("expected", "down")])
            {
                node.SetAttributeValue(name, value);
            }

            node.RemoveNodes();
        }
    }

    /// <summary>Saves or restores what it knows.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(_fenced);
        checkpoint.Keep(_waiting);
    }
}

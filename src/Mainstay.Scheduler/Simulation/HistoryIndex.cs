using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>
/// The resource histories of one node by name. A transition has an action for each resource on each node when it
/// probes, so a search through all histories for each action would take quadratic time.
/// </summary>
internal sealed class HistoryIndex
{
    private readonly Dictionary<string, List<XElement>> _byName = new(StringComparer.Ordinal);
    private readonly XElement _resources;
    private readonly WorkCounter _work;

    /// <summary>Reads an element <c>lrm_resources</c>. From then on, only this index may add histories to it.</summary>
    public HistoryIndex(XElement resources, WorkCounter work)
    {
        _resources = resources;
        _work = work;
        foreach (var history in resources.Elements("lrm_resource")) Note(history);
    }

    /// <summary>The histories of a name in document order, or null if there is none.</summary>
    public List<XElement>? Find(string name)
    {
        var found = _byName.GetValueOrDefault(name);
        _work.Simulated += found?.Count ?? 1;
        return found;
    }

    /// <summary>Adds a history to the node.</summary>
    public void Add(XElement history)
    {
        _resources.Add(history);
        Note(history);
    }

    private void Note(XElement history)
    {
        _work.Simulated++;
        if (history.Id() is not { } name) return;
        if (_byName.TryGetValue(name, out var known)) known.Add(history);
        else _byName.Add(name, [history]);
    }
}

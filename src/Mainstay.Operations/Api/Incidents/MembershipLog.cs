using System.Xml.Linq;
using Mainstay.Api;

namespace Mainstay.Operations.Api.Incidents;

/// <summary>Follows which service each primitive is a part of, from one configuration to the next.</summary>
public sealed class MembershipLog
{
    private readonly Dictionary<string, long> _joined = new(StringComparer.Ordinal);
    private Dictionary<string, string>? _services;

    /// <summary>The primitives that have joined their service since the first configuration.</summary>
    public IEnumerable<ServiceJoin> Joins =>
        _joined.OrderBy(entry => entry.Key, StringComparer.Ordinal).Select(entry => new ServiceJoin(entry.Key, entry.Value));

    /// <summary>Takes the next configuration, and returns the primitives that it has lost.</summary>
    public List<string> Take(XDocument cib, long time)
    {
        var services = CibTree.Resources(cib)
            .Where(resource => resource.Name == "primitive")
            .DistinctBy(CibTree.Id, StringComparer.Ordinal)
            .ToDictionary(CibTree.Id, primitive => CibTree.Id(CibTree.Outermost(primitive)), StringComparer.Ordinal);
        var earlier = _services ?? services;
        _services = services;
        foreach (var (primitive, service) in services)
        {
            if (earlier.GetValueOrDefault(primitive) != service) _joined[primitive] = time;
        }

        var deleted = earlier.Keys.Where(primitive => !services.ContainsKey(primitive)).ToList();
        foreach (var primitive in deleted) _joined.Remove(primitive);
        return deleted;
    }
}

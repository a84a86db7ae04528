using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Incidents;

/// <summary>Which service each primitive is a part of, and since when.</summary>
/// <param name="Since">The time of the first configuration that went into this map.</param>
/// <param name="Services">The outermost resource around each primitive.</param>
/// <param name="Joined">The time at which a primitive joined its service, if that was after the first configuration.</param>
public sealed record ServiceMap(long Since, IReadOnlyDictionary<string, string> Services, IReadOnlyDictionary<string, long> Joined)
{
    /// <summary>The map of one configuration.</summary>
    public static ServiceMap Of(XElement? resources, long time)
    {
        var services = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var service in resources?.Elements() ?? [])
        {
            foreach (var primitive in service.DescendantsAndSelf("primitive")) services.TryAdd(primitive.Id() ?? "", service.Id() ?? "");
        }

        return new ServiceMap(time, services, new Dictionary<string, long>(StringComparer.Ordinal));
    }

    /// <summary>This map, extended into the past by the one before it.</summary>
    public ServiceMap After(ServiceMap earlier)
    {
        var joined = new Dictionary<string, long>(Joined, StringComparer.Ordinal);
        foreach (var (primitive, service) in Services)
        {
            if (earlier.Services.GetValueOrDefault(primitive) != service) joined.TryAdd(primitive, Since);
            else if (earlier.Joined.TryGetValue(primitive, out var time)) joined.TryAdd(primitive, time);
        }

        return new ServiceMap(earlier.Since, Services, joined);
    }
}

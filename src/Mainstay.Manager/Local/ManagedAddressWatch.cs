using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Cib;
using Mainstay.Manager.Core;

namespace Mainstay.Manager.Local;

/// <summary>Tells the address agent which addresses the cluster manages on this node, so that it may add a deleted one again.</summary>
internal sealed class ManagedAddressWatch(AgentRuntime runtime, string node)
{
    private static readonly HashSet<string> s_none = [with(StringComparer.Ordinal)];

    private CibVersion _version;
    private CibDocument? _configuration;
    private HashSet<string> _managed = s_none;

    /// <summary>
    /// The addresses that nothing hands to the administrator. Rules and precedence are ignored, because a restart does less harm
    /// than an address on two hosts.
    /// </summary>
    public static HashSet<string> FindManaged(CibDocument cib, string node)
    {
        var own = cib.Section("nodes")?.Elements().FirstOrDefault(element => (string?)element.Attribute("uname") == node);
        XElement?[] common = [cib.Section("crm_config"), cib.Section("rsc_defaults"), own];
        if (common.OfType<XElement>().Any(UnitGuardWatch.HasHold)) return s_none;
        return
        [
            with(StringComparer.Ordinal),
            .. from primitive in cib.Section("resources")?.Descendants("primitive") ?? []
               where EffectiveResource.Of(primitive) is { Provider: "mainstay", Type: "Address" }
               where !primitive.AncestorsAndSelf().TakeWhile(owner => owner.Name != "resources").Any(UnitGuardWatch.HasHold)
               select primitive.Id()!,
        ];
    }

    /// <summary>Runs after each turn of the core, so that the agent knows of a maintenance before an administrator can act on it.</summary>
    public void Follow(IManagerViews views)
    {
        var (version, configuration) = (views.CibVersion, views.GetConfiguration());
        if (ReferenceEquals(configuration, _configuration) && version == _version) return;
        if (!ReferenceEquals(configuration, _configuration)) _managed = configuration is null ? s_none : FindManaged(configuration, node);
        (_version, _configuration) = (version, configuration);
        var isOff = _managed.Count == 0
            || views.GetAttributes().Any(attribute => attribute.Node == node && UnitGuardWatch.IsHold(attribute.Name, attribute.Value));
        runtime.ManagedAddresses = isOff ? s_none : _managed;
    }
}

using System.Xml.Linq;
using Mainstay.Agents.Systemd;
using Mainstay.Cib;
using Mainstay.Manager.Core;

namespace Mainstay.Manager.Local;

/// <summary>Tells the <see cref="UnitGuards"/> which protected services the cluster manages on this node.</summary>
internal sealed class UnitGuardWatch(UnitGuards guards, string node)
{
    private CibVersion _version;
    private CibDocument? _configuration;
    private List<GuardedService> _managed = [];
    private IReadOnlyList<GuardedService> _wanted = [];

    /// <summary>
    /// The protected services that nothing hands to the administrator. Rules and precedence are ignored, because a missing guard
    /// does less harm than one too many.
    /// </summary>
    public static List<GuardedService> FindManaged(CibDocument cib, string node)
    {
        var services = ProtectedUnits.On(cib.Xml, node).ToList();
        if (services.Count == 0) return [];
        XElement?[] common = [cib.Section("crm_config"), cib.Section("rsc_defaults"), .. cib.Section("nodes")?.Elements() ?? []];
        if (common.OfType<XElement>().Any(HasHold)) return [];
        return
        [
            .. from service in services
               from top in cib.Section("resources")!.Elements("group")
               where top.Id() == service.Group
               let members = top.Elements("primitive")
               where !members.Append(top).Any(HasHold)
               select new GuardedService([.. members.Select(member => member.Id()!)], service.Units),
        ];
    }

    /// <summary>Runs after each turn of the core, so that a maintenance lifts the guards before an administrator can act on it.</summary>
    public void Follow(IManagerViews views)
    {
        var (version, configuration) = (views.CibVersion, views.GetConfiguration());
        if (ReferenceEquals(configuration, _configuration) && version == _version) return;
        if (!ReferenceEquals(configuration, _configuration)) _managed = configuration is null ? [] : FindManaged(configuration, node);
        (_version, _configuration) = (version, configuration);
        var isOff = _managed.Count == 0 || views.GetAttributes().Any(attribute => IsHold(attribute.Name, attribute.Value));
        IReadOnlyList<GuardedService> wanted = isOff ? Array.Empty<GuardedService>() : _managed;
        if (ReferenceEquals(wanted, _wanted)) return;
        _wanted = wanted;
        guards.Want(wanted);
    }

    /// <summary>Renews the guards until the manager ends, and then lifts them.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        try
        {
            while (true)
            {
                await PollTick.NextAsync(stopping).ConfigureAwait(false);
                await guards.RenewAsync(stopping).ConfigureAwait(false);
            }
        }
        finally
        {
            guards.Want([]);
        }
    }

    /// <summary>Whether an element has a setting that hands resources to the administrator.</summary>
    public static bool HasHold(XElement owner)
    {
        var kind = owner.Name.LocalName switch
        {
            "crm_config" => "cluster_property_set",
            "node" => EffectiveResource.ParameterSet,
            _ => EffectiveResource.MetaSet,
        };
        return EffectiveResource.Of(owner).Settings(kind).Any(setting => IsHold(setting.Name, setting.Value));
    }

    /// <summary>Whether a setting hands resources to the administrator.</summary>
    public static bool IsHold(string name, string? value) => name switch
    {
        "maintenance" or "maintenance-mode" => CibBoolean.IsTrue(value),
        "is-managed" => CibBoolean.Parse(value) == false,
        _ => false,
    };
}

using System.Xml.Linq;
using Mainstay.Configuration.Edits;
using CibDateTime = Mainstay.Cib.CibDateTime;
using ClusterOptions = Mainstay.Cib.ClusterOptions;
using EffectiveResource = Mainstay.Cib.EffectiveResource;
using ResourceSetting = Mainstay.Cib.ResourceSetting;
using RuleEvaluator = Mainstay.Cib.RuleEvaluator;
using RuleInput = Mainstay.Cib.RuleInput;

namespace Mainstay.Configuration.Checks;

/// <summary>Finds the settings that decide a value of a node, a resource, the properties or the defaults, as the scheduler does.</summary>
/// <param name="now">The time for which rules are evaluated.</param>
public sealed class ValuesInEffect(DateTimeOffset now)
{
    private enum Reach
    {
        Nowhere,
        Somewhere,
        Everywhere,
    }

    /// <summary>
    /// The settings that are in effect, by precedence. There are several if rules choose among them by node, resource or operation.
    /// </summary>
    /// <param name="owner">The element that has the sets.</param>
    /// <param name="kind">The name of the sets' element.</param>
    /// <param name="name">The name of the value.</param>
    /// <param name="inherits">Whether the values of a resource's containers and the defaults count.</param>
    public List<ResourceSetting> Find(XElement owner, string kind, string name, bool inherits)
    {
        var applying = Candidates(owner, kind, name, inherits)
            .Where(setting => setting.Value is not null)
            .Select(setting => (Setting: setting, Reach: ReachOf(setting, owner)))
            .Where(candidate => candidate.Reach != Reach.Nowhere)
            .ToList();

        // A reset withdraws all values above it. If none follows, it is the setting that decides.
        var reset = applying.FindLastIndex(candidate => candidate.Reach == Reach.Everywhere && IsReset(candidate.Setting.Value));
        if (reset >= 0) applying.RemoveRange(0, Math.Min(reset + 1, applying.Count - 1));
        var last = applying.FindIndex(candidate => candidate.Reach == Reach.Everywhere);
        return [.. applying.Take(last < 0 ? applying.Count : last + 1).Select(candidate => candidate.Setting)];
    }

    /// <summary>Whether a value stands for none.</summary>
    internal static bool IsReset(string? value) => string.Equals(value, "#default", StringComparison.OrdinalIgnoreCase);

    /// <summary>The settings of a resource's containers and of the defaults, by precedence.</summary>
    internal static IEnumerable<ResourceSetting> Inherited(XElement resource, string kind, string name)
    {
        var sources = resource.Ancestors().Where(outer => PassesOn(outer, kind));
        if (kind == EffectiveResource.MetaSet && resource.Document is { } cib && CibTree.FindSection(cib, "rsc_defaults") is { } defaults)
        {
            sources = sources.Append(defaults);
        }

        return sources.SelectMany(source => SharedSettings.Named(source, kind, name));
    }

    /// <summary>Whether an element is a container whose members inherit its values of a kind.</summary>
    internal static bool PassesOn(XElement container, string kind) => CibTree.IsResource(container)
        && (kind == EffectiveResource.MetaSet || (kind == EffectiveResource.ParameterSet && container.Name != "bundle"));

    private static IEnumerable<ResourceSetting> Candidates(XElement owner, string kind, string name, bool inherits)
    {
        if (owner.Name == "crm_config" && ClusterOptions.Find(name) is { LegacyName: { } oldName } option)
        {
            return SharedSettings.Named(owner, kind, option.Name).Concat(SharedSettings.Named(owner, kind, oldName));
        }

        var own = SharedSettings.Named(owner, kind, name);
        if (owner.Name == "node" && owner.Document is { } cib)
        {
            var transient = TransientSwitches.Owners(cib, owner.Text("uname") ?? "").Elements(kind).Elements("nvpair")
                .Where(pair => pair.Text("name") == name);
            return transient.Select(pair => new ResourceSetting(pair, pair, IsConditional: false)).Concat(own);
        }

        return inherits && CibTree.IsResource(owner) ? own.Concat(Inherited(owner, kind, name)) : own;
    }

    // Only these places give a rule more to ask about than the time and the agent (spec/cib-model.md section 5).
    private static bool HasManyUsers(XElement owner, XElement set) =>
        owner.Name.LocalName is "rsc_defaults" or "op_defaults" || (owner.Name != "node" && set.Name == EffectiveResource.ParameterSet);

    private static bool AsksMoreThanTime(XElement rule) => rule.Descendants().Any(
        part => part.Name.LocalName is "expression" or "rsc_expression" or "op_expression" || part.Attribute("id-ref") is not null);

    private Reach ReachOf(ResourceSetting setting, XElement owner)
    {
        if (!setting.IsConditional) return Reach.Everywhere;
        var rules = new RuleEvaluator(DraftIndex.Of(owner).Ids);
        if (!rules.TryGetRule(setting.Set, out var rule) || rule is null) return Reach.Nowhere;
        if (HasManyUsers(owner, setting.Set) && AsksMoreThanTime(rule)) return Reach.Somewhere;
        var agent = owner.Effective();
        var input = new RuleInput
        {
            Now = new CibDateTime(now.ToUnixTimeSeconds(), (int)now.Offset.TotalSeconds),
            ResourceClass = agent.Class,
            ResourceProvider = agent.Provider,
            ResourceType = agent.Type,
        };
        return rules.Passes(rule, input) ? Reach.Everywhere : Reach.Nowhere;
    }
}

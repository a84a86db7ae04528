using System.Xml.Linq;

namespace Mainstay.Cib;

/// <summary>
/// A resource as the scheduler reads it, with its template and every <c>id-ref</c> resolved (spec/cib-model.md section 7.2).
/// Code that decides something from a resource's definition reads it here. The defaults of the cluster are not part of it.
/// </summary>
/// <param name="element">The resource's element. Read it again after a change of its document.</param>
/// <param name="ids">The index of the configuration. Resources share one, so that reading all of them takes linear time.</param>
public sealed class EffectiveResource(XElement element, IdIndex ids)
{
    /// <summary>The name of the sets that hold parameters.</summary>
    public const string ParameterSet = "instance_attributes";

    /// <summary>The name of the sets that hold meta attributes.</summary>
    public const string MetaSet = "meta_attributes";

    /// <summary>The name of the sets that hold utilization values.</summary>
    public const string UtilizationSet = "utilization";

    /// <summary>The element as it is written.</summary>
    public XElement Element => element;

    /// <summary>The id.</summary>
    public string Id => element.Id() ?? "";

    /// <summary>The template, or null if the resource names none that exists.</summary>
    public XElement? Template => element.Value("template") is { } name ? ids.Find("template", name) : null;

    /// <summary>The class of the agent.</summary>
    public string? Class => Attribute("class");

    /// <summary>The provider of the agent.</summary>
    public string? Provider => Attribute("provider");

    /// <summary>The name of the agent.</summary>
    public string? Type => Attribute("type");

    /// <summary>Whether this is a primitive of the class stonith.</summary>
    public bool IsFenceDevice => element.Is("primitive") && Class == "stonith";

    /// <summary>Whether this is the connection to a remote node.</summary>
    public bool IsRemoteConnection => element.Is("primitive") && RemoteNodeList.IsConnectionAgent(Class, Provider, Type);

    /// <summary>Whether this is a clone whose copies can be promoted.</summary>
    public bool IsPromotable => element.Is("master")
        || (element.Is("clone") && Possible(MetaSet).Any(setting => setting.Name == "promotable" && CibBoolean.IsTrue(setting.Value)));

    /// <summary>Whether a part of this resource or of its members is written elsewhere.</summary>
    public bool HasReferences =>
        element.DescendantsAndSelf().Any(part => part.Attribute("id-ref") is not null || part.Attribute("template") is not null);

    /// <summary>The <c>op</c> elements that apply. They may belong to the template or to another resource.</summary>
    public IEnumerable<XElement> Operations
    {
        get
        {
            var own = element.Element("operations");
            var inherited = Template?.Element("operations");
            if ((own ?? inherited) is not { } list) return [];
            var operations = ids.Resolve(list)?.Elements("op") ?? [];
            return own is null || inherited is null ? operations : operations.Concat(Templates.InheritedOperations(inherited, own));
        }
    }

    private XElement[] Definitions => Template is { } template ? [element, template] : [element];

    private NvSets Evaluator => field ??= new NvSets(ids, new RuleEvaluator(ids));

    /// <summary>Reads a single resource. A reference makes it index the configuration, so a loop uses <see cref="Primitives"/>.</summary>
    public static EffectiveResource Of(XElement resource) => new(resource, IdIndex.OnDemand(ScopeOf(resource)));

    /// <summary>The primitives below an element, in the order of the document.</summary>
    public static IEnumerable<EffectiveResource> Primitives(XElement? parent)
    {
        if (parent is null) return [];
        var index = IdIndex.OnDemand(ScopeOf(parent));
        return parent.Descendants("primitive").Select(primitive => new EffectiveResource(primitive, index));
    }

    /// <summary>The element within which the references of a part are resolved: its configuration, or else its root.</summary>
    public static XElement ScopeOf(XElement part)
    {
        while (!part.Is("configuration") && part.Parent is { } parent) part = parent;
        return part;
    }

    /// <summary>An XML attribute of the resource, or else of its template.</summary>
    public string? Attribute(string name) => element.Value(name) ?? Template?.Value(name);

    /// <summary>The parameter of a name, as <see cref="Values(string)"/> gives it.</summary>
    public string? Parameter(string name) => Values(ParameterSet)[name];

    /// <summary>The meta attribute of a name, as <see cref="Values(string)"/> gives it.</summary>
    public string? Meta(string name) => Values(MetaSet)[name];

    /// <summary>The values at a time and place, with those of the resource's group and clone.</summary>
    public NvTable Values(string kind, RuleInput input)
    {
        var table = new NvTable();
        foreach (var owner in WithContainers(kind)) Evaluator.EvaluateInto(table, owner.Sets(kind), input);
        return table;
    }

    /// <summary>The values for a caller that knows no time and place. One under a rule counts only if the name has no other.</summary>
    public NvTable Values(string kind) => ToTable(Possible(kind));

    /// <summary>The same as <see cref="Values(string)"/>, without the values of the group and the clone.</summary>
    public NvTable OwnValues(string kind) => ToTable(WithoutOverridden(Settings(kind)));

    /// <summary>The settings that can apply at some time and place, with those of the resource's group and clone.</summary>
    public IReadOnlyList<ResourceSetting> Possible(string kind) =>
        WithoutOverridden(WithContainers(kind).SelectMany(owner => owner.Settings(kind)));

    /// <summary>The sets of the resource and its template. An earlier one overrides the later ones.</summary>
    public IReadOnlyList<XElement> Sets(string kind) => Template is { } template
        ? Evaluator.Sorted(template.Elements(kind).Concat(element.Elements(kind)))
        : Evaluator.InOrder(element, kind);

    /// <summary>All pairs of <see cref="Sets"/>, also the overridden ones.</summary>
    public IEnumerable<ResourceSetting> Settings(string kind) => SettingsIn(Sets(kind));

    /// <summary>
    /// The values with which a device fences: its own, and then its template's, whatever their scores. A group or clone gives
    /// none, because its port or its secrets are not meant for the device.
    /// </summary>
    public NvTable FencingValues(string kind, RuleInput input)
    {
        var table = new NvTable();
        foreach (var pair in Definitions.SelectMany(owner => Evaluator.Evaluate(owner, kind, input).Values))
        {
            table.TryAdd(pair.Name, pair.Value, pair.Source);
        }

        return table;
    }

    /// <summary>A parameter with the precedence of <see cref="FencingValues"/>, for a caller that knows no time.</summary>
    public string? FencingParameter(string name) =>
        ToTable(Definitions.SelectMany(owner => WithoutOverridden(SettingsIn(Evaluator.InOrder(owner, ParameterSet)))))[name];

    /// <summary>
    /// A copy to show or compare, in which the template and the references are replaced by their content. Its parts keep
    /// their ids, so it must not be written to the configuration.
    /// </summary>
    public XElement ToXml() => HasReferences ? ResolvedXml.Of(element, ids) : new XElement(element);

    internal static List<ResourceSetting> WithoutOverridden(IEnumerable<ResourceSetting> settings)
    {
        var possible = new List<ResourceSetting>();
        var decided = new HashSet<string>(StringComparer.Ordinal);
        foreach (var setting in settings.Where(setting => setting.Value is not null))
        {
            if (NvSets.IsReset(setting.Value))
            {
                if (setting.IsConditional) continue;
                possible.RemoveAll(earlier => earlier.Name == setting.Name);
                decided.Remove(setting.Name);
            }
            else if (!decided.Contains(setting.Name))
            {
                possible.Add(setting);
                if (!setting.IsConditional) decided.Add(setting.Name);
            }
        }

        return possible;
    }

    private static NvTable ToTable(IEnumerable<ResourceSetting> settings)
    {
        var table = new NvTable();
        foreach (var setting in settings.OrderBy(setting => setting.IsConditional))
        {
            table.TryAdd(setting.Name, setting.Value!, setting.Source);
        }

        return table;
    }

    private IEnumerable<ResourceSetting> SettingsIn(IEnumerable<XElement> sets) =>
        from set in sets
        let isConditional = set.Element("rule") is not null
        from entry in set.Elements("nvpair")
        select new ResourceSetting(entry, ids.Resolve(entry) ?? entry, isConditional);

    // Members inherit no utilization, and a bundle passes on only its meta attributes.
    private IEnumerable<EffectiveResource> WithContainers(string kind)
    {
        if (kind == UtilizationSet) return [this];
        return element.Ancestors()
            .TakeWhile(outer => outer.Name.LocalName is "group" or "clone" or "master" || (outer.Is("bundle") && kind == MetaSet))
            .Select(outer => new EffectiveResource(outer, ids))
            .Prepend(this);
    }
}

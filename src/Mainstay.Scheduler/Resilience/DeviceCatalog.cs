using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>
/// The fence devices of a configuration (spec/fencing.md section 3.1). The manager and the predictions both read them
/// here, so that no prediction counts on a device that the manager does not know.
/// </summary>
public static class DeviceCatalog
{
    /// <summary>The devices that are not disabled, in the order of the configuration.</summary>
    /// <param name="configuration">The CIB.</param>
    /// <param name="node">Only the devices that this node may use are returned. Null stands for any node.</param>
    /// <param name="epochSeconds">The time for rules.</param>
    public static List<EnabledFenceDevice> For(CibDocument configuration, string? node, long epochSeconds)
    {
        if (configuration.Configuration is not { } root || root.Element("resources") is not { } resources) return [];
        var rules = new RuleEvaluator(IdIndex.OnDemand(root));
        var now = new CibDateTime(epochSeconds);
        var devices = new List<EnabledFenceDevice>();
        foreach (var device in EffectiveResource.Primitives(resources))
        {
            if (device is not { IsFenceDevice: true, Id.Length: > 0, Type: not null }) continue;
            if (IsDisabled(device, now)) continue;
            if (node is not null && !IsAllowed(configuration, device.Element, node, rules, now)) continue;
            devices.Add(Read(device, epochSeconds));
        }

        return devices;
    }

    /// <summary>The agent and the parameters with which a device fences, or would fence if it were enabled.</summary>
    public static EnabledFenceDevice Read(EffectiveResource device, long epochSeconds)
    {
        var now = new CibDateTime(epochSeconds);
        var parameters = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var pair in device.FencingValues(EffectiveResource.ParameterSet, new RuleInput { Now = now }).Values)
        {
            parameters.Add(pair.Name, pair.Value);
        }

        var meta = device.FencingValues(EffectiveResource.MetaSet, MetaInput(device, now));
        if (meta["provides"] is { } provides) parameters["provides"] = provides;
        return new EnabledFenceDevice(device.Id, device.Type ?? "", parameters);
    }

    /// <summary>The nodes that may not use a device, for those devices that have a location rule.</summary>
    internal static HashSet<(string Device, string Node)> BansByRules(
        CibDocument configuration, IReadOnlyList<EnabledFenceDevice> devices, long epochSeconds)
    {
        var ruled = (configuration.Section("constraints")?.Elements("rsc_location") ?? [])
            .Where(constraint => constraint.Element("rule") is not null)
            .Select(constraint => constraint.Value("rsc"))
            .ToHashSet(StringComparer.Ordinal);
        if (ruled.Count == 0) return [];
        var primitives = (configuration.Section("resources")?.Descendants("primitive") ?? [])
            .Where(primitive => devices.Any(device => device.Id == primitive.Id()))
            .Where(primitive => ruled.Overlaps(NamesOf(primitive)))
            .ToList();
        if (primitives.Count == 0) return [];

        var rules = new RuleEvaluator(new IdIndex(configuration.Configuration!));
        var now = new CibDateTime(epochSeconds);
        var nodes = configuration.Section("nodes")?.Elements("node").Attributes("uname") ?? [];
        var bans = new HashSet<(string, string)>();
        foreach (var node in nodes.Select(name => name.Value))
        {
            var banned = primitives.Where(primitive => !IsAllowed(configuration, primitive, node, rules, now));
            bans.UnionWith(banned.Select(primitive => (primitive.Id()!, node)));
        }

        return bans;
    }

    /// <summary>The ids by which a constraint can name a device.</summary>
    private static IEnumerable<string?> NamesOf(XElement primitive) => primitive.AncestorsAndSelf()
        .TakeWhile(element => element.Name.LocalName != "resources")
        .Select(element => element.Id())
        .Concat(primitive.Attributes("template").Select(template => template.Value));

    private static RuleInput MetaInput(EffectiveResource device, CibDateTime now) =>
        new() { Now = now, ResourceClass = "stonith", ResourceType = device.Type };

    // The role of a group or clone counts only if the device and its template have none.
    private static bool IsDisabled(EffectiveResource device, CibDateTime now)
    {
        var input = MetaInput(device, now);
        var role = device.FencingValues(EffectiveResource.MetaSet, input)["target-role"]
            ?? device.Values(EffectiveResource.MetaSet, input)["target-role"];
        return ConfigReader.ParseRole(role) == Role.Stopped;
    }

    /// <summary>
    /// Whether the location scores of the device, its parents and its template add up to at least 0 on the node.
    /// </summary>
    private static bool IsAllowed(CibDocument configuration, XElement primitive, string node, RuleEvaluator rules, CibDateTime now)
    {
        var names = NamesOf(primitive).ToHashSet(StringComparer.Ordinal);
        var attributes = NodeAttributes(configuration, node);
        var input = new RuleInput { Now = now, NodeAttribute = name => attributes.GetValueOrDefault(name) };
        var total = Score.Zero;
        foreach (var constraint in configuration.Section("constraints")?.Elements("rsc_location") ?? [])
        {
            if (!names.Contains(constraint.Value("rsc"))) continue;
            if (constraint.Value("node") is { } named)
            {
                if (named.Equals(node, StringComparison.OrdinalIgnoreCase)) total += Score.Parse(constraint.Value("score"));
            }
            else if (rules.TryGetRule(constraint, out var rule) && rule is not null && rules.Passes(rule, input))
            {
                total += Score.Parse(rule.Value("score"));
            }
        }

        return total >= Score.Zero;
    }

    private static SortedDictionary<string, string> NodeAttributes(CibDocument configuration, string node)
    {
        var attributes = new SortedDictionary<string, string>(StringComparer.Ordinal) { ["#uname"] = node, ["#kind"] = "cluster" };
        var element = configuration.Section("nodes")?.Elements("node")
            .FirstOrDefault(candidate => string.Equals(candidate.Value("uname"), node, StringComparison.OrdinalIgnoreCase));
        if (element?.Id() is { } id) attributes["#id"] = id;
        foreach (var pair in element?.Elements("instance_attributes").Elements("nvpair") ?? [])
        {
            if (pair.Value("name") is { } name && pair.Value("value") is { } value) attributes.TryAdd(name, value);
        }

        return attributes;
    }
}

using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>Reads the parameters and timeouts of many resources, with rules, templates and defaults applied.</summary>
public sealed class ResourceDefinitionReader
{
    private readonly ClusterState _state;
    private readonly ConfigReader _config;
    private readonly ActionStore _actions;

    /// <summary>Reads a CIB in the form of the newest schema.</summary>
    public ResourceDefinitionReader(CibDocument cib, PlannerOptions options) =>
        (_state, _config, _actions) = Planner.Unpack(cib, options);

    /// <summary>The parameters that the agent of a primitive gets on a node. An unknown primitive has none.</summary>
    public SortedDictionary<string, string> ParametersOf(string primitive, string node)
    {
        var parameters = new SortedDictionary<string, string>(StringComparer.Ordinal);
        if (_state.FindByHistory(primitive) is not { } resource) return parameters;
        foreach (var pair in _config.Parameters(resource, _state.FindNode(node)).Values)
        {
            parameters.TryAdd(pair.Name, pair.Value);
        }

        return parameters;
    }

    /// <summary>The timeout of an action in milliseconds. It is null for an unknown primitive.</summary>
    public long? TimeoutOf(string primitive, string task, uint intervalMs)
    {
        if (_state.FindByHistory(primitive) is not { IsRemoved: false } resource) return null;
        var key = new ActionKey(_state.Tasks.Parse(task), intervalMs);
        var values = Digests.Parameters(_config, _actions, resource, key, node: null, out _);
        var text = values.GetValueOrDefault("CRM_meta_timeout");
        return IntegerText.TryReadLeading(text, out long timeoutMs) ? timeoutMs : null;
    }
}

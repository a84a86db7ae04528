namespace Mainstay.Agents.Queueing;

/// <summary>
/// The instance parameters running resources were started with. A stop uses them instead of the configuration's present ones
/// (spec/agents.md section 6.8). Survives the manager through <see cref="AgentOptions.ParameterFile"/>.
/// </summary>
internal sealed class ParameterMemory
{
    private const string MetaPrefix = "CRM_meta_";
    private const string FeatureSet = "crm_feature_set";
    private const string CheckLevel = "OCF_CHECK_LEVEL";

    /// <summary>The agent is stored like a meta variable, which does no harm if an earlier release reads the file.</summary>
    private const string AgentKey = MetaPrefix + "mainstay_agent";

    /// <summary>Marks a resource that a cleanup has forgotten, but that may still run. Only the next manager needs its entry.</summary>
    private const string UnprobedKey = MetaPrefix + "mainstay_unprobed";

    private readonly SortedDictionary<string, SortedDictionary<string, string>> _byResource = new(StringComparer.Ordinal);

    /// <summary>Counts changes, so that the shell knows when to save.</summary>
    public long Revision { get; private set; }

    /// <summary>What is remembered, ascending by resource id.</summary>
    public IReadOnlyDictionary<string, SortedDictionary<string, string>> Resources => _byResource;

    /// <summary>The resources whose agents are known.</summary>
    public IEnumerable<StartedResource> ListStarted()
    {
        foreach (var (id, remembered) in _byResource)
        {
            var parameters = new SortedDictionary<string, string>(remembered, StringComparer.Ordinal);
            parameters.Remove(UnprobedKey);
            if (!parameters.Remove(AgentKey, out var name) || !AgentId.TryParse(name, out var agent)) continue;
            yield return new StartedResource(id, agent, parameters);
        }
    }

    /// <summary>Puts back what was saved.</summary>
    public void Restore(string resourceId, IEnumerable<KeyValuePair<string, string>> parameters) =>
        _byResource[resourceId] = new SortedDictionary<string, string>(
            parameters.ToDictionary(StringComparer.Ordinal), StringComparer.Ordinal);

    /// <summary>Updates the stored parameters from the result of a run.</summary>
    public void Observe(ResourceAction action, IReadOnlyDictionary<string, string> parameters, int exitCode, ExecutionStatus status)
    {
        var hasFailed = status != ExecutionStatus.Done || exitCode != OcfExitCode.Success;
        if (hasFailed && action.Name is "start" or "migrate_from" && !_byResource.ContainsKey(action.ResourceId))
        {
            // Parts of the service may run until its stop.
            Remember(action.ResourceId, parameters, action.Agent);
            AwaitProbe(action.ResourceId);
        }

        if (status != ExecutionStatus.Done) return;
        switch (action.Name)
        {
            case "stop" when exitCode == OcfExitCode.Success:
                Forget(action.ResourceId);
                break;
            case "start" or "reload" or "reload-agent" or "migrate_from" when exitCode == OcfExitCode.Success:
                Remember(action.ResourceId, parameters, action.Agent);
                break;
            case "monitor" when IsRunning(exitCode) && FindProbed(action.ResourceId) is null:
                // A monitor may carry attributes of its own operation, so it is used only if no start was seen.
                Remember(action.ResourceId, parameters, action.Agent);
                break;
            case "monitor" when IsRunning(exitCode):
                // Earlier releases did not store the agent.
                if (_byResource[action.ResourceId].TryAdd(AgentKey, action.Agent.ToString())) Revision++;
                break;
            case "monitor" when exitCode == OcfExitCode.NotRunning && !action.IsRecurring:
                // A probe found the resource stopped, so the parameters assumed for a lost start are obsolete.
                Forget(action.ResourceId);
                break;
        }
    }

    /// <summary>
    /// Handles a run whose result is lost. A start may have succeeded, so its parameters are stored for the stop.
    /// </summary>
    public void Presume(ResourceAction action)
    {
        if (action.Name is not ("start" or "reload" or "reload-agent" or "migrate_from")) return;
        Remember(action.ResourceId, action.Parameters, action.Agent);
    }

    /// <summary>Drops a resource.</summary>
    public void Forget(string resourceId)
    {
        if (_byResource.Remove(resourceId)) Revision++;
    }

    /// <summary>Stops using the parameters of a resource, but still lists it until a probe or a stop has settled whether it runs.</summary>
    public void AwaitProbe(string resourceId)
    {
        if (_byResource.GetValueOrDefault(resourceId)?.TryAdd(UnprobedKey, "true") == true) Revision++;
    }

    /// <summary>
    /// The parameters for a run. A stop gets the stored parameters plus the request's meta variables.
    /// </summary>
    public IReadOnlyDictionary<string, string> For(ResourceAction action)
    {
        if (action.Name != "stop" || FindProbed(action.ResourceId) is not { } remembered) return action.Parameters;
        var merged = new SortedDictionary<string, string>(remembered, StringComparer.Ordinal);
        merged.Remove(AgentKey);
        foreach (var (name, value) in action.Parameters)
        {
            if (!IsInstanceParameter(name)) merged[name] = value;
        }

        return merged;
    }

    /// <summary>Keeps the instance parameters of a resource.</summary>
    public void Remember(string resourceId, IReadOnlyDictionary<string, string> parameters, AgentId? agent = null)
    {
        var kept = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, value) in parameters)
        {
            if (IsInstanceParameter(name) && name != CheckLevel) kept[name] = value;
        }

        if (agent is { } known) kept[AgentKey] = known.ToString();
        if (_byResource.TryGetValue(resourceId, out var old) && old.SequenceEqual(kept)) return;
        _byResource[resourceId] = kept;
        Revision++;
    }

    private SortedDictionary<string, string>? FindProbed(string resourceId) =>
        _byResource.TryGetValue(resourceId, out var remembered) && !remembered.ContainsKey(UnprobedKey) ? remembered : null;

    private static bool IsInstanceParameter(string name) =>
        !name.StartsWith(MetaPrefix, StringComparison.Ordinal) && name != FeatureSet;

    /// <summary>Whether a monitor with this exit code has found its resource running.</summary>
    public static bool IsRunning(int exitCode) => exitCode is OcfExitCode.Success or OcfExitCode.RunningPromoted
        or OcfExitCode.Degraded or OcfExitCode.DegradedPromoted;
}

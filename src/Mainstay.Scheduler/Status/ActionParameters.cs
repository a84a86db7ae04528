using System.Globalization;
using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>A digest of some of an action's parameters.</summary>
/// <param name="Kind"><c>all</c>, <c>nonprivate</c> or <c>nonreloadable</c>.</param>
/// <param name="Hash">The digest, as the operation history has it.</param>
/// <param name="Parameters">The element that was digested.</param>
public sealed record ParameterDigest(string Kind, string Hash, XElement Parameters);

/// <summary>
/// The parameters and <c>CRM_meta_...</c> values that a resource's agent receives for an action on a node.
/// </summary>
public sealed class ActionParameters
{
    private const string Interval = "CRM_meta_interval";

    private readonly TextMap _all = [];
    private readonly TextMap _own = [];
    private readonly ClusterResource _resource;
    private readonly HistoryEntry? _recorded;

    private ActionParameters(ClusterResource resource, HistoryEntry? recorded)
    {
        _resource = resource;
        _recorded = recorded;
    }

    /// <summary>The action.</summary>
    public string Task { get; private init; } = "";

    /// <summary>Its interval in milliseconds.</summary>
    public long IntervalMs { get; private init; }

    /// <summary>All parameters.</summary>
    public IReadOnlyDictionary<string, string> Values => _all.ToDictionary(p => p.Key, p => p.Value, StringComparer.Ordinal);

    /// <summary>Returns the parameters for a manually run action.</summary>
    /// <param name="cib">The CIB in the form of the newest schema.</param>
    /// <param name="options">Time and other circumstances.</param>
    /// <param name="resource">The id of a primitive or of a cloned resource.</param>
    /// <param name="node">Name of a node; rules may make its parameters differ.</param>
    /// <param name="task">The action.</param>
    /// <param name="overrides">Values instead of the configured ones.</param>
    /// <returns>The parameters, or <see langword="null"/> if the resource is no primitive.</returns>
    public static ActionParameters? Of(
        CibDocument cib,
        PlannerOptions options,
        string resource,
        string? node,
        string task,
        IReadOnlyDictionary<string, string> overrides) =>
        Read(cib, options, resource, node, task, overrides);

    /// <summary>
    /// Returns the parameters for the first operation in the node's history, or for a start if there is no history.
    /// </summary>
    /// <inheritdoc cref="Of"/>
    public static ActionParameters? OfRecorded(
        CibDocument cib, PlannerOptions options, string resource, string node, IReadOnlyDictionary<string, string> overrides) =>
        Read(cib, options, resource, node, null, overrides);

    /// <summary>The digests by which the cluster finds out what has changed (spec/manager.md section 8.3).</summary>
    public IEnumerable<ParameterDigest> Digests()
    {
        yield return new ParameterDigest("all", OperationDigest.All(_all, IntervalMs), OperationDigest.Parameters(_all, IntervalMs));
        yield return new ParameterDigest(
            "nonprivate", OperationDigest.Secure(_own, 0, IsPrivate), OperationDigest.Parameters(_own, 0, name => !IsPrivate(name)));
        if (_recorded?.RestartDigest is null) yield break;
        yield return new ParameterDigest(
            "nonreloadable", OperationDigest.Restart(_all, NeedsRestart), OperationDigest.Parameters(_all, 0, NeedsRestart));
    }

    private static ActionParameters? Read(
        CibDocument cib, PlannerOptions options, string id, string? nodeName, string? task, IReadOnlyDictionary<string, string> overrides)
    {
        var (state, config, actions) = Planner.Unpack(cib, options);
        if (ResourceStatus.Find(state, id).SelectMany(r => r.Primitives()).Take(2).ToArray() is not [var resource, ..]) return null;
        var node = state.FindNode(nodeName);
        var recorded = task is null ? node?.Histories?.Find(history => IsOf(history, resource))?.Entries.FirstOrDefault() : null;
        var name = task ?? recorded?.Operation ?? "start";
        long interval = recorded?.IntervalMs ?? 0;
        if (overrides.TryGetValue(Interval, out var given) && long.TryParse(given, CultureInfo.InvariantCulture, out var ms)) interval = ms;
        var result = new ActionParameters(resource, recorded) { Task = name, IntervalMs = interval };
        foreach (var (key, value) in overrides)
        {
            result._all[key] = value;
            result._own[key] = value;
        }

        var action = new ActionKey(state.Tasks.Parse(name), (uint)Math.Clamp(interval, 0, uint.MaxValue));
        var configured = Scheduler.Digests.Parameters(config, actions, resource, action, node, out _);
        foreach (var (key, value) in configured) result._all.TryAdd(key, value);
        foreach (var pair in config.Parameters(resource, node).Values) result._own.TryAdd(pair.Name, pair.Value);
        return result;
    }

    private static bool IsOf(SortedHistory history, ClusterResource resource) =>
        history.Id == resource.HistoryName || ClusterResource.WithoutInstanceNumber(history.Id) == resource.BaseName;

    private bool NeedsRestart(string name) => _recorded?.ForceRestart is not { } names || OperationDigest.ListContains(names, name);

    // Whether the secure digest omits a parameter. The default private names apply only if there is no history entry.
    private bool IsPrivate(string name) => Scheduler.Digests.IsOfCluster(_resource, name)
        || OperationDigest.ListContains(_recorded is null ? Scheduler.Digests.DefaultPrivateNames : _recorded.SecureParameters, name);
}

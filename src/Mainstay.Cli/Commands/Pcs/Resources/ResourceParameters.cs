using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Agents.Fencing;
using Mainstay.Cli.Cluster;
using Mainstay.Cli.Cluster.Editing;

namespace Mainstay.Cli.Commands.Pcs.Resources;

/// <summary>Checks instance attributes against what the agent says (spec/cli-pcs.md section 6).</summary>
internal static class ResourceParameters
{
    /// <summary>Names, required ones and values that must be unique, for a new resource.</summary>
    public static void CheckNew(PcsSession session, AgentId agent, AgentMetadata metadata, IReadOnlyDictionary<string, string> given)
    {
        CheckNames(session, agent, metadata, given.Where(g => g.Value.Length > 0).Select(g => g.Key));
        var missing = metadata.Parameters
            .Where(p => p.IsRequired && !p.IsDeprecated && !(agent.Standard == AgentStandard.Stonith && IsImplied(p.Name)))
            .Where(p => !IsGiven(p, metadata, given))
            .Select(p => p.Name)
            .ToList();
        if (missing.Count > 0)
        {
            var kind = agent.Standard == AgentStandard.Stonith ? "stonith" : "resource";
            session.Overridable(
                $"required {kind} option{(missing.Count > 1 ? "s" : "")} {PcsArguments.Quoted(missing)} "
                    + $"{(missing.Count > 1 ? "are" : "is")} missing");
        }

        CheckUnique(session, agent, metadata, given, null);
    }

    /// <summary>Names and unique values, for a changed resource.</summary>
    public static void CheckChange(
        PcsSession session,
        XElement resource,
        AgentId agent,
        AgentMetadata metadata,
        IReadOnlyDictionary<string, string> given)
    {
        var present = NvSetEditor.Find(resource, "instance_attributes") is { } block
            ? NvSetEditor.Pairs(block).Select(p => p.Key).ToHashSet(StringComparer.Ordinal)
            : [];
        CheckNames(session, agent, metadata, given.Where(g => g.Value.Length > 0 && !present.Contains(g.Key)).Select(g => g.Key));
        var before = present.ToDictionary(name => name, name => name, StringComparer.Ordinal);
        var after = given.UnionBy(before, pair => pair.Key, StringComparer.Ordinal).ToDictionary(StringComparer.Ordinal);
        var removed = metadata.Parameters
            .Where(p => p.IsRequired && !p.IsDeprecated && !(agent.Standard == AgentStandard.Stonith && IsImplied(p.Name)))
            .Where(p => IsGiven(p, metadata, before) && !IsGiven(p, metadata, after)).ToList();
        if (agent.Standard == AgentStandard.Stonith) RefuseFenceAction(session, given);
        if (removed.Count > 0)
        {
            session.Overridable($"required resource option {PcsArguments.Quoted(removed.Select(p => p.Name))} cannot be removed");
        }

        CheckUnique(session, agent, metadata, given, resource);
    }

    /// <summary>An empty value removes a parameter. A new resource has none to remove: a variable of a script was not set.</summary>
    public static void RefuseEmpty(PcsSession session, IReadOnlyDictionary<string, string> given)
    {
        foreach (var (name, _) in given.Where(pair => pair.Value.Length == 0))
        {
            session.Overridable($"{name} cannot be empty: give it a value or leave it out");
        }
    }

    /// <summary>The fencer decides what a device does; a fixed action would turn every request into that.</summary>
    public static void RefuseFenceAction(PcsSession session, IReadOnlyDictionary<string, string> given)
    {
        if (string.IsNullOrEmpty(given.GetValueOrDefault("action"))) return;
        session.Overridable("stonith option 'action' is deprecated and might be removed in a future release, use 'pcmk_off_action', "
            + "'pcmk_reboot_action' instead");
    }

    /// <summary><c>--agent-validation</c>: the agent itself judges the parameters.</summary>
    public static void AskAgent(PcsSession session, XElement primitive)
    {
        const int LimitMs = 20_000;
        if (!session.Options.Has("agent-validation") || ConfiguredAgent.AgentOf(primitive) is not { } agent) return;
        if (session.Agents.Describe(agent)?.Supports("validate-all") != true) return;
        var parameters = primitive.Elements("instance_attributes").SelectMany(NvSetEditor.Pairs)
            .DistinctBy(pair => pair.Key, StringComparer.Ordinal).ToDictionary(StringComparer.Ordinal);
        if (agent.Standard == AgentStandard.Stonith)
        {
            var call = new DeviceCall { DeviceId = primitive.Id(), Action = "validate-all", TimeoutMs = LimitMs };
            var answer = AgentCall.Run(session.Context, agent.Type, parameters, call);
            if (!answer.IsSuccess) session.Overridable($"Validation result from agent (exit code {answer.ExitStatus}): {answer.Reason}");
            return;
        }

        var result = AgentCall.Run(session.Context, new ResourceAction
        {
            CallId = 1,
            ResourceId = primitive.Id(),
            Agent = agent,
            Name = "validate-all",
            TimeoutMs = LimitMs,
            Parameters = parameters,
        });
        if (result.ExitCode == OcfExitCode.Success) return;
        var reason = result.ExitReason.Length > 0 ? result.ExitReason : (result.StandardError + result.StandardOutput).Trim();
        session.Overridable($"Validation result from agent (exit code {result.ExitCode}): {reason}");
    }

    private static void CheckNames(PcsSession session, AgentId agent, AgentMetadata metadata, IEnumerable<string> names)
    {
        var isFence = agent.Standard == AgentStandard.Stonith;
        var allowed = ConfiguredAgent.KnownNames(agent, metadata);
        var bad = names.Where(n => !allowed.Contains(n)).ToList();
        if (bad.Count > 0)
        {
            session.Overridable(PcsArguments.InvalidOptions(bad, allowed, isFence ? "stonith " : "resource "));
        }
    }

    // The fencer sets these itself.
    private static bool IsImplied(string name) => name is "action" or "plug" or "port" or "nodename";

    private static bool IsGiven(AgentParameter parameter, AgentMetadata metadata, IReadOnlyDictionary<string, string> given)
    {
        bool Has(string name) => given.TryGetValue(name, out var value) && value.Length > 0;
        return Has(parameter.Name)
            || (parameter.Obsoletes.Length > 0 && Has(parameter.Obsoletes))
            || metadata.Parameters.Any(p => p.Obsoletes == parameter.Name && Has(p.Name));
    }

    private static void CheckUnique(
        PcsSession session,
        AgentId agent,
        AgentMetadata metadata,
        IReadOnlyDictionary<string, string> given,
        XElement? self)
    {
        var groups = metadata.Parameters.Where(p => p.UniqueGroup.Length > 0 || p.IsUnique)
            .GroupBy(p => p.UniqueGroup.Length > 0 ? p.UniqueGroup : "unique " + p.Name, StringComparer.Ordinal);
        foreach (var group in groups)
        {
            var names = group.Select(p => p.Name).Where(given.ContainsKey).ToList();
            if (names.Count == 0 || names.Any(n => given[n].Length == 0))
            {
                continue;
            }

            var same = CibTree.Resources(session.Cib)
                .Where(r => r.Name == "primitive" && r != self && ConfiguredAgent.AgentOf(r) == agent)
                .Where(r => group.All(p => NvSetEditor.Value(r, "instance_attributes", p.Name) == given.GetValueOrDefault(p.Name)))
                .Select(r => r.Id())
                .ToList();
            if (same.Count > 0)
            {
                session.Overridable(
                    $"Value '{string.Join("', '", names.Select(n => given[n]))}' of option {PcsArguments.Quoted(names)} is not unique "
                        + $"across "
                    + $"'{agent}' resources. Following resources are configured with the same value of the option: "
                        + $"{PcsArguments.Quoted(same)}");
            }
        }
    }
}

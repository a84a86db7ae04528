using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Configuration.Edits;

namespace Mainstay.Configuration.Checks;

/// <summary>Checks the parameters of a resource against its agent's description.</summary>
public static class ParameterChecks
{
    /// <summary>
    /// The finding about a parameter with an empty value, which is usually a variable that a script did not set.
    /// </summary>
    public static Report Empty(string id, string name) =>
        Report.Error("parameter-empty", $"{id:id}: {name:option} cannot be empty: give it a value or leave it out");

    /// <summary>The warnings about one value that a tool sets on a resource without a draft.</summary>
    public static IEnumerable<Report> CheckOne(HostFacts host, XElement primitive, string name, string value)
    {
        if (ConfiguredAgent.AgentOf(primitive) is not { } agent || host.Describe(agent) is not { } metadata) return [];
        List<GivenParameter> given = [new(name, value)];
        return CheckNames(primitive, agent, metadata, given).Concat(CheckValues(primitive, metadata, given))
            .Select(finding => finding.AsWarning());
    }

    internal static IEnumerable<Report> Check(XElement primitive, AgentId agent, AgentMetadata? metadata)
    {
        var given = primitive.Effective().Settings("instance_attributes")
            .Select(setting => new GivenParameter(setting.Name, setting.Value))
            .ToList();
        var isFence = agent.Standard == AgentStandard.Stonith;
        var findings = given.Where(pair => pair.Value is "").Select(pair => Empty(primitive.Id(), pair.Name)).ToList();
        if (isFence && given.Find(pair => pair is { Name: "action", Value.Length: > 0 }) is { } action)
        {
            // The fencer decides what a device does. A fixed action would turn every request into that one.
            findings.Add(Report.Error(
                "fence-action-set",
                $"{primitive.Id():id}: the parameter action={action.Value:value} would replace every fencing "
                + $"action: use 'pcmk_off_action' or 'pcmk_reboot_action'"));
        }

        if (metadata is not null)
        {
            findings.AddRange(CheckNames(primitive, agent, metadata, given));
            findings.AddRange(CheckRequired(primitive, agent, metadata, given));
            findings.AddRange(CheckValues(primitive, metadata, given));
        }

        return findings.Select(
            finding => finding.With("agent", agent.ToString()).With("kind", isFence ? "stonith" : "resource"));
    }

    private static IEnumerable<Report> CheckNames(
        XElement primitive, AgentId agent, AgentMetadata metadata, List<GivenParameter> given)
    {
        var known = ConfiguredAgent.KnownNames(agent, metadata);
        foreach (var name in given.Select(pair => pair.Name).Except(known, StringComparer.Ordinal))
        {
            var finding = Report.Error(
                "parameter-unknown",
                $"{primitive.Id():id}: the agent {agent:agent} has no parameter "
                + $"'{name:option}'{Suggestion.For(name, known):hint}",
                ReportCategory.OptionUnknown);
            yield return finding.With("allowed", OptionNames.Quoted(known));
        }
    }

    private static IEnumerable<Report> CheckRequired(
        XElement primitive, AgentId agent, AgentMetadata metadata, List<GivenParameter> given)
    {
        // The users of a template supply what it lacks.
        if (primitive.Name == "template") yield break;
        var names = given.Select(pair => pair.Name).ToHashSet(StringComparer.Ordinal);
        foreach (var parameter in metadata.Parameters.Where(parameter => parameter.IsRequired
            && !parameter.IsDeprecated))
        {
            var name = parameter.Name;
            if (given.Find(pair => pair.Name == name) is { Value: null }) yield return Empty(primitive.Id(), name);
            var hasNewerName = metadata.Parameters.Any(other => other.Obsoletes == name && names.Contains(other.Name));
            var hasOlderName = parameter.Obsoletes.Length > 0 && names.Contains(parameter.Obsoletes);
            if (names.Contains(name) || hasNewerName || hasOlderName) continue;
            if (agent.Standard != AgentStandard.Stonith)
            {
                yield return Report.Error(
                    "parameter-missing",
                    $"{primitive.Id():id}: the required parameter '{name:option}' is missing",
                    ReportCategory.OptionMissing);
            }
            else if (!IsSetByFencer(name))
            {
                yield return Report.Error(
                    "fence-parameter-missing",
                    $"{primitive.Id():id}: the required parameter '{name:option}' of the fence agent is missing",
                    ReportCategory.OptionMissing);
            }
        }
    }

    private static bool IsSetByFencer(string name) => name is "action" or "plug" or "port" or "nodename";

    private static IEnumerable<Report> CheckValues(
        XElement primitive, AgentMetadata metadata, List<GivenParameter> given)
    {
        foreach (var (name, value) in given)
        {
            if (JoinedParameters.Check(primitive.Id(), metadata, name, value ?? "") is { } joined) yield return joined;
            var parameter = metadata.Parameters.FirstOrDefault(candidate => candidate.Name == name);
            if (parameter is null || value is null || ParameterTypes.Expected(parameter, value) is not { } expected)
            {
                continue;
            }

            yield return Report.Error(
                "parameter-value-invalid",
                $"{primitive.Id():id}: '{value:value}' is not a valid {name:option} value, the agent expects "
                + $"{expected:expected}",
                ReportCategory.ValueInvalid);
        }
    }

    private sealed record GivenParameter(string Name, string? Value);
}

using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Cib;

namespace Mainstay.Operations.Local;

/// <summary>
/// What of a configuration has no effect with this host's agents. The configuration may be meant for others, so none of
/// it makes it invalid.
/// </summary>
public static class HostVerification
{
    /// <summary>The findings.</summary>
    public static IEnumerable<CibProblem> Check(OperationContext context, CibDocument document) =>
    [
        .. UnknownParameters(context, document),
        .. from alert in document.Section("alerts")?.Elements("alert") ?? []
           let path = alert.Value("path")
           where !File.Exists(path)
           select CibProblem.At(
               CibSeverity.Info,
               alert,
               Message.Of("verify-alert-program-missing", $"this host has no agent '{path:path}'"),
               Message.Of("advice-install-everywhere", "install it on every node")),
    ];

    private static IEnumerable<CibProblem> UnknownParameters(OperationContext context, CibDocument document)
    {
        var primitives = document.Section("resources")?.Descendants("primitive") ?? [];
        IAgentCatalog? catalog = null;
        foreach (var users in primitives.Where(primitive => Parameters(primitive).Any()).GroupBy(ConfiguredAgent.AgentOf))
        {
            if (users.Key is not { Standard: AgentStandard.Ocf or AgentStandard.Stonith } agent) continue;

            // Checking a file must not run a program of that file's choice.
            if (ConfiguredAgent.IsPath(agent)) continue;
            if ((catalog ??= InstalledAgents.Open(context)).Describe(agent) is not { } metadata) continue;
            var known = ConfiguredAgent.KnownNames(agent, metadata);
            foreach (var parameter in users.SelectMany(Parameters).Distinct())
            {
                var name = parameter.Name;
                if (known.Contains(name)) continue;
                yield return CibProblem.At(CibSeverity.Info, parameter.Entry, Message.Of(
                    "verify-parameter-unknown",
                    $"{agent:agent} has no parameter '{name:option}'{Suggestion.For(name, known):hint}"));
            }
        }
    }

    private static IEnumerable<ResourceSetting> Parameters(XElement primitive) =>
        primitive.Effective().Settings(EffectiveResource.ParameterSet);
}

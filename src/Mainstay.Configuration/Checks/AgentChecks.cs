using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Configuration.Edits;
using CibBoolean = Mainstay.Cib.CibBoolean;

namespace Mainstay.Configuration.Checks;

/// <summary>Checks resources against their agents.</summary>
public static class AgentChecks
{
    private static readonly string[] s_cloneOptions = ["globally-unique", "promotable"];

    /// <summary>The finding about an agent that gives no description on this host.</summary>
    public static Report Missing(HostFacts host, AgentId agent)
    {
        if (agent.Standard == AgentStandard.Systemd && !host.HasSystemd)
        {
            var finding = Report.Error(
                "unit-unchecked", $"cannot check unit '{agent.Type:unit}': systemd does not run on this host");
            return finding.With("agent", agent.ToString());
        }

        return Report.Error(
            "agent-not-installed",
            $"Agent '{agent:agent}' is not installed or does not provide valid metadata on this "
            + $"host{host.Hint(agent):hint}",
            ReportCategory.AgentMissing);
    }

    internal static IEnumerable<Report> Check(CheckedCib cib, XElement element) => element.Name.LocalName switch
    {
        "primitive" or "template" => CheckPrimitive(cib, element),
        "clone" or "master" => CheckClone(cib, element),
        _ => [],
    };

    /// <summary>The options of a clone that are on and that its agents have to support.</summary>
    internal static IEnumerable<string> CloneOptions(XElement clone) => s_cloneOptions.Where(option =>
        option == "promotable"
            ? CibTree.IsPromotable(clone)
            : CibBoolean.IsTrue(clone.Effective().Meta(option)));

    private static List<Report> CheckPrimitive(CheckedCib cib, XElement primitive)
    {
        if (ConfiguredAgent.AgentOf(primitive) is not { } agent)
        {
            var template = primitive.Text("template") ?? "";
            return [Report.Error(
                "template-not-found",
                $"{template:id}: no such resource template{cib.Hint(template):hint}",
                ReportCategory.NotFound)];
        }

        var metadata = cib.Host.Describe(agent);
        var findings = new List<Report>();
        if (metadata is null) findings.Add(Missing(cib.Host, agent));

        findings.AddRange(ParameterChecks.Check(primitive, agent, metadata));
        findings.AddRange(OperationChecks.Check(cib, primitive, agent, metadata));
        return findings;
    }

    private static IEnumerable<Report> CheckClone(CheckedCib cib, XElement clone)
    {
        foreach (var option in CloneOptions(clone))
        {
            foreach (var primitive in CibTree.Primitives(clone))
            {
                if (ConfiguredAgent.AgentOf(primitive) is not { } agent) continue;
                if (agent.Standard != AgentStandard.Ocf)
                {
                    yield return Report.Error(
                        "clone-option-unsupported",
                        $"Clone option '{option:option}' is not compatible with '{agent:agent}' resource agent of resource "
                        + $"'{primitive.Id():resource}': it requires an 'ocf' agent");
                }
                else if (option == "promotable" && cib.Host.Describe(agent) is { } metadata && !CanPromote(metadata))
                {
                    yield return Report.Error(
                        "agent-not-promotable",
                        $"Clone option 'promotable' is not compatible with '{agent:agent}' resource agent of "
                        + $"resource '{primitive.Id():resource}'");
                }
            }
        }
    }

    private static bool CanPromote(AgentMetadata metadata) =>
        metadata.Supports("promote") && metadata.Supports("demote");
}

using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Cli.Text.Native;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Commands.Native.Resources;

/// <summary>The questions of <c>crm_resource</c> about agents.</summary>
internal static class AgentQueries
{
    /// <summary>Answers one.</summary>
    public static int Run(ToolContext context, NativeOutput output, string command, string argument)
    {
        var catalog = InstalledAgents.Open(context);
        switch (command)
        {
            case "list-standards":
                var standards = catalog.Standards();
                output.List("standards", standards.Select(name => new XElement("item", name)));
                return Print(output, standards);
            case "list-ocf-providers":
                return List(output, new XElement("providers", new XAttribute("standard", "ocf")), "provider", catalog.Providers());
            case "list-ocf-alternatives":
                var having = catalog.Providers()
                    .Where(provider => catalog.Types(AgentStandard.Ocf, provider).Contains(argument, StringComparer.Ordinal)).ToList();
                return having.Count > 0
                    ? List(output, new XElement("providers", new XAttribute("for", argument)), "provider", having)
                    : output.Fail(
                        NativeExit.NoSuchObject,
                        Report.Error(
                            "native-providers-none", $"crm_resource: No OCF providers found for {argument:agent}"));
            case "list-agents":
                var parts = argument.Split(':', 2);
                var standard = AgentId.ParseStandard(parts[0]);
                var providers = standard != AgentStandard.Ocf ? [string.Empty] : parts.Length > 1 ? [parts[1]] : catalog.Providers();
                var agents = providers.SelectMany(provider => catalog.Types(standard, provider)).ToList();
                var list = new XElement(
                    "agents", new XAttribute("standard", parts[0]), parts.Length > 1 ? new XAttribute("provider", parts[1]) : null);
                return agents.Count > 0
                    ? List(output, list, "agent", agents)
                    : output.Fail(
                        NativeExit.NoSuchObject,
                        Report.Error(
                            "native-agents-none", $"crm_resource: No agents found for standard={parts[0]:standard}"));
            default:
                if (!AgentId.TryParse(argument, out var agent) || agent.Standard == AgentStandard.Unknown)
                {
                    return output.Usage(
                        Report.Error(
                            "native-agent-name-invalid",
                            $"'{argument:value}' is not an agent: give class:provider:type or class:type"));
                }

                if (catalog.Describe(agent) is not { } metadata)
                {
                    return output.Fail(
                        NativeExit.Error,
                        Report.Error(
                            "native-metadata-failed",
                            $"crm_resource: Metadata query for {argument:agent} failed: the agent is not installed "
                            + $"or does not answer"));
                }

                output.Raw("metadata", metadata.Xml.TrimEnd() + "\n");
                return output.Finish(NativeExit.Ok);
        }
    }

    private static int List(NativeOutput output, XElement list, string item, IReadOnlyCollection<string> names)
    {
        list.Add(names.Select(name => new XElement(item, name)));
        output.Element(list);
        return Print(output, names);
    }

    private static int Print(NativeOutput output, IEnumerable<string> names)
    {
        foreach (var name in names)
        {
            output.Line(name);
        }

        return output.Finish(NativeExit.Ok);
    }
}

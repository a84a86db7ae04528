using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Cib.Secrets;
using Mainstay.Operations.Local;
using Mainstay.Operations.Sessions;

namespace Mainstay.Operations.Api.Views;

/// <summary>What can be set, for forms: options of the cluster and parameters of agents.</summary>
internal static class SettingViews
{
    /// <summary>Properties and defaults, with the values of the sets that have no rule.</summary>
    public static OptionsView Options(ApiSession session)
    {
        var cib = session.Source.ReadForPlanning();
        return new OptionsView(
            ApiSession.VersionOf(cib.PackedRoot),
            Of(ClusterOptions.All, cib.Section("crm_config")),
            Of(ResourceOptionTable.Meta, cib.Section("rsc_defaults")),
            Of(ResourceOptionTable.Operation, cib.Section("op_defaults")));
    }

    /// <summary>The names of all agents.</summary>
    public static IReadOnlyList<string> Agents(ApiSession session) =>
        [.. All(InstalledAgents.Open(session.Context)).Select(agent => agent.ToString()).Order(StringComparer.Ordinal)];

    /// <summary>Describes one agent. Only a listed agent is run, because a name could be a path.</summary>
    public static AgentView Agent(ApiSession session, string name)
    {
        var catalog = InstalledAgents.Open(session.Context);
        var agent = All(catalog).FirstOrDefault(listed => listed.ToString() == name);
        if (agent is null || catalog.Describe(agent) is not { } metadata)
        {
            throw new ApiException(ApiCodes.NotFound, Message.Of(
                "api-agent-not-found", $"the agent '{name:id}' is not installed on {session.Paths.Name:node}"));
        }

        // The cluster chooses the action of a fence agent itself.
        var isFenceAgent = agent.Standard == AgentStandard.Stonith;
        var settings = metadata.Parameters
            .Where(parameter => !parameter.IsDeprecated && !(isFenceAgent && parameter.Name == "action"))
            .Select(View);
        if (isFenceAgent) settings = settings.Concat(Of(ResourceOptionTable.Fencing(all: false), section: null));
        var distinct = settings.DistinctBy(setting => setting.Name, StringComparer.Ordinal);
        return new AgentView(name, metadata.ShortDescription.Trim(), [.. distinct])
        {
            Description = metadata.LongDescription.Trim(),
            Operations = [.. metadata.Actions.Where(IsAdvised).Select(View).DistinctBy(advice => (advice.Name, advice.Role))],
        };
    }

    // A deeper monitor fails unless the service is set up for it.
    private static bool IsAdvised(AgentAction action) =>
        action is { Name: "start" or "stop" or "monitor" or "promote" or "demote" or "notify", Depth: "" or "0" };

    private static AdvisedOperation View(AgentAction action)
    {
        var role = action.Role.ToLowerInvariant() switch
        {
            "promoted" or "master" => "promoted",
            "unpromoted" or "slave" => "unpromoted",
            _ => null,
        };
        var interval = action is { Name: "monitor", Interval.Length: > 0 } ? action.Interval : null;
        return new AdvisedOperation(action.Name, interval, action.Timeout.Length > 0 ? action.Timeout : null, role);
    }

    private static SettingView View(AgentParameter parameter) => new(
        parameter.Name,
        parameter.Type,
        parameter.Default,
        null,
        parameter.Options,
        parameter.IsRequired,
        IsSecret: parameter.Type == "string" && SecretMask.IsSecret(parameter.Name, ""),
        parameter.ShortDescription.Trim())
    {
        Description = parameter.LongDescription.Trim(),
    };

    private static IEnumerable<AgentId> All(IAgentCatalog catalog) =>
        from standard in catalog.Standards().Select(AgentId.ParseStandard)
        where standard is AgentStandard.Ocf or AgentStandard.Stonith or AgentStandard.Systemd or AgentStandard.Lsb
        from provider in standard == AgentStandard.Ocf ? catalog.Providers() : [""]
        from type in catalog.Types(standard, provider)
        select new AgentId(standard, provider, type);

    private static List<SettingView> Of(IEnumerable<ClusterOption> options, XElement? section)
    {
        var values = (section?.Elements() ?? [])
            .Where(set => set.Element("rule") is null)
            .SelectMany(NvSetEditor.Pairs)
            .DistinctBy(pair => pair.Key, StringComparer.Ordinal)
            .ToDictionary(StringComparer.Ordinal);
        var settings = new List<SettingView>();
        foreach (var option in options)
        {
            if (OptionHelp.Of(option.Name) is not { } help) continue;

            // Every tool knows the older name, so it is shown unless the newer one is in use.
            var name = values.ContainsKey(option.Name) ? option.Name : option.LegacyName ?? option.Name;
            var type = option.Type.ToString().ToLowerInvariant();
            settings.Add(new SettingView(
                name, type, option.Default, values.GetValueOrDefault(name), option.Choices ?? [], IsRequired: false,
                IsSecret: false, help));
        }

        return settings;
    }
}

using Mainstay.Agents;
using Mainstay.Cib;
using Mainstay.Operations.Resources;

namespace Mainstay.Cli.Commands.Crm.Levels;

/// <summary><c>ra</c>: the agents of this host.</summary>
internal static class AgentLevel
{
    /// <summary>The level.</summary>
    public static CrmCommand Entry => CrmCommand.Level("ra", "List and describe resource agents and fence agents", () =>
    [
        new("classes", "", "List the classes of agents, and the providers of OCF agents",
            CrmEffect.Reads, Example: "classes", (shell, _) => ListClasses(shell), 0, 0),
        new("list", "CLASS [PROVIDER]", "List the agents of a class",
            CrmEffect.Reads, Example: "list ocf heartbeat", ListAgents, 1, 2),
        new("providers", "TYPE [CLASS]", "List the providers that have an agent",
            CrmEffect.Reads, Example: "providers IPaddr2", ListProviders, 1, 2),
        new("info", "[CLASS:[PROVIDER:]]TYPE|cluster", "Describe an agent, or the properties of the cluster",
            CrmEffect.Reads, Example: "info ocf:heartbeat:IPaddr2", Describe, 1, 3) { Aliases = "meta" },
        new("validate", "[CLASS:[PROVIDER:]]TYPE [NAME=VALUE...]",
            "Let an agent on this host check a set of parameters",
            CrmEffect.Reads, Example: "validate IPaddr2 ip=192.0.2.10", Validate, 1),
    ]);

    private static void ListClasses(CrmShell shell)
    {
        var catalog = shell.Agents.Catalog;
        foreach (var name in catalog.Standards().Order(StringComparer.Ordinal))
        {
            shell.Context.Out.WriteLine(name == "ocf" ? $"ocf / {string.Join(' ', catalog.Providers())}" : name);
        }
    }

    private static void ListProviders(CrmShell shell, string[] args)
    {
        var providers = string.Join(' ', shell.Agents.Providers(args[0]));
        if (providers.Length == 0) shell.WarnOfNoMatch(args[0], known: []);
        shell.Context.Out.WriteLine(providers);
    }

    private static void ListAgents(CrmShell shell, string[] args)
    {
        var catalog = shell.Agents.Catalog;
        var standard = AgentId.ParseStandard(args[0]);
        if (standard == AgentStandard.Unknown)
        {
            var hint = Suggestion.For(args[0], catalog.Standards());
            throw new UsageMistake(
                Message.Of("crm-agent-class-unknown", $"class {args[0]:class} does not exist{hint:hint}"));
        }

        if (args is [_, var named] && !catalog.Providers().Contains(named, StringComparer.Ordinal))
        {
            var hint = Suggestion.For(named, catalog.Providers());
            throw new UsageMistake(
                Message.Of("crm-agent-provider-unknown", $"there is no provider {named:provider}{hint:hint}"));
        }

        IEnumerable<string> providers = args switch
        {
            [_, var provider] => [provider],
            _ when standard == AgentStandard.Ocf => catalog.Providers(),
            _ => [""],
        };
        var types = providers.SelectMany(provider => catalog.Types(standard, provider));
        shell.Screen.Columns(types.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));
    }

    private static void Describe(CrmShell shell, string[] args) => shell.Screen.Page(args switch
    {
        ["cluster" or "pengine" or "crmd" or "cib"] => AgentInfoText.OfOptions(ClusterOptions.All),
        ["stonithd"] => AgentInfoText.OfOptions(ResourceOptionTable.Fencing(all: true)),
        [var type, var standard] => DescribeAgent(shell, $"{standard}:{type}"),
        [var type, var standard, var provider] => DescribeAgent(shell, $"{standard}:{provider}:{type}"),
        _ => DescribeAgent(shell, args[0]),
    });

    private static string DescribeAgent(CrmShell shell, string name)
    {
        var agent = shell.Agents.Parse(name);
        var metadata = shell.Agents.Describe(agent) ?? throw CommandFailure.Of(
            "crm-agent-without-metadata",
            $"{agent:agent}: got no meta-data, does this RA exist?{shell.Agents.Hint(agent):hint}");
        return AgentInfoText.OfAgent(agent, metadata);
    }

    private static void Validate(CrmShell shell, string[] args)
    {
        var agent = shell.Agents.Parse(args[0]);
        var standard = AgentId.StandardName(agent.Standard);
        NativeWording.Resource.RunQuietly(shell.Context, context =>
        {
            var action = DirectAction.Validate with { Overrides = OverrideWords.Read(args.Skip(1)) };
            AgentActions.RunForAgent(context, standard, agent.Provider, agent.Type, action).RequireSuccess();
        });
    }
}

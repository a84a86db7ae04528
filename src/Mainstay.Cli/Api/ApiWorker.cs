using Mainstay.Api;
using Mainstay.Cli.Api.Changes;
using Mainstay.Cli.Api.Views;
using Mainstay.Hosts;

namespace Mainstay.Cli.Api;

/// <summary>
/// <c>mainstay api serve</c>: carries out one request for the node agent, with the code of the tools. So the API cannot differ from
/// them, and the daemon that listens on the network holds neither scheduler nor configuration.
/// </summary>
internal static class ApiWorker
{
    /// <summary>Reads the order and writes the answer.</summary>
    public static int Run(ToolContext context, Toolbox toolbox)
    {
        try
        {
            var order = ContractJson.Read<WorkOrder>(context.In.ReadLine() ?? "");
            Serve(new ApiSession(context, toolbox, order.User, order.Scopes), order, context);
            return 0;
        }
        catch (Exception error) when (error is ApiException or CommandFailure or HostException)
        {
            Tell(context, "problem", ToolReports.Of(error).Problem);
            return 1;
        }
    }

    /// <summary>Writes a line of the answer.</summary>
    public static void Tell<T>(ToolContext context, string word, T value) => context.Out.Write($"{word} {ContractJson.Write(value)}\n");

    private static void Serve(ApiSession session, WorkOrder order, ToolContext process)
    {
        string? Given(string name) => order.Arguments.GetValueOrDefault(name);
        void Answer<T>(T value) => Tell(process, "result", value);
        ClusterView State() => ClusterViews.At(session, Given("at"));
        var name = Given("name") ?? "";
        switch (order.Operation)
        {
            case "events": new StateWatch(session, process).RunAsync().GetAwaiter().GetResult(); break;
            case "state": Answer(State()); break;
            case "nodes": Answer(State().Nodes); break;
            case "node": Answer(State().Nodes.FirstOrDefault(one => one.Name == name) ?? throw Missing("node", name)); break;
            case "resources": Answer(State().Resources); break;
            case "resource": Answer(State().Resources.FirstOrDefault(one => one.Id == name) ?? throw Missing("resource", name)); break;
            case "whyNode": Answer(WhyViews.OfNode(session, name, Given("at"))); break;
            case "whyResource": Answer(WhyViews.OfResource(session, name, Given("node"), Given("at"))); break;
            case "configuration": Answer(ConfigurationViews.Of(session, session.CibAt(Given("at")).Document)); break;
            case "options": Answer(SettingViews.Options(session)); break;
            case "agents": Answer(SettingViews.Agents(session)); break;
            case "agent": Answer(SettingViews.Agent(session, name)); break;
            case "ruleMatches": Answer(ConfigurationViews.Matches(session, Given("rule") ?? "")); break;
            case "network": Answer(NetworkViews.ReadAsync(session).GetAwaiter().GetResult()); break;
            case "history": Answer(session.Recording.Events(Given("from"), Given("to"))); break;
            case "difference": Answer(DifferenceViews.Between(session, Given("from"), Given("to"))); break;
            case WorkOrder.IsUnderAcls: Answer(session.IsUnderAcls); break;
            case "commands": Answer(CommandCatalog.All); break;
            case "whatIf": Answer(new Prediction(session, new() { Assumptions = [new("node-fails", name)] }).Make()); break;
            case "preview": Answer(new Prediction(session, order.Change!).Make()); break;
            case "start": Start(session, order.Change!, process); break;
            default: throw Missing("operation", order.Operation);
        }
    }

    private static void Start(ApiSession session, ChangeRequest change, ToolContext process)
    {
        var run = new ChangeRun(session, change);
        run.Run(process, task => Tell(process, run.OnlyReads ? WorkOrder.Reading : "task", task));
    }

    private static ApiException Missing(string kind, string name) => new(ApiCodes.NotFound, $"there is no {kind} '{name}'", ("id", name));
}

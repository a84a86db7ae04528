using Mainstay.Api;
using Mainstay.Cli.Api.Changes;
using Mainstay.Cli.Api.Objects;
using Mainstay.Cli.Api.Views;
using Mainstay.Hosts;

namespace Mainstay.Cli.Api;

/// <summary>
/// <c>mainstay api serve</c>: carries out one request for the node agent, with the code of the tools. So the API cannot differ from
/// them, and the daemon that listens on the network holds neither scheduler nor configuration.
/// </summary>
internal sealed class ApiWorker(ApiSession session, WorkOrder order, ToolContext process)
{
    // A test compares these names and the types of their answers with ApiOperation.All.
    private static readonly Dictionary<string, Handler> s_handlers = new(StringComparer.Ordinal)
    {
        ["events"] = new Handler(Answer: null, worker => worker.WatchEvents()),
        ["start"] = new Handler(typeof(TaskView), worker => worker.RunTask()),
        ["state"] = Answering(worker => worker.State()),
        ["nodes"] = Answering(worker => worker.State().Nodes),
        ["node"] = Answering(worker => worker.Node()),
        ["resources"] = Answering(worker => worker.State().Resources),
        ["resource"] = Answering(worker => worker.Resource()),
        ["whyNode"] = Answering(worker => WhyViews.OfNode(worker.Session, worker.Name, worker["at"])),
        ["whyResource"] =
            Answering(worker => WhyViews.OfResource(worker.Session, worker.Name, worker["node"], worker["at"])),
        ["configuration"] = Answering(worker => worker.Configuration()),
        ["export"] = Answering(worker => ExportedConfiguration.Of(worker.Session, masksSecrets: true)),
        ["options"] = Answering(worker => SettingViews.Options(worker.Session)),
        ["agents"] = Answering(worker => SettingViews.Agents(worker.Session)),
        ["agent"] = Answering(worker => SettingViews.Agent(worker.Session, worker.Name)),
        ["ruleMatches"] = Answering(worker => ConfigurationViews.Matches(worker.Session, worker["rule"] ?? "")),
        ["network"] = Answering(worker => NetworkViews.ReadAsync(worker.Session).GetAwaiter().GetResult()),
        ["history"] = Answering(worker => worker.Session.Recording.Events(worker["from"], worker["to"])),
        ["difference"] = Answering(worker => DifferenceViews.Between(worker.Session, worker["from"], worker["to"])),
        ["commands"] = Answering(_ => CommandCatalog.All),
        ["whatIf"] =
            Answering(worker => worker.Preview(new ChangeRequest { Assumptions = [new("node-fails", worker.Name)] })),
        ["preview"] = Answering(worker => worker.Preview(worker.Order.Change!)),
        [WorkOrder.IsUnderAcls] = Answering(worker => worker.Session.IsUnderAcls),
    };

    /// <summary>The operations outside the collections of objects, each with the type of its answer.</summary>
    public static IEnumerable<(string Name, Type? Answer)> Operations =>
        s_handlers.Select(handler => (handler.Key, handler.Value.Answer));

    private ApiSession Session => session;

    private WorkOrder Order => order;

    private string Name => this["name"] ?? "";

    private string? this[string argument] => order.Arguments.GetValueOrDefault(argument);

    /// <summary>Reads the order and writes the answer.</summary>
    public static int Run(ToolContext context, Toolbox toolbox)
    {
        try
        {
            var order = ContractJson.Read<WorkOrder>(context.In.ReadLine() ?? "");
            new ApiWorker(new ApiSession(context, toolbox, order.User, order.Scopes), order, context).Serve();
            return 0;
        }
        catch (Exception error) when (error is ApiException or CommandFailure or HostException)
        {
            WriteLine(context, "problem", ToolReports.Of(error).Problem);
            return 1;
        }
    }

    /// <summary>Writes a line of the answer.</summary>
    public static void WriteLine<T>(ToolContext context, string word, T value) =>
        context.Out.Write($"{word} {ContractJson.Write(value)}\n");

    private static Handler Answering<T>(Func<ApiWorker, T> read) =>
        new(typeof(T), worker => worker.Answer(read(worker)));

    private void Serve()
    {
        if (s_handlers.TryGetValue(order.Operation, out var handler))
        {
            handler.Run(this);
        }
        else if (ApiOperation.All.FirstOrDefault(known => known.Name == order.Operation)
            is { Kind: { } kind } operation)
        {
            ObjectRequest.For(kind, this["node"] ?? "").Serve(session, operation, order, process);
        }
        else
        {
            throw new ApiException(ApiCodes.NotFound, Message.Of(
                "api-worker-operation-unknown", $"there is no operation '{order.Operation:id}'"));
        }
    }

    private void Answer<T>(T value) => WriteLine(process, "result", value);

    private void WatchEvents() => new StateWatch(session, process).RunAsync().GetAwaiter().GetResult();

    private void RunTask()
    {
        var run = new ChangeRun(session, order.Change!);
        run.Run(process, task => WriteLine(process, run.OnlyReads ? WorkOrder.Reading : "task", task));
    }

    private ChangePreview Preview(ChangeRequest change) => new Prediction(session, change).Make();

    private ConfigurationView Configuration() => ConfigurationViews.Of(session, session.CibAt(this["at"]).Document);

    private ClusterView State() => ClusterViews.At(session, this["at"]);

    private MemberView Node() => State().Nodes.FirstOrDefault(node => node.Name == Name)
        ?? throw new ApiException(ApiCodes.NotFound, Message.Of("api-node-not-found", $"there is no node '{Name:id}'"));

    private ResourceView Resource() => State().Resources.FirstOrDefault(resource => resource.Id == Name)
        ?? throw new ApiException(ApiCodes.NotFound, Message.Of(
            "api-resource-not-found", $"there is no resource '{Name:id}'"));

    private sealed record Handler(Type? Answer, Action<ApiWorker> Run);
}

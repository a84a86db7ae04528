using Mainstay.Api;
using Mainstay.Hosts.Calls;
using Mainstay.Operations.Api.Views;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Databases;
using Mainstay.Operations.Health;
using Mainstay.Operations.History;
using Mainstay.Operations.Notifications;
using Mainstay.Operations.Objects;
using Mainstay.Operations.Sessions;
using Mainstay.Operations.Views;
using Mainstay.Operations.Volumes;

namespace Mainstay.Operations.Api;

/// <summary>Carries out one request of the API.</summary>
/// <param name="session">The caller and the cluster.</param>
/// <param name="order">The request.</param>
/// <param name="process">Its input and its signals end a trial or a watch.</param>
/// <param name="sink">Receives the answers.</param>
public sealed class OrderHandler(ApiSession session, WorkOrder order, OperationContext process, IAnswerSink sink)
{
    // A test compares these names and the types of their answers with ApiOperation.All.
    private static readonly Dictionary<string, Handling> s_operations = new(StringComparer.Ordinal)
    {
        ["events"] = new Handling(Answer: null, handler => handler.WatchEvents()),
        ["start"] = new Handling(typeof(TaskView), handler => handler.RunTask()),
        ["state"] = Answering(handler => handler.State()),
        ["health"] = Answering(handler => handler.Health()),
        ["databases"] = Answering(handler => handler.Databases()),
        ["volumes"] = Answering(handler => handler.Volumes()),
        ["nodes"] = Answering(handler => handler.State().Nodes),
        ["node"] = Answering(handler => handler.Node()),
        ["resources"] = Answering(handler => handler.State().Resources),
        ["resource"] = Answering(handler => handler.Resource()),
        ["whyNode"] = Answering(handler => WhyViews.OfNode(handler.Session, handler.Name, handler["at"])),
        ["whyResource"] =
            Answering(handler => WhyViews.OfResource(handler.Session, handler.Name, handler["node"], handler["at"])),
        ["activity"] = Answering(handler => ActivityViews.Of(handler.Session, handler.Name)),
        ["configuration"] = Answering(handler => handler.Configuration()),
        ["export"] = Answering(handler => ExportedConfiguration.Of(handler.Session, masksSecrets: true)),
        ["options"] = Answering(handler => SettingViews.Options(handler.Session)),
        ["agents"] = Answering(handler => SettingViews.Agents(handler.Session)),
        ["agent"] = Answering(handler => SettingViews.Agent(handler.Session, handler.Name)),
        ["ruleMatches"] = Answering(handler => ConfigurationViews.Matches(handler.Session, handler["rule"] ?? "")),
        ["network"] = Answering(handler => NetworkViews.ReadAsync(handler.Session).GetAwaiter().GetResult()),
        ["history"] = Answering(handler => handler.Session.Recording.Events(handler["from"], handler["to"])),
        ["difference"] =
            Answering(handler => DifferenceViews.Between(handler.Session, handler["from"], handler["to"])),
        ["revisions"] = Answering(handler => RevisionViews.List(handler.Session, handler["limit"])),
        ["revision"] = Answering(handler => RevisionViews.One(handler.Session, handler.Name)),
        ["incidents"] = Answering(
            handler => RecordedIncidents.Read(handler.Session, handler["from"], handler["to"], folds: handler["repeats"] == "fold")),
        ["placements"] = Answering(handler => RecordedIncidents.ReadPlacements(handler.Session, handler["from"], handler["to"])),
        ["notifications"] = Answering(handler => handler.Destinations()),
        ["logs"] = Answering(handler => MemberViews.Logs(handler.Session, handler.SearchOfLogs(), handler["node"])),
        ["hosts"] = Answering(handler => MemberViews.Vitals(handler.Session)),
        ["checkHosts"] = Answering(handler => MemberViews.Check(handler.Session, handler.Body<HostCheckRequest>())),
        ["routines"] = Answering(handler => UpkeepViews.Routines(handler.Session)),
        ["makeReport"] = Answering(handler => UpkeepViews.MakeReport(handler.Session, handler["from"], handler["to"])),
        ["makeBackup"] = Answering(handler => UpkeepViews.MakeBackup(handler.Session, handler.Body<BackupRequest>())),
        ["commands"] = Answering(handler => handler.Session.Commands.All),
        ["whatIf"] = Answering(handler => handler.PreviewNodeFailure()),
        ["preview"] = Answering(handler => handler.Preview(handler.Order.Change!)),
        [WorkOrder.IsUnderAcls] = Answering(handler => handler.Session.IsUnderAcls),
    };

    /// <summary>The operations outside the collections of objects, each with the type of its answer.</summary>
    public static IEnumerable<(string Name, Type? Answer)> Operations =>
        s_operations.Select(entry => (entry.Key, entry.Value.Answer));

    private ApiSession Session => session;

    private WorkOrder Order => order;

    // The tools send steps and texts, and print the answer. Their users need the hint about --force.
    private bool HasNoCommandLine => order.Change is null or { Edits.Count: > 0 };

    private string Name => this["name"] ?? "";

    private string? this[string argument] => order.Arguments.GetValueOrDefault(argument);

    /// <summary>Carries the request out, and sends its answers.</summary>
    /// <exception cref="ApiException">The request is refused.</exception>
    public void Serve()
    {
        try
        {
            Dispatch();
        }
        catch (Exception error) when (error is ApiException or CommandFailure && HasNoCommandLine)
        {
            throw new ApiException([.. ToolReports.Of(error).Problem.Reports.Select(WithForceOfApi)]);
        }
    }

    private static ApiReport WithForceOfApi(ApiReport report) => report is { CanForce: true, Detail: { } detail }
        ? report with { Message = detail.Text + ", set 'force' to true to override" }
        : report;

    private void Dispatch()
    {
        if (s_operations.TryGetValue(order.Operation, out var handling))
        {
            handling.Run(this);
        }
        else if (ApiOperation.All.FirstOrDefault(known => known.Name == order.Operation)
            is { Kind: { } kind } operation)
        {
            ObjectRequest.For(kind, this["node"] ?? "").Serve(session, operation, order, sink);
        }
        else
        {
            throw new ApiException(ApiCodes.NotFound, Message.Of(
                "api-worker-operation-unknown", $"there is no operation '{order.Operation:id}'"));
        }
    }

    private static Handling Answering<T>(Func<OrderHandler, T> read) =>
        new(typeof(T), handler => handler.Answer(read(handler)));

    private T Body<T>() => ContractJson.Read<T>(order.Body ?? "");

    private LogSearch SearchOfLogs() => new(this["search"] ?? "", TimeOf("from"), TimeOf("to"), this["severity"]);

    private long? TimeOf(string argument) => this[argument] is { } moment ? RecordedPast.TimeOf(session, moment) : null;

    private void Answer<T>(T value) => sink.SendResult(value);

    private void WatchEvents() => new StateWatch(session, process, sink).RunAsync().GetAwaiter().GetResult();

    private void RunTask()
    {
        var run = new ChangeRun(session, order.Change!);
        run.Run(process, task => sink.SendTask(task, run.OnlyReads));
    }

    private ChangePreview Preview(ChangeRequest change) => ChangePrediction.Make(session, change);

    private ChangePreview PreviewNodeFailure() =>
        Preview(new ChangeRequest { Assumptions = [new("node-fails", Name)] });

    private ConfigurationView Configuration() => ConfigurationViews.Of(session, session.CibAt(this["at"]).Document);

    private ClusterView State() => ClusterViews.At(session, this["at"]);

    private IReadOnlyList<DatabaseView> Databases() =>
        Session.Source.IsLive ? DatabaseFacts.ReadAll(Session.Context).ConvertAll(facts => facts.View()) : [];

    private IReadOnlyList<VolumeView> Volumes() =>
        Session.Source.IsLive ? VolumeFacts.ReadAll(Session.Context).ConvertAll(facts => facts.View()) : [];

    private IReadOnlyList<DestinationView> Destinations()
    {
        session.DemandNoAcls(Message.Of("notifications-subject", "the list of notifications"));
        return new DestinationStore(session.Context).Views();
    }

    private HealthReport Health() =>
        session.Source.IsLive ? ClusterHealth.Check(session.Context) : ClusterHealth.OfFile(session.Context, file: null);

    private MemberView Node() => State().Nodes.FirstOrDefault(node => node.Name == Name)
        ?? throw new ApiException(ApiCodes.NotFound, Message.Of("api-node-not-found", $"there is no node '{Name:id}'"));

    private ResourceView Resource() => State().Resources.FirstOrDefault(resource => resource.Id == Name)
        ?? throw new ApiException(ApiCodes.NotFound, Message.Of(
            "api-resource-not-found", $"there is no resource '{Name:id}'"));

    private sealed record Handling(Type? Answer, Action<OrderHandler> Run);
}

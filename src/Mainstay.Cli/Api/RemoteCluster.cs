using Mainstay.Api;
using Mainstay.Hosts.Calls;

namespace Mainstay.Cli.Api;

/// <summary>The cluster whose API the environment names.</summary>
internal sealed class RemoteCluster : IHistorySource
{
    private const int PollMs = 500;
    private readonly ToolContext _context;
    private readonly HttpClient _http;

    /// <summary>Reads address, token and fingerprints; connects at the first request.</summary>
    public RemoteCluster(ToolContext context)
    {
        _context = context;
        var address = Variable(ApiClient.AddressVariable);
        var token = Variable("MAINSTAY_TOKEN");
        var fingerprints = context.Environment("MAINSTAY_FINGERPRINT") ?? "";
        _http = ApiClient.Connect(address, fingerprints.Split([',', ' ', '\n'], StringSplitOptions.RemoveEmptyEntries));
        Api = new ApiClient(_http, token);
    }

    /// <summary>The client of its API.</summary>
    public ApiClient Api { get; }

    /// <summary>Whether the environment names a cluster.</summary>
    public static bool IsChosen(ToolContext context) =>
        context.Environment(ApiClient.AddressVariable) is { Length: > 0 };

    /// <inheritdoc/>
    public (string? Name, IReadOnlyList<string> Nodes)? Members() =>
        Wait(Api.GetAsync<ClusterView>("/state")) is { Condition: not "unconfigured" } state
            ? (state.Name, [.. state.Nodes.Where(node => !node.IsRemote).Select(node => node.Name)])
            : null;

    /// <inheritdoc/>
    public ConfigurationExport Export(bool masksSecrets) =>
        Wait(Api.GetAsync<ConfigurationExport>("/configuration/export"));

    /// <inheritdoc/>
    public ChangePreview Preview(ChangeRequest change)
    {
        try
        {
            return Wait(Api.PreviewAsync(change));
        }
        catch (ApiException refusal) when (change.CompareSafety && refusal.Problem.Code == ApiCodes.InvalidRequest)
        {
            // A node of an earlier release refuses the member that it does not know.
            return Preview(change with { CompareSafety = false });
        }
    }

    /// <inheritdoc/>
    public TaskView Run(ChangeRequest change, Action ask)
    {
        var task = Wait(Api.RunAsync(change));
        if (task.State != TaskStates.OnTrial) return task;
        var signal = _context.Cancellation;
        ask();
        var line = Task.Factory.StartNew(
            _context.In.ReadLine, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        while (task.State == TaskStates.OnTrial)
        {
            if (line.Wait(PollMs, CancellationToken.None) || signal.IsCancellationRequested)
            {
                var isKept = line is { IsCompletedSuccessfully: true, Result: WorkOrder.Keep };
                Decide(task.Id, isKept ? "keep" : "take-back");
            }

            task = Wait(Api.GetAsync<TaskView>($"/tasks/{task.Id}", CancellationToken.None));
        }

        return Wait(Api.AwaitAsync(task, CancellationToken.None));
    }

    /// <inheritdoc/>
    public IReadOnlyList<RevisionView> Revisions(string? limit) =>
        Wait(Api.GetAsync<IReadOnlyList<RevisionView>>(ApiClient.PathOf("/revisions", ("limit", limit))));

    /// <inheritdoc/>
    public RevisionView Revision(string name) =>
        Wait(Api.GetAsync<RevisionView>($"/revisions/{ApiClient.Escape(name)}"));

    /// <inheritdoc/>
    public IncidentList Incidents(string? from, string? to) =>
        Wait(Api.GetAsync<IncidentList>(ApiClient.PathOf("/incidents", ("from", from), ("to", to))));

    /// <inheritdoc/>
    public IReadOnlyList<string> Nodes() => [.. Wait(Api.GetAsync<ClusterView>("/state")).Nodes.Select(node => node.Name)];

    /// <inheritdoc/>
    public IReadOnlyList<string> Family(string resource)
    {
        var all = Wait(Api.GetAsync<ClusterView>("/state")).Resources;
        return [.. all.Where(view => view.Id == resource).SelectMany(WithMembers)];

        IEnumerable<string> WithMembers(ResourceView top) =>
            all.Where(view => view.Parent == top.Id).SelectMany(WithMembers).Prepend(top.Id);
    }

    /// <inheritdoc/>
    public ClusterLog Log(string node, LogSearch search)
    {
        var path = ApiClient.PathOf(
            "/logs",
            ("node", node),
            ("search", search.Words),
            ("severity", search.Severity),
            ("from", Moment(search.From)),
            ("to", Moment(search.To)));
        return Wait(Api.GetAsync<ClusterLog>(path));

        static string? Moment(long? time) => time is { } known ? MomentText.Print(DateTimeOffset.FromUnixTimeMilliseconds(known)) : null;
    }

    /// <inheritdoc/>
    public void Dispose() => _http.Dispose();

    private static T Wait<T>(Task<T> request) => request.GetAwaiter().GetResult();

    private string Variable(string name)
    {
        if (_context.Environment(name) is { Length: > 0 } value) return value.Trim();
        throw CommandFailure.Of(
            "api-variable-missing", $"{name:variable} is not set; 'mainstay api --help' says what it is");
    }

    private void Decide(string id, string verdict)
    {
        try
        {
            Wait(Api.SendAsync(HttpMethod.Post, $"/tasks/{id}/{verdict}"));
        }
        catch (ApiException refusal) when (refusal.Problem.Code == "not-on-trial")
        {
            // The deadline or a failure was the quicker, and the task says which.
        }
    }
}

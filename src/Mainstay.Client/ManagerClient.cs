using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Mainstay.Client;

/// <summary>
/// Typed client of the manager's API: HTTP/1.1 and JSON over its unix socket, one connection per request. All methods throw
/// <see cref="ManagerException"/> with a typed reason; instances have no state and may be shared between threads.
/// </summary>
public sealed class ManagerClient
{
    /// <summary>Where the manager listens unless told otherwise.</summary>
    public const string DefaultSocketPath = "/run/mainstay/manager.sock";

    /// <summary>Environment variable that names another socket.</summary>
    public const string SocketVariable = "MAINSTAY_MANAGER_SOCKET";

    /// <summary>Header that names the user to act for, percent-encoded.</summary>
    public const string UserHeader = "Mainstay-User";

    private readonly UnixHttp _http;

    /// <summary>Creates a client.</summary>
    /// <param name="socketPath">Socket of the manager; see <see cref="ResolveSocketPath"/> for the usual choice.</param>
    public ManagerClient(string socketPath)
        : this(socketPath, user: null)
    {
    }

    /// <summary>Creates a client that acts for a user: it sees and may change what that user may.</summary>
    /// <param name="socketPath">Socket of the manager; see <see cref="ResolveSocketPath"/> for the usual choice.</param>
    /// <param name="user">The user; honoured for root and hacluster only. Null or empty: the caller.</param>
    public ManagerClient(string socketPath, string? user)
        : this(socketPath, user, isRemoteHost: null)
    {
    }

    /// <summary>Creates a client that may run on a remote node.</summary>
    /// <param name="socketPath">Socket of the manager; see <see cref="ResolveSocketPath"/> for the usual choice.</param>
    /// <param name="user">The user; honoured for root and hacluster only. Null or empty: the caller.</param>
    /// <param name="isRemoteHost">Is asked if nothing listens, so that the error can name the daemon that belongs on this host.</param>
    public ManagerClient(string socketPath, string? user, Func<bool>? isRemoteHost)
    {
        ArgumentException.ThrowIfNullOrEmpty(socketPath);
        var headers = string.IsNullOrEmpty(user) ? "" : $"{UserHeader}: {Uri.EscapeDataString(user)}\r\n";
        _http = new UnixHttp(socketPath, headers, isRemoteHost);
    }

    /// <summary>The socket named on the command line, else by <see cref="SocketVariable"/>, else <see cref="DefaultSocketPath"/>.</summary>
    public static string ResolveSocketPath(string? option, string? environmentValue) =>
        !string.IsNullOrEmpty(option) ? option : !string.IsNullOrEmpty(environmentValue) ? environmentValue : DefaultSocketPath;

    /// <summary>The CIB with its status section, or one section of it.</summary>
    /// <param name="scope">Section (<c>configuration</c>, <c>resources</c>, <c>status</c> ...); null for the whole document.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public Task<string> GetCibAsync(string? scope = null, CancellationToken cancellationToken = default) =>
        _http.GetTextAsync(scope is null ? "/v1/cib" : "/v1/cib?scope=" + Uri.EscapeDataString(scope), cancellationToken);

    /// <summary>
    /// The CIB without the probes that have found nothing, which are most of a large cluster's status. It tells what runs where; a plan
    /// made from it would probe again.
    /// </summary>
    public Task<string> GetBriefCibAsync(CancellationToken cancellationToken = default) =>
        _http.GetTextAsync("/v1/cib?brief", cancellationToken);

    /// <summary>
    /// The CIB with the edits that the coordinator makes before it plans. It must never be written back. A manager of release 0.4.0 or
    /// earlier answers with the plain CIB, and so does any manager to a user whom access control lists limit.
    /// </summary>
    public Task<string> GetPredictionCibAsync(CancellationToken cancellationToken = default) =>
        _http.GetTextAsync("/v1/cib?prediction", cancellationToken);

    /// <summary>
    /// The options, the defaults and the nodes, and at most one resource with its history. The answer may have more than that. It is
    /// unfit for a plan, and for a write of whole sections.
    /// </summary>
    /// <param name="resource">The id of the resource; null for none.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public Task<string> GetCibExcerptAsync(string? resource, CancellationToken cancellationToken = default) =>
        _http.GetTextAsync("/v1/cib?excerpt=" + Uri.EscapeDataString(resource ?? ""), cancellationToken);

    /// <summary>Changes the CIB. Returns when members with a quorum of votes have the change on disk.</summary>
    public Task<CibOperationResult> ApplyAsync(CibOperationRequest request, CancellationToken cancellationToken = default) =>
        PostAsync(
            "/v1/cib/operations", request, ApiJson.Default.CibOperationRequest, ApiJson.Default.CibOperationResult, cancellationToken);

    /// <summary>Run-time state: coordinator, quorum, nodes, transition.</summary>
    public Task<ManagerStatus> GetStatusAsync(CancellationToken cancellationToken = default) =>
        GetAsync("/v1/status", ApiJson.Default.ManagerStatus, cancellationToken);

    /// <summary>Waits until no transition is running or due.</summary>
    public Task<IdleResult> WaitIdleAsync(TimeSpan timeout, CancellationToken cancellationToken = default) =>
        GetAsync(
            "/v1/idle?timeout=" + timeout.TotalSeconds.ToString("0.###", CultureInfo.InvariantCulture),
            ApiJson.Default.IdleResult,
            cancellationToken);

    /// <summary>Values of node attributes, by name, then node.</summary>
    /// <param name="name">Attribute; null: all.</param>
    /// <param name="node">Node; null: all.</param>
    /// <param name="lifetime">Kind; null: transient and private.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public async Task<IReadOnlyList<AttributeValue>> GetAttributesAsync(
        string? name = null, string? node = null, AttributeLifetime? lifetime = null, CancellationToken cancellationToken = default)
    {
        var query = new List<string>();
        if (name is not null) query.Add("name=" + Uri.EscapeDataString(name));
        if (node is not null) query.Add("node=" + Uri.EscapeDataString(node));
        if (lifetime is { } kind) query.Add("lifetime=" + kind.ToString());
        var path = query.Count == 0 ? "/v1/attributes" : "/v1/attributes?" + string.Join('&', query);
        return await GetAsync(path, ApiJson.Default.IReadOnlyListAttributeValue, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Sets or deletes a node attribute. Returns when the change is part of the cluster's state on the answering node.</summary>
    public Task SetAttributeAsync(AttributeUpdate update, CancellationToken cancellationToken = default) =>
        _http.PostAsync("/v1/attributes", Serialize(update, ApiJson.Default.AttributeUpdate), cancellationToken);

    /// <summary>Lets the CIB show all transient attributes as they are now, whatever their dampening.</summary>
    public Task WriteAttributesAsync(CancellationToken cancellationToken = default) =>
        _http.PostAsync("/v1/attributes/write", [], cancellationToken);

    /// <summary>Forgets failures.</summary>
    public Task<CleanupResult> CleanupAsync(CleanupRequest request, CancellationToken cancellationToken = default) =>
        PostAsync("/v1/resources/cleanup", request, ApiJson.Default.CleanupRequest, ApiJson.Default.CleanupResult, cancellationToken);

    /// <summary>Forgets history and failures; the resources are probed again.</summary>
    public Task<CleanupResult> RefreshAsync(CleanupRequest request, CancellationToken cancellationToken = default) =>
        PostAsync("/v1/resources/refresh", request, ApiJson.Default.CleanupRequest, ApiJson.Default.CleanupResult, cancellationToken);

    /// <summary>Fences a node; returns when it has succeeded or failed (the latter as an exception).</summary>
    public Task<FencingEvent> FenceAsync(string node, FenceRequest request, CancellationToken cancellationToken = default) =>
        PostAsync(NodePath(node, "fence"), request, ApiJson.Default.FenceRequest, ApiJson.Default.FencingEvent, cancellationToken);

    /// <summary>Records that a person has verified that a node is down.</summary>
    public Task<FencingEvent> ConfirmFencedAsync(
        string node, ConfirmFencedRequest request, CancellationToken cancellationToken = default) =>
        PostAsync(
            NodePath(node, "confirm"), request, ApiJson.Default.ConfirmFencedRequest, ApiJson.Default.FencingEvent, cancellationToken);

    /// <summary>The fencing history, newest first.</summary>
    public Task<IReadOnlyList<FencingEvent>> GetFencingHistoryAsync(CancellationToken cancellationToken = default) =>
        GetAsync("/v1/fencing/history", ApiJson.Default.IReadOnlyListFencingEvent, cancellationToken);

    /// <summary>Forgets the fencing history on all nodes; what is under way stays.</summary>
    /// <param name="node">Only what was done to this node; null: everything.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public Task ForgetFencingHistoryAsync(string? node = null, CancellationToken cancellationToken = default) =>
        _http.DeleteAsync("/v1/fencing/history" + (node is null ? "" : "?node=" + Uri.EscapeDataString(node)), cancellationToken);

    /// <summary>Revisions of the configuration kept on this node, newest first.</summary>
    public Task<IReadOnlyList<CibRevision>> GetHistoryAsync(CancellationToken cancellationToken = default) =>
        GetAsync("/v1/history", ApiJson.Default.IReadOnlyListCibRevision, cancellationToken);

    /// <summary>Ends the report of a fork on all members. They keep their copies of the dropped revisions.</summary>
    public Task SettleForkAsync(string name, CancellationToken cancellationToken = default) =>
        _http.DeleteAsync("/v1/forks/" + Uri.EscapeDataString(name), cancellationToken);

    /// <summary>One kept revision as a document.</summary>
    public Task<string> GetRevisionAsync(long number, CancellationToken cancellationToken = default) =>
        _http.GetTextAsync("/v1/history/" + number.ToString(CultureInfo.InvariantCulture), cancellationToken);

    /// <summary>A CIB secret as the answering node has it; for root and hacluster only, like all that is about secrets.</summary>
    public Task<SecretValue> GetSecretAsync(string resource, string parameter, CancellationToken cancellationToken = default)
    {
        ArgumentException.ThrowIfNullOrEmpty(resource);
        ArgumentException.ThrowIfNullOrEmpty(parameter);
        var path = $"/v1/secrets/{Uri.EscapeDataString(resource)}/{Uri.EscapeDataString(parameter)}";
        return GetAsync(path, ApiJson.Default.SecretValue, cancellationToken);
    }

    /// <summary>Sets or deletes a CIB secret. Returns when all nodes that are there have it.</summary>
    public Task<SecretResult> SetSecretAsync(SecretUpdate update, CancellationToken cancellationToken = default) =>
        PostAsync("/v1/secrets", update, ApiJson.Default.SecretUpdate, ApiJson.Default.SecretResult, cancellationToken);

    /// <summary>Gives all CIB secrets of the answering node to the others, whatever those have.</summary>
    public async Task<SecretResult> SyncSecretsAsync(CancellationToken cancellationToken = default) =>
        UnixHttp.Read(
            await _http.PostAsync("/v1/secrets/sync", [], cancellationToken).ConfigureAwait(false), ApiJson.Default.SecretResult);

    /// <summary>Whether the cluster manages a resource on this node now. A manager of 0.4.0 or earlier refuses the question.</summary>
    public Task<ResourceManagement> GetManagementAsync(string resource, CancellationToken cancellationToken = default) =>
        GetAsync("/v1/management?resource=" + Uri.EscapeDataString(resource), ApiJson.Default.ResourceManagement, cancellationToken);

    /// <summary>Reads a durable record. Each change of it causes an event of the kind <c>storage</c>, with the name as subject.</summary>
    public Task<DurableRecord> GetRecordAsync(string name, CancellationToken cancellationToken = default) =>
        GetAsync("/v1/records?name=" + Uri.EscapeDataString(name), ApiJson.Default.DurableRecord, cancellationToken);

    /// <summary>Changes a durable record if it is unchanged. Returns when the present nodes have the change on disk.</summary>
    public Task SetRecordAsync(DurableRecordUpdate update, CancellationToken cancellationToken = default) =>
        _http.PostAsync("/v1/records", Serialize(update, ApiJson.Default.DurableRecordUpdate), cancellationToken);

    /// <summary>Lets the present nodes store records again. If absent nodes may have newer values, all records are dropped.</summary>
    public Task ForceRecordsAsync(CancellationToken cancellationToken = default) =>
        _http.PostAsync("/v1/records/force", [], cancellationToken);

    /// <summary>Events from now on; ends when the manager does.</summary>
    public async IAsyncEnumerable<ManagerEvent> EventsAsync([EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        await foreach (var line in _http.GetLinesAsync("/v1/events", cancellationToken).ConfigureAwait(false))
        {
            if (!line.StartsWith("data:", StringComparison.Ordinal)) continue;
            if (JsonSerializer.Deserialize(line.AsSpan(5), ApiJson.Default.ManagerEvent) is { } item) yield return item;
        }
    }

    /// <summary>Asks the node's manager to leave the cluster in order: resources move away first, then it ends.</summary>
    public Task ShutdownAsync(CancellationToken cancellationToken = default) =>
        _http.PostAsync("/v1/shutdown", "{}"u8.ToArray(), cancellationToken);

    private static string NodePath(string node, string verb)
    {
        ArgumentException.ThrowIfNullOrEmpty(node);
        return $"/v1/nodes/{Uri.EscapeDataString(node)}/{verb}";
    }

    private static byte[] Serialize<T>(T value, JsonTypeInfo<T> type) => JsonSerializer.SerializeToUtf8Bytes(value, type);

    private async Task<TResult> GetAsync<TResult>(string path, JsonTypeInfo<TResult> type, CancellationToken cancellationToken) =>
        UnixHttp.Read(await _http.GetAsync(path, cancellationToken).ConfigureAwait(false), type);

    private async Task<TResult> PostAsync<TRequest, TResult>(
        string path,
        TRequest request,
        JsonTypeInfo<TRequest> requestType,
        JsonTypeInfo<TResult> resultType,
        CancellationToken cancellationToken) =>
        UnixHttp.Read(await _http.PostAsync(path, Serialize(request, requestType), cancellationToken).ConfigureAwait(false), resultType);
}

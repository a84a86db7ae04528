namespace Mainstay.Api;

/// <summary>One operation of the API. The table routes requests, checks scopes and makes the OpenAPI document.</summary>
public sealed record ApiOperation(string Name, string Method, string Path, string? Scope, Type? Answer, string Summary)
{
    /// <summary>What all paths begin with.</summary>
    public const string Root = "/api/v1";

    /// <summary>The cookie of a browser's session.</summary>
    public const string Cookie = "__Host-mainstay";

    /// <summary>The most bytes that the body of a request may have.</summary>
    public const int BodySizeMax = 16 << 20;

    /// <summary>The same for a request that needs no signing in.</summary>
    public const int AnonymousBodySizeMax = 16 << 10;

    private const string Read = ApiScopes.Read;
    private const string Access = ApiScopes.Access;

    /// <summary>All of them. Those without a scope need no signing in.</summary>
    public static IReadOnlyList<ApiOperation> All { get; } =
    [
        new("openapi", "GET", "/openapi.json", null, null, "This document") { IsChange = false },
        new("signIn", "POST", "/session", null, typeof(SessionView), "Signs in; the secret is a bearer token on all nodes")
        {
            IsChange = true,
            Body = typeof(SignInRequest),
        },
        Own<SessionView>("session", "/session", "Who calls"),
        new("signOut", "DELETE", "/session", Read, typeof(SharedChange), "Ends the session on all nodes")
            { IsChange = true },
        Get<ClusterView>("state", "/state", "Nodes, resources, fencing and problems; answers while the cluster is down", "at"),
        new("events", "GET", "/events", Read, null,
            "Server-sent events: 'state' at once and after each change, 'event' for what happens")
            { IsChange = false, Execution = ApiExecution.Events },
        Slow<HealthReport>("health", "/health", "Inspects all hosts, and says whether the cluster would survive a failure"),
        Get<IReadOnlyList<DatabaseView>>("databases", "/databases", "The replicated databases, and whether each could fail over"),
        Get<IReadOnlyList<VolumeView>>("volumes", "/volumes", "The replicated volumes, and whether each could fail over"),
        Get<IReadOnlyList<MemberView>>("nodes", "/nodes", "All nodes", "at"),
        Get<MemberView>("node", "/nodes/{name}", "One node", "at"),
        Slow<IReadOnlyList<HostView>>("hosts", "/hosts", "The version, uptime, load and daemons of each member"),
        Get<WhyView>("whyNode", "/nodes/{name}/why", "Why a node is fenced, or runs nothing", "at"),
        Slow<ChangePreview>("whatIf", "/nodes/{name}/what-if", "The failover if the node dies, and what would not run"),
        Get<IReadOnlyList<ResourceView>>("resources", "/resources", "All resources", "at"),
        Get<ResourceView>("resource", "/resources/{name}", "One resource", "at"),
        Get<WhyView>("whyResource", "/resources/{name}/why", "Why it is where it is, or (not) on a node", "at", "node"),
        Get<ResourceActivity>("activity", "/resources/{name}/activity", "The last operations with their durations, and the fail counts"),
        Get<ConfigurationView>("configuration", "/configuration", "Resources, constraints, ACLs, alerts and all other objects", "at"),
        Get<OptionsView>("options", "/options", "Properties and defaults, with help"),
        Get<IReadOnlyList<string>>("agents", "/agents", "The resource and fence agents of the node"),
        Get<AgentView>("agent", "/agents/{name}", "An agent's parameters"),
        Get<IReadOnlyList<RuleMatch>>("ruleMatches", "/rule-matches", "The nodes for which a location rule holds now", "rule"),
        Get<NetworkView>("network", "/network", "Votes, and latency and loss of each link"),
        Slow<HistoryView>("history", "/history", "What has happened; by default in the last day", "from", "to"),
        Slow<DifferenceView>(
            "difference", "/history/difference", "What differs between two points in time; by default until now", "from", "to"),
        Slow<PlacementHistory>("placements", "/history/placements", "Where each resource ran; by default in the last day", "from", "to"),
        Slow<IReadOnlyList<RevisionView>>("revisions", "/revisions", "Who changed what, the newest first", "limit"),
        Slow<RevisionView>("revision", "/revisions/{name}", "One change of the configuration, with its difference"),
        Slow<IncidentList>("incidents", "/incidents", "The failures that this node has recorded", "from", "to", "repeats"),
        Own<IReadOnlyList<IncidentAcknowledgement>>("acknowledgements", "/incidents/acknowledgements", "The acknowledged incidents"),
        new("acknowledge", "POST", "/incidents/acknowledgements", ApiScopes.Operate, typeof(SharedChange),
            "Acknowledges an incident on all nodes")
            { IsChange = true, Body = typeof(IncidentAcknowledgement) },
        Get<IReadOnlyList<DestinationView>>("notifications", "/notifications", "Where the cluster reports failures, and what waits"),
        Slow<ClusterLog>("logs", "/logs", "The newest lines in the logs of all nodes")
            with { Scope = ApiScopes.Configure, Query = ["search", "node", "from", "to", "severity"] },
        Get<IReadOnlyList<RoutineProgress>>("routines", "/routines", "The progress of the latest rolling work or drill"),
        new("checkHosts", "POST", "/host-checks", ApiScopes.Configure, typeof(IReadOnlyList<HostCheckResult>),
            "Whether each node has what a planned service needs")
            { IsChange = false, Body = typeof(HostCheckRequest), Execution = ApiExecution.Plan },

        // These two change nothing, but the audit log has to say who has taken such a file.
        new("makeReport", "POST", "/reports", ApiScopes.Hosts, typeof(ArchiveView), "Makes the archive of 'mainstay report'")
            { IsChange = true, Query = ["from", "to"], Execution = ApiExecution.Plan },
        new("makeBackup", "POST", "/backups", ApiScopes.Hosts, typeof(ArchiveView), "Makes an encrypted backup of the cluster")
            { IsChange = true, Body = typeof(BackupRequest), Execution = ApiExecution.Plan },
        Get<IReadOnlyList<CommandView>>("commands", "/commands", "The commands that a step can name"),
        new("preview", "POST", "/previews", Read, typeof(ChangePreview), "What a change would do")
            { IsChange = false, Body = typeof(ChangeRequest), Execution = ApiExecution.Plan },
        new("start", "POST", "/tasks", Read, typeof(TaskView), "Begins a change; each step requires the scope of its command")
        {
            IsChange = true,
            Body = typeof(ChangeRequest),
            Query = ["wait"],
            Execution = ApiExecution.Task,
        },
        Own<IReadOnlyList<TaskView>>("tasks", "/tasks", "The caller's recent tasks on this node"),
        Own<TaskView>("task", "/tasks/{name}", "One task", "wait"),
        new("answer", "POST", "/tasks/{name}/answer", Read, typeof(TaskView), "Answers the question of an interactive task")
            { IsChange = true, Body = typeof(TaskAnswer), Query = ["wait"] },
        new("keep", "POST", "/tasks/{name}/keep", Read, typeof(TaskView), "Confirms a change that waits for confirmation")
            { IsChange = true },
        new("takeBack", "POST", "/tasks/{name}/take-back", Read, typeof(TaskView),
            "Rolls back a change that waits for confirmation")
            { IsChange = true },
        new("tokens", "GET", "/tokens", Access, typeof(IReadOnlyList<TokenView>), "All tokens") { IsChange = false },
        new("addToken", "POST", "/tokens", Access, typeof(SharedChange), "Creates a token")
            { IsChange = true, Body = typeof(TokenRequest) },
        new("removeToken", "DELETE", "/tokens/{name}", Access, typeof(SharedChange), "Revokes a token")
            { IsChange = true },
        new("roles", "GET", "/roles", Access, typeof(IReadOnlyList<RoleView>), "The assigned roles")
            { IsChange = false },
        new("setRole", "POST", "/roles", Access, typeof(SharedChange), "Assigns a role")
            { IsChange = true, Body = typeof(RoleView) },
        new("removeRole", "DELETE", "/roles/{name}", Access, typeof(SharedChange), "Removes a role assignment")
            { IsChange = true },
        new("openId", "GET", "/openid", Access, typeof(IReadOnlyList<OpenIdProvider>), "The OpenID Connect provider, if there is one")
            { IsChange = false },
        new("setOpenId", "POST", "/openid", Access, typeof(SharedChange), "Checks and sets the OpenID Connect provider")
            { IsChange = true, Body = typeof(OpenIdProvider) },
        new("removeOpenId", "DELETE", "/openid", Access, typeof(SharedChange), "Removes the provider, and ends its users' sessions")
            { IsChange = true },
        new("audit", "GET", "/audit", Access, typeof(IReadOnlyList<AuditEntry>),
            "The newest entries of all nodes that answer")
            { IsChange = false },
        Own<IReadOnlyList<ClusterSummary>>("clusters", "/clusters", "This cluster and the others that were added"),
        new("addCluster", "POST", "/clusters", Access, typeof(SharedChange), "Adds a cluster")
            { IsChange = true, Body = typeof(ClusterLink) },
        new("removeCluster", "DELETE", "/clusters/{name}", Access, typeof(SharedChange), "Removes a cluster from the list")
            { IsChange = true },
        Get<ConfigurationExport>("export", "/configuration/export", "The configuration as a file for 'mainstay apply'"),
        .. DefinitionOperations.All,
    ];

    /// <summary>Whether it changes anything, and so gets an entry in the audit log.</summary>
    public required bool IsChange { get; init; }

    /// <summary>Where it is carried out.</summary>
    public ApiExecution Execution { get; init; }

    /// <summary>The kind of the objects that it reads or writes; null for all other operations.</summary>
    public DefinitionKind? Kind { get; init; }

    /// <summary>The type of the request's JSON.</summary>
    public Type? Body { get; init; }

    /// <summary>The most bytes that the body of its request may have.</summary>
    public int BodyLimit => Scope is null ? AnonymousBodySizeMax : BodySizeMax;

    /// <summary>Whether its answer has the version of one object in the header <c>ETag</c>.</summary>
    public bool HasETag => Kind is not null && Path.EndsWith('}');

    /// <summary>The parameters of the query.</summary>
    public IReadOnlyList<string> Query { get; init; } = [];

    /// <summary>The HTTP status with which it refuses a request.</summary>
    public int StatusOf(string code)
    {
        // A PUT creates its object, so the missing thing is named in the body. Only a node in the path can be missing.
        var isAboutBody = code == ApiCodes.NotFound && Method == "PUT" && Kind != DefinitionKind.NodeAttribute;
        return isAboutBody ? 422 : ApiCodes.StatusOf(code);
    }

    /// <summary>Whether the segments below <see cref="Root"/> are this operation's.</summary>
    public bool Matches(IReadOnlyList<string> segments) => Path[1..].Split('/') is var own && own.Length == segments.Count
        && own.Zip(segments).All(pair => pair.First == pair.Second || pair is (['{', ..], not ""));

    /// <summary>The parameters in the path, each with the number of its segment.</summary>
    public IEnumerable<(string Name, int Segment)> PathParameters() =>
        from segment in Path[1..].Split('/').Index()
        where segment.Item.StartsWith('{')
        select (segment.Item[1..^1], segment.Index);

    private static ApiOperation Get<T>(string name, string path, string summary, params string[] query) =>
        new(name, "GET", path, Read, typeof(T), summary)
        {
            IsChange = false,
            Query = query,
            Execution = ApiExecution.Read,
        };

    private static ApiOperation Slow<T>(string name, string path, string summary, params string[] query) =>
        Get<T>(name, path, summary, query) with { Execution = ApiExecution.Plan };

    private static ApiOperation Own<T>(string name, string path, string summary, params string[] query) =>
        Get<T>(name, path, summary, query) with { Execution = ApiExecution.Agent };
}

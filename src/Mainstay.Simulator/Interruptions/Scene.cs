namespace Mainstay.Simulator.Interruptions;

/// <summary>What the cluster is doing with the service when it is interrupted.</summary>
internal enum SceneOperation
{
    /// <summary>The disabled service is enabled.</summary>
    Start,

    /// <summary>The service is disabled.</summary>
    Stop,

    /// <summary>The service stops on the source and starts on the target.</summary>
    Move,

    /// <summary>The instance on the source is demoted, and the one on the target is promoted.</summary>
    Promote,

    /// <summary>The service moves live.</summary>
    Migrate,

    /// <summary>The source loses the cluster while the service runs there, and is fenced.</summary>
    FenceCut,

    /// <summary>The service cannot be stopped on the source, which is fenced.</summary>
    FenceStuck,

    /// <summary>All histories are erased, and the probes find the services again.</summary>
    Reprobe,

    /// <summary>The manager that serves the source is killed, and a new one joins.</summary>
    Rejoin,

    /// <summary>The source stops in order, and its services move.</summary>
    Leave,
}

/// <summary>The kind of the two hosts between which the service moves.</summary>
internal enum SceneHosts
{
    /// <summary>Two of three members. The third one is the coordinator.</summary>
    Member,

    /// <summary>The only two members. The source is the coordinator.</summary>
    Pair,

    /// <summary>Two remote nodes, each with one of two members as its owner.</summary>
    Remote,

    /// <summary>Two guests, each on one of two members.</summary>
    Guest,
}

/// <summary>How the hosts are fenced.</summary>
internal enum SceneFencing
{
    Device,
    Watchdog,
}

/// <summary>The <c>resource-discovery</c> of the service on the source and the target.</summary>
internal enum SceneDiscovery
{
    Always,
    Never,
    Exclusive,
}

/// <summary>A small cluster and one operation in it.</summary>
internal sealed record Scene(SceneOperation Operation, SceneHosts Hosts, SceneFencing Fencing, SceneDiscovery Discovery)
{
    public static IEnumerable<Scene> All =>
        from operation in Enum.GetValues<SceneOperation>()
        from hosts in Enum.GetValues<SceneHosts>()
        from fencing in Enum.GetValues<SceneFencing>()
        from discovery in Enum.GetValues<SceneDiscovery>()
        select new Scene(operation, hosts, fencing, discovery);

    public int Members => Hosts == SceneHosts.Member ? 3 : 2;

    /// <summary>The host on which the service runs first.</summary>
    public string Source => Hosts switch
    {
        SceneHosts.Member => "node2",
        SceneHosts.Pair => "node1",
        SceneHosts.Remote => "remote1",
        _ => "guest1",
    };

    /// <summary>The host that the service prefers besides.</summary>
    public string Target => Hosts switch
    {
        SceneHosts.Member => "node3",
        SceneHosts.Pair => "node2",
        SceneHosts.Remote => "remote2",
        _ => "guest2",
    };

    public bool HasRemotes => Hosts is SceneHosts.Remote or SceneHosts.Guest;

    public bool IsFencing => Operation is SceneOperation.FenceCut or SceneOperation.FenceStuck;

    /// <summary>Whether the operation goes on in a maintenance. All others wait for its end.</summary>
    public bool IgnoresWindows => Operation is SceneOperation.FenceCut or SceneOperation.Leave || LosesHistory;

    /// <summary>Whether the operation erases what the cluster knows, without a reason to touch any service.</summary>
    public bool LosesHistory => Operation is SceneOperation.Reprobe or SceneOperation.Rejoin;

    /// <summary>The source, or the member that holds its connection.</summary>
    public string SourceMember => HasRemotes ? "node2" : Source;

    /// <summary>The names of all hosts.</summary>
    public IEnumerable<string> HostNames =>
        Enumerable.Range(1, Members).Select(id => $"node{id}").Union([Source, Target], StringComparer.Ordinal);

    /// <summary>The first four parts of the name of a case.</summary>
    public string[] Words => [CaseWords.Of(Operation), CaseWords.Of(Hosts), CaseWords.Of(Fencing), CaseWords.Of(Discovery)];
}

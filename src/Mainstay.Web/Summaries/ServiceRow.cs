namespace Mainstay.Web.Summaries;

/// <summary>What a node does for a service.</summary>
/// <param name="Condition">The kind of the cell, for styles and programs.</param>
/// <param name="Text">The English word for it.</param>
/// <param name="Icon">The icon.</param>
/// <param name="Tone">The class of the colour.</param>
public sealed record ServiceCell(string Condition, string Text, string Icon, string Tone);

/// <summary>One row of the overview: a service with its addresses, or another outermost resource that is in trouble.</summary>
/// <param name="Resource">The outermost resource. For a database or a volume, this is its clone.</param>
/// <param name="Verdict">Its answers. They are null for a fence device or a connection, and while the cluster is down.</param>
/// <param name="Database">The replicated database, or null.</param>
public sealed record ServiceRow(ResourceView Resource, ServiceVerdict? Verdict, DatabaseView? Database)
{
    public string Name => Verdict?.Name ?? Resource.Id;

    /// <summary>The replicated volume, or null.</summary>
    public VolumeView? Volume { get; init; }

    /// <summary>What the copies of a database or a volume can do; null for any other row.</summary>
    public Message? CopiesVerdict => Database?.Verdict ?? Volume?.Verdict;

    /// <summary>The rows. Those in trouble come first, then those with a primary.</summary>
    public static List<ServiceRow> AllOf(ClusterView state)
    {
        var tree = new ResourceTree(state.Resources);
        if (state.Health is not { } health) return [.. tree.Services.Select(resource => new ServiceRow(resource, null, null))];
        var judged = health.Services.SelectMany(service => service.Resources).ToHashSet(StringComparer.Ordinal);
        var services =
            from verdict in health.Services
            let resource = tree.Find(verdict.Resources[0])
            where resource is not null
            select new ServiceRow(resource, verdict, health.Databases?.FirstOrDefault(database => database.Name == verdict.Name))
            {
                Volume = health.Volumes?.FirstOrDefault(volume => volume.Name == verdict.Name),
            };
        var others = tree.Services.Where(resource => !judged.Contains(resource.Id) && resource.State is not ("started" or "disabled"))
            .Select(resource => new ServiceRow(resource, null, null));
        return [.. services.Concat(others).OrderBy(row => row.Urgency)];
    }

    /// <summary>The cell of a node; null if the service is not there.</summary>
    public ServiceCell? CellOf(string node)
    {
        bool IsIn(IReadOnlyList<string> nodes) => nodes.Contains(node, StringComparer.Ordinal);
        if (!IsIn(Resource.Nodes)) return null;
        if (IsIn(Resource.UnknownOn)) return new("unknown", "unknown", "help", "error");
        if (IsIn(Resource.FailedOn)) return new("failed", "failed", "error", "error");
        var isCandidate = Database?.Copies.FirstOrDefault(copy => copy.Node == node)?.IsCandidate
            ?? Volume?.Copies.FirstOrDefault(copy => copy.Node == node)?.IsCandidate;
        return Resource switch
        {
            { State: "pending", Nodes.Count: 1 } => new("pending", "pending", "schedule", "info"),
            { State: "partial", Kind: "group" } => new("partial", "partial", "warning", "warning"),
            _ when Verdict?.Runs.Facts.Any(ClusterVerdicts.IsGap) == true => new("unwatched", "not watched", "visibility_off", "info"),
            _ when IsIn(Resource.Promoted) => new("promoted", Volume is null ? "primary" : "mounted", "star", ToneOfServer),
            _ when isCandidate == false => new("lagging", "not in sync", "warning", "warning"),
            { Kind: "promotable" } => new("running", "standby copy", "check", ToneOfStandby),
            _ when Verdict is { Runs.Answer: VerdictAnswer.Yes } && Resource.Kind == "clone" && !IsIn(Verdict.Nodes) =>
                new("unwatched", "not watched", "visibility_off", "info"),
            _ => new("running", "running", "check", ToneOfServer),
        };
    }

    private string ToneOfServer => Verdict?.Runs.Answer == VerdictAnswer.Yes ? "good" : "info";

    // No fact of the service's answer is about its standbys, unless a database or a volume reports on them.
    private string ToneOfStandby => Database is { LosesNoCommit: true } || Volume is { CanFailOver: true } ? "good" : "info";

    private int Urgency => Verdict switch
    {
        null => 3,
        { IsSwitchedOff: true } => 6,
        { Runs.Answer: VerdictAnswer.No } or { Blockers.Count: > 0 } => 0,
        { Runs.Answer: VerdictAnswer.Unknown } => 1,
        { Survives.Answer: VerdictAnswer.No } => 2,
        _ => Resource.Kind == "promotable" ? 4 : 5,
    };
}

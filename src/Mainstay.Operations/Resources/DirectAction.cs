namespace Mainstay.Operations.Resources;

/// <summary>An action of an agent that runs on this host without the cluster.</summary>
public sealed record DirectAction
{
    private DirectAction(string name, string task)
    {
        Name = name;
        Task = task;
    }

    /// <summary>The action that asks an agent whether its parameters are valid.</summary>
    public static DirectAction Validate => new("validate", "validate-all");

    /// <summary>The name that messages use for the action, such as <c>force-check</c>.</summary>
    public string Name { get; }

    /// <summary>The agent's name for the action, such as <c>monitor</c>.</summary>
    public string Task { get; }

    /// <summary>Parameters that take the place of the configured ones.</summary>
    public IReadOnlyDictionary<string, string> Overrides { get; init; } =
        new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>The value of <c>OCF_CHECK_LEVEL</c>. It is empty if the caller names none.</summary>
    public string CheckLevel { get; init; } = "";

    /// <summary>The time limit. 0 means that of the resource's operation.</summary>
    public int TimeoutMs { get; init; }

    /// <summary>Whether the action may disturb an instance of a clone that the cluster runs on this host.</summary>
    public bool IsForced { get; init; }

    /// <summary>Whether the caller moves a service in maintenance by hand. The status then still shows it where it ran before.</summary>
    public bool MayMoveInMaintenance { get; init; }

    /// <summary>The action that starts, stops, promotes, demotes, reloads or checks a resource; null for other verbs.</summary>
    public static DirectAction? Find(string verb) => verb switch
    {
        "check" or "monitor" => new DirectAction("force-check", "monitor"),
        "start" or "stop" or "promote" or "demote" or "reload" => new DirectAction("force-" + verb, verb),
        _ => null,
    };
}

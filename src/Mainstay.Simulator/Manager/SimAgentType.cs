namespace Mainstay.Simulator.Manager;

/// <summary>What a simulated agent announces in its meta-data. It refuses every other action.</summary>
/// <param name="Name">The type of a primitive that uses the agent.</param>
/// <param name="ReloadAction">Its name for a reload; null where it cannot reload.</param>
internal sealed record SimAgentType(string Name, string? ReloadAction)
{
    /// <summary>The exit code for an action that the agent does not know.</summary>
    public const int Unimplemented = 3;

    /// <summary>A parameter whose change the agent takes up with a reload.</summary>
    public const string ReloadableParameter = "soft";

    /// <summary>A parameter whose change needs a restart.</summary>
    public const string FixedParameter = "hard";

    /// <summary>An agent of OCF 1.1.</summary>
    public static SimAgentType Current { get; } = new("Service", "reload-agent");

    /// <summary>An agent of OCF 1.0, as those of nginx and DRBD are.</summary>
    public static SimAgentType Legacy { get; } = new("LegacyService", "reload");

    private static SimAgentType WithoutReload { get; } = new("", null);

    /// <summary>The parameters whose change needs a restart; null where the agent cannot reload.</summary>
    public IReadOnlyList<string>? RestartParameters => ReloadAction is null ? null : [FixedParameter];

    /// <summary>The agent of a primitive's type. Fence devices and all unknown types have no reload.</summary>
    public static SimAgentType Of(string type)
    {
        if (type == Current.Name) return Current;
        return type == Legacy.Name ? Legacy : WithoutReload;
    }

    /// <summary>The agent of a generated cluster's resource: about half of the names give each kind.</summary>
    public static SimAgentType For(string resource) => resource.Sum(letter => letter) % 2 == 0 ? Legacy : Current;

    /// <summary>Whether the agent's meta-data list the action.</summary>
    public bool Announces(string action) =>
        action is "start" or "stop" or "monitor" or "promote" or "demote" or "notify" or "migrate_to" or "migrate_from" or "meta-data"
        || action == ReloadAction;
}

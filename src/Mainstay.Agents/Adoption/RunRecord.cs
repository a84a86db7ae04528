using System.Text.Json.Serialization;
using Mainstay.Agents.Queueing;

namespace Mainstay.Agents.Adoption;

/// <summary>The data that the next manager needs to adopt a running agent.</summary>
internal sealed record RunRecord
{
    /// <summary>The boot id (<c>/proc/sys/kernel/random/boot_id</c>). Records of other boots are discarded.</summary>
    public required string Boot { get; init; }

    /// <summary>The run's id, as it appears in the environment of the agent and its descendants.</summary>
    public required string Run { get; init; }

    /// <summary>The agent's program and its argument: the end of its command line.</summary>
    public required string[] Command { get; init; }

    public required string ResourceId { get; init; }

    /// <summary><c>class[:provider]:type</c>.</summary>
    public required string Agent { get; init; }

    public required string Name { get; init; }

    public int CallId { get; init; }

    public int IntervalMs { get; init; }

    public int TimeoutMs { get; init; }

    public bool OnFailBlock { get; init; }

    public string Tag { get; init; } = string.Empty;

    /// <summary>The agent's parameters. Secrets appear only as references.</summary>
    public required Dictionary<string, string> Parameters { get; init; }

    /// <summary>When it began, on the monotonic clock, which all processes of a boot share.</summary>
    public required TimeSpan StartedElapsed { get; init; }

    /// <summary>When it began, seconds since 1970.</summary>
    public required long StartedUnixSeconds { get; init; }

    /// <summary>The action as it was submitted.</summary>
    [JsonIgnore]
    public ResourceAction Action => new()
    {
        CallId = CallId,
        ResourceId = ResourceId,
        Agent = AgentId.TryParse(Agent, out var agent) ? agent : new AgentId(AgentStandard.Unknown, string.Empty, Agent),
        Name = Name,
        IntervalMs = IntervalMs,
        TimeoutMs = TimeoutMs,
        OnFailBlock = OnFailBlock,
        Tag = Tag,
        Parameters = Parameters,
    };

    [JsonIgnore]
    public Moment StartedAt => new(StartedElapsed, StartedUnixSeconds);

    /// <summary>Describes a run about to begin.</summary>
    public static RunRecord Of(BeginRun begin, string run, string[] command, string boot) => new()
    {
        Boot = boot,
        Run = run,
        Command = command,
        ResourceId = begin.Action.ResourceId,
        Agent = begin.Action.Agent.ToString(),
        Name = begin.Action.Name,
        CallId = begin.Action.CallId,
        IntervalMs = begin.Action.IntervalMs,
        TimeoutMs = begin.Action.TimeoutMs,
        OnFailBlock = begin.Action.OnFailBlock,
        Tag = begin.Action.Tag,
        Parameters = begin.Parameters.ToDictionary(StringComparer.Ordinal),
        StartedElapsed = begin.StartedAt.Elapsed,
        StartedUnixSeconds = begin.StartedAt.UnixSeconds,
    };
}

/// <summary>JSON of a run's file.</summary>
[JsonSerializable(typeof(RunRecord))]
internal sealed partial class RunRecordJson : JsonSerializerContext;

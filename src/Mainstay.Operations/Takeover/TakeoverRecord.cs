using System.Text.Json;

namespace Mainstay.Operations.Takeover;

/// <summary>The progress of a takeover, and all that it carries over. Every node has a copy.</summary>
/// <param name="Format">The version of the stored form.</param>
/// <param name="Target">The stack that runs at the end.</param>
/// <param name="Step">The first step that is not finished.</param>
/// <param name="Nodes">The nodes, and how their daemons were started before.</param>
public sealed record TakeoverRecord(
    int Format, ClusterStack Target, TakeoverStep Step, IReadOnlyList<NodeStartup> Nodes)
{
    /// <summary>The format that all releases read.</summary>
    public const int CurrentFormat = 1;

    /// <summary>The format of a takeover with Corosync 2. It keeps off the releases that would not exchange corosync.conf.</summary>
    public const int ConversionFormat = 2;

    /// <summary>How the ring daemons are changed.</summary>
    public RingSwitch RingSwitch { get; init; }

    /// <summary>Whether the nodes get running node agents, and are introduced to each other, once they have Mainstay.</summary>
    public bool IntroducesNodes { get; init; }

    /// <summary>Counts the writes. If the nodes' copies differ, the highest number holds.</summary>
    public long Sequence { get; init; }

    /// <summary>The value of <c>maintenance-mode</c> before the takeover; null if it was not set.</summary>
    public string? MaintenanceMode { get; init; }

    /// <summary>The CIB from the time when all old managers ran. It has attributes, tickets and places.</summary>
    public string? Snapshot { get; init; }

    /// <summary>A later CIB, if the configuration has changed since the snapshot.</summary>
    public string? LaterCib { get; init; }

    /// <summary>The epoch of the saved CIB. Null once its managers are gone, because new ones count anew.</summary>
    public long? SavedEpoch { get; init; }

    /// <summary>The dead nodes that the takeover has gone on without.</summary>
    public IReadOnlyList<string> LeftOut { get; init => field = value ?? []; } = [];

    /// <summary>The step at which the change to the other stack was given up; null unless this is the return from it.</summary>
    public TakeoverStep? ReversedAt { get; init; }

    /// <summary>The stack that the target replaces.</summary>
    internal ClusterStack Replaced => Target == ClusterStack.Mainstay ? ClusterStack.Pacemaker : ClusterStack.Mainstay;

    /// <summary>Reads the copy of a node.</summary>
    public static TakeoverRecord Parse(string json, string node)
    {
        try
        {
            var record = JsonSerializer.Deserialize(json, TakeoverJson.Default.TakeoverRecord);
            return record is { Format: CurrentFormat or ConversionFormat } && Enum.IsDefined(record.Step) ? record : throw Unreadable(node);
        }
        catch (JsonException)
        {
            throw Unreadable(node);
        }
    }

    /// <summary>The stored form.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, TakeoverJson.Default.TakeoverRecord);

    private static CommandFailure Unreadable(string node) => CommandFailure.Of(
        "takeover-record-unreadable",
        $"{TakeoverFiles.Record:file} on {node:node} is damaged or comes from a later release: "
        + $"use that release, or copy the file from another node");
}

using System.Text.Json.Serialization;

namespace Mainstay.Operations.Records;

/// <summary>The plan and the progress of work that goes from node to node. It is stored as JSON.</summary>
public sealed record RoutineRecord
{
    /// <summary>The format that this release writes and reads.</summary>
    public const int PresentFormat = 1;

    /// <summary>The format of the record.</summary>
    public int Format { get; set; } = PresentFormat;

    /// <summary>Tells the routine from all others.</summary>
    public Guid Id { get; set; }

    /// <summary>What it does.</summary>
    public required RoutineKind Kind { get; set; }

    /// <summary>How it stands.</summary>
    public RoutineState State { get; set; }

    /// <summary>When it began, in seconds since 1970.</summary>
    public long Began { get; set; }

    /// <summary>The nodes, in their order.</summary>
    public IReadOnlyList<string> Nodes { get; set; } = [];

    /// <summary>How many of them are done.</summary>
    public int Done { get; set; }

    /// <summary>The step that is under way or comes next.</summary>
    public RoutineStep Step { get; set; }

    /// <summary>How long one wait may take.</summary>
    public required long LimitSeconds { get; set; }

    /// <summary>Whether services move back after each node.</summary>
    public bool ReturnsServices { get; set; }

    /// <summary>The only process that may take steps.</summary>
    public RoutineDriver? Driver { get; set; }

    /// <summary>Whether an administrator has asked the driver to end.</summary>
    public bool IsAborting { get; set; }

    /// <summary>Whether the routine has put the present node into standby, and so has to end that.</summary>
    public bool OwnsStandby { get; set; }

    /// <summary>The identity of the present node's boot before its reboot.</summary>
    public string? Boot { get; set; }

    /// <summary>The nodes that were online before the present node's turn.</summary>
    public IReadOnlyList<string> Members { get; set; } = [];

    /// <summary>Where the services ran before the present node's turn.</summary>
    public IReadOnlyList<ServicePlace> Places { get; set; } = [];

    /// <summary>The keys of the surprises that do not stop it.</summary>
    public IReadOnlyList<string> Accepted { get; set; } = [];

    /// <summary>The keys of the surprises that have stopped it. A forced resumption accepts just these.</summary>
    public IReadOnlyList<string> Pending { get; set; } = [];

    /// <summary>Why it has stopped.</summary>
    public string? Problem { get; set; }

    /// <summary>The service of a failover drill.</summary>
    public string? Service { get; set; }

    /// <summary>The address and TCP port that a failover drill probes.</summary>
    public string? Probe { get; set; }

    /// <summary>What a drill has measured.</summary>
    public IReadOnlyList<DrillResult> Results { get; set; } = [];

    /// <summary>The job that is to continue after a handover. That job follows no other record.</summary>
    public Guid? Handover { get; set; }

    /// <summary>Whether the work is unfinished, and this host cannot confirm that root has written this.</summary>
    [JsonIgnore]
    public bool IsDoubtful => IsOpen && Key is null;

    /// <summary>
    /// The key that seals the record. A stored record gets it only if its seal is intact, so no change of an edited
    /// record can give that record a valid seal.
    /// </summary>
    internal byte[]? Key { get; init; }

    internal string Node => Nodes[Done];

    internal bool IsOpen => State is RoutineState.Running or RoutineState.Stopped;

    internal TimeSpan Limit => TimeSpan.FromSeconds(LimitSeconds);

    /// <summary>The record as it stays after the end, without what only the steps have needed.</summary>
    internal RoutineRecord Closed(RoutineState state) =>
        this with { State = state, Driver = null, Boot = null, Members = [], Places = [], Accepted = [], Pending = [] };
}

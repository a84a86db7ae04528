namespace Mainstay.Operations.Hosts;

/// <summary>The choices that hold for all work on hosts.</summary>
public sealed record HostOptions
{
    /// <summary>Errors that can be overridden become warnings.</summary>
    public bool Force { get; init; }

    /// <summary>Running rolling work or a drill causes only a warning. Unlike <see cref="Force"/>, this overrides nothing else.</summary>
    public bool OverridesRoutine { get; init; }

    /// <summary>Hosts that do not answer are left out.</summary>
    public bool SkipOffline { get; init; }

    /// <summary>A host that is left out without a warning if it does not answer; or null.</summary>
    public string? ExpectedOffline { get; init; }

    /// <summary>Each call to another host is reported.</summary>
    public bool ReportsCalls { get; init; }

    /// <summary>How long a call may take, instead of the call's own limit.</summary>
    public TimeSpan? RequestTimeout { get; init; }

    /// <summary>What a host tells other administrators while this operation has claimed it.</summary>
    public string Purpose { get; init; } = "";

    /// <summary>A corosync.conf to change instead of the cluster's.</summary>
    public string? RingFile { get; init; }

    /// <summary>The caller works on a CIB file and does not expect any host to be contacted.</summary>
    public bool WorksOnCibFile { get; init; }
}

using System.ComponentModel;
using System.Text.Json.Serialization;

namespace Mainstay.Api;

/// <summary>Whether a node could run a resource.</summary>
[JsonConverter(typeof(KebabCaseEnumConverter<ReadinessState>))]
public enum ReadinessState
{
    /// <summary>The node was not checked, or a check could not run.</summary>
    Unknown,

    /// <summary>The checks have found nothing that would keep the resource from starting there.</summary>
    Ready,

    /// <summary>A start there would fail. A finding with the same resource and node has the reason.</summary>
    NotReady,
}

/// <summary>The readiness of a node for a primitive that it may have to run.</summary>
public sealed record ReadinessView(
    [property: Description("The id of the primitive in the configuration.")] string Resource,
    [property: Description("The name of the node.")] string Node,
    [property: Description("Whether the resource could start there.")] ReadinessState State)
{
    /// <summary>Whether the resource runs there now.</summary>
    [Description("Whether the resource runs there now.")]
    public bool IsRunning { get; init; }

    /// <summary>When the resource last ran there, in milliseconds since 1970. It is null without a record.</summary>
    [Description("When the resource last ran there, in milliseconds since 1970. It is absent without a record.")]
    public long? LastRanAt { get; init; }
}

/// <summary>An administrator's decision to live with a finding for some time.</summary>
public sealed record FindingAcceptance(
    [property: Description("The administrator's reason.")] string Reason,
    [property: Description("When the acceptance ends, in milliseconds since 1970.")] long Until);

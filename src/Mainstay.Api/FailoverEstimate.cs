using System.ComponentModel;
using System.Text.Json.Serialization;
using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>The steps between the failure of a host and the start of its services elsewhere.</summary>
[JsonConverter(typeof(KebabCaseEnumConverter<FailoverStep>))]
public enum FailoverStep
{
    /// <summary>The others wait until the host has been silent for the tolerated pause.</summary>
    Detection,

    /// <summary>The arbiter gives up the lost node, and then gives its vote.</summary>
    QuorumDevice,

    /// <summary>The others form a new ring and make a plan.</summary>
    Agreement,

    /// <summary>The wait that keeps two nodes from fencing each other.</summary>
    FencingDelay,

    /// <summary>The fence device works, or the others wait for the lost node's watchdog.</summary>
    Fencing,
}

/// <summary>One step of a failover.</summary>
/// <param name="Step">The step.</param>
/// <param name="DurationMs">Its longest time in milliseconds; null if it is unknown.</param>
/// <param name="Description">What happens, and where the time is known from.</param>
public sealed record FailoverPart(FailoverStep Step, long? DurationMs, Message Description);

/// <summary>The time from the failure of a host until the cluster begins to start its services on another.</summary>
/// <param name="Parts">The steps, for the node whose failover takes longest.</param>
/// <param name="ToleratedPauseMs">A host that stands still for less than this stays a member.</param>
/// <param name="IsMeasured">Whether the time of fencing is known. Otherwise a failover may take longer than the parts say.</param>
/// <param name="GoalMs">The goal that the administrator has set, or null.</param>
public sealed record FailoverEstimate(IReadOnlyList<FailoverPart> Parts, long ToleratedPauseMs, bool IsMeasured, long? GoalMs)
{
    /// <summary>The sum of the known parts.</summary>
    [Description("The sum of the known parts, in milliseconds. The start of the services is not included.")]
    public long TotalMs => Parts.Sum(part => part.DurationMs ?? 0);
}

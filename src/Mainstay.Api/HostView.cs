using System.ComponentModel;
using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>The host of a member.</summary>
public sealed record HostView(
    [property: Description("The name of the node.")] string Node,
    [property: Description("What the host says of itself. It is null without an answer.")] HostVitals? Vitals,
    [property: Description("Why the host has not answered.")] Message? Problem);

/// <summary>The present figures of a host.</summary>
public sealed record HostVitals(
    [property: Description("The version of Mainstay.")] string Version,
    [property: Description("The time since the host has booted, in milliseconds.")] long UptimeMs,
    [property: Description("The load average of the last minute. It is null if it is unknown.")] double? Load,
    [property: Description("The number of processors.")] int Processors,
    [property: Description("The daemons that a member of this cluster needs.")] IReadOnlyList<DaemonView> Daemons);

/// <summary>A daemon on a host.</summary>
public sealed record DaemonView(
    [property: Description("The name of the daemon.")] string Name,
    [property: Description("Whether the daemon runs.")] bool IsRunning);

using System.Text.Json.Nodes;

namespace Mainstay.Operations;

/// <summary>What a host has told of itself.</summary>
/// <param name="Name">The host.</param>
/// <param name="Check">Its answer to <c>check_host</c>.</param>
/// <param name="Facts">What only Mainstay's agent tells; null from a pcsd.</param>
/// <param name="Conf">Its corosync.conf without comments and layout, or null.</param>
/// <param name="Skew">Seconds by which its clock differs from ours at least.</param>
public sealed record HostReport(string Name, JsonNode? Check, JsonNode? Facts, string? Conf, long Skew)
{
    /// <summary>Whether any daemon of a cluster runs there.</summary>
    public bool IsRunning =>
        Array.Exists(["corosync", "pacemaker", "pacemaker_remote"], name => Check.IsTrueAt("services", name, "running"));

    /// <summary>Whether it belongs to no cluster.</summary>
    public bool IsFree => !IsRunning && !Check.IsTrueAt("cluster_configuration_exists");

    /// <summary>Whether it has ever run in a cluster, as far as can be known.</summary>
    public bool HasState => IsRunning || (Facts is null ? !IsFree : Facts.IsTrueAt("has_cib"));

    /// <summary>Its cluster stack with the version.</summary>
    public string Version => Facts is null
        ? string.Join(
            ", ", Array.ConvertAll(["pacemaker", "corosync", "pcsd"], name => $"{name} {Check.TextAt("services", name, "version")}"))
        : "Mainstay " + Facts.TextAt("version");
}

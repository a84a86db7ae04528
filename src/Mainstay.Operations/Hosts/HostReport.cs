using System.Text.Json.Nodes;
using Mainstay.Hosts.Calls;

namespace Mainstay.Operations.Hosts;

/// <summary>What a host has told of itself.</summary>
/// <param name="Name">The host.</param>
/// <param name="Check">Its answer to <c>check_host</c>.</param>
/// <param name="Facts">What only Mainstay's agent tells; null from a pcsd.</param>
/// <param name="Conf">Its corosync.conf without comments and layout, or null.</param>
/// <param name="Skew">Seconds by which its clock differs from ours at least.</param>
public sealed record HostReport(string Name, JsonNode? Check, HostDescription? Facts, string? Conf, long Skew)
{
    /// <summary>Whether the host runs Mainstay's node agent instead of pcsd.</summary>
    public bool RunsMainstay => Facts is not null;

    /// <summary>Whether any daemon of a cluster runs there.</summary>
    public bool IsRunning => Runs("corosync") || Runs("pacemaker") || Runs("pacemaker_remote");

    /// <summary>Whether the host belongs to no cluster.</summary>
    public bool IsFree => !IsRunning && !Check.IsTrueAt("cluster_configuration_exists");

    /// <summary>Whether the host has ever run in a cluster, as far as can be known.</summary>
    public bool HasState => IsRunning || (Facts?.HasCib ?? !IsFree);

    /// <summary>The host's cluster stack with its version.</summary>
    public string Version => RunsMainstay
        ? "Mainstay " + Facts?.Version
        : $"{VersionOf("pacemaker")}, {VersionOf("corosync")}, {VersionOf("pcsd")}";

    /// <summary>What is wrong with the certificate of its node agent, or null.</summary>
    public Message? CertificateProblem => Facts?.Certificate is { } text ? Message.Verbatim(text) : null;

    /// <summary>Whether a service runs there, by the name that pcsd has for it.</summary>
    public bool Runs(string service) => Check.IsTrueAt("services", service, "running");

    private string VersionOf(string service) => $"{service} {Check.TextAt("services", service, "version")}";
}

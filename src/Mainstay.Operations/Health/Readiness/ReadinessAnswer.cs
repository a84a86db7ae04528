namespace Mainstay.Operations.Health.Readiness;

/// <summary>What a host has found. Only the comparison with the other hosts turns this into issues.</summary>
/// <param name="Services">The answers by the id of the primitive.</param>
/// <param name="Host">What concerns no single service: the boot and the alerts.</param>
/// <param name="Listeners">The listening sockets; null if they could not be read.</param>
/// <param name="Firewall">The rules for incoming packets; null if they could not be read.</param>
public sealed record ReadinessAnswer(
    IReadOnlyDictionary<string, ServiceAnswer> Services,
    IReadOnlyList<HostObservation> Host,
    IReadOnlyList<ListeningSocket>? Listeners,
    FirewallRules? Firewall);

/// <summary>What a host has found for one primitive.</summary>
/// <param name="Observations">One entry for each thing that the service names.</param>
/// <param name="Ports">The ports that the configuration of a well-known server names.</param>
public sealed record ServiceAnswer(IReadOnlyList<HostObservation> Observations, IReadOnlyList<ServicePort> Ports)
{
    /// <summary>Whether the service's systemd unit would show a crash. It is null for other agents, and from an earlier release.</summary>
    public bool? ShowsCrash { get; init; }

    /// <summary>What the unit hides from its monitor. Only a node that runs it tells that.</summary>
    public Probes.UnitInsight? Insight { get; init; }
}

/// <summary>A port of a service. The address is null for all addresses.</summary>
public sealed record ServicePort(string Protocol, string? Address, int Number)
{
    /// <summary>Whether only one of two sockets could be bound.</summary>
    public bool Overlaps(ServicePort other) =>
        HasSameNumber(other) && (Address is null || other.Address is null || Address == other.Address);

    /// <summary>Whether two ports differ at most in their addresses.</summary>
    public bool HasSameNumber(ServicePort other) => Protocol == other.Protocol && Number == other.Number;
}

/// <summary>A listening socket, with its program and the resource that has started it, if that is known.</summary>
public sealed record ListeningSocket(ServicePort Port, string Program, string? Resource);

/// <summary>What the firewall does with new incoming connections. A rule with other conditions drops nothing.</summary>
public sealed record FirewallRules(IReadOnlyList<PortRule> Rules, bool DropsByDefault)
{
    /// <summary>Whether the first rule for a port, or else the default, drops its packets.</summary>
    public bool Drops(ServicePort port) => Rules
        .FirstOrDefault(rule => rule.Protocol == port.Protocol && rule.First <= port.Number && port.Number <= rule.Last)
        ?.Drops ?? DropsByDefault;
}

/// <summary>A rule of the firewall for a range of ports.</summary>
public sealed record PortRule(string Protocol, int First, int Last, bool Drops);

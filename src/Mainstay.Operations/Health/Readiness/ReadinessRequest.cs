namespace Mainstay.Operations.Health.Readiness;

/// <summary>What one host is asked. It needs neither the CIB nor a manager, so a remote node can answer too.</summary>
/// <param name="Services">The primitives that the node may have to run.</param>
/// <param name="Provisions">What resources of the cluster would provide there.</param>
/// <param name="AlertPrograms">The programs of the alerts.</param>
/// <param name="ChecksBoot">Whether the host also finds out if it would come back from a reboot.</param>
public sealed record ReadinessRequest(
    IReadOnlyList<ServiceQuestion> Services,
    IReadOnlyList<Provision> Provisions,
    IReadOnlyList<string> AlertPrograms,
    bool ChecksBoot);

/// <summary>A primitive as it would be started on one node.</summary>
/// <param name="Resource">Its id in the configuration.</param>
/// <param name="Agent">Its agent, such as <c>systemd:nginx</c>.</param>
/// <param name="Parameters">Its parameters, without the secret ones.</param>
public sealed record ServiceQuestion(string Resource, string Agent, IReadOnlyDictionary<string, string> Parameters)
{
    /// <summary>The name of the node in the cluster. An earlier release does not send it.</summary>
    public string? Node { get; init; }

    /// <summary>Whether it runs there, or may be starting or stopping.</summary>
    public bool MayBeActive { get; init; }

    /// <summary>Whether it runs there without a failure. Such a node is the model for the others.</summary>
    public bool Works { get; init; }

    /// <summary>Whether it is meant to run on several nodes at once, without roles.</summary>
    public bool IsPlainClone { get; init; }

    /// <summary>Whether it is the connection to a guest node.</summary>
    public bool IsGuestConnection { get; init; }

    /// <summary>Whether an earlier resource may bring devices or files that no <see cref="Provision"/> names.</summary>
    public bool FollowsUnknownProvider { get; init; }

    /// <summary>Whether an earlier resource may bring an interface or a network.</summary>
    public bool FollowsNetworkProvider { get; init; }
}

/// <summary>The kinds of <see cref="Provision"/>. Hosts exchange the numbers, so a new kind goes to the end.</summary>
public enum ProvisionKind
{
    /// <summary>A mount point or a link, with all that lies below it.</summary>
    Path,

    /// <summary>An IP address.</summary>
    Address,

    /// <summary>A systemd unit.</summary>
    Unit,
}

/// <summary>Something that a node has only while a resource runs there.</summary>
public sealed record Provision(string Resource, ProvisionKind Kind, string Name);

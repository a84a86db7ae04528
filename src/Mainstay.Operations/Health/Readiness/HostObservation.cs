namespace Mainstay.Operations.Health.Readiness;

/// <summary>What an observation is about. Hosts exchange the numbers, so a new kind goes to the end.</summary>
public enum ObservationKind
{
    /// <summary>A file, a folder or a device.</summary>
    Path,

    /// <summary>A program with its libraries.</summary>
    Program,

    /// <summary>The ability to write to a file or a folder.</summary>
    Write,

    /// <summary>A user.</summary>
    User,

    /// <summary>A group of users.</summary>
    Group,

    /// <summary>A systemd unit, or one of its conditions.</summary>
    Unit,

    /// <summary>An address, an interface or a host name.</summary>
    Network,

    /// <summary>A server's own test of its configuration.</summary>
    ConfigurationTest,

    /// <summary>A key or a file system that has to be the same on all nodes.</summary>
    Identity,

    /// <summary>The host starts the service at boot.</summary>
    StartsAtBoot,

    /// <summary>The service runs on the host, although the cluster has not started it.</summary>
    Stray,

    /// <summary>The link of a replica to its primary.</summary>
    Replication,

    /// <summary>What the host needs to come back from a reboot.</summary>
    Boot,

    /// <summary>The program of an alert.</summary>
    Alert,

    /// <summary>A check that has failed, or has not ended in time.</summary>
    Unchecked,

    /// <summary>A well-known server has no test of its configuration, or that test could not run here.</summary>
    SkippedTest,

    /// <summary>Another host answers for the address of the service.</summary>
    AddressConflict,

    /// <summary>The certificate that a running server shows.</summary>
    Certificate,

    /// <summary>DRBD's module in the kernel that the next boot would start.</summary>
    NextKernel,

    /// <summary>Something that lets a volume start, but may soon make a copy fail.</summary>
    VolumeRisk,
}

/// <summary>How sure it is that a service needs a thing. A node on which the service works settles the doubt.</summary>
public enum Need
{
    /// <summary>The service may create it or do without it. A problem is only a difference.</summary>
    Optional,

    /// <summary>A problem is a defect if a working node has the same thing without a problem.</summary>
    Possible,

    /// <summary>A problem is a defect if there is a working node, and that node does not have the problem.</summary>
    Expected,

    /// <summary>A problem is a defect, also on a node on which the service still runs.</summary>
    Required,
}

/// <summary>The state of one thing on one host.</summary>
/// <param name="Kind">The kind of the thing.</param>
/// <param name="Subject">Its name, which is the same on all hosts.</param>
/// <param name="Need">How sure it is that the service needs it.</param>
/// <param name="Command">The command that shows its state.</param>
public sealed record HostObservation(ObservationKind Kind, string Subject, Need Need, string Command)
{
    /// <summary>Why it cannot be used; null if it can.</summary>
    public Message? Problem { get; init; }

    /// <summary>What should be equal on all hosts, such as an id or a digest. It is never shown.</summary>
    public string? Value { get; init; }

    /// <summary>The resource that would provide it. The host has not looked at such a thing.</summary>
    public string? Provider { get; init; }

    /// <summary>The mount point under which a path lies now.</summary>
    public string? Mount { get; init; }
}

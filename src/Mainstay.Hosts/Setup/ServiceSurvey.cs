namespace Mainstay.Hosts.Setup;

/// <summary>The parts of a service about which a host is asked. A part that the service lacks is null.</summary>
public sealed record ServiceSurveyRequest(IReadOnlyList<string> Units, string? Address, string? Device, string? Directory);

/// <summary>What a host has of a service.</summary>
/// <param name="Units">The units, in the order of the request.</param>
/// <param name="Address">The state of the address on this host.</param>
/// <param name="Disk">The file system on the device; null if the host cannot read one.</param>
/// <param name="Mount">What is mounted.</param>
public sealed record ServiceSurvey(IReadOnlyList<UnitFacts> Units, AddressUse Address, FileSystemIdentity? Disk, MountUse Mount)
{
    /// <summary>The command that removes the address from this host; null if the host lacks it, or runs an earlier release.</summary>
    public string? AddressRemoval { get; init; }

    /// <summary>Inspects this host, and changes nothing.</summary>
    public static ServiceSurvey Of(ServiceSurveyRequest request) => new(
        [.. request.Units.Select(unit => new HostUnit(unit).Describe())],
        request.Address is { } address ? AddressSurvey.Of(address) : AddressUse.Free,
        request.Device is { } device ? DiskSurvey.Identify(device) : null,
        request is { Device: { } source, Directory: { } directory } ? DiskSurvey.MountOf(source, directory) : MountUse.None)
    {
        AddressRemoval = request.Address is { } held ? AddressSurvey.RemovalOf(held) : null,
    };
}

/// <summary>A systemd unit on one host.</summary>
/// <param name="Name">The unit's own name, also if the request has named an alias.</param>
/// <param name="LoadState">systemd's word for whether it could read the unit.</param>
/// <param name="IsActive">Whether it runs, starts or stops.</param>
/// <param name="IsEnabled">Whether it is enabled at boot.</param>
/// <param name="HasDropIn">Whether it has the cluster's drop-in.</param>
/// <param name="IsOneShot">Whether it has no lasting process that systemd watches.</param>
/// <param name="RemainsAfterExit">Whether it stays active after its processes have ended.</param>
/// <param name="StartSeconds">systemd's limit for its start; null if there is none.</param>
/// <param name="StopSeconds">systemd's limit for each phase of its stop; null if there is none.</param>
/// <param name="Triggers">The active sockets, timers and paths that can start it.</param>
public sealed record UnitFacts(
    string Name,
    string LoadState,
    bool IsActive,
    bool IsEnabled,
    bool HasDropIn,
    bool IsOneShot,
    bool RemainsAfterExit,
    int? StartSeconds,
    int? StopSeconds,
    IReadOnlyList<string> Triggers)
{
    /// <summary>The units that it starts. Releases before 0.5.0 send null, and none of the other properties.</summary>
    public IReadOnlyList<HeldUnit>? Holds { get; init; }

    /// <summary>The units that pull it in.</summary>
    public IReadOnlyList<string>? WantedBy { get; init; }

    /// <summary>Whether it would stay active after a crash.</summary>
    public bool HidesCrash { get; init; }

    /// <summary>Whether it has a process now.</summary>
    public bool HasProcess { get; init; }
}

/// <summary>The type and the UUID of a file system.</summary>
public sealed record FileSystemIdentity(string Type, string? Uuid);

/// <summary>Who has an address. Hosts exchange the numbers, so a new value goes to the end.</summary>
public enum AddressUse
{
    /// <summary>This host lacks it, and nobody answers a ping.</summary>
    Free,

    /// <summary>Another machine answers a ping.</summary>
    Elsewhere,

    /// <summary>This host has it beside an earlier address of the same network.</summary>
    Additional,

    /// <summary>It is this host's own address in its network.</summary>
    Own,

    /// <summary>It is the first or the last address of an IPv4 network.</summary>
    Reserved,
}

/// <summary>How a device and its mount point are used. Hosts exchange the numbers, so a new value goes to the end.</summary>
public enum MountUse
{
    /// <summary>Neither is in use.</summary>
    None,

    /// <summary>The device is mounted on the mount point.</summary>
    Wanted,

    /// <summary>The device is mounted elsewhere, or the mount point has another device.</summary>
    Other,
}

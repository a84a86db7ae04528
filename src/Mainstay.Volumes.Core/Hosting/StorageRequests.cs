namespace Mainstay.Volumes.Core.Hosting;

/// <summary>Asks what a host has for a new copy. It loads DRBD's module, and changes nothing else.</summary>
/// <param name="Volume">The volume's name.</param>
/// <param name="FileSystem">ext4 or xfs.</param>
/// <param name="Mount">The mount point.</param>
public sealed record InspectStorage(string Volume, string FileSystem, string Mount) : VolumeHostRequest(Volume)
{
    /// <summary>The storage to look at. Without one, the host describes its volume groups and the usual folder.</summary>
    public VolumeBacking? Backing { get; init; }
}

/// <summary>Listens on the port of replication, and connects to that of the peer, which gets the same request at the same time.</summary>
public sealed record TryVolumePort(string Volume, string Address, string Peer, string PeerAddress, int Port) : VolumeHostRequest(Volume);

/// <summary>Makes the logical volume or the file of a copy, unless it exists. A device is only checked again.</summary>
/// <param name="Volume">The volume's name.</param>
/// <param name="Id">The volume's identity, with which the storage is marked.</param>
/// <param name="Node">The name of the host in the cluster.</param>
/// <param name="Backing">The storage.</param>
/// <param name="Bytes">Its size, with the meta-data.</param>
public sealed record AllocateStorage(string Volume, string Id, string Node, VolumeBacking Backing, long Bytes) : VolumeHostRequest(Volume)
{
    /// <summary>Whether existing storage with this identity is blanked. The volume must never have been handed out.</summary>
    public bool Blanks { get; init; }
}

/// <summary>The steps of the test whether two hosts see the same disk.</summary>
public enum DiskMarkStep
{
    /// <summary>Writes the mark into one block of a device that is about to be overwritten.</summary>
    Write,

    /// <summary>Fails if the device has the mark.</summary>
    Refuse,

    /// <summary>Puts zeros in place of the mark.</summary>
    Erase,
}

/// <summary>Takes one step of that test. The mark is a UUID.</summary>
public sealed record MarkDisk(string Volume, string Device, Guid Mark, DiskMarkStep Step) : VolumeHostRequest(Volume);

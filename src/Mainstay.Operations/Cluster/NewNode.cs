using Mainstay.Operations.Fencing;

namespace Mainstay.Operations.Cluster;

/// <summary>A host that is to become a node.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Addresses">One for each link; none for the address that this host knows it by.</param>
/// <param name="Hardware">Its watchdog and sbd disks, where they differ from this host's.</param>
public sealed record NewNode(string Name, IReadOnlyList<string> Addresses, SbdHardware Hardware);

using Mainstay.Cib;
using Mainstay.Client;

namespace Mainstay.Operations.History;

/// <summary>A revision on this node's disk, with the one before it.</summary>
internal sealed class StoredRevision(CibRevision file, CibVersion version)
{
    /// <summary>The entry of the node's store.</summary>
    public CibRevision File => file;

    /// <summary>The version of the configuration.</summary>
    public CibVersion Version => version;

    /// <summary>The version as the API and the commands spell it.</summary>
    public string Name => $"{version.AdminEpoch}.{version.Epoch}";

    /// <summary>The next older revision that this node has.</summary>
    public StoredRevision? Previous { get; set; }

    /// <summary>Whether exactly one change lies between <see cref="Previous"/> and this revision.</summary>
    public bool IsSingleChange => Previous?.Version == version with { Epoch = version.Epoch - 1 };
}

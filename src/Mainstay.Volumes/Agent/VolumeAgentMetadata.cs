using static Mainstay.Keeping.MetadataText;

namespace Mainstay.Volumes.Agent;

/// <summary>The meta-data of <c>ocf:mainstay:Volume</c>.</summary>
internal static class VolumeAgentMetadata
{
    public static string Text => Promotable(
        VolumeNames.Agent,
        "Replicated volume",
        """
        Mirrors a file system between two nodes with DRBD, and mounts it on the promoted node. It promotes only a copy that is
        known to be complete, and repairs the other. Create this resource with 'mainstay volume create'.
        """,
        Parameters());

    private static IEnumerable<string> Parameters()
    {
        var usual = new VolumeParameters(_ => null).ReadLayout();
        yield return Parameter("uuid", "The identity of the volume, and the UUID of its file system", Required);
        yield return Parameter("mount", "The folder on which the promoted node mounts the volume", Required);
        yield return Parameter("fstype", "The file system: ext4 or xfs", usual: usual.FileSystem);
        yield return Parameter("minor", "The number of the device /dev/drbdN", Required);
        yield return Parameter("port", "The TCP port of replication", Required);
        yield return Parameter(VolumeParameters.Secret, "The secret with which the nodes authenticate each other", Required + Reloadable);
        foreach (var (number, place) in new[] { (1, "first"), (2, "second") })
        {
            const string Kinds = "device:PATH, vg:GROUP or file:FOLDER";
            yield return Parameter($"node{number}", $"The node of the {place} copy", Required + Reloadable);
            yield return Parameter($"disk{number}", $"The storage of the {place} copy: {Kinds}", Required + Reloadable);
            yield return Parameter($"address{number}", $"The IP address for replication of the {place} copy", Required + Reloadable);
        }

        yield return Parameter("peer_timeout", "The seconds for which the other node may be silent", Reloadable, usual.PeerSeconds);
        yield return Parameter(
            "hang_timeout", "The seconds after which a primary with a silent disk is fenced", Reloadable, usual.HangSeconds);
        yield return Parameter("verify_days", "The days between two comparisons of the copies, or 0", Reloadable, usual.VerifyDays);
        yield return Parameter("resync_rate", "The most MiB/s of a resync or a comparison", Reloadable, usual.ResyncRate);
    }
}

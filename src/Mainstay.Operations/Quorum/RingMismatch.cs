namespace Mainstay.Operations.Quorum;

/// <summary>What a running ring daemon has, and what the files of its host have.</summary>
/// <param name="Ring">The daemon's report.</param>
/// <param name="Conf">corosync.conf without comments and layout.</param>
/// <param name="KeyDigest">The digest of the key file.</param>
internal sealed record RingSetup(QuorumReport Ring, string? Conf, string? KeyDigest);

/// <summary>Ring daemons run with settings that keep them from forming one ring.</summary>
/// <param name="AreFilesEqual">Whether the hosts have the same files, so that a reload is all that they lack.</param>
/// <param name="StaleKeyNodes">The nodes whose daemon is known to run with another key than their key file has.</param>
public sealed record RingMismatch(bool AreFilesEqual, IReadOnlyList<string> StaleKeyNodes)
{
    /// <summary>The command that makes all running daemons read their files.</summary>
    public const string Reload = "mainstay cluster reload corosync";

    /// <summary>Whether the daemons are known to differ.</summary>
    internal static bool Differ(IEnumerable<QuorumReport> rings) =>
        rings.Select(ring => ring.Fingerprints.Settings).OfType<long>().Distinct().Count() > 1;

    /// <summary>Returns null unless the daemons are known to differ.</summary>
    internal static RingMismatch? Find(List<RingSetup> hosts, bool usesKeyFile)
    {
        if (!Differ(hosts.Select(host => host.Ring))) return null;
        var areFilesEqual = hosts.DistinctBy(host => (host.Conf, host.KeyDigest)).Count() == 1;
        var stale = hosts.Where(host => usesKeyFile && host.Ring.Fingerprints.HasOtherKeyThan(host.KeyDigest));
        return new RingMismatch(areFilesEqual, [.. stale.Select(host => host.Ring.Node)]);
    }

    /// <summary>The command that ends the mismatch.</summary>
    public string Remedy() => AreFilesEqual ? Reload : $"mainstay cluster sync && {Reload}";

    /// <summary>The cause, as a sentence.</summary>
    public Message Describe() => this switch
    {
        { AreFilesEqual: false } => Message.Of(
            "ring-mismatch-files",
            "The nodes differ in corosync.conf or in the key of the ring. Repair that from the node that has the right files."),
        { StaleKeyNodes.Count: > 0 } => Message.Of(
            "ring-mismatch-key",
            $"The ring on {Message.Join(ListStyle.And, StaleKeyNodes):nodes} runs with another key than the key file has, "
            + $"as after an interrupted change of the key."),
        _ => Message.Of(
            "ring-mismatch-settings", "The rings run with different keys, addresses or ports, although the nodes have the same files."),
    };
}

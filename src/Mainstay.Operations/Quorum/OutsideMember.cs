using Mainstay.Hosts.Calls;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Quorum;

/// <summary>A node that is missing from this node's ring, although its node agent answers and its ring daemon runs.</summary>
/// <param name="Node">The node.</param>
/// <param name="HasQuorum">Whether its own ring has quorum, so that it may run the services.</param>
public sealed record OutsideMember(string Node, bool HasQuorum)
{
    /// <summary>A missing node is usually off, so every caller waits for this time.</summary>
    private static readonly TimeSpan s_answerLimit = TimeSpan.FromSeconds(5);

    /// <summary>How its settings keep it out. It is null if they are not known to do so.</summary>
    public RingMismatch? Mismatch { get; init; }

    /// <summary>Asks nodes that are missing from the ring. Nothing is known of one that does not answer, so it is left out.</summary>
    public static List<OutsideMember> Find(OperationContext context, IReadOnlyList<string> missing, TimeSpan? limit = null)
    {
        if (missing.Count == 0) return [];
        using var session = new HostSession(context, new HostOptions { RequestTimeout = limit ?? s_answerLimit });
        var answers = Peers.Each(missing, name => Ask(session, name));
        return [.. answers.Select(answer => answer.Value).OfType<OutsideMember>()];
    }

    private static OutsideMember? Ask(HostSession session, string name)
    {
        if (QuorumReport.Ask(session.Peers, name) is not { } ring) return null;
        var mismatch = Peers.Try(name, _ => Compare(session, name, ring)).Value;
        return new OutsideMember(name, ring.IsQuorate) { Mismatch = mismatch };
    }

    private static RingMismatch? Compare(HostSession session, string name, QuorumReport theirs)
    {
        var (peers, paths) = (session.Peers, session.Paths);
        if (QuorumReport.Ask(peers, paths.Name) is not { } own || !RingMismatch.Differ([own, theirs])) return null;
        if (paths.ReadConf() is not { } conf) return null;
        var theirConf = CorosyncConf.Parse(peers.Call(name, "get_corosync_conf"));
        var theirKey = peers.Ask(name, OwnCalls.Facts.With([])).Key;
        List<RingSetup> hosts =
        [
            new(own, conf.Print(), RingFingerprints.DigestOfKeyFile(paths)),
            new(theirs, theirConf.Print(), theirKey),
        ];
        return RingMismatch.Find(hosts, RingFingerprints.UsesKeyFile(conf, paths));
    }
}

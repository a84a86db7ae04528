using System.Security.Cryptography;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Quorum;

namespace Mainstay.Operations.Diagnosis;

/// <summary>Checks that members have this host's corosync.conf and key, and that their rings are one.</summary>
internal sealed class MemberComparison(HostSession session, Checkup checkup, CorosyncConf conf)
{
    private readonly List<string> _running =
        [.. checkup.Reports.Where(host => host.Runs("corosync")).Select(host => host.Name)];

    /// <summary>Adds what differs to the problems of the checkup.</summary>
    public void Run()
    {
        CompareFiles();
        foreach (var ring in AwaitOneRing()) CheckRing(ring);
    }

    private void CompareFiles()
    {
        var remedy = Message.Of("checkup-remedy-sync", "run 'cluster sync' on the node that has the right files");
        var key = HostFile.Read(session.Paths.RingKey);
        var keyDigest = key is null ? null : Convert.ToHexStringLower(SHA256.HashData(key));
        foreach (var host in checkup.Reports)
        {
            if (host is { IsFree: true, RunsMainstay: true })
            {
                checkup.Add(host.Name, "configuration", Message.Of(
                    "checkup-reinstalled",
                    $"it has no cluster files, as after a reinstallation: run 'cluster node rejoin {host.Name:node}'"));
                continue;
            }

            if (host.Conf != conf.Print())
            {
                checkup.Add(host.Name, "configuration", Message.Of(
                    "checkup-configuration-differs",
                    $"its corosync.conf is missing or differs from this host's: {remedy:remedy}"));
            }

            if (host.RunsMainstay && host.Facts?.Key != keyDigest)
            {
                checkup.Add(host.Name, "key", Message.Of(
                    "checkup-key-differs", $"its key differs from this host's: {remedy:remedy}"));
            }
        }
    }

    // Rings that have just started find each other within seconds. Only a split that lasts longer is a fault.
    private List<PeerAnswer<QuorumReport?>> AwaitOneRing()
    {
        List<PeerAnswer<QuorumReport?>> rings = [];
        session.Context.Waiter.Until(ClusterJoin.MergeTime(conf), () =>
        {
            rings = Peers.Each(_running, name => QuorumReport.Ask(session.Peers, name));
            var isWhole = rings.TrueForAll(ring => MissingFrom(ring.Value).Count == 0 && !LacksDeviceVote(ring.Value));
            return isWhole;
        });
        return rings;
    }

    private void CheckRing(PeerAnswer<QuorumReport?> ring)
    {
        if (ring.Value is not { } votes) return;
        if (MissingFrom(votes) is { Count: > 0 } missing)
        {
            checkup.Add(ring.Name, "firewall", Message.Of(
                "checkup-ring-apart",
                $"its ring lacks {OptionNames.Quoted(missing):nodes}, although the cluster runs there: open UDP 5405 and up; "
                + $"'corosync-cfgtool -s' there shows the links"));
        }

        if (LacksDeviceVote(votes) || HasLostArbiter(ring.Name))
        {
            checkup.Add(ring.Name, "quorum device", Message.Of(
                "checkup-device-vote-missing",
                "the vote of the quorum device is missing, so the loss of a node can stop all services: "
                + "'mainstay quorum device status' there says why"));
        }
    }

    private List<string> MissingFrom(QuorumReport? ring) =>
        ring is null ? [] : _running.FindAll(name => !ring.Votes.ContainsKey(name));

    private bool LacksDeviceVote(QuorumReport? ring) => conf.Device is not null && ring is { DeviceVotes: 0 };

    // With the algorithm lms, the vote still counts after the arbiter is lost. It ends with the next loss of a node.
    private bool HasLostArbiter(string name) => conf.Device is not null
        && checkup.Reports.Exists(host => host.Name == name && host.Facts is { ArbiterLost: true });
}

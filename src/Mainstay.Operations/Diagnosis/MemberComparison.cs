using Mainstay.Api;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Health.Rules;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Quorum;

namespace Mainstay.Operations.Diagnosis;

/// <summary>
/// Applies the health rules to all members that answer, whether they run or not, and checks that their rings are one.
/// </summary>
internal sealed class MemberComparison(HostSession session, Checkup checkup, CorosyncConf conf)
{
    /// <summary>The subject of a finding about the key of the ring.</summary>
    public const string KeySubject = "key";

    private readonly List<HealthFinding> _findings = [];
    private readonly List<string> _running =
        [.. checkup.Reports.Where(host => host.Runs("corosync")).Select(host => host.Name)];

    /// <summary>Returns the findings. Defects for which health has no rule go to the problems of the checkup.</summary>
    public List<HealthFinding> Run()
    {
        JudgeHosts();
        CompareFiles();
        var rings = AwaitOneRing();
        foreach (var ring in rings) CheckVotes(ring);
        ExplainSplit([.. rings.Where(ring => MissingFrom(ring.Value).Count > 0)]);
        return _findings;
    }

    private void JudgeHosts()
    {
        foreach (var host in checkup.Reports)
        {
            _findings.AddRange(MemberRules.OfClock(host.Name, host.Skew * 1000));
            _findings.AddRange(MemberRules.OfStorage(host.Name, host.Facts?.Disk, Checkup.TriedFolders));
            _findings.AddRange(MemberRules.OfCertificate(host.Name, host.CertificateProblem));
        }

        var own = checkup.Reports.Where(host => host.RunsMainstay);
        var versions = own.GroupBy(host => host.Facts?.Version, host => host.Name, StringComparer.Ordinal);
        _findings.AddRange(MemberRules.OfVersions([.. versions]));
    }

    private void CompareFiles()
    {
        var remedy = Message.Of("checkup-remedy-sync", "run 'cluster sync' on the node that has the right files");
        var keyDigest = RingFingerprints.DigestOfKeyFile(session.Paths);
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
                var summary = Message.Of(
                    "checkup-configuration-differs", $"its corosync.conf is missing or differs from this host's: {remedy:remedy}");
                _findings.Add(MemberRules.RingFilesDiffer(summary) with { Node = host.Name });
            }

            if (host.RunsMainstay && host.Facts?.Key != keyDigest)
            {
                var summary = Message.Of("checkup-key-differs", $"its key differs from this host's: {remedy:remedy}");
                _findings.Add(MemberRules.RingFilesDiffer(summary) with { Node = host.Name, Subject = KeySubject });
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

    private void CheckVotes(PeerAnswer<QuorumReport?> ring)
    {
        if (ring.Failure is { } failure) _findings.Add(MemberRules.RingUnknown(failure.Detail) with { Node = ring.Name });
        if (ring.Value is not { } votes) return;
        if (LacksDeviceVote(votes) || HasLostArbiter(ring.Name))
        {
            _findings.Add(MemberRules.DeviceVoteMissing([ring.Name]) with { Node = ring.Name });
        }
    }

    // The firewall is only a guess, so it gives way to a cause that is known.
    private void ExplainSplit(List<PeerAnswer<QuorumReport?>> apart)
    {
        var setups = apart.ConvertAll(ring => SetupOf(ring.Name, ring.Value!));
        var mismatch = RingMismatch.Find(setups, RingFingerprints.UsesKeyFile(conf, session.Paths));
        var hasCause = checkup.Problems.Exists(problem => problem.Layer is "name" or "address" && _running.Contains(problem.Host));
        foreach (var ring in apart)
        {
            var nodes = OptionNames.Quoted(MissingFrom(ring.Value));
            if (mismatch is not null)
            {
                checkup.Add(ring.Name, mismatch.StaleKeyNodes.Count > 0 ? "key" : "configuration", Message.Of(
                    "checkup-ring-mismatch",
                    $"its ring lacks {nodes:nodes}. {mismatch.Describe():cause} Run '{mismatch.Remedy():command}'."));
            }
            else if (hasCause)
            {
                checkup.Add(ring.Name, "link", Message.Of(
                    "checkup-ring-apart-by-address", $"its ring lacks {nodes:nodes}: correct the names and addresses first"));
            }
            else if (apart.Exists(other => other.Value!.HoldsNodesOut))
            {
                checkup.Add(ring.Name, "link", Message.Of(
                    "checkup-ring-holds-out",
                    $"its ring lacks {nodes:nodes}, because a node that has disturbed the ring is held out: see 'mainstay ring status'"));
            }
            else
            {
                checkup.Add(ring.Name, "firewall", Message.Of(
                    "checkup-ring-apart",
                    $"its ring lacks {nodes:nodes}, although the cluster runs there: open UDP 5405 and up; "
                    + $"'corosync-cfgtool -s' there shows the links"));
            }
        }
    }

    private RingSetup SetupOf(string name, QuorumReport ring)
    {
        var host = checkup.Reports.First(report => report.Name == name);
        return new RingSetup(ring, host.Conf, host.Facts?.Key);
    }

    private List<string> MissingFrom(QuorumReport? ring) =>
        ring is null ? [] : _running.FindAll(name => !ring.Votes.ContainsKey(name));

    private bool LacksDeviceVote(QuorumReport? ring) => conf.Device is not null && ring is { DeviceVotes: 0 };

    // With the algorithm lms, the vote still counts after the arbiter is lost. It ends with the next loss of a node.
    private bool HasLostArbiter(string name) => conf.Device is not null
        && checkup.Reports.Exists(host => host.Name == name && host.Facts is { ArbiterLost: true });
}

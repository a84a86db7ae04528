using Mainstay.Api;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Rules;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Quorum;

namespace Mainstay.Operations.Diagnosis;

/// <summary>Runs the checks of a set-up at any time, and checks whether the members of a cluster agree.</summary>
public sealed class ClusterDoctor(HostSession session)
{
    /// <summary>The name of the cluster in the plan for hosts that are not members.</summary>
    public const string PlanName = "doctor";

    private readonly CorosyncConf? _own = session.Paths.ReadConf();

    /// <summary>Whether this host is in a cluster, and all the names are nodes of it.</summary>
    public bool AreMembers(IEnumerable<string> names) => _own is not null && names.All(_own.NodeNames.Contains);

    /// <summary>Examines this host's cluster. Without a cluster, it examines the hosts that are known here.</summary>
    public DoctorFindings ExamineAll()
    {
        if (_own is not null) return ExamineMembers([]);

        var plan = new SetupPlan(PlanName, "knet");
        var hosts = session.Peers.Known.All().Select(host => host.Name).DefaultIfEmpty(session.Paths.Name);
        foreach (var host in hosts) plan.Nodes.Add((host, []));
        plan.FillAddresses(session);
        if (plan.Check() is { Count: > 0 } problems) throw new CommandFailure(problems);
        return ExaminePlan(plan);
    }

    /// <summary>Examines nodes for which <see cref="AreMembers"/> holds. An empty list means all nodes.</summary>
    public DoctorFindings ExamineMembers(IReadOnlyList<string> nodes)
    {
        var conf = _own ?? throw new InvalidOperationException("This host is not a member of any cluster.");
        var checkup = Checkup.OfMembers(session, conf, nodes.Count > 0 ? nodes : conf.NodeNames);
        checkup.CheckLinks();
        var ofMembers = new MemberComparison(session, checkup, conf).Run();

        var watchdogs = session.Cluster.Promises()
            .Where(watchdog => nodes.Count == 0 || nodes.Contains(watchdog.Node, StringComparer.Ordinal))
            .ToList();
        var health = new LocalHost(session.Paths).Manager.IsAnswering ? ClusterHealth.Check(session.Context) : null;

        // Health has judged the running members by the same rules, so a finding with the same code is the same defect.
        var ofCluster = (health?.Findings ?? [])
            .Where(finding => nodes.Count == 0 || finding.Node is null || nodes.Contains(finding.Node, StringComparer.Ordinal))
            .Where(finding => ConcernsHosts(finding, checkup))
            .Where(finding => !ofMembers.Exists(known => known.Code == finding.Code && (finding.Node ?? known.Node) == known.Node));
        checkup.Problems.AddRange(ofMembers.Concat(ofCluster).Select(ToProblem));
        return Conclude(checkup, watchdogs) with { Health = health };
    }

    /// <summary>Examines whether the hosts of a plan could be a cluster.</summary>
    public DoctorFindings ExaminePlan(SetupPlan plan)
    {
        var conf = plan.ToConf(uuid: null);
        var checkup = new Checkup(session, conf, conf.NodeNames);
        checkup.CheckLinks();
        var certificates = checkup.Reports.SelectMany(host => MemberRules.OfCertificate(host.Name, host.CertificateProblem));
        checkup.Problems.AddRange(certificates.Select(ToProblem));
        foreach (var host in checkup.Reports.Where(host => !host.IsFree && host.Conf != _own?.Print()))
        {
            checkup.AddLeftOver(host);
        }

        return Conclude(checkup, watchdogs: []);
    }

    private static DoctorFindings Conclude(Checkup checkup, List<NodeWatchdog> watchdogs)
    {
        var problems = checkup.Problems.Distinct().ToList();
        var sound = checkup.Reports.FindAll(host => !problems.Exists(problem => problem.Host == host.Name));
        return new DoctorFindings(sound, watchdogs, problems);
    }

    private static bool ConcernsHosts(HealthFinding finding, Checkup checkup) => finding switch
    {
        { Severity: HealthSeverity.Notice } => false,

        // The comparison of the members has looked at the split from both sides.
        { Code: PartitionRules.OutsideRing } => false,
        { Area: HealthArea.Cluster or HealthArea.Node or HealthArea.Service or HealthArea.Resilience } => false,

        // For a host that does not answer at all, the checkup has already named the cause.
        { Area: HealthArea.Inspection, Node: { } node } => checkup.Reports.Exists(host => host.Name == node),
        _ => true,
    };

    private static HostProblem ToProblem(HealthFinding finding) =>
        new(finding.Node ?? "all", LayerOf(finding), Describe(finding), IsOverridable: true) { Code = finding.Code };

    private static string LayerOf(HealthFinding finding) => finding switch
    {
        { Area: HealthArea.Configuration, Subject: MemberComparison.KeySubject } => "key",
        { Area: HealthArea.QuorumDevice } => "quorum device",
        _ => finding.Area.ToString().ToLowerInvariant(),
    };

    private static Message Describe(HealthFinding finding)
    {
        // The line begins with the host anyway, and such a problem names its own remedy.
        if (finding.Summary is { Code: "host-problem", Arguments: [_, { Message: { } problem }] }) return problem;

        var evidence = Message.Join(ListStyle.Clauses, finding.Evidence);
        var text = finding.Evidence.Count == 0
            ? finding.Summary
            : Message.Of("health-finding-with-evidence", $"{finding.Summary:summary} ({evidence:evidence})");
        var lacksRemedy = finding.Area is HealthArea.Clock or HealthArea.Disk or HealthArea.Version
            || finding.Command == RingMismatch.Reload;
        return lacksRemedy ? Message.Of("doctor-finding-with-command", $"{text:finding} Run '{finding.Command:command}'.") : text;
    }
}

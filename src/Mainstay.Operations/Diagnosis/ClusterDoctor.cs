using Mainstay.Operations.Cluster;
using Mainstay.Operations.Health;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;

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
        var checkup = CheckHosts(conf, nodes.Count > 0 ? nodes : conf.NodeNames);
        new MemberComparison(session, checkup, conf).Run();

        var watchdogs = session.Cluster.Promises()
            .Where(watchdog => nodes.Count == 0 || nodes.Contains(watchdog.Node, StringComparer.Ordinal))
            .ToList();
        var health = new LocalHost(session.Paths).Manager.IsAnswering ? ClusterHealth.Check(session.Context) : null;
        var findings = (health?.Findings ?? [])
            .Where(finding => nodes.Count == 0 || finding.Node is null || nodes.Contains(finding.Node, StringComparer.Ordinal));
        checkup.Problems.AddRange(HealthProblems.Of(findings, checkup.Problems));
        return Conclude(checkup, watchdogs) with { Health = health };
    }

    /// <summary>Examines whether the hosts of a plan could be a cluster.</summary>
    public DoctorFindings ExaminePlan(SetupPlan plan)
    {
        var conf = plan.ToConf(uuid: null);
        var checkup = CheckHosts(conf, conf.NodeNames);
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

    private Checkup CheckHosts(CorosyncConf conf, IEnumerable<string> hosts)
    {
        var checkup = new Checkup(session, conf, hosts);
        checkup.CheckLinks();
        foreach (var host in checkup.Reports)
        {
            if (host.Facts?.Certificate is not { } problem) continue;
            checkup.Add(host.Name, "certificate", Message.Verbatim(problem));
        }

        return checkup;
    }
}

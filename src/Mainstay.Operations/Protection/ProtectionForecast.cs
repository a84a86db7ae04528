using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Changes;
using Mainstay.Operations.Guided;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Health.Rules;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Protection;

/// <summary>Asks the scheduler and the nodes what would become of a planned service.</summary>
internal sealed class ProtectionForecast(HostSession session, ClusterFacts present, ProtectionPlan plan)
{
    private readonly Findings _findings = new(session);
    private readonly HashSet<string?> _members = [with(StringComparer.Ordinal), .. plan.Members.Select(member => member.Id)];
    private bool _stopsOthers = plan.Changes(UnitChange.Stop).Any() || plan.Difference?.Interrupts(plan.Home?.Name) == true;
    private bool _hasWarnings = plan.Units.Unwatched.Count > 0;

    private IEnumerable<string> AllowedNodes => plan.Wish.Nodes.Count > 0 ? plan.Wish.Nodes : plan.Hosts.Select(host => host.Name);

    /// <summary>Whether the move of the service's data stops it.</summary>
    public bool StopsForData { get; init; }

    /// <summary>The verdict for a preview, after <see cref="Check"/>.</summary>
    public Message Verdict => (_stopsOthers || StopsForData, _hasWarnings) switch
    {
        (true, _) => Message.Of("protect-verdict-stops", "caution. The plan stops something that runs now."),
        (_, true) => Message.Of("protect-verdict-warnings", "caution. Nothing would stop or move. Read the warnings."),
        _ => Message.Of("protect-verdict-ok", "ok. Nothing would stop or move."),
    };

    /// <summary>Returns further lines for the plan.</summary>
    /// <exception cref="CommandFailure">The service would not stay or start, or a node could not run it.</exception>
    public List<Message> Check(XDocument draft)
    {
        var addsDisk = plan.NewMembers.Any(member => member.Agent == ServiceGroup.DiskAgent);
        if (plan.Difference is null or { ChangesNodes: true } || addsDisk) CheckFencing();
        var found = new SimulationScenario { Results = [.. RunningMembers()] };
        var input = PlannedFuture.Upgraded(CibSource.Of(session.Context).WithStatusForPrediction(draft));
        var future = new ClusterFacts(AssumedEvents.Inject(input, present.Planning, found), present.Time);

        // A service that is down can be changed, because the change may be its repair.
        var lines = plan is { Difference: not null, Home: null } ? [] : CheckPlacement(Planner.Plan(future.Cib, future.Planning));
        CheckReadiness(future);
        var disks = plan.Difference is { ChangesNodes: false } ? plan.NewMembers : plan.Members;
        if (disks.FirstOrDefault(member => member.Agent == ServiceGroup.DiskAgent) is { } disk) RehearseProbe(disk);
        _findings.StopIfAny();
        return lines;
    }

    private IEnumerable<OperationSpec> RunningMembers()
    {
        if (plan.Home is not { } home) return [];
        var units = home.Survey.Units.Where(unit => unit.IsActive).Select(unit => ServiceGroup.IdOf(unit.Name));
        return plan.NewMembers
            .Where(member => member.Agent == ServiceGroup.AddressAgent
                || member.Agent == ServiceGroup.AnchorAgent
                || (member.Agent == ServiceGroup.DiskAgent && home.Survey.Mount == MountUse.Wanted)
                || units.Contains(member.Id, StringComparer.Ordinal))
            .Select(member => new OperationSpec(member.Id, "start", IntervalMs: 0, home.Name, Result: OcfExitCode.Success));
    }

    private void CheckFencing()
    {
        var uncovered = new FencingCoverage(present).Uncovered.FindAll(node => plan.Hosts.Any(host => host.Name == node));
        if (uncovered.Count == 0) return;
        _hasWarnings = true;
        var problem = Report.Error(
            "protect-without-fencing",
            $"the cluster cannot fence {Message.Join(ListStyle.And, uncovered):nodes}, so a failover is not safe: "
            + $"run 'mainstay fencing setup'");

        // An administrator who has switched fencing off has accepted the risk, unless a disk could now be mounted twice.
        if (!present.Means.IsEnabled && plan.Wish.Disk is null) session.Emit(problem.AsWarning());
        else _findings.Add(problem, isOverridable: plan.Wish.Disk is null && uncovered.Count < plan.Hosts.Count);
        _findings.StopIfAny();
    }

    private List<Message> CheckPlacement(Plan schedule)
    {
        var members = schedule.State.FindResource(plan.Name)!.Children;
        var places = members.Select(member => member.IsManaged ? Plan.WillRunOn(member)?.Name : null).ToList();
        var wanted = plan.Home is { } kept && plan.Difference?.Leaves(kept.Name) != true ? kept.Name : places[0];
        if (places.Exists(place => place is null || place != wanted) || !schedule.State.HasQuorum)
        {
            var nodes = Message.Join(ListStyle.Or, plan.Home is { } home && home.Name == wanted ? [home.Name] : AllowedNodes);
            throw CommandFailure.Of(
                "protect-would-not-run",
                $"the cluster would not run the service on {nodes:nodes}: look for standby, maintenance or a missing quorum in "
                + $"'mainstay status', and for constraints and defaults in 'mainstay config'");
        }

        // The plan has lines of its own for the members that a change removes.
        var own = _members.Union(plan.Difference?.Removed.Select(member => member.Id) ?? [], StringComparer.Ordinal).ToList();
        var moved = schedule.PlannedChanges.Resources
            .Where(change => !own.Contains(change.Resource) && change.Origin is not null && !change.KeepsNode)
            .Where(change => schedule.State.FindResource(change.Resource)?.AgentClass != "stonith")
            .Select(change => Message.Of("protect-plan-displaces", $"{change.Resource:resource} has to leave {change.Origin:node}."))
            .ToList();
        moved.InsertRange(0, schedule.PlannedChanges.Nodes.Select(change => Message.Of(
            "protect-plan-fences", $"Fence {change.Node:node}: {change.Cause ?? Message.Verbatim(change.Reason):reason}.")));
        _stopsOthers |= moved.Count > 0;
        if (plan.Home is { RunsUnit: true }) return moved;
        return [Message.Of("protect-plan-start", $"Start the service on {wanted:node}."), .. moved];
    }

    // If the cluster's probe of the file system failed, the cluster would stop the running service behind it.
    private void RehearseProbe(NewPrimitive disk)
    {
        var command = $"mainstay agent run {disk.Agent} monitor {ShellScript.Pairs(disk.Parameters)}";
        var results = Peers.All(plan.Hosts.Select(host => host.Name), node => session.Peers.Ask(node, OwnCalls.Run.With(command)));
        foreach (var (host, result) in plan.Hosts.Zip(results))
        {
            if (result.Code == (host.Survey.Mount == MountUse.Wanted ? OcfExitCode.Success : OcfExitCode.NotRunning)) continue;
            var reason = result.Error.Trim().Split('\n')[^1];
            _findings.Add(Report.Error(
                "protect-probe-fails", $"the cluster could not watch the file system on {host.Name:node}: {reason:reason}"));
        }
    }

    /// <summary>Whether a service has an issue with and without the change. That is no reason to refuse the change.</summary>
    private bool IsOld(ReadinessIssue issue)
    {
        if (plan.Difference is not { Present: var before } difference) return false;
        var isOldMember = before.Members.Exists(member => member.Id == issue.Resource);
        var isOldNode = before.Nodes.Count == 0 || before.Nodes.Contains(issue.Node);
        var isOfAddress = difference.ChangesAddress && (issue.Resource == before.AddressMember?.Id || issue.Subject == before.Ip);
        return isOldNode && (issue.Resource is null || isOldMember) && !isOfAddress;
    }

    private void CheckReadiness(ClusterFacts future)
    {
        var disabled = plan.Changes(UnitChange.Disable).ToHashSet();
        var issues = ReadinessSurvey.Of(session.Context, future).Run(future, hosts: []).Issues
            .Where(issue => issue.Resource is null || _members.Contains(issue.Resource))
            .Where(issue => issue.Kind is not (ReadinessIssueKind.Stray or ReadinessIssueKind.Certificate))
            .Where(issue => issue.Kind != ReadinessIssueKind.Difference || !plan.Wish.Files.LeavesToEachNode(issue.Subject ?? ""))
            .Where(issue => issue.Kind != ReadinessIssueKind.StartsAtBoot || !disabled.Contains((issue.Node, issue.Subject ?? "")))
            .ToList();
        foreach (var issue in issues)
        {
            _hasWarnings = true;
            var report = Report.Error("protect-not-ready", $"{ReadinessRules.FindingOf(issue).Summary:problem} ({issue.Command:command})");
            var isDoubt = issue is { Kind: ReadinessIssueKind.Difference } or { Kind: ReadinessIssueKind.Unknown, Resource: not null };
            if (isDoubt || IsOld(issue) || plan.Units.Unnamed.Any(unit => ServiceGroup.IdOf(unit) == issue.Resource))
            {
                session.Emit(report.AsWarning());
            }
            else
            {
                // A file system that a boot mounts a second time is destroyed.
                _findings.Add(report, isOverridable: plan.Wish.Disk is null || issue.Kind != ReadinessIssueKind.StartsAtBoot);
            }
        }

        // The copy on this node may be the idle one that the package has started.
        var named = plan.Units.Members.Except(plan.Units.Unnamed, StringComparer.Ordinal).ToList();
        var hasNamedCopy = plan.Home?.Survey.Units.Any(unit => unit.IsActive && named.Contains(unit.Name)) == true;
        var stopped = plan.Changes(UnitChange.Stop).Where(step => !hasNamedCopy || named.Contains(step.Unit))
            .Select(step => step.Node)
            .ToList();
        var differ = issues.Exists(issue => issue.Kind == ReadinessIssueKind.Difference && stopped.Contains(issue.Node));
        if (!differ || plan.Difference is not null || plan.Wish.From is not null || plan.Home!.HoldsAddressOrDisk) return;
        _findings.Add(Report.Error("protect-copies-differ", "the running copies differ: name the node that keeps the service in --from"));
    }
}

using Mainstay.Cib;
using Mainstay.Operations.Health;
using Mainstay.Operations.Local;
using Mainstay.Operations.Records;
using Mainstay.Scheduler;
using static Mainstay.Operations.Takeover.TakeoverFinding;

namespace Mainstay.Operations.Takeover;

/// <summary>Finds in a CIB what would not survive a takeover.</summary>
internal static class TakeoverCibRules
{
    /// <summary>The newest schema of Pacemaker 2.1.5, which Debian 12 has.</summary>
    private static CibSchema PacemakerSchema { get; } = new(3, 9);

    public static List<TakeoverFinding> Check(TakeoverCib cib, ClusterStack target)
    {
        List<TakeoverFinding> findings =
        [
            .. target == ClusterStack.Mainstay ? ForMainstay(cib) : ForPacemaker(cib),
            .. Properties(cib),
            .. CibVerification.Check(cib.Document.Clone(), cib.Now).Select(FindingOf),
        ];
        var isValid = PlanningInput.Prepare(cib.Document.Clone(), out var problems) is not null;
        if (!isValid)
        {
            var error = problems.First(problem => problem.Severity == CibSeverity.Error).ToReport().Message;
            findings.Add(Unknown(Message.Of(
                "takeover-cib-invalid",
                $"failures and planned actions were not checked, because the CIB is invalid. Correct it, and check "
                + $"again. The first error is: {error:reason}")));
        }
        else if (cib.Document.Status?.Element("node_state") is null)
        {
            findings.Add(Unknown(Message.Of(
                "takeover-no-status",
                "failures and planned actions were not checked, because the CIB has no status of any node: "
                + "check the whole output of 'cibadmin --query' from a running cluster")));
        }
        else
        {
            findings.AddRange(Status(cib));
            findings.AddRange(ActionsWithoutConnections(cib));
        }

        if (isValid) findings.AddRange(InterruptedServices(cib));
        findings.AddRange(RemoteDaemons(cib));
        return findings;
    }

    private static IEnumerable<TakeoverFinding> RemoteDaemons(TakeoverCib cib)
    {
        var nodes = RemoteNodeList.Read(cib.Document.Section("resources")).Nodes;
        if (nodes.Count == 0) yield break;
        yield return Note(Message.Of(
            "takeover-remote-nodes",
            $"the remote and guest nodes {Message.Join(ListStyle.And, nodes.Select(node => node.Name)):nodes} keep their daemon, "
            + $"and their services run on. Their connections are dropped in maintenance mode, and are made again when it ends. "
            + $"Their transient attributes are lost"));
    }

    // The new managers do not know what runs on a remote node until they have connected to it.
    private static IEnumerable<TakeoverFinding> ActionsWithoutConnections(TakeoverCib cib)
    {
        if (!cib.State.Nodes.Any(node => node.IsRemoteOrGuest)) yield break;
        var actions = cib.WithoutConnections().PlannedActions()
            .Except(cib.PlannedActions(), StringComparer.Ordinal)
            .Where(action => !cib.IsReconnection(action))
            .ToList();
        foreach (var node in cib.State.Nodes.Where(node => node is { IsRemoteOrGuest: true, Online: false }))
        {
            if (actions.RemoveAll(action => action.StartsWith($"stonith-{node.Name}-", StringComparison.Ordinal)) == 0) continue;
            yield return Problem(Message.Of(
                "takeover-remote-offline",
                $"the remote node {node.Name:node} is offline, so the new cluster would fence it: bring it online, or delete it"));
        }

        if (actions.Count == 0) yield break;
        var planned = Message.Of(
            "takeover-remote-unseen",
            $"before it has seen what runs on the remote and guest nodes, the cluster would run "
            + $"{Message.Join(ListStyle.And, actions):actions}, so a service could run twice: keep these services on their nodes "
            + $"with location constraints, or move them to members for the change");
        yield return CibBoolean.IsTrue(cib.MaintenanceMode) ? Note(planned) : Problem(planned);
    }

    private static TakeoverFinding FindingOf(CibProblem problem) =>
        problem.Severity == CibSeverity.Error ? Problem(problem.ToReport().Message) : Note(problem.ToReport().Message);

    private static IEnumerable<TakeoverFinding> ForMainstay(TakeoverCib cib) =>
        cib.AgentUsers.Select(ObstacleOf).OfType<Message>().Select(Problem).Concat(RetiredSettings.Find(cib));

    private static Message? ObstacleOf(EffectiveResource resource) => (resource.Class, resource.Type) switch
    {
        ("stonith", "fence_sbd" or "external/sbd") => Message.Of(
            "takeover-sbd-device",
            $"fence device '{resource.Id:id}' needs sbd, which cannot run during the change: use another device"),
        ("nagios" or "upstart", _) => Message.Of(
            "takeover-agent-class",
            $"resource '{resource.Id:id}' has the class {resource.Class:standard}, "
            + $"which Mainstay does not run: use an OCF agent or a systemd unit"),
        _ => null,
    };

    /// <summary>These work with both stacks, but they cannot run while one stack replaces the other.</summary>
    private static IEnumerable<TakeoverFinding> InterruptedServices(TakeoverCib cib)
    {
        var active = cib.Primitives.Where(resource => resource.ActiveNodes.Count > 0 || !ResourceStatus.IsDisabled(resource));
        foreach (var resource in active.DistinctBy(ResourceFamily.ConfiguredId, StringComparer.Ordinal))
        {
            var id = ResourceFamily.ConfiguredId(resource);
            if (resource.AgentType is "controld" or "o2cb" or "lvmlockd" or "clvm" or "dlm")
            {
                yield return Problem(Message.Of(
                    "takeover-needs-corosync",
                    $"resource '{id:id}' needs DLM, which would get the node fenced when the ring restarts: "
                    + $"disable the resource for the change"));
            }
            else if (resource.AgentType == "booth-site")
            {
                yield return Problem(Message.Of(
                    "takeover-booth",
                    $"resource '{id:id}' runs booth, which could not enforce its tickets during the change: "
                    + $"move the tickets to another site, and disable the resource"));
            }
        }
    }

    private static IEnumerable<TakeoverFinding> ForPacemaker(TakeoverCib cib)
    {
        foreach (var resource in cib.AgentUsers.Where(resource => resource.Provider == "mainstay"))
        {
            yield return Problem(Message.Of(
                "takeover-built-in-agent",
                $"resource '{resource.Id:id}' uses an agent that is part of Mainstay: replace the resource"));
        }

        foreach (var option in ClusterOptions.All.Where(option => option.LegacyName is not null))
        {
            var value = cib.PropertiesNamed(option.Name).FirstOrDefault()?.Value("value");
            var oldValue = cib.PropertiesNamed(option.LegacyName!).FirstOrDefault()?.Value("value") ?? option.Default;
            if (value is null || value == oldValue) continue;
            yield return Problem(Message.Of(
                "takeover-property-name",
                $"Pacemaker 2.1 would ignore the property {option.Name:name}: "
                + $"run 'crm_attribute --name {option.LegacyName:oldName} --update {value:value}'"));
        }

        if (CibSchema.Find(cib.Document.SchemaName)?.CompareTo(PacemakerSchema) > 0)
        {
            var older = cib.Document.Clone();
            older.Root.SetAttributeValue("validate-with", PacemakerSchema.Name);
            older.Root.SetAttributeValue("no-quorum-panic", value: null);
            foreach (var problem in CibValidator.Validate(older)) yield return FindingOf(problem);
        }

        yield return Note(Message.Of(
            "takeover-corosync-later", "whether Corosync accepts corosync.conf is unknown until it is installed"));
        yield return Note(Message.Of(
            "takeover-plan-later",
            "Pacemaker's plan is unknown until Pacemaker is installed; it is checked before maintenance mode ends"));
    }

    private static IEnumerable<TakeoverFinding> Properties(TakeoverCib cib)
    {
        var timeouts = cib.Properties
            .Where(pair => pair.Value("name") is "stonith-watchdog-timeout" or "fencing-watchdog-timeout");
        if (timeouts.Any(pair => !Interval.TryParse(pair.Value("value") ?? "0", out var timeout) || timeout != 0))
        {
            yield return Problem(Message.Of(
                "takeover-watchdog",
                "the cluster relies on watchdogs, which nobody feeds during the change: "
                + "switch self-fencing off, and use a fence device meanwhile"));
        }

        var settings = cib.PropertiesNamed(TakeoverCib.MaintenanceProperty).ToList();
        if (settings.Count > 1 || settings.Exists(pair => pair.Parent?.Element("rule") is not null))
        {
            yield return Problem(Message.Of(
                "takeover-maintenance-rule",
                "maintenance-mode is set twice or by a rule, so it could end by itself: keep one plain setting"));
        }

        if (CibBoolean.IsTrue(cib.MaintenanceMode))
        {
            yield return Note(Message.Of("takeover-maintenance-stays", "maintenance mode is on, and stays on"));
        }

        if (RoutineStore.Read(cib.Document.Xml) is { State: RoutineState.Running or RoutineState.Stopped })
        {
            yield return Problem(Message.Of(
                "takeover-routine", "rolling work or a drill is unfinished: see 'mainstay cluster rolling status'"));
        }

        if (cib.PropertiesNamed(ReservedRecords.ScheduleProperty).Any())
        {
            yield return Problem(Message.Of(
                "takeover-drills", "drills are scheduled: run 'mainstay drill schedule delete'"));
        }
    }

    private static IEnumerable<TakeoverFinding> Status(TakeoverCib cib)
    {
        foreach (var node in cib.State.Nodes.Where(node => !node.IsRemoteOrGuest && !cib.IsOnline(node.Name)))
        {
            yield return Problem(Message.Of(
                "takeover-node-offline", $"node {node.Name:node} is not online: start it, or remove it"));
        }

        foreach (var failure in cib.Failures)
        {
            yield return Problem(Message.Of(
                "takeover-failure", $"{failure:resource} has failed: repair it, and run 'crm_resource --cleanup'"));
        }

        var operations = cib.Document.Status!.Descendants("lrm_rsc_op");
        foreach (var operation in operations.Where(operation => operation.Value("op-status") == "-1"))
        {
            yield return Problem(Message.Of(
                "takeover-pending",
                $"the action {operation.Value("operation"):action} of {operation.Parent!.Id():resource} is pending: "
                + $"run 'crm_resource --wait'"));
        }

        var actions = cib.PlannedActions();
        if (actions.Count == 0) yield break;
        var planned = Message.Of(
            "takeover-planned",
            $"outside maintenance mode, Mainstay would run {Message.Join(ListStyle.And, actions):actions}: "
            + $"let the cluster finish its work, or keep the services in place with resource-stickiness");
        yield return CibBoolean.IsTrue(cib.MaintenanceMode) ? Note(planned) : Problem(planned);
    }
}

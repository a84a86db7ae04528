using System.Net;
using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Guided;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Predictions;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Protection;

/// <summary>
/// <c>protect</c>: gives systemd units to the cluster. The group grows at its end, and each part has to work before the next is added.
/// A running service is therefore never restarted, and a repetition goes on where the group ends.
/// </summary>
public sealed class ServiceProtection(HostSession session, ProtectionWish wish, ISetupDialogue dialogue)
{
    private const int RunningAnswerSeconds = 10;
    private const int StartingAnswerSeconds = 120;

    private readonly OperationContext _context = session.Context;

    private CibSource Store => CibSource.Of(_context);

    /// <summary>Shows the plan, and carries it out.</summary>
    public void Run()
    {
        wish.Check();
        var cluster = ClusterFacts.ReadLive(_context, isBrief: true);
        var cib = Store.Read();
        var plan = new ProtectionPlanner(session, wish, Survey(ChooseNodes(cluster)), cluster.Status?.Node).Plan(cib);
        if (Group(cib, plan).IsBeingReleased)
        {
            throw CommandFailure.Of("protect-being-released", $"finish 'mainstay unprotect {plan.Name:group}' first");
        }

        if (plan.IsDone)
        {
            session.Emit(Report.Info("protect-nothing-to-do", $"The cluster has {plan.Name:group} already. Nothing was changed."));
        }
        else
        {
            if (plan is { AddsUnits: true, Wish.Disk: { } disk }) RequireDiskUnusedElsewhere(cluster, plan, disk);
            var draft = Group(cib, plan).Extend(plan.Members, wish.Nodes);
            var warnings = draft.Check();
            var forecast = new ProtectionForecast(session, cluster, plan);
            var effects = plan.AddsUnits ? forecast.Check(draft.Cib) : [];
            warnings.ForEach(session.Emit);
            if (!dialogue.Approve([.. plan.Describe(cib), .. effects], forecast.Verdict)) return;
            Apply(plan);
        }

        var node = AwaitGroup(plan);
        session.Emit(Report.Info("protect-done", $"{plan.Name:group} runs on {node:node}, under the cluster's control."));
        if (wish.Ip is { } ip) WarnUnlessListening(plan, node, ip);
        session.Emit(Report.Info("guided-next-step", $"Next step: {$"mainstay drill failover {plan.Name}":command}"));
    }

    private static IEnumerable<bool> RunningParts(ServiceHost host) =>
        host.Survey.Units.Select(unit => unit.IsActive).Append(host.HoldsAddressOrDisk);

    private ServiceGroup Group(XDocument cib, ProtectionPlan plan) => new(_context, cib, plan.Name);

    private List<string> ChooseNodes(ClusterFacts cluster)
    {
        var members = new FencingCoverage(cluster).Nodes;
        var nodes = wish.Nodes.Count > 0 ? [.. wish.Nodes] : members;
        foreach (var node in nodes)
        {
            if (!members.Contains(node)) throw new CommandFailure(UnknownObject.Node(node, members).Reports);
            if (cluster.Members.Exists(member => member.Name == node)) continue;
            throw CommandFailure.Of(
                "protect-node-absent", $"{node:node} is not online, so it cannot be checked: start it, or name the other nodes in --nodes");
        }

        var ring = session.ReadRing().Nodes.SelectMany(node => node.Addresses).SelectMany(link => HostAddresses.Resolve(link.Address));
        if (wish.Ip is not { } ip || !ring.Intersect(HostAddresses.Resolve(ip)).Any()) return nodes;
        throw CommandFailure.Of("protect-address-of-ring", $"{ip:address} is the address of a node: choose a free address");
    }

    private List<ServiceHost> Survey(IEnumerable<string> nodes) =>
        Peers.All(nodes, node => new ServiceHost(node, session.Peers.AskThisRelease(node, OwnCalls.Service.With(wish.Question))));

    // The cluster never probes the nodes that --nodes leaves out.
    private void RequireDiskUnusedElsewhere(ClusterFacts cluster, ProtectionPlan plan, ServiceDisk disk)
    {
        var others = new FencingCoverage(cluster).Nodes.Except(plan.Hosts.Select(host => host.Name), StringComparer.Ordinal);
        var call = OwnCalls.Needs.With(new HostCheckRequest([new HostNeed(HostNeedKind.NotInFstab, disk.Directory)]));
        foreach (var host in Survey(others).Where(host => host.Survey.Disk is not null))
        {
            var isInFstab = Peers.One(host.Name, node => session.Peers.Ask(node, call))[0].IsMet != true;
            if (host.Survey.Mount == MountUse.None && !isInFstab) continue;
            throw CommandFailure.Of(
                "protect-disk-used-outside",
                $"{host.Name:node} sees {disk.Device:device}, and mounts it or {disk.Directory:path} now or at boot: end that first");
        }
    }

    private void Apply(ProtectionPlan plan)
    {
        var nodes = plan.Hosts.Select(host => host.Name).ToList();
        session.Peers.Claim(nodes);
        if (!Survey(nodes).SelectMany(RunningParts).SequenceEqual(plan.Hosts.SelectMany(RunningParts)))
        {
            throw CommandFailure.Of("protect-overtaken", "the service has started or stopped since the plan: run the command again");
        }

        var steps = new RepeatableSteps(session, Message.Of(
            "protect-unfinished",
            $"the protection is not complete: run the command again, or undo it with 'mainstay unprotect {plan.Name:group}'"));
        if (plan is { AddsUnits: true, Home: { } home }) Prepare(plan, home, steps);
        steps.Take(Message.Of("protect-step-units", "Giving the service to the cluster"), () => HandOver(plan));
        if (!plan.NewMembers.Any(member => member.Agent == ServiceGroup.CheckAgent)) return;
        steps.Take(Message.Of("protect-step-check", "Adding the check of the URL"), () =>
        {
            RequireAnswer(AwaitGroup(plan), StartingAnswerSeconds);
            Store.Rewrite(cib => Group(cib, plan).Extend(plan.Members, wish.Nodes).Cib);
        });
    }

    /// <summary>Brings the address or anchor to the running service, and tries the URL. A failure takes it away again.</summary>
    private void Prepare(ProtectionPlan plan, ServiceHost home, RepeatableSteps steps)
    {
        // The anchor of an interrupted run may be on another node, and its move would later restart the units.
        if (plan.HasLeadingMember && (plan.PresentCount == 0 || wish.Address is null))
        {
            var title = wish.Address is null
                ? Message.Of("protect-step-anchor", $"Marking {home.Name:node} as the node of the service")
                : Message.Of("protect-step-address", $"Starting the address on {home.Name:node}");
            steps.Take(title, () =>
            {
                Store.Rewrite(cib => Group(cib, plan).Extend(plan.Members.Take(1), wish.Nodes).Pin(home.Name, wish).Cib);
                ClusterSettling.Wait(_context, ClusterSettling.DefaultTimeout);
            });
        }

        try
        {
            if (plan.HasLeadingMember) AwaitGroup(plan);
            if (wish.Url is not null && home.Survey.Units.All(unit => unit.IsActive)) RequireAnswer(home.Name, RunningAnswerSeconds);
        }
        catch (CommandFailure) when (!_context.Cancellation.IsCancellationRequested && plan.HasLeadingMember)
        {
            // Clients may use an address that the host had before, so the cluster must not stop that one.
            if (home.Survey.Address == AddressUse.Additional) new ServiceRelease(session, dialogue).Forget(plan.Name);
            else Store.Rewrite(cib => Group(cib, plan).Remove().Cib);
            ClusterSettling.Wait(_context, ClusterSettling.DefaultTimeout);
            session.Emit(Report.Info("protect-rolled-back", "The change is rolled back, and the service runs on as before."));
            throw;
        }
    }

    private void HandOver(ProtectionPlan plan)
    {
        Change(plan, UnitChange.Stop, isAtHome: false);
        Change(plan, UnitChange.Disable, isAtHome: false);
        var withoutCheck = plan.Members.Where(member => member.Agent != ServiceGroup.CheckAgent);
        Store.Rewrite(cib => Group(cib, plan).Extend(withoutCheck, wish.Nodes).Cib);

        // Until the cluster has the service, only systemd would start it after a boot.
        Change(plan, UnitChange.Disable, isAtHome: true);
        Change(plan, UnitChange.AddDropIn, isAtHome: true);
        AwaitGroup(plan);
    }

    private void Change(ProtectionPlan plan, UnitChange change, bool isAtHome)
    {
        var units = plan.Changes(change)
            .Where(step => (step.Node == plan.Home?.Name) == isAtHome)
            .ToLookup(step => step.Node, step => step.Unit, StringComparer.Ordinal);
        Peers.All(
            units.Select(node => node.Key),
            node => units[node].Select(unit => session.Peers.Ask(node, OwnCalls.ChangeUnit.With(new(unit, change)))).ToList());
    }

    // Many of Debian's servers listen only on loopback until they are configured.
    private void WarnUnlessListening(ProtectionPlan plan, string node, string ip)
    {
        var cluster = ClusterFacts.ReadLive(_context, isBrief: true);
        var request = new ReadinessQuestions(cluster, cluster).For(cluster.State.FindNode(node)!, includesHost: false);
        var sockets = Peers.Try(node, host => ReadinessSurvey.Call(_context, host, request)).Value?.Listeners ?? [];
        var bound = sockets.Where(socket => plan.Members.Any(member => member.Id == socket.Resource))
            .Select(socket => socket.Port.Address)
            .ToHashSet(StringComparer.Ordinal);
        if (bound.Count == 0 || bound.Overlaps([null, $"{IPAddress.Parse(ip)}"])) return;
        session.Emit(Report.Warning(
            "protect-not-listening",
            $"no client can reach the service at {ip:address}, because it listens only on "
            + $"{Message.Join(ListStyle.And, bound.OfType<string>()):addresses}: change its configuration on all nodes"));
    }

    private void RequireAnswer(string node, int seconds)
    {
        var verdict = Peers.One(node, host => session.Peers.Ask(host, OwnCalls.CheckUrl.With(new UrlCheck(wish.Url!, wish.Ip, seconds))));
        if (verdict.Problem is not { } problem) return;
        throw CommandFailure.Of("protect-url-silent", $"the URL fails on {node:node} ({problem:reason}): correct --check or the server");
    }

    /// <summary>Waits for the cluster, and returns the node on which all members run.</summary>
    private string AwaitGroup(ProtectionPlan plan)
    {
        ClusterSettling.Wait(_context, ClusterSettling.DefaultTimeout);
        var state = ClusterFacts.ReadLive(_context, isBrief: true).State;
        var members = ResourceStatus.Find(state, plan.Name).SelectMany(ResourceStatus.Primitives).ToList();
        var down = members.Find(member => member is not { ActiveNodes.Count: 1, IsFailed: false, IsManaged: true });
        if (down is null && members.Count > 0) return members[0].ActiveNodes[0].Name;
        var id = down?.Id ?? plan.Name;
        var failures = state.FailedOperations.Where(failure => members.Exists(member => member.Id == failure.ResourceId));
        var causes = failures.Select(failure => Report.Error(
            "protect-failure", $"{failure.ResourceId:resource} has failed on {failure.Node.Name:node}: {failure.ExitReason:reason}"));
        var outcome = Report.Error(
            "protect-not-running",
            $"{id:resource} does not run under the cluster's control: 'mainstay explain {id:_}' says why. After a repair, run "
            + $"'mainstay resource cleanup {plan.Name:group}'");
        throw new CommandFailure([.. causes, outcome]);
    }
}

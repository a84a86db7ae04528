using System.Net;
using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Api;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Guided;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Protection;

/// <summary>
/// <c>protect</c>: gives systemd units to the cluster. The group grows at its end, and each part has to work before the next is added.
/// A running service is therefore never restarted, and a repetition goes on where the group ends.
/// </summary>
public sealed partial class ServiceProtection(HostSession session, ProtectionWish wish, ISetupDialogue dialogue)
{
    private const int RunningAnswerSeconds = 10;
    private const int StartingAnswerSeconds = 120;

    private ProtectionWish _wish = wish;

    private OperationContext Context => session.Context;

    private CibSource Store => CibSource.Of(Context);

    /// <summary>Shows the plan, and carries it out.</summary>
    public void Run()
    {
        _wish.CheckWords();
        var cib = ReadAfterMoves();
        var cluster = ClusterFacts.ReadLive(Context, isBrief: true);
        var inquiry = new ProtectionInquiry(session, cluster, cib);
        var data = new DataInquiry(session, cluster, cib, _wish);
        _wish = data.Complete();

        // What speaks against the data must end the command before a sync changes a file.
        var plan = _wish.Syncs ? null : inquiry.Plan(_wish);
        PlanData(data, plan);
        var sync = _wish.Syncs ? inquiry.PlanSync(_wish, dialogue) : null;
        if (sync?.Run() == false) return;
        plan ??= inquiry.Plan(_wish);
        var files = new ProtectionFiles(session, cluster, cib, plan) { Synced = sync?.Revision };
        if (Group(cib, plan).IsBeingReleased)
        {
            throw CommandFailure.Of("protect-being-released", $"finish 'mainstay unprotect {plan.Name:group}' first");
        }

        var isDone = plan.IsDone && _data is null && !_givesUpMove;
        if (isDone && files.ChangesChoices)
        {
            if (!dialogue.Approve(files.Describe(), Message.Of("sync-verdict-harmless", "the service keeps running"))) return;
            files.Store();
        }
        else if (isDone)
        {
            files.Store();
            session.Emit(Report.Info("protect-nothing-to-do", $"The cluster has {plan.Name:group} already. Nothing was changed."));
        }
        else
        {
            if (!Approve(cluster, cib, plan, files)) return;
            var hasData = ApplyWithData(plan, files);
            if (!hasData) return;

            // Only a running service shows which of its units have processes.
            if (plan is { Difference: null, Home: not { RunsUnit: true } }) WatchFoundProcesses(plan);
            if (plan is { Difference: not null, Home: null } && !IsActive(plan))
            {
                session.Emit(Report.Warning(
                    "protect-changed-down", $"{plan.Name:group} is changed, but does not run: 'mainstay explain {plan.Name:_}' says why"));
                return;
            }
        }

        var node = AwaitGroup(plan.Name);
        files.Note(node);
        session.Emit(Report.Info("protect-done", $"{plan.Name:group} runs on {node:node}, under the cluster's control."));
        if (plan.Wish.Ip is { } ip) WarnUnlessListening(plan, node, ip);
        if (WarnOfAwaitedData(plan)) return;
        session.Emit(Report.Info("guided-next-step", $"Next step: {$"mainstay drill failover {plan.Name}":command}"));
    }

    private static IEnumerable<bool> RunningParts(ServiceHost host) =>
        host.Survey.Units.Select(unit => unit.IsActive).Append(host.HoldsAddressOrDisk);

    private ServiceGroup Group(XDocument cib, ProtectionPlan plan) => new(Context, cib, plan.Name);

    private void Edit(ProtectionPlan plan, Func<ServiceGroup, ServiceGroup> edit) => Store.Rewrite(cib => edit(Group(cib, plan)).Cib);

    private void Settle() => ClusterSettling.Wait(Context, ClusterSettling.DefaultTimeout);

    private List<ServiceHost> Survey(IEnumerable<string> nodes, ProtectionPlan plan) =>
        ProtectionInquiry.Survey(session, nodes, plan.Wish, plan.Units);

    private bool Approve(ClusterFacts cluster, XDocument cib, ProtectionPlan plan, ProtectionFiles files)
    {
        var addsDisk = plan.Difference is { } change ? change.Present.Disk is null : plan.AddsUnits;
        if (addsDisk && plan.Wish.Disk is { } disk) RequireDiskUnusedElsewhere(cluster, plan, disk);
        if (plan.Difference is not null) PrepareChange(cluster, plan, plan.Difference);
        var draft = plan.Difference is null
            ? Group(cib, plan).Extend(plan.Members, plan.Wish)
            : Group(cib, plan).Change(plan, plan.Difference);
        PreviewData(draft);
        var warnings = draft.Check();
        var forecast = new ProtectionForecast(session, cluster, plan) { StopsForData = _data?.StopsService == true };
        var effects = plan.Difference?.ChangesParts ?? plan.AddsUnits ? forecast.Check(draft.Cib) : [];
        warnings.ForEach(session.Emit);
        return dialogue.Approve([.. WithData(plan.Describe(cib)), .. files.Describe(), .. effects], forecast.Verdict);
    }

    // The cluster never probes the nodes that --nodes leaves out.
    private void RequireDiskUnusedElsewhere(ClusterFacts cluster, ProtectionPlan plan, ServiceDisk disk)
    {
        var others = new FencingCoverage(cluster).Nodes.Except(plan.Hosts.Select(host => host.Name), StringComparer.Ordinal);
        var call = OwnCalls.Needs.With(new HostCheckRequest([new HostNeed(HostNeedKind.NotInFstab, disk.Directory)]));
        foreach (var host in Survey(others, plan).Where(host => host.Survey.Disk is not null))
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
        if (!Survey(nodes, plan).SelectMany(RunningParts).SequenceEqual(plan.Hosts.SelectMany(RunningParts)))
        {
            throw DataMove.Overtaken();
        }

        if (plan.Difference is { } difference)
        {
            ApplyChange(plan, difference);
            return;
        }

        var steps = new RepeatableSteps(session, Message.Of(
            "protect-unfinished",
            $"the protection is not complete: run the command again, or undo it with 'mainstay unprotect {plan.Name:group}'"));
        if (plan is { AddsUnits: true, Home: { } home }) Prepare(plan, home, steps);
        steps.Take(Message.Of("protect-step-units", "Giving the service to the cluster"), () => HandOver(plan));
        if (!plan.NewMembers.Any(ServiceGroup.IsCheck)) return;
        steps.Take(Message.Of("protect-step-check", "Adding the check"), () =>
        {
            RequireAnswer(plan, AwaitGroup(plan.Name), StartingAnswerSeconds);
            Edit(plan, group => group.Extend(plan.Members, plan.Wish));
        });
    }

    private void WatchFoundProcesses(ProtectionPlan plan)
    {
        if (!plan.Hosts.Any(host => host.Survey.Units.Any(unit => unit.HidesCrash))) return;
        var running = plan with { Home = Survey([AwaitGroup(plan.Name)], plan)[0] };
        if (running.WatchedProcesses is [_, ..] units) Edit(plan, group => group.WatchProcesses(units));
    }

    /// <summary>Brings the address or anchor to the running service, and tries the URL. A failure takes it away again.</summary>
    private void Prepare(ProtectionPlan plan, ServiceHost home, RepeatableSteps steps)
    {
        // The anchor of an interrupted run may be on another node, and its move would later restart the units.
        if (plan.HasLeadingMember && (plan.PresentCount == 0 || _wish.Address is null))
        {
            var title = _wish.Address is null
                ? Message.Of("protect-step-anchor", $"Marking {home.Name:node} as the node of the service")
                : Message.Of("protect-step-address", $"Starting the address on {home.Name:node}");
            steps.Take(title, () =>
            {
                Edit(plan, group => group.Extend(plan.Members.Take(1), plan.Wish).Pin(home.Name, _wish));
                Settle();
            });
        }

        try
        {
            if (plan.HasLeadingMember) AwaitGroup(plan.Name);
            if (home.Survey.Units.All(unit => unit.IsActive)) RequireAnswer(plan, home.Name, RunningAnswerSeconds);
        }
        catch (CommandFailure) when (!Context.Cancellation.IsCancellationRequested && plan.HasLeadingMember)
        {
            // Clients may use an address that the host had before, so the cluster must not stop that one.
            if (home.Survey.Address == AddressUse.Additional) new ServiceRelease(session, dialogue).Forget(plan.Name);
            else Edit(plan, group => group.Remove());
            Settle();
            session.Emit(Report.Info("protect-rolled-back", "The change is rolled back, and the service runs on as before."));
            throw;
        }
    }

    private void HandOver(ProtectionPlan plan)
    {
        Change(plan, UnitChange.Stop, isAtHome: false);
        Change(plan, UnitChange.Disable, isAtHome: false);
        var withoutCheck = plan.Members.Where(member => !ServiceGroup.IsCheck(member));
        Edit(plan, group =>
        {
            group.Extend(withoutCheck, plan.Wish).WatchProcesses(plan.WatchedProcesses);
            return _move?.Join(group) ?? group;
        });

        // Until the cluster has the service, only systemd would start it after a boot.
        Change(plan, UnitChange.Disable, isAtHome: true);
        Change(plan, UnitChange.AddDropIn, isAtHome: true);
        AwaitGroup(plan.Name);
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
        // The clients of a DHCP server send broadcasts.
        const int DhcpPort = 67;
        var ports = FindListeners(plan, node).Select(socket => socket.Port).Where(port => port.Number != DhcpPort);
        var bound = ports.Select(port => port.Address).ToHashSet(StringComparer.Ordinal);
        if (bound.Count == 0 || bound.Overlaps([null, $"{IPAddress.Parse(ip)}"])) return;
        session.Emit(Report.Warning(
            "protect-not-listening",
            $"no client can reach the service at {ip:address}, because it listens only on "
            + $"{Message.Join(ListStyle.And, bound.OfType<string>()):addresses}: change its configuration on all nodes"));
    }

    private List<ListeningSocket> FindListeners(ProtectionPlan plan, string node)
    {
        var cluster = ClusterFacts.ReadLive(Context, isBrief: true);
        var request = new ReadinessQuestions(cluster, cluster).For(cluster.State.FindNode(node)!, includesHost: false);
        var sockets = Peers.Try(node, host => ReadinessSurvey.Call(Context, host, request)).Value?.Listeners ?? [];
        return [.. sockets.Where(socket => plan.Members.Any(member => member.Id == socket.Resource))];
    }

    // The value of a check that is kept as a secret is not known here.
    private void RequireAnswer(ProtectionPlan plan, string node, int seconds)
    {
        if (plan.Wish.Url is not { } check || check.EndsWith(SecretFiles.Marker, StringComparison.Ordinal)) return;
        var call = CommandCheck.Parse(check) is { } command
            ? OwnCalls.CheckCommand.With(new CommandCheck(command, plan.Wish.Ip, seconds))
            : OwnCalls.CheckUrl.With(new UrlCheck(check, plan.Wish.Ip, seconds));
        if (Peers.One(node, host => session.Peers.Ask(host, call)).Problem is not { } problem) return;
        throw CommandFailure.Of("protect-url-silent", $"the check fails on {node:node} ({problem:reason}): correct --check or the server");
    }

    /// <summary>Waits for the cluster, and returns the node on which all members of a group run.</summary>
    private string AwaitGroup(string group)
    {
        Settle();
        var state = ClusterFacts.ReadLive(Context, isBrief: true).State;
        var members = ResourceStatus.Find(state, group).SelectMany(ResourceStatus.Primitives).ToList();
        var down = members.Find(member => member is not { ActiveNodes.Count: 1, IsFailed: false, IsManaged: true });
        if (down is null && members.Count > 0) return members[0].ActiveNodes[0].Name;
        var id = down?.Id ?? group;
        var failures = state.FailedOperations.Where(failure => members.Exists(member => member.Id == failure.ResourceId));
        var causes = failures.Select(failure => Report.Error(
            "protect-failure", $"{failure.ResourceId:resource} has failed on {failure.Node.Name:node}: {failure.ExitReason:reason}"));
        var outcome = Report.Error(
            "protect-not-running",
            $"{id:resource} does not run under the cluster's control: 'mainstay explain {id:_}' says why. After a repair, run "
            + $"'mainstay resource cleanup {group:group}'");
        throw new CommandFailure([.. causes, outcome]);
    }
}

using System.Xml.Linq;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Guided;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Readiness.Probes;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Resources;
using Mainstay.Operations.ServiceFiles;
using Mainstay.Operations.Volumes;
using Mainstay.Scheduler;
using EffectiveResource = Mainstay.Cib.EffectiveResource;

namespace Mainstay.Operations.Protection;

/// <summary><c>unprotect</c>: gives a service back to the systemd of the node on which it runs, and stops nothing.</summary>
public sealed class ServiceRelease(HostSession session, ISetupDialogue dialogue)
{
    // No signal ends these waits, and another service can keep the cluster busy.
    private static readonly TimeSpan s_deferredWaitLimit = TimeSpan.FromMinutes(5);

    private OperationContext Context => session.Context;

    private CibSource Store => CibSource.Of(Context);

    /// <summary>Shows the plan for a group or for one of its units, and carries it out.</summary>
    public void Run(string name)
    {
        var cib = Store.Read();
        if (FindGroup(cib, name) is not { } group)
        {
            var hint = Suggestion.For(name, CibTree.TopResources(cib).Select(CibTree.Id));
            session.Emit(Report.Info("unprotect-nothing-to-do", $"The cluster has no service {name:id}{hint:hint}. Nothing was changed."));
            return;
        }

        var members = group.Elements("primitive").Select(CibTree.Effective).ToList();
        var data = new ServiceVolume(cib, group.Id());
        CheckGroup(cib, group, members);
        if (data is { AwaitedOn: not null, Folders.Count: > 0 })
        {
            throw CommandFailure.Of(
                "unprotect-data-moving",
                $"the data of {group.Id():group} is still moving: repeat 'protect' with its --data, or give the move up with --local-data");
        }

        if (CibTree.FindResource(cib, ServiceGroup.StageOf(group.Id())) is not null)
        {
            throw CommandFailure.Of("unprotect-being-changed", $"a change of {group.Id():group} is not complete: repeat 'protect' first");
        }

        var disk = members.Find(member => member.Type == ServiceGroup.DiskAgent.Type);
        var question = new ServiceSurveyRequest(
            [.. members.Where(member => member.Class == "systemd").Select(member => UnitDefinition.NameOf(member.Type!))],
            members.Find(member => member.Type == ServiceGroup.AddressAgent.Type)?.Parameter("ip"),
            disk?.Parameter("device"),
            disk?.Parameter("directory"));
        var id = group.Id();
        var verdict = Message.Of("unprotect-verdict", "caution. Nothing would stop, but nobody would recover the service.");
        var home = FindHome(id, question);
        if (!dialogue.Approve([.. Describe(id, question, home, data), .. DescribeVolume(id, home, data)], verdict)) return;
        var nodes = ClusterFacts.ReadLive(Context, isBrief: true).Members.ConvertAll(node => node.Name);
        session.Peers.Claim(nodes);
        var steps = new RepeatableSteps(session, Message.Of(
            "unprotect-unfinished", $"nothing was stopped, but the cluster may no longer watch {id:group}: run the command again"));
        steps.Take(Message.Of("unprotect-step", "Giving the service back"), () => Release(id, question, data));

        // Only root can read what stays on a node that does not answer.
        Peers.Each(nodes, node => new ServiceFileCalls(session).Tell(node, new FileRequest.Forget(id)));
    }

    /// <summary>
    /// Removes a group without stopping it. The cluster stops a deleted resource that it knows to run, so it has to forget the
    /// history first, and must not probe again.
    /// </summary>
    internal void Forget(string id)
    {
        using var deferral = session.DeferInterruption();
        LetGo(id);
        ResourceCleanup.RunExactly(Context, new CleanupScope { Resource = id, IsRefresh = true });
        ClusterSettling.Wait(Context, s_deferredWaitLimit);
        Store.Rewrite(cib =>
        {
            var state = ClusterSnapshot.Read(cib, Context.Now.ToUnixTimeSeconds()).State;
            if (!ResourceStatus.Find(state, id).Any(ResourceStatus.IsActive)) return new ServiceGroup(Context, cib, id).Remove().Cib;
            throw CommandFailure.Of("unprotect-still-known", $"the cluster has probed {id:group} again, and would stop it at its removal");
        });
    }

    private static Report Removed(string id) => Report.Info("unprotect-done-stopped", $"{id:group} is no longer in the cluster.");

    private static XElement? FindGroup(XDocument cib, string name)
    {
        var found = CibTree.FindResource(cib, name) ?? EffectiveResource.Primitives(CibTree.FindSection(cib, "resources"))
            .FirstOrDefault(member => member.Class == "systemd" && UnitDefinition.NameOf(member.Type!) == UnitDefinition.NameOf(name))
            ?.Element;
        return found is null ? null : CibTree.Outermost(found);
    }

    private static void CheckGroup(XDocument cib, XElement group, List<EffectiveResource> members)
    {
        var others = members.Where(member => member.Class != "systemd" && !ServiceGroup.IsAnchor(member.Element, group.Id()))
            .Where(member => !AddressChecks.IsCheck(member.Element) && !ServiceGroup.IsFolder(member.Element))
            .Select(member => member.Type)
            .ToList();
        string[] known = [ServiceGroup.AddressAgent.Type, ServiceGroup.DiskAgent.Type];

        // The folders that an earlier 'unprotect' has left are still in use.
        var hasOnlyFolders = members.Count > 0 && members.TrueForAll(member => ServiceGroup.IsFolder(member.Element));
        if (group.Name != "group" || hasOnlyFolders || others.Intersect(known, StringComparer.Ordinal).Count() < others.Count)
        {
            throw CommandFailure.Of(
                "unprotect-foreign", $"{group.Id():id} is no group of 'mainstay protect': 'mainstay resource delete' stops and removes it");
        }

        var ids = members.Select(member => member.Id).Append(group.Id()).ToHashSet(StringComparer.Ordinal);
        var tags = CibTree.FindSection(cib, "tags")?.Elements().Where(tag => tag.Elements().Any(entry => ids.Contains(entry.Id()))) ?? [];
        ids.UnionWith([.. tags.Select(CibTree.Id)]);
        var ofVolume = ids.Select(id => $"{id}-{ServiceVolume.OrderSuffix}").Append($"{group.Id()}-{ServiceVolume.TieSuffix}").ToList();
        var relation = CibTree.FindSection(cib, "constraints")?.Elements()
            .Where(constraint => constraint.Name != "rsc_location" && !ofVolume.Contains(constraint.Id()))
            .FirstOrDefault(constraint => CibTree.ResourceReferences(constraint).Any(reference => ids.Contains(reference.Value)));
        if (relation is null) return;
        throw CommandFailure.Of(
            "unprotect-constrained",
            $"the constraint {relation.Id():id} ties the service to others, which could stop: delete the constraint first");
    }

    private static IEnumerable<Message> DescribeVolume(string id, ServiceHost? home, ServiceVolume data)
    {
        if (data.Volume is not { } volume) yield break;
        if (data.Folders.Count > 0)
        {
            var paths = Message.Join(ListStyle.And, data.Folders.Select(folder => folder.Directory));
            yield return Message.Of(
                "unprotect-plan-folders",
                $"Go on mounting {paths:paths} from {volume.Name:volume}, in the group {ReleasedService.LeftFoldersOf(id):group}.");
        }

        if (home is null) yield break;
        yield return Message.Of(
            "unprotect-plan-volume",
            $"Keep {volume.Name:volume} on {home.Name:node}, with the constraint {$"{id}-{ReleasedService.KeepSuffix}":constraint}. "
            + $"Stop the service before that node leaves the cluster or goes into standby.");
    }

    private static IEnumerable<Message> Describe(string id, ServiceSurveyRequest question, ServiceHost? home, ServiceVolume data)
    {
        yield return Message.Of("unprotect-plan-remove", $"Remove {id:group} from the cluster. The service will no longer fail over.");
        if (home is null)
        {
            yield return Message.Of("unprotect-plan-stopped", "The service stays stopped and disabled on all nodes.");
            yield break;
        }

        if (home.RunsUnit && data.Volume is not null)
        {
            yield return Message.Of(
                "unprotect-plan-after-volume",
                $"Leave the service running on {home.Name:node}. It stays disabled at boot, because its volume is mounted only later.");
        }
        else if (home.RunsUnit)
        {
            yield return question.Device is null
                ? Message.Of("unprotect-plan-enable", $"Leave the service running on {home.Name:node}, and enable it at boot there.")
                : Message.Of(
                    "unprotect-plan-disabled",
                    $"Leave the service running on {home.Name:node}. Enable it at boot yourself, once /etc/fstab has its file system.");
        }

        foreach (var part in new[] { question.Address, question.Directory }.OfType<string>())
        {
            yield return Message.Of("unprotect-plan-keeps", $"{home.Name:node} keeps {part:part} only until its next boot.");
        }
    }

    // The hosts know it even after the cluster has forgotten. The drop-in tells the cluster's copy from one on an excluded node.
    private ServiceHost? FindHome(string id, ServiceSurveyRequest question)
    {
        var cluster = ClusterFacts.ReadLive(Context, isBrief: true);
        if (cluster.IsFencingNeeded || !cluster.State.HasQuorum)
        {
            throw CommandFailure.Of("unprotect-unsettled", "it is unknown where the service runs: wait for the quorum and for all fencing");
        }

        var hosts = Peers.All(
            cluster.Members.Select(node => node.Name),
            node => new ServiceHost(node, session.Peers.AskThisRelease(node, OwnCalls.Service.With(question))));
        var places = ResourceStatus.Locations(ResourceStatus.Find(cluster.State, id));
        return hosts.Find(host => places.Any(place => place.Node == host.Name))
            ?? hosts.Find(host => host.HoldsAddressOrDisk || host.Survey.Units.Any(unit => unit is { IsActive: true, HasDropIn: true }))
            ?? hosts.Find(host => host.Survey.Units.Any(unit => unit is { IsActive: true, IsEnabled: true }));
    }

    private void LetGo(string id)
    {
        Store.Rewrite(cib => new ServiceGroup(Context, cib, id).LeaveVolume(PlaceOf(cib, id)).LetGo().Cib);
        ClusterSettling.Wait(Context, s_deferredWaitLimit);
    }

    private string? PlaceOf(XDocument cib, string id)
    {
        var state = ClusterSnapshot.Read(cib, Context.Now.ToUnixTimeSeconds()).State;
        return ResourceStatus.Locations(ResourceStatus.Find(state, id)).Select(place => place.Node).FirstOrDefault();
    }

    private void Release(string id, ServiceSurveyRequest question, ServiceVolume data)
    {
        // An interrupted protection can leave a group that has only its anchor.
        if (question is { Units.Count: 0, Address: null, Device: null })
        {
            Store.Rewrite(cib => new ServiceGroup(Context, cib, id).Remove().Cib);
            session.Emit(Removed(id));
            return;
        }

        // The volume has to stay where the service ends up.
        if (data.IsTied) ClusterSettling.Wait(Context, ClusterSettling.DefaultTimeout);

        // Only the removal of the group ends its maintenance safely, so a signal has to wait for that.
        using var deferral = session.DeferInterruption();
        LetGo(id);

        // The service may have moved since the plan, but it cannot move any more.
        var home = FindHome(id, question);
        foreach (var unit in home is { RunsUnit: true } ? question.Units : [])
        {
            // Without its file system, the service would start on an empty folder.
            var isAlone = question.Device is null && data.Volume is null;
            UnitChange[] changes = isAlone ? [UnitChange.Enable, UnitChange.RemoveDropIn] : [UnitChange.RemoveDropIn];
            foreach (var change in changes) session.Peers.Tell([home!.Name], OwnCalls.ChangeUnit.With(new(unit, change)).Call);
        }

        Forget(id);
        session.Emit(home is { RunsUnit: true }
            ? Report.Info("unprotect-done", $"{id:group} runs on {home.Name:node}, outside the cluster.")
            : Removed(id));
        if (home?.Survey.AddressRemoval is not { } removal) return;
        session.Emit(Report.Info(
            "unprotect-address-stays",
            $"To remove {question.Address:address} now, run this on {home.Name:node}: {removal:command}"));
    }
}

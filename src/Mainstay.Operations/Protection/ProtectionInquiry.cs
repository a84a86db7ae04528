using System.Xml.Linq;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Setup;
using Mainstay.Operations.Guided;
using Mainstay.Operations.Health;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Predictions;
using Mainstay.Operations.ServiceFiles;
using Mainstay.Operations.Sync;
using Mainstay.Scheduler;
using EffectiveResource = Mainstay.Cib.EffectiveResource;

namespace Mainstay.Operations.Protection;

/// <summary>Asks the nodes all that the <see cref="ProtectionPlanner"/> needs to know.</summary>
internal sealed class ProtectionInquiry(HostSession session, ClusterFacts cluster, XDocument cib)
{
    private readonly List<string> _members = new FencingCoverage(cluster).Nodes;

    /// <summary>What some nodes have of a service.</summary>
    public static List<ServiceHost> Survey(HostSession session, IEnumerable<string> nodes, ProtectionWish wish, ServiceUnits units)
    {
        var call = OwnCalls.Service.With(wish.Question with { Units = [.. units.Members, .. units.Jobs] });
        return Peers.All(nodes, node =>
        {
            var all = session.Peers.AskThisRelease(node, call);
            var count = units.Members.Count;
            return new ServiceHost(node, all with { Units = [.. all.Units.Take(count)] }) { Jobs = [.. all.Units.Skip(count)] };
        });
    }

    /// <exception cref="CommandFailure">Something speaks against the wish.</exception>
    public ProtectionPlan Plan(ProtectionWish given)
    {
        var (wish, present) = Complete(given);
        var place = present is null ? null : FindPlace(present);
        var nodes = ChooseNodes(wish).Union(place is null ? [] : [place], StringComparer.Ordinal).ToList();
        var units = Select(wish, present, nodes, model: place ?? wish.From ?? cluster.Status?.Node);
        var hosts = Survey(session, nodes, wish, units);
        RefuseUnknownParts(given, present, hosts);
        var planner = new ProtectionPlanner(session, wish, hosts, cluster.Status?.Node) { Found = units, Present = present, Place = place };
        return planner.Plan(cib);
    }

    /// <summary>Prepares <c>--sync</c>. It comes before the plan, because the other nodes may not even have the units.</summary>
    /// <exception cref="CommandFailure">It is unclear whose files are right.</exception>
    public ServiceSync PlanSync(ProtectionWish given, ISetupDialogue dialogue)
    {
        var (wish, present) = Complete(given);
        var nodes = ChooseNodes(wish);
        var source = wish.From ?? FindOnlyCopy(wish, nodes);
        var service = new FileService(wish.Name!, wish.Units, [.. nodes.Union([source], StringComparer.Ordinal)], source)
        {
            Choices = FileChoices.Of(CibTree.FindResource(cib, wish.Name!)).With(wish.Files),
            Mounts = wish.MountsIn(cluster),
            Addresses = [.. new[] { wish.Ip, present?.Ip }.OfType<string>()],
        };
        if (present is not null && FindPlace(present) is { } place && place != source)
        {
            throw CommandFailure.Of(
                "protect-sync-standby", $"the service runs on {place:node}: run 'mainstay sync {wish.Name:group} --from {source:source}'");
        }

        if (!IsOnline(source)) throw new CommandFailure(UnknownObject.Node(source, nodes).Reports);

        // What speaks against the service on its own node must end the command before a file changes.
        if (CibTree.FindResource(cib, wish.Name!) is null)
        {
            var found = Plan(given with { Nodes = [source], From = source }).Units;
            service = service with { Units = [.. found.Members.Union(found.Jobs, StringComparer.Ordinal)] };
        }

        var syncWish = new SyncWish { From = source, Reload = ReloadChoice.Never };
        return new ServiceSync(session, service, cluster.Members.ConvertAll(node => node.Name), syncWish, dialogue);
    }

    // A package starts an idle copy on each node, and its files must not replace the real ones.
    private string FindOnlyCopy(ProtectionWish wish, List<string> nodes) =>
        FindCopies(wish, present: null, nodes) is [var only] ? only : throw CommandFailure.Of(
            "protect-sync-source", "it is unclear whose files --sync should copy: name the node with the right ones in --from");

    /// <summary>The nodes on which the cluster runs a service, or else those of some nodes that run one of the named units.</summary>
    public List<string> FindCopies(ProtectionWish wish, PresentService? present, List<string> nodes)
    {
        if (present is not null) return FindPlace(present) is { } place ? [place] : [];
        var running = Peers.All(nodes, node => Describe(node, wish.Question.Units).Any(unit => unit.IsActive) ? node : null);
        return [.. running.OfType<string>()];
    }

    /// <summary>The wish with its name and with all that it leaves out, and the service if it is protected already.</summary>
    public (ProtectionWish Wish, PresentService? Present) Complete(ProtectionWish given)
    {
        var isForAll = given.Nodes is [ProtectionWish.AllNodes] && !_members.Contains(ProtectionWish.AllNodes);
        var wish = WithOwnNames(isForAll ? given with { Nodes = [] } : given);
        var present = PresentService.Find(cib, wish.Name, wish.Units);
        var name = wish.Name ?? ServiceGroup.IdOf(Path.GetFileNameWithoutExtension(wish.Units[0]));
        wish = present?.Complete(wish) ?? wish with { Name = name };
        if (present is not null && given.Nodes.Count == 0) wish = wish with { Nodes = present.Nodes };
        wish.CheckAim();
        return (wish, present);
    }

    private IReadOnlyList<UnitFacts> Describe(string node, IReadOnlyList<string> units) =>
        session.Peers.AskThisRelease(node, OwnCalls.Service.With(new(units, Address: null, Device: null, Directory: null))).Units;

    private bool IsOnline(string node) => cluster.Members.Exists(member => member.Name == node);

    // The cluster knows a unit by its own name, and not by an alias.
    private ProtectionWish WithOwnNames(ProtectionWish wish)
    {
        var node = wish.Nodes.Append(cluster.Status?.Node).Concat(_members).OfType<string>().FirstOrDefault(IsOnline);
        var given = wish.Question.Units;
        var names = node is null ? given : Peers.One(node, host => Describe(host, given)).Select(unit => unit.Name);
        return wish with { Units = [.. names.Distinct(StringComparer.Ordinal)] };
    }

    private string? FindPlace(PresentService present)
    {
        var units = present.Members.Where(member => PresentService.UnitOf(member) is not null);
        var places = ResourceStatus.Locations([.. units.SelectMany(member => ResourceStatus.Find(cluster.State, member.Id))]);
        return places.Select(place => place.Node).Distinct(StringComparer.Ordinal).ToList() is [var only] && IsOnline(only) ? only : null;
    }

    /// <exception cref="CommandFailure">A node is unknown or offline, or has the address.</exception>
    public List<string> ChooseNodes(ProtectionWish wish)
    {
        var nodes = wish.Nodes.Count > 0 ? [.. wish.Nodes] : _members;
        foreach (var node in nodes)
        {
            if (!_members.Contains(node)) throw new CommandFailure(UnknownObject.Node(node, _members).Reports);
            if (IsOnline(node)) continue;
            throw CommandFailure.Of(
                "protect-node-absent", $"{node:node} is not online, so it cannot be checked: start it, or name the other nodes in --nodes");
        }

        var ring = session.ReadRing().Nodes.SelectMany(node => node.Addresses).SelectMany(link => HostAddresses.Resolve(link.Address));
        if (wish.Ip is not { } ip || !ring.Intersect(HostAddresses.Resolve(ip)).Any()) return nodes;
        throw CommandFailure.Of("protect-address-of-ring", $"{ip:address} is the address of a node: choose a free address");
    }

    /// <summary>The units that make up a service on some nodes.</summary>
    public ServiceUnits Select(ProtectionWish wish, PresentService? present, List<string> nodes, string? model)
    {
        var own = present?.Units ?? [];
        var others = EffectiveResource.Primitives(CibTree.FindSection(cib, "resources"))
            .Where(member => member.Element.Parent?.Text("id") != wish.Name)
            .SelectMany(ProtectionPlanner.UnitsManagedBy)
            .Except(own, StringComparer.Ordinal);
        var modelFirst = nodes.OrderBy(node => node != model).ToList();
        var selection = new UnitSelection(
            modelFirst, unit => Peers.All(modelFirst, node => Describe(node, [unit])[0]), [.. others, .. wish.ExcludedUnits], own);
        var units = selection.Of(wish.Units);
        if (present is null) return units;

        // A unit that is down, or whose link the protection has removed, still belongs to the service.
        var earlier = present.Members.SelectMany(Cib.ProtectedUnits.HeldBy, (member, unit) => (PresentService.UnitOf(member)!, unit));
        var held = earlier.Union(units.Held.SelectMany(holder => holder, (holder, unit) => (holder.Key, unit)))
            .Where(pair => !wish.ExcludedUnits.Contains(pair.unit));
        return units with { Held = held.ToLookup(pair => pair.Item1, pair => pair.unit, StringComparer.Ordinal) };
    }

    private static void RefuseUnknownParts(ProtectionWish given, PresentService? present, List<ServiceHost> hosts)
    {
        var related = hosts.SelectMany(host => host.Survey.Units.Concat(host.Jobs))
            .SelectMany(unit => unit.Triggers.Concat(unit.Holds?.Select(held => held.Name) ?? []));
        string[] known = [.. related, .. present?.Units ?? [], .. present?.Held ?? [], .. present?.Excluded ?? []];
        if (given.ExcludedUnits.Except(known, StringComparer.Ordinal).FirstOrDefault() is not { } stranger) return;
        throw CommandFailure.Of(
            "protect-remove-unknown", $"the service has no {stranger:unit}: --remove takes its units, and the words address and check");
    }
}

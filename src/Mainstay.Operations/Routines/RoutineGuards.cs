using Mainstay.Operations.Hosts;
using Mainstay.Operations.Records;

namespace Mainstay.Operations.Routines;

/// <summary>Finds the reasons why a routine must not take its next step.</summary>
internal sealed class RoutineGuards(IRoutineCluster cluster)
{
    /// <summary>Refuses to begin or resume while another command changes hosts.</summary>
    /// <exception cref="CommandFailure">A member is claimed.</exception>
    public void RefuseClaimedHosts(IRoutineHosts hosts)
    {
        var online = cluster.View().Nodes.Where(node => node.IsOnline).Select(node => node.Name);
        var answers = Peers.Each(online, node =>
        {
            hosts.CheckUnclaimed(node);
            return true;
        });

        // No other command can work on a host whose agent does not answer.
        if (answers.Find(answer => answer.Failure is { Layer: HostLayer.Request }) is { } busy) throw new CommandFailure(busy.Error!);
    }

    /// <summary>Refuses to begin during <c>cluster stop</c>, which claims no host.</summary>
    /// <exception cref="CommandFailure">A member is stopping.</exception>
    public void RefuseStoppingNodes()
    {
        if (cluster.View().Nodes.FirstOrDefault(node => node.IsStopping) is not { } stopping) return;
        throw CommandFailure.Of("routine-node-stopping", $"{stopping.Name:node} is being stopped: try again when that has ended");
    }

    /// <summary>What speaks against taking a node out.</summary>
    public IEnumerable<Surprise> BeforeTurn(string node)
    {
        var state = cluster.View().Node(node);
        if (!state.IsOnline) return [Offline(node) with { Key = null }];
        if (state.Unmanaged.Count > 0)
        {
            return [new Surprise(null, Message.Of(
                "routine-unmanaged",
                $"the cluster cannot move {Message.Join(ListStyle.And, state.Unmanaged):resources} away from "
                + $"{node:node}: end the maintenance mode, or manage the resources again"))];
        }

        var losses = cluster.LostWithout(node).Select(lost => new Surprise(
            OutageKey(node, lost.Resource),
            Message.Of(
                "routine-would-stop",
                $"{lost.Resource:resource} would not run as now without {node:node}: {lost.Reason:reason}")));
        var copies = cluster.OnlyCopiesOn(node).Select(only => new Surprise($"only-copy/{node}/{only.Volume}", only.Reason));
        return [.. Quorum(node), .. copies, .. losses];
    }

    /// <summary>What speaks against stopping the present node at this moment.</summary>
    public IEnumerable<Surprise> BeforeStop(RoutineRecord record)
    {
        var view = cluster.View();
        var node = view.Node(record.Node);
        List<Surprise> found = [.. Quorum(node.Name), .. LostMembers(record, view)];
        if (node.IsOnline && (!node.IsStandby || node.Active.Count > 0))
        {
            found.Add(new Surprise(null, Message.Of(
                "routine-not-drained",
                $"{node.Name:node} is not in standby, or resources are still active on it: see 'mainstay status'")));
        }

        var down = record.Places.Where(place => view.Service(place.Id)?.ServesLike(place) != true);
        return [.. found, .. down.Select(place => Down(OutageKey(node.Name, place.Id), place))];
    }

    /// <summary>What is worse than before the present node's turn.</summary>
    public IEnumerable<Surprise> AfterTurn(RoutineRecord record)
    {
        var view = cluster.View();
        var down = record.Places.Where(place => !IsWhole(view.Service(place.Id), place));
        var services = down.Select(place => Down($"incomplete/{record.Node}/{place.Id}", place));
        List<Surprise> own = view.IsOnline(record.Node) ? [] : [Offline(record.Node)];
        return [.. own, .. LostMembers(record, view), .. services, .. OfHealth()];
    }

    /// <summary>The health findings that can stop work which has begun.</summary>
    public IEnumerable<Surprise> OfHealth() => cluster.Health().Where(surprise => !surprise.IsOfUpgrade);

    /// <summary>The other nodes that have left since the present node's turn began.</summary>
    public static IEnumerable<Surprise> LostMembers(RoutineRecord record, RoutineView view) =>
        record.Members.Where(node => node != record.Node && !view.IsOnline(node)).Select(Offline);

    /// <summary>The surprise that a node is gone.</summary>
    public static Surprise Offline(string node) => new($"offline/{node}", Message.Of(
        "routine-node-offline", $"{node:node} is not online: start it with 'mainstay cluster start {node:_}'"));

    private static bool IsWhole(ServicePlace? now, ServicePlace before) => now is not null
        && now.ServesLike(before)
        && now.Nodes.Count >= before.Nodes.Count
        && now.Promoted.Count >= before.Promoted.Count;

    // An outage that was accepted as a prediction is no surprise when it happens.
    private static string OutageKey(string node, string service) => $"outage/{node}/{service}";

    private static Surprise Down(string key, ServicePlace place) => new(key, Message.Of(
        "routine-service-down",
        $"{place.Id:resource} does not run as it did before: 'mainstay explain {place.Id:_}' says why"));

    private IEnumerable<Surprise> Quorum(string node)
    {
        var facts = cluster.Votes();
        if (facts.Votes is not { } votes) return [new Surprise(null, facts.VotesProblem!)];
        if (votes.HasQuorumWithout([node], withDevice: votes.DeviceDoubt is null)) return [];
        return [new Surprise(null, Message.Of(
            "routine-loses-quorum",
            $"the cluster would lose its quorum without {node:node}: 'mainstay quorum status' shows the votes"))];
    }
}

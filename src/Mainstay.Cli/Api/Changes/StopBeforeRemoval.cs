using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Cli.Api.Views;
using Mainstay.Cli.Cluster;

namespace Mainstay.Cli.Api.Changes;

/// <summary>
/// Stops the resources that a change removes. Once a definition is gone, nobody knows the parameters to stop it with.
/// The caller writes the stop, waits, and then makes its change again on the configuration of that moment.
/// </summary>
internal sealed class StopBeforeRemoval(ApiSession session, bool isForced)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(30);
    private readonly HashSet<string> _disabled = new(StringComparer.Ordinal);
    private readonly IRunningCluster? _standIn = session.Context.StandIn<IRunningCluster>();
    private List<string> _pending = [];

    private bool IsRunning => _standIn is not null || session.Source.IsLive;

    /// <summary>The primitives that a change removes.</summary>
    public static List<string> Removed(XDocument before, XDocument after) =>
        [.. Primitives(before).Except(Primitives(after), StringComparer.Ordinal)];

    /// <summary>Refuses the removal of a resource that cannot be stopped, or did not stop.</summary>
    /// <returns>The warnings.</returns>
    /// <exception cref="ApiException">There is such a resource, and the change is not forced.</exception>
    public List<ApiReport> Check(XDocument before, XDocument after)
    {
        if (!IsRunning || Removed(before, after) is not { Count: > 0 } removed) return [];
        var moment = new CibMoment(CibDocument.FromRoot(new XElement(before.Root!)), session.Now, []);
        var active = ClusterViews.Of(session, moment, "running", status: null).Resources
            .Where(resource => resource.Nodes.Count > 0 && removed.Contains(resource.Id, StringComparer.Ordinal));
        return StrictChecks.Accept(
            [.. active.Select(Obstacle).OfType<Message>().Select(text => StrictChecks.Overridable(text, isForced))]);
    }

    /// <summary>
    /// The configuration in which the removed resources are disabled; null if none is left to be stopped.
    /// </summary>
    public XDocument? StoppingDraft(XDocument before, XDocument after)
    {
        _pending = IsRunning ? Removed(before, after).FindAll(id => !_disabled.Contains(id)) : [];
        return _pending.Count == 0 ? null : Disabled(before, _pending);
    }

    /// <summary>
    /// The moves of a change, after those of its stop. What depends on a removed resource stops with it, although
    /// the plan for the end state leaves it running.
    /// </summary>
    public List<PlannedMove> WithStops(XDocument before, XDocument after, List<PlannedMove> moves)
    {
        if (!IsRunning || Removed(before, after) is not { Count: > 0 } removed) return moves;
        var plan = new PlannedFuture(session, []).Plan(Disabled(before, removed), [], []);
        var stops = plan.Where(move => move.Action is "stop" or "demote");
        return [.. stops.Concat(moves).DistinctBy(move => (move.Action, move.Subject, move.From, move.To))];
    }

    /// <summary>A copy of a CIB in which some resources are disabled.</summary>
    public static XDocument Disabled(XDocument cib, IReadOnlyCollection<string> ids)
    {
        var copy = new XDocument(cib);
        var pool = new IdPool(copy);
        foreach (var resource in CibTree.Resources(copy)
            .Where(element => ids.Contains(element.Id(), StringComparer.Ordinal)).ToList())
        {
            NvSetEditor.Set(resource, "meta_attributes", [new("target-role", "Stopped")], pool);
        }

        return copy;
    }

    /// <summary>Writes the last <see cref="StoppingDraft"/>.</summary>
    public void Write(XDocument before, XDocument stopping)
    {
        session.Source.Write(before, stopping);
        _disabled.UnionWith(_pending);
    }

    /// <summary>Waits until the cluster has done what it can.</summary>
    public void Wait()
    {
        if (_standIn is not null) _standIn.WaitUntilIdle();
        else _ = LocalManager.Ask(session.Context, (client, token) => client.WaitIdleAsync(s_timeout, token));
    }

    private static IEnumerable<string> Primitives(XDocument cib) =>
        CibTree.Resources(cib).Where(element => element.Name == "primitive").Select(CibTree.Id);

    private Message? Obstacle(ResourceView resource)
    {
        var nodes = Message.Join(ListStyle.Commas, resource.Nodes);
        if (!resource.IsManaged)
        {
            return Message.Of(
                "removal-of-unmanaged-resource",
                $"'{resource.Id:id}' runs on {nodes:nodes} and is not managed, so the cluster cannot stop it "
                + $"before its deletion");
        }

        if (!_disabled.Contains(resource.Id)) return null;
        return Message.Of(
            "removal-resource-did-not-stop",
            $"'{resource.Id:id}' did not stop on {nodes:nodes}: the resources to be deleted are disabled, and "
            + $"'status' shows what has failed");
    }
}

using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Operations.Local;
using Mainstay.Operations.Resources;
using Mainstay.Operations.Sessions;
using Mainstay.Operations.Views;

namespace Mainstay.Operations.Changes;

/// <summary>
/// The parts of a <see cref="RemovalSequence"/> for the API: which resources stop, what prevents their removal, and what a
/// failure leaves disabled.
/// </summary>
public sealed class StopBeforeRemoval(ApiSession session, bool isForced)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(30);
    private readonly HashSet<string> _disabled = new(StringComparer.Ordinal);
    private readonly IRunningCluster? _standIn = session.Context.StandIn<IRunningCluster>();

    private bool IsRunning => IsRunningCluster(session);

    /// <summary>What a failure of the change has to add; null while nothing is disabled.</summary>
    public ApiReport? LeftDisabled { get; private set; }

    /// <summary>Whether a cluster acts on what the session writes. Nothing acts on a file.</summary>
    public static bool IsRunningCluster(ApiSession session) =>
        session.Context.StandIn<IRunningCluster>() is not null || session.Source.IsLive;

    /// <summary>The primitives and bundles that a change removes.</summary>
    public static List<string> Removed(XDocument before, XDocument after) =>
        [.. Runnable(before).Select(CibTree.Id).Except(Runnable(after).Select(CibTree.Id), StringComparer.Ordinal)];

    /// <summary>
    /// The removed resources to stop first. A disabled fence device cannot fence, and a failed stop needs fencing.
    /// </summary>
    public static List<string> ToStop(XDocument before, XDocument after)
    {
        var devices = Runnable(before).Where(CibTree.IsFenceDevice).Select(CibTree.Id);
        return [.. Removed(before, after).Except(devices, StringComparer.Ordinal)];
    }

    /// <summary>Refuses the removal of a resource that cannot be stopped, or did not stop.</summary>
    /// <returns>The warnings.</returns>
    /// <exception cref="ApiException">There is such a resource, and the change is not forced.</exception>
    public List<ApiReport> Check(XDocument before, XDocument after)
    {
        if (!IsRunning || Removed(before, after) is not { Count: > 0 } removed) return [];
        var active = Resources(before)
            .Where(resource => resource.Nodes.Count > 0 && removed.Contains(resource.Id, StringComparer.Ordinal));
        return StrictChecks.Accept(
            [.. active.Select(Obstacle).OfType<Message>().Select(text => StrictChecks.Overridable(text, isForced))]);
    }

    /// <summary>The resources that have to stop before a change is written. In a file, none has to.</summary>
    public List<string> NeededStops(XDocument before, XDocument after) => IsRunning ? ToStop(before, after) : [];

    /// <summary>A copy of a CIB in which some resources are disabled.</summary>
    public static XDocument Disabled(XDocument cib, IReadOnlyCollection<string> ids)
    {
        var copy = new XDocument(cib);
        var pool = new IdPool(copy);
        foreach (var resource in CibTree.Resources(copy)
            .Where(element => ids.Contains(element.Id(), StringComparer.Ordinal)).ToList())
        {
            NvSetEditor.Set(resource, "meta_attributes", [new("target-role", "Stopped")], pool);
            ResourceStateEdits.ExtendToMembers(resource, "target-role", "Stopped", pool);
        }

        return copy;
    }

    /// <summary>Disables resources that a change removes, and returns the configuration that it has written.</summary>
    public XDocument Disable(XDocument before, XDocument after, IReadOnlyList<string> ids)
    {
        // The manager also checks the access control lists. Nothing is stopped for a change that it would refuse.
        if (session.Source is CibLiveSource live) live.Try(before, after);
        var stopping = Disabled(before, ids);
        try
        {
            session.Source.Write(before, stopping);
        }
        catch (CommandFailure failure) when (failure.ExitCode != CibSource.OvertakenExitCode)
        {
            // A manager that ends or loses quorum during a write may have stored it.
            LeftDisabled = ApiReport.Of("error", ApiCodes.LeftDisabled, DescribeDoubt(_disabled.Concat(ids)));
            throw;
        }

        _disabled.UnionWith(ids);
        LeftDisabled = ApiReport.Of("error", ApiCodes.LeftDisabled, DescribeDisabled(_disabled));
        return stopping;
    }

    /// <summary>Says which resources a failed removal leaves disabled.</summary>
    public static Message DescribeDisabled(IEnumerable<string> ids) => Message.Of(
        "removal-left-disabled", $"this change has disabled {Names(ids):resources}: repeat it, or undo that with 'resource enable'");

    /// <summary>Says which resources are disabled if a write that got no answer has been stored.</summary>
    public static Message DescribeDoubt(IEnumerable<string> ids) => Message.Of(
        "removal-may-have-disabled",
        $"this change may have disabled {Names(ids):resources}: 'status' shows whether "
        + $"it has, and 'resource enable' undoes it");

    /// <summary>Waits until the cluster has done what it can.</summary>
    public void Wait()
    {
        if (_standIn is not null) _standIn.WaitUntilIdle();
        else _ = ClusterSettling.TryWait(session.Unlimited.Context, s_timeout);
    }

    private static IEnumerable<XElement> Runnable(XDocument cib) =>
        CibTree.Resources(cib).Where(element => element.Name.LocalName is "primitive" or "bundle");

    private static Message Names(IEnumerable<string> ids) =>
        Message.Join(ListStyle.Commas, ids.Order(StringComparer.Ordinal));

    // Access control lists may hide the status from the caller, and then nothing would seem to run.
    private IReadOnlyList<ResourceView> Resources(XDocument before)
    {
        var unlimited = session.Unlimited;
        var cib = unlimited == session ? before : unlimited.Source.Read();
        var moment = new CibMoment(CibDocument.FromRoot(new XElement(cib.Root!)), session.Now, []);
        return ClusterViews.Of(unlimited, moment, "running", live: null).Resources;
    }

    private Message? Obstacle(ResourceView resource)
    {
        var nodes = session.IsUnderAcls ? Message.Of("removal-hidden-node", "a node") : Names(resource.Nodes);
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

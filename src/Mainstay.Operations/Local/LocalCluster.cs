using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Operations.Local;

/// <summary>The cluster of this host, as work on hosts needs it.</summary>
public sealed class LocalCluster(OperationContext context)
{
    private readonly LocalHost _host = new(HostPaths.Of(context.Environment));

    /// <summary>
    /// The means of fencing that two nodes lose when their ring goes over to <c>two_node</c>, or null.
    /// </summary>
    public Report? FencingLossUnderTwoNode(IReadOnlyList<string> nodes) => ReadCib(out var isRunning) is { } cib
        ? FencingLoss.OfTwoNode(cib, isRunning, nodes, context.Now)?.Report
        : null;

    /// <summary>The remote and guest nodes; null if the manager runs and does not give this host the CIB.</summary>
    public RemoteNodeList? RemoteNodes()
    {
        try
        {
            return ReadCib(out _) is { } cib ? NodeSection.Remotes(cib) : new RemoteNodeList();
        }
        catch (CommandFailure)
        {
            // Work on hosts must go on while the manager is joining, or while the access control lists hide the CIB.
            return null;
        }
    }

    /// <summary>The remote and guest nodes that a member is connected to. The list is empty unless this host is a running member.</summary>
    public IReadOnlyList<string> ConnectedRemoteNodes()
    {
        // The remote daemon answers on the manager's socket too, with the status of a cluster that this host is no member of.
        if (_host.Remote.IsAnswering || _host.Status() is not { } status) return [];
        return [.. status.RemoteNodes.Where(node => node.Owner is not null).Select(node => node.Name)];
    }

    /// <summary>Whether the running cluster counts on the watchdogs of its nodes.</summary>
    public bool UsesSelfFencing() => Promises().Count > 0;

    /// <summary>The means of fencing that the cluster loses when self-fencing is switched off, or null.</summary>
    public FencingLoss? FencingLossWithoutWatchdogs()
    {
        if (ReadCib(out _) is not { } before) return null;
        var after = new XDocument(before);
        CibTree.FindSection(after, "crm_config")?.Descendants("nvpair")
            .Where(pair => pair.Text("name") is "stonith-watchdog-timeout" or "fencing-watchdog-timeout")
            .Remove();
        return FencingLoss.Of(before, after, context.Now);
    }

    /// <summary>The CIB of the running cluster, else the one on this host's disk; null where there is none.</summary>
    public XDocument? ReadCib(out bool isRunning)
    {
        isRunning = _host.Status() is not null;
        if (isRunning) return new CibLiveSource(context, user: null).Read();
        return CibLoad.StoredOn(_host.Paths)?.Xml;
    }

    /// <summary>
    /// What the nodes have promised. The list is empty without self-fencing, or if no manager runs here.
    /// </summary>
    public IReadOnlyList<NodeWatchdog> Promises()
    {
        if (_host.Status() is null) return [];
        try
        {
            return SnapshotSource.Read(context, file: null, context.Now, withConstraints: false).Watchdogs;
        }
        catch (CommandFailure failure)
        {
            context.Emit(Report.Warning(
                "self-fencing-unknown", $"the state of self-fencing is unknown: {failure.Reason:reason}"));
            return [];
        }
    }
}

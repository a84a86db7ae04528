using System.Globalization;
using Mainstay.Cib;
using Mainstay.Client;
using Mainstay.Operations.Local;
using Mainstay.Operations.Nodes;

namespace Mainstay.Operations.Fencing;

/// <summary>Asks the running cluster to fence a node, or tells it that a node is off.</summary>
public static class NodeFencing
{
    /// <summary>The caller's name with its process id, as Pacemaker's tools appear in the fencing history.</summary>
    public static string ProcessClient(OperationContext context) =>
        string.Create(CultureInfo.InvariantCulture, $"{context.InvokedName}.{Environment.ProcessId}");

    /// <summary>Has a node fenced, and waits for the result.</summary>
    /// <exception cref="CommandFailure">The node was not fenced.</exception>
    public static void Fence(OperationContext context, string node, FenceRequest request)
    {
        try
        {
            FenceNodeOrOutsider(context, node, request);
        }
        catch (CommandFailure failure) when (failure.ExitCode != NativeExit.Disconnected)
        {
            // A guest is not refused beforehand, because an administrator may have a device that can reset it.
            if (FindGuest(context, node) is not { } guest) throw;
            var first = failure.Reports[0];
            var advised = first with { Message = first.Message.WithAdvice(NonMembers.GuestFencing(guest)) };
            throw new CommandFailure([advised, .. failure.Reports.Skip(1)], failure.ExitCode);
        }
    }

    /// <summary>
    /// Tells the cluster that a node is off, so that its resources are recovered. If the node still runs, this can
    /// damage shared data.
    /// </summary>
    /// <param name="context">The caller.</param>
    /// <param name="node">The node.</param>
    /// <param name="clientName">The name under which the fencing history records the caller.</param>
    /// <exception cref="CommandFailure">The manager refuses.</exception>
    public static void ConfirmOff(OperationContext context, string node, string clientName)
    {
        // Nothing can prove a confirmation, so the history names the API's user who has given it.
        var author = context.StandIn<ChangeAuthor>()?.Client ?? clientName;
        var request = new ConfirmFencedRequest { Force = true, Client = author };
        LocalManager.Ask(context, (client, token) => client.ConfirmFencedAsync(node, request, token));
    }

    /// <summary>Whether the caller may fence a host that the manager does not know.</summary>
    internal static bool MayFenceOutsider(OperationContext context, string host)
    {
        // A hypervisor lists all its guests, and the API gives its users power only over the cluster.
        if (context.StandIn<ChangeAuthor>() is not null) return false;
        var devices = new FenceDeviceQueries(context);
        if (devices.Enabled().FirstOrDefault(devices.AcceptsAnyName) is { } open)
        {
            context.Emit(Report.Warning(
                "fence-outsider-unsafe", $"{open.Id:device} accepts any name, and could reset its own node: give it a pcmk_host_list"));
            return false;
        }

        if (NodeSection.Names(CibSource.Of(context).Read()).Contains(host, StringComparer.OrdinalIgnoreCase)) return true;
        return devices.Enabled().Any(device => devices.IsMeantFor(device, host));
    }

    // The fencing of a node must not wait for the devices' lists, so they are read only after a refusal.
    private static void FenceNodeOrOutsider(OperationContext context, string host, FenceRequest request)
    {
        try
        {
            LocalManager.Ask(context, (client, token) => client.FenceAsync(host, request, token));
        }
        catch (CommandFailure failure) when (failure.Reports is [{ Code: "fence-target-unknown" } refusal])
        {
            if (!MayFenceOutsider(context, host))
            {
                var advice = Message.Of(
                    "fence-outsider-advice",
                    "to fence a host that is not in corosync.conf, add it to a device's pcmk_host_list and run the command on a node");
                throw new CommandFailure(refusal with { Message = refusal.Message.WithAdvice(advice) }, failure.ExitCode);
            }

            LocalManager.Ask(context, (client, token) => client.FenceAsync(host, request with { AllowsOutsider = true }, token));
        }
    }

    private static ConfiguredRemoteNode? FindGuest(OperationContext context, string name)
    {
        if (context.Cancellation.IsCancellationRequested) return null;
        var cib = new CibLiveSource(context, user: null).Load().Document;
        var node = RemoteNodeList.Read(cib?.Section("resources")).Find(name);
        return node?.Kind == RemoteNodeKind.Remote ? null : node;
    }
}

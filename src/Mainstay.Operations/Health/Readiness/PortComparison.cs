namespace Mainstay.Operations.Health.Readiness;

/// <summary>Finds the ports of a service that a node has given to another program, or closed in its firewall.</summary>
/// <param name="own">The node to judge.</param>
/// <param name="model">Another node on which the service works, or null.</param>
internal sealed class PortComparison(ServiceOnNode own, ServiceOnNode? model)
{
    /// <summary>From here on, the kernel hands out ports to programs that accept any.</summary>
    private const int FirstEphemeralPort = 32768;

    private const string SocketActivator = "systemd";

    private string Resource => own.Question.Resource;

    public IEnumerable<ReadinessIssue> FindTaken(ServiceRelations relations)
    {
        if (own.Question.MayBeActive) yield break;
        foreach (var port in NeededPorts())
        {
            var holder = own.Host.Listeners?.FirstOrDefault(socket => socket.Port.Overlaps(port) && !IsOfService(socket));
            if (holder is null || (holder.Resource is { } rival && relations.AreKeptApart(Resource, rival))) continue;
            var reason = Message.Of(
                "ready-port-taken", $"{holder.Program:program} already listens on port {port.Number:port}/{port.Protocol:protocol}");
            yield return own.Issue(ReadinessIssueKind.Defect, $"{port.Protocol}:{port.Number}", reason, $"ss -lntup sport = {port.Number}");
        }
    }

    public IEnumerable<ReadinessIssue> FindClosed()
    {
        if (own.Host.Firewall is not { } firewall || model?.Host.Firewall is not { } open) yield break;
        var outside = NeededPorts().Where(IsReachable);
        foreach (var port in outside.Where(port => firewall.Drops(port) && !open.Drops(port)))
        {
            var reason = Message.Of(
                "ready-port-closed",
                $"the firewall closes port {port.Number:port}/{port.Protocol:protocol}, which is open on {model.Node:model}");
            yield return own.Issue(ReadinessIssueKind.Unfit, $"firewall:{port.Number}", reason, "nft list ruleset");
        }
    }

    /// <summary>The ports that clients reach on the working node, and that this node's configuration binds only to loopback.</summary>
    public IEnumerable<ReadinessIssue> FindLocalOnly()
    {
        foreach (var port in model?.Service.Ports.Where(IsReachable) ?? [])
        {
            if (!Declares(own, port) || own.Service.Ports.Where(IsReachable).Any(port.HasSameNumber)) continue;
            var reason = Message.Of(
                "ready-port-local", $"its configuration opens port {port.Number:port} only on loopback, unlike on {model!.Node:model}");
            yield return own.Issue(ReadinessIssueKind.Unfit, $"loopback:{port.Number}", reason, $"ss -lntup sport = {port.Number}");
        }
    }

    private static bool IsReachable(ServicePort port) => port.Address is not ("127.0.0.1" or "::1");

    private static bool Declares(ServiceOnNode node, ServicePort port) => node.Service.Ports.Any(port.HasSameNumber);

    private bool IsOfService(ListeningSocket socket) => socket.Resource == Resource
        || (socket.Program == SocketActivator && model?.Host.Listeners?.Contains(socket with { Resource = Resource }) == true);

    /// <summary>The ports that the service has on the working node, corrected by this node's own configuration.</summary>
    private IEnumerable<ServicePort> NeededPorts()
    {
        if (model?.Host.Listeners is not { } sockets) return [];
        var used = sockets.Where(socket => Declares(model, socket.Port)
            ? (socket.Resource ?? Resource) == Resource && own.Service.Ports.Any(socket.Port.Overlaps)
            : socket.Resource == Resource && socket.Port.Number < FirstEphemeralPort);
        var added = own.Service.Ports.Except(model.Service.Ports);
        return used.Select(socket => socket.Port).Concat(added).Distinct();
    }
}

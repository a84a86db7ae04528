using System.Text.Json.Nodes;
using Mainstay.Hosts.Trust;

namespace Mainstay.Hosts.Calls;

/// <summary>One kind of request. Names that begin with <c>mainstay_</c> are unknown to pcsd.</summary>
/// <param name="Route">What follows <c>/remote/</c>, who may ask, and whether it changes anything.</param>
/// <param name="Serve">Carries it out; a string is answered as it is, all else as JSON.</param>
internal sealed record CallKind(NodeRoute Route, Func<HostCall, JsonNode> Serve)
{
    /// <summary>Whether it is refused while another command has claimed the host.</summary>
    public bool HeedsClaim { get; init; } = Route.Effect != RouteEffect.Reads;

    /// <summary>The words that an audit entry adds to the name. They must hold no secret.</summary>
    public Func<HostCall, IEnumerable<string?>> Details { get; init; } = _ => [];

    /// <summary>A call that changes nothing.</summary>
    public static CallKind Reading(string name, RoutePermission needs, Func<HostCall, JsonNode> serve) =>
        new(new NodeRoute(name, needs, RouteEffect.Reads), serve);

    /// <summary>A call that changes something.</summary>
    public static CallKind Changing(string name, RoutePermission needs, Func<HostCall, JsonNode> serve) =>
        new(new NodeRoute(name, needs, RouteEffect.Changes), serve);

    /// <summary>A call by which members work together.</summary>
    public static CallKind Coordinating(string name, RoutePermission needs, Func<HostCall, JsonNode> serve) =>
        new(new NodeRoute(name, needs, RouteEffect.Coordinates), serve);
}

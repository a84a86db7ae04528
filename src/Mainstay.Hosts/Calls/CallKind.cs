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

    /// <inheritdoc cref="Reading(string, RoutePermission, Func{HostCall, JsonNode})"/>
    public static CallKind Reading<TRequest, TAnswer>(
        OwnCall<TRequest, TAnswer> call, RoutePermission needs, Func<TRequest, TAnswer> serve) =>
        Reading(call.Name, needs, Typed(call, serve));

    /// <summary>A call that changes something.</summary>
    public static CallKind Changing(string name, RoutePermission needs, Func<HostCall, JsonNode> serve) =>
        new(new NodeRoute(name, needs, RouteEffect.Changes), serve);

    /// <inheritdoc cref="Changing(string, RoutePermission, Func{HostCall, JsonNode})"/>
    public static CallKind Changing<TRequest, TAnswer>(
        OwnCall<TRequest, TAnswer> call, RoutePermission needs, Func<TRequest, TAnswer> serve) =>
        Changing(call.Name, needs, Typed(call, serve));

    /// <summary>A call that changes something, and has no answer.</summary>
    public static CallKind Changing<TRequest>(OwnCall<TRequest, NoData> call, RoutePermission needs, Action<TRequest> serve) =>
        Changing(call.Name, needs, CallTable.Doing(received => serve(call.RequestOf(received))));

    /// <summary>A call by which members work together.</summary>
    public static CallKind Coordinating(string name, RoutePermission needs, Func<HostCall, JsonNode> serve) =>
        new(new NodeRoute(name, needs, RouteEffect.Coordinates), serve);

    /// <inheritdoc cref="Coordinating(string, RoutePermission, Func{HostCall, JsonNode})"/>
    public static CallKind Coordinating<TRequest, TAnswer>(
        OwnCall<TRequest, TAnswer> call, RoutePermission needs, Func<TRequest, TAnswer> serve) =>
        Coordinating(call.Name, needs, Typed(call, serve));

    /// <summary>A call that changes nothing, and whose answer a tool has already encoded.</summary>
    public static CallKind Forwarding<TRequest, TAnswer>(
        OwnCall<TRequest, TAnswer> call, RoutePermission needs, Func<TRequest, string> runTool) =>
        Reading(call.Name, needs, received => runTool(call.RequestOf(received)));

    private static Func<HostCall, JsonNode> Typed<TRequest, TAnswer>(OwnCall<TRequest, TAnswer> call, Func<TRequest, TAnswer> serve) =>
        received => call.Answer.Write(serve(call.RequestOf(received)));
}

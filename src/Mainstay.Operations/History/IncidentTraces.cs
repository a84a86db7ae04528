using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Mainstay.Api;

namespace Mainstay.Operations.History;

/// <summary>
/// Encodes incidents in the JSON form of OTLP. OpenTelemetry's SDK draws random span ids, but an incident that is sent
/// twice has to keep its ids.
/// </summary>
public static class IncidentTraces
{
    private const int InternalKind = 1;
    private const int ErrorStatus = 2;
    private const int TraceIdBytes = 16;
    private const int SpanIdBytes = 8;

    /// <summary>The body of an export request, with one trace for each incident.</summary>
    public static string Encode(IncidentList list)
    {
        var scope = new JsonObject
        {
            ["scope"] = new JsonObject { ["name"] = "mainstay.incidents" },
            ["spans"] = new JsonArray([.. list.Incidents.SelectMany(incident => Spans(list, incident))]),
        };
        var source = Attributes(
            [("service.name", "mainstay"), ("host.name", list.Node), ("mainstay.cluster", list.Cluster)]);
        var resource = new JsonObject
        {
            ["resource"] = new JsonObject { ["attributes"] = source },
            ["scopeSpans"] = new JsonArray(scope),
        };
        return new JsonObject { ["resourceSpans"] = new JsonArray(resource) }.ToJsonString();
    }

    private static IEnumerable<JsonObject> Spans(IncidentList list, IncidentView incident)
    {
        var identity = $"{list.Cluster}/{list.Node}/{incident.Detected}/{incident.Cause}";
        var traceId = Id(identity, TraceIdBytes);
        List<Phase> phases = [.. incident.Fencing.Select(OfFencing), .. incident.Outages.Select(OfOutage)];
        var end = phases.Select(phase => phase.End ?? phase.Start).Append(incident.Detected).Max();
        var whole = new Phase(
            incident.Kind,
            incident.Detected,
            end,
            incident.Cause.Text,
            [("mainstay.node", incident.Node), ("mainstay.state", incident.State)]);
        yield return Encode(traceId, whole);
        foreach (var phase in phases)
        {
            var span = Encode(traceId, phase);
            span["parentSpanId"] = SpanId(traceId, whole);
            yield return span;
        }
    }

    private static Phase OfFencing(IncidentFencing attempt) => new(
        "fencing",
        attempt.Requested ?? attempt.Ended.GetValueOrDefault(),
        attempt.Ended,
        attempt.Outcome == "failed" ? attempt.Detail.Text : null,
        [("mainstay.outcome", attempt.Outcome)]);

    private static Phase OfOutage(ServiceOutage outage) => new(
        outage.IsPromoted ? $"outage {outage.Resource} (promoted)" : $"outage {outage.Resource}",
        outage.Began,
        outage.Began + outage.DurationMs,
        Error: null,
        [("mainstay.resource", outage.Resource), ("mainstay.from", outage.From), ("mainstay.to", outage.To)]);

    private static JsonObject Encode(string traceId, Phase phase)
    {
        var span = new JsonObject
        {
            ["traceId"] = traceId,
            ["spanId"] = SpanId(traceId, phase),
            ["name"] = phase.Name,
            ["kind"] = InternalKind,
            ["startTimeUnixNano"] = Nanoseconds(phase.Start),
            ["endTimeUnixNano"] = Nanoseconds(phase.End ?? phase.Start),
            ["attributes"] = Attributes([.. phase.Facts, ("mainstay.duration", phase.End is null ? "unknown" : null)]),
        };
        if (phase.Error is { } error) span["status"] = new JsonObject { ["code"] = ErrorStatus, ["message"] = error };
        return span;
    }

    private static JsonArray Attributes((string Key, string? Value)[] facts)
    {
        var known = facts.Where(fact => fact.Value is not null).Select(fact => new JsonObject
        {
            ["key"] = fact.Key,
            ["value"] = new JsonObject { ["stringValue"] = fact.Value },
        });
        return new JsonArray([.. known]);
    }

    private static string SpanId(string traceId, Phase phase) =>
        Id($"{traceId}/{phase.Name}/{phase.Start}/{phase.Facts[0].Key}", SpanIdBytes);

    private static string Id(string identity, int length) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(identity)), 0, length);

    private static string Nanoseconds(long milliseconds) =>
        (milliseconds * 1_000_000).ToString(CultureInfo.InvariantCulture);

    private sealed record Phase(string Name, long Start, long? End, string? Error, (string Key, string? Value)[] Facts);
}

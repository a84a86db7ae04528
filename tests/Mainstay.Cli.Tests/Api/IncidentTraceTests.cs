using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using Mainstay.Api;
using Mainstay.Operations.History;

namespace Mainstay.Cli.Tests.Api;

public sealed class IncidentTraceTests
{
    private static readonly IncidentView s_incident = new(
        IncidentKinds.NodeLost, IncidentStates.Open, "n2", Message.Verbatim("lost"), 1000, LastHeard: null,
        [new(1100, 2000, "succeeded", Message.Verbatim("OK"))],
        [new("web", false, "n2", 1000, "n1", 3000), new("db", true, "n2", 1000, null, null)],
        Setbacks: []);

    private static readonly IncidentList s_list = new("c", "n1", 0, [s_incident], []);

    [Fact]
    public void An_incident_is_one_trace_with_a_span_for_each_fencing_and_outage()
    {
        var request = JsonNode.Parse(IncidentTraces.Encode(s_list))!;
        var spans = request["resourceSpans"]![0]!["scopeSpans"]![0]!["spans"]!.AsArray();
        Assert.Equal(
            ["node-lost 4000000000", "fencing 2000000000", "outage web 4000000000", "outage db (promoted) 1000000000"],
            spans.Select(span => $"{span!["name"]} {span["endTimeUnixNano"]}"));
        Assert.Distinct(spans.Select(span => $"{span!["spanId"]}"), StringComparer.Ordinal);
        Assert.All(spans.Skip(1), span => Assert.Equal($"{spans[0]!["spanId"]}", $"{span!["parentSpanId"]}"));
        Assert.Contains("unknown", spans[^1]!.ToJsonString());
    }

    [Theory]
    [InlineData(200, """{"partialSuccess":{}}""", true)]
    [InlineData(200, """{"partialSuccess":{"rejectedSpans":"1"}}""", false)]
    [InlineData(200, "<html>", false)]
    [InlineData(503, "", false)]
    public async Task Only_a_collector_that_takes_all_spans_is_a_success(int status, string answer, bool isTaken)
    {
        var cancellation = TestContext.Current.CancellationToken;
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var sending = new TraceCollector($"http://{listener.LocalEndpoint}").SendAsync(s_list, cancellation);
        using var client = await listener.AcceptTcpClientAsync(cancellation);
        using var reader = new StreamReader(client.GetStream());
        Assert.Equal("POST /v1/traces HTTP/1.1", await reader.ReadLineAsync(cancellation));
        var response = $"HTTP/1.1 {status} X\r\nContent-Length: {answer.Length}\r\n\r\n{answer}";
        await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes(response), cancellation);
        if (isTaken) await sending;
        else await Assert.ThrowsAsync<CommandFailure>(() => sending);
    }
}

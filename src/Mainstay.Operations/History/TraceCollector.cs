using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.Json.Nodes;
using Mainstay.Api;

namespace Mainstay.Operations.History;

/// <summary>An OpenTelemetry collector that takes traces over HTTP.</summary>
public sealed class TraceCollector
{
    private const int AnswerSizeMax = 1 << 20;
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(30);
    private readonly Uri _address;

    /// <summary>Checks the address. An address without a path gets the usual one.</summary>
    /// <exception cref="CommandFailure">It is no address of HTTP.</exception>
    public TraceCollector(string address)
    {
        if (!Uri.TryCreate(address, UriKind.Absolute, out var uri)
            || uri is not { Scheme: "http" or "https", UserInfo: "" })
        {
            throw CommandFailure.Of(
                "otlp-address-invalid", "give the collector as http://HOST:PORT or https://HOST:PORT, without a login");
        }

        _address = uri.AbsolutePath == "/" ? new Uri(uri, "/v1/traces") : uri;
    }

    /// <summary>Sends the incidents.</summary>
    /// <exception cref="CommandFailure">The collector has not taken all of them.</exception>
    public async Task SendAsync(IncidentList list, CancellationToken cancellation)
    {
        using var handler = new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false };
        using var http = new HttpClient(handler) { Timeout = s_timeout, MaxResponseContentBufferSize = AnswerSizeMax };
        using var body = new StringContent(IncidentTraces.Encode(list), new MediaTypeHeaderValue("application/json"));
        try
        {
            using var answer = await http.PostAsync(_address, body, cancellation);
            if (!answer.IsSuccessStatusCode) throw NotTaken($"HTTP {(int)answer.StatusCode}");
            CheckAllAccepted(await answer.Content.ReadAsStringAsync(cancellation));
        }
        catch (Exception error) when (error is HttpRequestException or OperationCanceledException or JsonException)
        {
            throw NotTaken(ErrorText.Of(error));
        }
    }

    // A collector answers 200 also when it has dropped spans.
    private void CheckAllAccepted(string answer)
    {
        if (answer.Length == 0 || JsonNode.Parse(answer) is not JsonObject result) return;
        if (result["partialSuccess"] is not JsonObject partial) return;
        if (partial["rejectedSpans"]?.ToString() is not (null or "0")) throw NotTaken(partial.ToJsonString());
    }

    private CommandFailure NotTaken(string reason) => CommandFailure.Of(
        "otlp-not-taken",
        $"{_address.AbsoluteUri:address} has not accepted all traces ({reason:reason}): check that it receives OTLP over HTTP, "
        + $"and send them again");
}

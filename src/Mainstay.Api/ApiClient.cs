using System.Net.Security;
using System.Net.ServerSentEvents;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using Mainstay.Platform;
using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>A client of the API, for one session or token. Every failure is an <see cref="ApiException"/>.</summary>
public sealed class ApiClient(HttpClient http, string secret)
{
    /// <summary>The environment variable that sends the tools to a node's API.</summary>
    public const string AddressVariable = "MAINSTAY_API";

    private const int AnswerSizeMax = 64 << 20;

    /// <summary>The kernel accepts a connection however busy the node is, so a lost node is noticed quickly.</summary>
    private static readonly TimeSpan s_acceptLimit = TimeSpan.FromSeconds(5);

    /// <summary>The TLS handshake needs the node agent, which is slow on an overloaded host.</summary>
    private static readonly TimeSpan s_handshakeLimit = TimeSpan.FromSeconds(30);

    /// <summary>A connection over TLS to a node whose certificate has one of the fingerprints; without any, an authority's.</summary>
    public static HttpClient Connect(string address, IReadOnlyList<string> fingerprints)
    {
        if (!Uri.TryCreate(address, UriKind.Absolute, out var place) || place.Scheme != "https" || place.UserInfo.Length > 0)
        {
            throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                "api-address-invalid", $"'{address:address}' is not an address like https://node1:2224"));
        }

        var handler = Handler();
        handler.ConnectCallback = (context, cancellation) =>
            TcpDialer.OpenWatchedAsync(context.DnsEndPoint, s_acceptLimit, cancellation);
        if (fingerprints.Count > 0) handler.SslOptions.CertificateChainPolicy = CertificateSuccession.WithoutAuthorities();
        handler.SslOptions.RemoteCertificateValidationCallback = (_, certificate, _, errors) =>
        {
            var shown = "sha256:" + Convert.ToHexStringLower(certificate?.GetCertHash(HashAlgorithmName.SHA256) ?? []);
            return fingerprints.Contains(shown, StringComparer.Ordinal) || (fingerprints.Count == 0 && errors == SslPolicyErrors.None)
                || CertificateSuccession.IsRenewal(place, fingerprints, shown)
                ? true
                : throw new UnknownCertificateException(Message.Of(
                    "api-certificate-unknown",
                    $"its certificate is {shown:fingerprint}; if 'mainstay host fingerprint' on that node shows the same, "
                    + $"pass that fingerprint"));
        };
        return Client(handler, place);
    }

    /// <summary>A connection to the node agent of this host.</summary>
    public static HttpClient ConnectLocally(string socketPath) => Client(HandlerFor(socketPath), new Uri("http://localhost"));

    /// <summary>Sends every request to a unix socket.</summary>
    public static SocketsHttpHandler HandlerFor(string socketPath)
    {
        var handler = Handler();
        handler.ConnectCallback = async (_, cancellation) =>
        {
            var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            try
            {
                await socket.ConnectAsync(new UnixDomainSocketEndPoint(socketPath), cancellation);
                return new NetworkStream(socket, ownsSocket: true);
            }
            catch
            {
                socket.Dispose();
                throw;
            }
        };
        return handler;
    }

    /// <summary>A path with a query; a parameter without a value is left out.</summary>
    public static string PathOf(string path, params (string Name, string? Value)[] query) => $"{path}?"
        + string.Join('&', query.Where(one => !string.IsNullOrEmpty(one.Value)).Select(one => $"{one.Name}={Escape(one.Value!)}"));

    /// <summary>A name as a part of an address.</summary>
    public static string Escape(string name) => Uri.EscapeDataString(name);

    /// <summary>Reads a resource; the path is below <see cref="ApiOperation.Root"/>.</summary>
    public async Task<T> GetAsync<T>(string path, CancellationToken cancellation = default) =>
        ContractJson.Read<T>(await SendAsync(HttpMethod.Get, path, json: null, cancellation));

    /// <summary>Sends a value.</summary>
    public async Task<T> PostAsync<TBody, T>(string path, TBody body, CancellationToken cancellation = default) =>
        ContractJson.Read<T>(await SendAsync(HttpMethod.Post, path, ContractJson.Write(body), cancellation));

    /// <summary>What a change would do.</summary>
    public Task<ChangePreview> PreviewAsync(ChangeRequest change, CancellationToken cancellation = default) =>
        PostAsync<ChangeRequest, ChangePreview>("/previews", change, cancellation);

    /// <summary>Makes a change, and waits until its task has ended or is on trial.</summary>
    public async Task<TaskView> RunAsync(ChangeRequest change, CancellationToken cancellation = default) =>
        await AwaitAsync(await PostAsync<ChangeRequest, TaskView>("/tasks", change, cancellation), cancellation);

    /// <summary>Waits until a task does not run any more.</summary>
    public async Task<TaskView> AwaitAsync(TaskView task, CancellationToken cancellation = default)
    {
        while (task.State == TaskStates.Running) task = await GetAsync<TaskView>($"/tasks/{task.Id}?wait=30", cancellation);
        return task;
    }

    /// <summary>Any request; the answer's text.</summary>
    public async Task<string> SendAsync(HttpMethod method, string path, string? json = null, CancellationToken cancellation = default)
    {
        using var answer = await AskAsync(method, path, json, HttpCompletionOption.ResponseContentRead, cancellation);
        return await answer.Content.ReadAsStringAsync(cancellation);
    }

    /// <summary>The node's events, each a <see cref="ClusterView"/> or an <see cref="EventView"/>, until it ends them.</summary>
    public async IAsyncEnumerable<object> EventsAsync([EnumeratorCancellation] CancellationToken cancellation = default)
    {
        using var answer = await AskAsync(HttpMethod.Get, "/events", json: null, HttpCompletionOption.ResponseHeadersRead, cancellation);
        await foreach (var item in SseParser.Create(await answer.Content.ReadAsStreamAsync(cancellation)).EnumerateAsync(cancellation))
        {
            if (item.EventType == "state") yield return ContractJson.Read<ClusterView>(item.Data);
            if (item.EventType == "event") yield return ContractJson.Read<EventView>(item.Data);
        }
    }

    private static SocketsHttpHandler Handler() =>
        new() { AllowAutoRedirect = false, UseCookies = false, UseProxy = false, ConnectTimeout = s_handshakeLimit };

    private static HttpClient Client(SocketsHttpHandler handler, Uri place) =>
        new(handler) { BaseAddress = place, Timeout = TimeSpan.FromMinutes(6), MaxResponseContentBufferSize = AnswerSizeMax };

    private async Task<HttpResponseMessage> AskAsync(
        HttpMethod method, string path, string? json, HttpCompletionOption option, CancellationToken cancellation)
    {
        using var request = new HttpRequestMessage(method, ApiOperation.Root + path);
        if (!secret.All(char.IsAsciiLetterOrDigit))
        {
            throw new ApiException(
                ApiCodes.NotSignedIn, Message.Of("api-token-malformed", "a token has letters and digits only"));
        }

        request.Headers.TryAddWithoutValidation("Authorization", "Bearer " + secret);
        if (json is not null) request.Content = new StringContent(json, Encoding.UTF8, "application/json");
        try
        {
            var answer = await http.SendAsync(request, option, cancellation);
            if (answer.IsSuccessStatusCode) return answer;
            using (answer)
            {
                throw answer.Content.Headers.ContentType?.MediaType == "application/json"
                    ? new ApiException(ContractJson.Read<ApiProblem>(await answer.Content.ReadAsStringAsync(cancellation)))
                    : Unreachable(Message.Of(
                        "api-not-served", $"it has no such API (HTTP {(int)answer.StatusCode:status})"));
            }
        }
        catch (Exception error) when (error is HttpRequestException or OperationCanceledException && !cancellation.IsCancellationRequested)
        {
            throw Unreachable(CauseOf(error));
        }
    }

    private static Message CauseOf(Exception error) => error switch
    {
        HttpRequestException { InnerException: TimeoutException unaccepted } => Message.Verbatim(unaccepted.Message),
        OperationCanceledException => Message.Of(
            "api-too-slow", "the time limit has passed; check the load of that node and its service mainstay-node"),
        _ when error.GetBaseException() is UnknownCertificateException unknown => unknown.Reason,
        _ => Message.Verbatim(error.GetBaseException().Message),
    };

    private ApiException Unreachable(Message cause) => new(
        ApiCodes.Unreachable, Message.Of(
            "api-unreachable", $"no answer from {http.BaseAddress:address}: {cause:cause}"));

    private sealed class UnknownCertificateException(Message reason) : CryptographicException(reason.Text)
    {
        public Message Reason => reason;
    }
}

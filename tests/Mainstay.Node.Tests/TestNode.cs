using System.Diagnostics;
using System.Net;
using System.Text;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Node.Api;

namespace Mainstay.Node.Tests;

/// <summary>A real agent of a cluster of the hosts <c>a</c> and <c>b</c>, on a loopback port.</summary>
internal sealed class TestNode(string folder, string name, IAccounts accounts, TimeProvider clock) : IAsyncDisposable
{
    private NodeServer? _server;
    private HttpClient? _http;

    public HostPaths Paths { get; } = new($"{folder}/corosync.conf", $"{folder}/{name}", $"{folder}/{name}/run", name);

    public Dictionary<string, string> Settings { get; } = new() { ["PCSD_PORT"] = "0", ["PCSD_BIND_ADDR"] = "127.0.0.1" };

    public string Address => $"https://127.0.0.1:{_server!.Port}";

    public int Port => _server!.Port;

    public IReadOnlyList<NodeRoute> Routes => _server!.Routes;

    public bool HasAcls { get; set; }

    /// <summary>The program that stands in for <c>mainstay api serve</c>.</summary>
    public Func<ProcessStartInfo>? PrepareWorker { get; init; }

    public string Fingerprint => new HostCertificate(Paths).Fingerprint();

    public async Task StartAsync()
    {
        var settings = new AgentSettings(Paths, Settings.GetValueOrDefault);
        _server = new NodeServer(new LocalHost(Paths), settings, accounts, clock, TextWriter.Null)
        {
            IsUnderAcls = _ => HasAcls,
            PrepareWorker = PrepareWorker ?? (() => Worker.Prepare(Paths)),
        };
        await _server.StartAsync();
        _http = ApiClient.Connect(Address, [Fingerprint]);
    }

    public void Trust(TestNode other) => new KnownHosts(Paths.AgentDir).Change(
        [new KnownHost(other.Paths.Name, "127.0.0.1", other._server!.Port, new IssuedTokens(other.Paths, clock).Issue("hacluster"), other.Fingerprint)]);

    public async Task<(HttpStatusCode Status, string Body, Dictionary<string, string> Headers)> SendAsync(
        string method, string path, string? body = null, params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), path);
        if (body is not null) request.Content = new StringContent(body, Encoding.UTF8, body.StartsWith("method=", StringComparison.Ordinal) ? "application/x-www-form-urlencoded" : "application/json");
        foreach (var (header, value) in headers) request.Headers.TryAddWithoutValidation(header, value);
        using var answer = await _http!.SendAsync(request);
        return (answer.StatusCode, await answer.Content.ReadAsStringAsync(), answer.Headers.ToDictionary(one => one.Key, one => one.Value.First()));
    }

    public async Task<T> AskAsync<T>(string secret, string method, string path, string? body = null)
    {
        using var http = ApiClient.Connect(Address, [Fingerprint]);
        return ContractJson.Read<T>(await new ApiClient(http, secret).SendAsync(new HttpMethod(method), path, body));
    }

    public async ValueTask DisposeAsync()
    {
        if (_server is not null) await _server.DisposeAsync();
        _server = null;
        _http?.Dispose();
    }
}
